package io.github.kafkak8s.takeover;

import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.takeover.comparison.Rendering;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Where the pods of a description would miss the data or the neighbours of those that run: nowhere, if the import is right. */
final class Differences {
    private Differences() {}

    static List<String> of(KafkaCluster cluster, List<KafkaSet> sets) {
        List<String> differences = new ArrayList<>();
        Rendering rendering = Rendering.of(cluster);
        for (KafkaSet set : sets) {
            rendering
                    .successor(set.name())
                    .filter(podSet -> podSet.group().count() == set.replicas())
                    .ifPresentOrElse(
                            podSet -> compare(rendering, podSet, set, differences),
                            () -> differences.add("the StatefulSet " + set.name() + " or one of its pods"));
        }
        return differences;
    }

    private static void compare(Rendering rendering, PodSet podSet, KafkaSet set, List<String> differences) {
        set.service()
                .filter(service -> !podSet.service().equals(service))
                .ifPresent(service -> differences.add("the Service " + service));
        List<String> claims = Place.of(set).stream()
                .filter(place -> place.claim().isPresent())
                .map(place -> place.name() + "/" + place.folder())
                .toList();
        if (!claims.isEmpty() && !rendering.logFolders(podSet).equals(claims)) {
            differences.add("the folders " + claims + " on the volume claims of " + set.name());
        }
        for (int ordinal = 0; ordinal < set.replicas(); ordinal++) {
            String pod = podSet.pod(ordinal);
            if (!set.facts()
                    .get(pod)
                    .nodeId()
                    .equals(Optional.of(podSet.nodeIds().of(ordinal)))) {
                differences.add("the node ID of " + pod);
            }
            if (podSet.layout().isWithKRaft()
                    && !set.facts().get(pod).clusterId().equals(Optional.of(Names.clusterId(podSet.cluster())))) {
                differences.add("the cluster ID of " + pod);
            }
        }
        Endpoint ours = podSet.layout().replication().get(0);
        String between = set.listeners().betweenBrokers();
        Integer port = set.listeners().ports().get(between);
        if (set.isBroker()
                && !(ours.name().equals(between)
                        && Integer.valueOf(ours.port().number()).equals(port))) {
            differences.add("the inter-broker listener " + between);
        }
    }
}
