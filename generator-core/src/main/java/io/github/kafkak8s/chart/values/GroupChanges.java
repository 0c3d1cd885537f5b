package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.BrokerPool;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.PodGroup;
import io.github.kafkak8s.model.PodSettings;
import io.github.kafkak8s.model.storage.Claim;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Changes of one group of pods. */
public final class GroupChanges {
    private GroupChanges() {}

    /** The group of a pod set, which the cluster must have. */
    static PodGroup<?> of(KafkaCluster cluster, PodSet.Kind kind) {
        return Layout.of(cluster).podSets().stream()
                .filter(podSet -> podSet.kind() == kind)
                .findFirst()
                .orElseThrow()
                .group();
    }

    /** Whether there are such pods, which a switch may leave out. */
    static boolean has(KafkaCluster cluster, PodSet.Kind kind) {
        return Layout.of(cluster).podSets().stream().anyMatch(podSet -> podSet.kind() == kind);
    }

    /** The cluster with other claims of a pod set; the same where a switch has replaced them. */
    static KafkaCluster claims(KafkaCluster cluster, PodSet.Kind kind, UnaryOperator<Claim> change) {
        return change(
                cluster,
                kind,
                group -> group.storage() instanceof Claim claim ? group.storage(change.apply(claim)) : group);
    }

    /** The cluster with another group in the place of the one of this pod set, if it has one. */
    public static KafkaCluster change(
            KafkaCluster cluster, PodSet.Kind kind, Function<PodGroup<?>, ? extends PodGroup<?>> change) {
        if (!has(cluster, kind)) {
            return cluster;
        }
        PodGroup<?> changed = change.apply(of(cluster, kind));
        if (changed instanceof Brokers brokers) {
            return cluster.brokers(brokers);
        }
        return Layout.withCoordinators(cluster, changed);
    }

    /** The cluster with other settings of all pods of some pod sets, those of pools included. */
    public static KafkaCluster changeAll(
            KafkaCluster cluster, Set<PodSet.Kind> kinds, UnaryOperator<PodSettings> change) {
        KafkaCluster changed = cluster.brokerPools(cluster.brokerPools().stream()
                .map(pool -> new BrokerPool(
                        pool.name(),
                        pool.brokers().pods(change.apply(pool.brokers().pods()))))
                .toList());
        for (PodSet podSet : Layout.of(cluster).podSets()) {
            if (podSet.pool().isEmpty() && kinds.contains(podSet.kind())) {
                changed = change(changed, podSet.kind(), group -> group.pods(change.apply(group.pods())));
            }
        }
        return changed;
    }
}
