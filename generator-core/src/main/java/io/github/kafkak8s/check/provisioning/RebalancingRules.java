package io.github.kafkak8s.check.provisioning;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.cluster.ReplicationRules;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.unit.Size;
import java.util.List;
import java.util.Map;

/** Checks that enough brokers remain for the replicas of those that leave. */
public final class RebalancingRules {
    private static final Size LEAST = Size.mebibytes(1);

    private RebalancingRules() {}

    public static void check(Layout layout, Problems problems) {
        layout.cluster()
                .provisioning()
                .rebalancing()
                .ifPresent(bytes -> problems.addIf(
                        bytes.compareTo(LEAST) < 0,
                        "provisioning.rebalancing",
                        bytes + " per second is less than " + LEAST
                                + ", so producers would write faster than replicas move. Use e.g. 50Mi."));
        int leaving = 0;
        for (PodSet podSet : layout.allBrokers()) {
            Brokers brokers = (Brokers) podSet.group();
            if (brokers.leaving() != 0 && group(layout, problems, podSet, brokers)) {
                leaving += podSet.leaving().size();
            }
        }
        if (leaving > 0) {
            replication(layout, problems, layout.brokerCount() - leaving);
        }
    }

    /** Whether this many brokers can be removed at all. */
    private static boolean group(Layout layout, Problems problems, PodSet podSet, Brokers brokers) {
        Problems here = problems.at(podSet.path() + ".leaving");
        int most = brokers.count() - (podSet.pool().isPresent() ? 0 : 1);
        int plain = Math.max(0, brokers.count() - podSet.voters());
        if (podSet.isQuorum() && brokers.leaving() > plain) {
            here.add(
                    plain == 0
                            ? "these brokers are also controllers (combined mode), so none can leave. Remove leaving(…)."
                            : brokers.leaving() + " includes a broker that is also a controller (combined mode), and"
                                    + " controllers cannot leave. Use at most " + plain + ".");
            return false;
        }
        if (brokers.leaving() < 0 || brokers.leaving() > most) {
            here.add(
                    most < 1
                            ? "requires at least 2 brokers, because one must remain. Remove leaving(…)."
                            : brokers.leaving() + " must be from 0 to " + most + ", because there "
                                    + (brokers.count() == 1 ? "is 1 broker." : "are " + brokers.count() + " brokers."));
            return false;
        }
        here.addIf(
                layout.cluster().provisioning().rebalancing().isEmpty(),
                "requires rebalancing to move the replicas to other brokers."
                        + " Add provisioning(p -> p.rebalancing(Size.mebibytes(50))).");
        return true;
    }

    private static void replication(Layout layout, Problems problems, int staying) {
        Map<String, String> settings = ServerProperties.replication(layout.cluster());
        List<String> needing = ReplicationRules.FACTORS.stream()
                .filter(key -> ReplicationRules.number(settings, key) > staying)
                .filter(key -> ReplicationRules.number(settings, key) <= layout.brokerCount())
                .toList();
        int most = needing.stream()
                .mapToInt(key -> ReplicationRules.number(settings, key))
                .max()
                .orElse(0);
        problems.addIf(
                staying > 0 && !needing.isEmpty(),
                "brokers.leaving",
                staying + (staying == 1 ? " broker would remain" : " brokers would remain") + ", which is too few for "
                        + String.join(", ", needing) + ". Keep " + most
                        + " brokers, or first reduce the replication factor of all topics.");
    }
}
