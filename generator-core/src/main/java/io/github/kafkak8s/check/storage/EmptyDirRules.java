package io.github.kafkak8s.check.storage;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.cluster.ReplicationRules;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.storage.EmptyDir;
import io.github.kafkak8s.records.Spelling;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks emptyDir volumes: what is lost with a pod must have copies elsewhere. */
public final class EmptyDirRules {
    private EmptyDirRules() {}

    public static void check(Layout layout, Problems problems) {
        for (PodSet podSet : layout.podSets()) {
            for (DataVolume data : DataVolume.of(podSet)) {
                if (data.volume() instanceof EmptyDir emptyDir) {
                    Problems here = problems.at(data.path());
                    loss(here, podSet, data, emptyDir);
                    emptyDir.sizeLimit().ifPresent(limit -> ClaimRules.size(here.at(".sizeLimit"), limit));
                    emptyDir.survives()
                            .ifPresent(pods -> budget(here.at(".survivesLossOf"), podSet, data, emptyDir, pods));
                }
            }
        }
    }

    private static void loss(Problems problems, PodSet podSet, DataVolume data, EmptyDir emptyDir) {
        if (emptyDir.dataLossAccepted()) {
            return;
        }
        if (data.name().equals(DataVolume.METADATA)) {
            problems.addIf(
                    podSet.isQuorum(),
                    "in combined mode, a broker with an emptyDir loses its replica of the metadata when its pod"
                            + " is deleted. Use Storage.claim, or acceptDataLoss().");
        } else if (podSet.kind() == PodSet.Kind.BROKER && hasTheOnlyMetadata(podSet, data)) {
            problems.add(
                    "emptyDir with a single voter loses all topics when the first pod is deleted. Use Storage.claim, 3 voters, or acceptDataLoss().");
        } else if (podSet.kind() == PodSet.Kind.BROKER) {
            String factor = ServerProperties.replication(podSet.cluster()).get("default.replication.factor");
            problems.addIf(
                    factor.strip().matches("\\+?0*1"),
                    "emptyDir with a replication factor of 1 loses all of a broker's records when its pod is"
                            + " deleted. Use Storage.claim, more brokers, or acceptDataLoss().");
        } else {
            problems.addIf(
                    podSet.group().count() == 1,
                    "emptyDir with a single pod loses all metadata when that pod is deleted."
                            + " Use Storage.claim, 3 pods, or acceptDataLoss().");
        }
    }

    /** A single broker gets the message about its records instead. */
    private static boolean hasTheOnlyMetadata(PodSet podSet, DataVolume data) {
        List<DataVolume> volumes = DataVolume.of(podSet);
        return podSet.isQuorum()
                && podSet.voters() == 1
                && podSet.group().count() > 1
                && data.equals(volumes.get(0))
                && volumes.stream().noneMatch(volume -> volume.name().equals(DataVolume.METADATA));
    }

    private static void budget(Problems problems, PodSet podSet, DataVolume data, EmptyDir emptyDir, int pods) {
        boolean quorum = podSet.isQuorum();
        boolean records = podSet.kind() == PodSet.Kind.BROKER && !data.name().equals(DataVolume.METADATA);
        if (pods < 1) {
            problems.add(pods + " is less than 1. Remove this option.");
            return;
        }
        if (!quorum && !records) {
            problems.add("has no effect, because brokers restore lost metadata from the controllers. Remove it.");
            return;
        }
        problems.addIf(emptyDir.dataLossAccepted(), "contradicts acceptDataLoss(). Remove one of the two.");
        if (records) {
            copies(podSet.layout(), problems, pods);
        }
        if (quorum) {
            majority(problems, podSet.voters(), pods);
        }
        problems.addIf(
                !podSet.cluster().pods().disruptionBudgets() && podSet.group().count() > 1,
                "without PodDisruptionBudgets, node drains may stop all pods at once. Remove disruptionBudgets(false).");
        Placement placement = podSet.group().pods().placement();
        int others = podSet.kind() == PodSet.Kind.BROKER
                ? podSet.layout().brokerCount()
                : podSet.group().count();
        problems.addIf(
                others > 1 && placement.separation().get(Topology.HOST) != Placement.Strength.REQUIRED,
                "two pods may share a node, so one node failure could lose the data of both."
                        + " Use placement(Placement.separate(Topology.HOST)…).");
    }

    private static void copies(Layout layout, Problems problems, int pods) {
        Map<String, String> settings = ServerProperties.replication(layout.cluster());
        List<String> low = ReplicationRules.FACTORS.stream()
                .filter(key ->
                        ReplicationRules.number(settings, key) > 0 && ReplicationRules.number(settings, key) <= pods)
                .toList();
        if (low.isEmpty()) {
            return;
        }
        int least = low.stream()
                .mapToInt(key -> ReplicationRules.number(settings, key))
                .min()
                .orElseThrow();
        String use = least > 1 ? "survivesLossOf(" + (least - 1) + ")" : "Storage.claim";
        if (pods >= layout.brokerCount()) {
            problems.add("the cluster has only " + Spelling.count(layout.brokerCount(), "broker") + ", so losing "
                    + Spelling.count(pods, "pod") + " loses all records. Use " + use + ", or add brokers.");
        } else {
            problems.add(Spelling.count(pods, "pod") + " could hold all replicas of a partition, because "
                    + low.stream()
                            .map(key -> key + "=" + ReplicationRules.number(settings, key))
                            .collect(Collectors.joining(", "))
                    + ". Raise " + (low.size() == 1 ? "that setting" : "these settings") + " to at least " + (pods + 1L)
                    + ", or use " + use + ".");
        }
    }

    private static void majority(Problems problems, int voters, int pods) {
        int most = (voters - 1) / 2;
        problems.addIf(
                pods > most && voters > 0,
                (voters == 1
                                ? "the only pod would lose its metadata"
                                : Math.max(0, voters - pods) + " of " + voters
                                        + " pods would keep their metadata, which is not a majority")
                        + ". Use " + (most > 0 ? "survivesLossOf(" + most + "), or " : "") + (2L * pods + 1)
                        + " pods.");
    }
}
