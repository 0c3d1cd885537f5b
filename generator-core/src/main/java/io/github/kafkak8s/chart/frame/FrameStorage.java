package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.PruneAnnotations;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.ClaimRetention;
import io.github.kafkak8s.model.storage.EmptyDir;
import io.github.kafkak8s.model.storage.StorageClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What the templates of the frame know about storage. */
final class FrameStorage {
    private final Layout layout;
    private final List<ChartValue> values;
    private final HelmExpressions helm;

    FrameStorage(Layout layout, List<ChartValue> values, HelmExpressions helm) {
        this.layout = layout;
        this.values = values;
        this.helm = helm;
    }

    void putTo(Map<String, Object> context) {
        List<DataVolume> all = DataVolume.of(layout.cluster());
        boolean deleted = layout.podSets().stream()
                .anyMatch(
                        podSet -> podSet.group().pods().claimRetention().whenDeleted() == ClaimRetention.Policy.DELETE);
        context.put("claims", all.stream().anyMatch(DataVolume::isClaimed) && !deleted);
        context.put("claimsAfterwards", claimsAfterwards());
        List<DataVolume> records = DataVolume.ofRecords(layout.brokers());
        context.put("recordPaths", records.stream().map(DataVolume::mountPath).collect(Collectors.joining(" ")));
        context.put(
                "firstClaim",
                records.get(0).volume() instanceof Claim ? records.get(0).claim(layout.brokers(), 0) : "");
        context.put("pruneAnnotation", PruneAnnotations.FLUX);
        context.put("neverPruned", PruneAnnotations.NEVER);
        context.put("immutableValues", values.stream().anyMatch(ChartValue::immutable));
        context.put("claimsDeleted", deleted);
        context.put("grown", all.stream().anyMatch(DataVolume::isGrown));
        context.put("staticVolumes", all.stream().anyMatch(DataVolume::isStatic));
        context.put(
                "volumes",
                DataVolume.of(layout.brokers()).stream().map(DataVolume::name).toList());
        context.put("forEachPod", DataVolume.of(layout.brokers()).stream().anyMatch(DataVolume::isForEachPod));
        context.put("data", layout.podSets().stream().collect(Collectors.toMap(PodSet::name, FrameStorage::kinds)));
        context.put("storageClasses", storageClasses());
        context.put("emptyDir", layout.allBrokers().stream().anyMatch(FrameStorage::isEmptyDir));
    }

    /** What becomes of claims without a release: good only with both records and the metadata that knows of them. */
    private String claimsAfterwards() {
        List<PodSet> brokers = layout.allBrokers();
        Optional<PodSet> metadata = layout.coordination();
        if (brokers.stream().allMatch(FrameStorage::isEmptyDir)) {
            return "helm uninstall keeps the PersistentVolumeClaims of "
                    + metadata.filter(podSet -> !isEmptyDir(podSet))
                            .map(FrameStorage::owner)
                            .orElse("metadata logs")
                    + ", but the records are in emptyDir volumes and are lost. Delete the claims before you install again."
                    + " Otherwise, the new cluster has topics without their records.";
        }
        if (metadata.filter(FrameStorage::isEmptyDir).isPresent()) {
            return "helm uninstall keeps the PersistentVolumeClaims of the brokers, but the data of "
                    + owner(metadata.get())
                    + " is in emptyDir volumes and is lost. Delete the claims before you install again, because the new"
                    + " cluster would not recognize the topics on them.";
        }
        return "helm uninstall keeps the PersistentVolumeClaims. If you install the chart again with the same name,"
                + " namespace and values, Kafka uses the existing data"
                + (brokers.stream().anyMatch(FrameStorage::isEmptyDir)
                        ? ", except for data in emptyDir volumes."
                        : ".");
    }

    private static boolean isEmptyDir(PodSet podSet) {
        return podSet.group().storage() instanceof EmptyDir;
    }

    private static String owner(PodSet podSet) {
        return switch (podSet.kind()) {
            case ZOOKEEPER -> "ZooKeeper";
            case CONTROLLER -> "the controllers";
            case BROKER -> "the brokers";
        };
    }

    /** Where pods of a set keep their data, in a few words. */
    private static String kinds(PodSet podSet) {
        return DataVolume.ofRecords(podSet).stream()
                .map(FrameStorage::kind)
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private static String kind(DataVolume data) {
        if (data.volume() instanceof EmptyDir) {
            return "in emptyDir volumes, lost when the pod is deleted";
        }
        if (data.isStatic()) {
            return "in fixed directories or disks of the nodes. Each is reserved for one pod, so there can be only one"
                    + " release of this chart";
        }
        if (!(data.volume() instanceof Claim claim)) {
            return "in an existing PersistentVolumeClaim";
        }
        return (data.isClaimedByManifests()
                        ? "in PersistentVolumeClaims that this chart creates"
                        : "in PersistentVolumeClaims")
                + claim.template()
                        .map(original -> ", expanded from " + original + " to " + claim.size())
                        .orElse("");
    }

    /** The StorageClasses that no claim may refer to, each with the values that can name it, as expressions. */
    private List<Map<String, Object>> storageClasses() {
        List<Map<String, Object>> classes = new ArrayList<>();
        for (StorageClass one : layout.cluster().storageClasses()) {
            boolean constant = layout.podSets().stream()
                    .flatMap(podSet -> DataVolume.of(podSet).stream()
                            .filter(data -> !hasValue(podSet) || data.name().equals(DataVolume.METADATA)))
                    .anyMatch(data -> data.volume() instanceof Claim claim
                            && claim.storageClass().filter(one.name()::equals).isPresent());
            if (!constant) {
                classes.add(Map.of(
                        "name",
                        one.name(),
                        "referring",
                        layout.podSets().stream()
                                .filter(this::hasValue)
                                .map(podSet -> "(include \"" + ChartValues.prefix(layout.cluster())
                                        + ".storageClass\" (list . .Values." + ChartValues.section(podSet.kind())
                                        + "storage))")
                                .toList()));
            }
        }
        return classes;
    }

    private boolean hasValue(PodSet podSet) {
        return podSet.pool().isEmpty() && helm.isValue(ChartValues.section(podSet.kind()) + "storage.className");
    }
}
