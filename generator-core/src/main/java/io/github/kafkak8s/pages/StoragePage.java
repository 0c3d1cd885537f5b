package io.github.kafkak8s.pages;

import io.github.kafkak8s.config.RetentionTime;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.ClaimRetention;
import io.github.kafkak8s.model.storage.ClaimRetention.Policy;
import io.github.kafkak8s.model.storage.EmptyDir;
import io.github.kafkak8s.model.storage.ExistingClaim;
import io.github.kafkak8s.model.storage.HostPathVolumes;
import io.github.kafkak8s.model.storage.LocalVolumes;
import io.github.kafkak8s.model.storage.StorageClass;
import java.util.List;
import java.util.stream.Collectors;

/** The part of the review page that shows, for each volume, where the data is stored and when it is deleted. */
final class StoragePage {
    private StoragePage() {}

    static void items(Page page, Layout layout) {
        for (PodSet podSet : layout.podSets()) {
            List<DataVolume> volumes = DataVolume.of(podSet);
            for (DataVolume data : volumes) {
                page.item("`" + podSet.name() + "`"
                        + (volumes.size() > 1 ? ", volume `" + data.name() + "`" : "")
                        + ": " + volume(podSet, data) + ".");
            }
            oneNode(page, podSet);
            if (DataVolume.ofRecords(podSet).size() > 1) {
                jbod(page, podSet, volumes);
            }
        }
        RetentionTime.of(layout)
                .ifPresent(kept -> page.item("Kafka keeps records for " + kept.timeText()
                        + ", even if the disks fill up. See [Full disks](OPERATIONS.md#full-disks)."));
        for (StorageClass one : layout.cluster().storageClasses()) {
            page.item("These manifests include the cluster-wide StorageClass `" + one.name()
                    + "`, with the provisioner `" + one.provisioner()
                    + "`. When you delete a claim, Kubernetes "
                    + (one.reclaimPolicy() == StorageClass.ReclaimPolicy.RETAIN
                            ? "keeps its volume and records until you delete the volume."
                            : "also deletes its volume."));
        }
    }

    private static String volume(PodSet podSet, DataVolume data) {
        if (data.volume() instanceof Claim claim) {
            return claim(claim) + ". " + kept(podSet);
        }
        if (data.volume() instanceof ExistingClaim existing) {
            return "uses the PersistentVolumeClaim `" + existing.claimName()
                    + "`, which must already exist in the namespace. The claim is never deleted";
        }
        if (data.volume() instanceof HostPathVolumes hostPath) {
            return "each pod has a PersistentVolumeClaim of " + hostPath.size() + " for a directory on the node (`"
                    + String.join("`, `", hostPath.paths()) + "`). " + kept(podSet);
        }
        if (data.volume() instanceof LocalVolumes local) {
            return "each pod has a PersistentVolumeClaim of " + local.size() + " for a local disk ("
                    + local.disks().stream()
                            .map(disk -> "`" + disk.path() + "` on `" + disk.node() + "`")
                            .collect(Collectors.joining(", "))
                    + "). A pod runs only on the node with its disk. " + kept(podSet);
        }
        return emptyDir(podSet, data, (EmptyDir) data.volume());
    }

    private static String claim(Claim claim) {
        boolean without = claim.storageClass().filter(String::isEmpty).isPresent();
        String text = "each pod has a PersistentVolumeClaim of " + claim.size()
                + claim.template()
                        .map(original -> " (expanded from " + original + ")")
                        .orElse("")
                + (without
                        ? " without a StorageClass"
                        : claim.storageClass()
                                .map(name -> " with the StorageClass `" + name + "`")
                                .orElse(" with the default StorageClass"));
        if (!claim.selector().isEmpty()) {
            text += claim.selector().entrySet().stream()
                    .map(label -> "`" + label.getKey() + "=" + label.getValue() + "`")
                    .collect(Collectors.joining(", ", ". The claims select volumes labelled ", ""));
        }
        if (without) {
            text += ". You must create the PersistentVolumes yourself";
        }
        if (claim.made() == Claim.Made.BY_MANIFESTS) {
            text +=
                    ". The claims are part of these manifests, so `kubectl delete -k .` deletes them. Argo CD and Flux do not delete them";
        }
        return text;
    }

    /** Explains which events delete the claims. Bold text marks the events that delete records. */
    private static String kept(PodSet podSet) {
        ClaimRetention retention = podSet.group().pods().claimRetention();
        if (retention.equals(ClaimRetention.KEPT)) {
            return "The claims are kept when you delete pods or the StatefulSet"
                    + (podSet.cluster().namespace().created() ? ", but not when you delete the Namespace" : "");
        }
        if (retention.whenDeleted() == Policy.RETAIN) {
            return "The claims are kept when you delete the StatefulSet, but **scaling down deletes the claims and data of the removed pods**";
        }
        return "**Deleting the StatefulSet deletes the claims and all their data**"
                + (retention.whenScaled() == Policy.RETAIN
                        ? ". Scaling down keeps the claims"
                        : ". **Scaling down deletes the claims and data of the removed pods**");
    }

    private static String emptyDir(PodSet podSet, DataVolume data, EmptyDir emptyDir) {
        boolean disk = emptyDir.medium() == EmptyDir.Medium.DISK;
        // In memory, the limit is the size of the tmpfs, so a write fails before the pod can be evicted.
        boolean evicted = disk && emptyDir.sizeLimit().isPresent();
        String text = "each pod has an emptyDir"
                + emptyDir.sizeLimit().map(limit -> " of at most " + limit).orElse("")
                + (disk ? " on the node's disk. " : " in the node's memory. ")
                + (evicted ? "Kubernetes evicts a pod that exceeds this limit. " : "") + "A pod that is "
                + (evicted ? "evicted, " : "") + "deleted or moved ";
        if (data.name().equals(DataVolume.METADATA) && !podSet.isQuorum()) {
            return text + "fetches the metadata from the controllers again";
        }
        return text + "loses its data" + (emptyDir.dataLossAccepted() ? ". The description accepts this loss" : "");
    }

    private static void oneNode(Page page, PodSet podSet) {
        String lost = podSet.kind() != PodSet.Kind.BROKER
                ? "all metadata"
                : podSet.cluster().brokerPools().isEmpty() ? "all replicas" : "all replicas on these brokers";
        page.itemIf(
                podSet.group().count() > 1
                        && DataVolume.ofRecords(podSet).get(0).volume() instanceof HostPathVolumes,
                "All `" + podSet.name() + "` pods run on one node. If you lose that node, you lose " + lost + ".");
    }

    private static void jbod(Page page, PodSet podSet, List<DataVolume> volumes) {
        String metadata = volumes.get(volumes.size() - 1).name().equals(DataVolume.METADATA)
                ? DataVolume.METADATA
                : volumes.get(0).name();
        page.item("`" + podSet.name() + "` spreads partitions over "
                + DataVolume.ofRecords(podSet).size()
                + " volumes. If a volume fails, the broker continues with the remaining volumes"
                + (podSet.layout().isWithKRaft()
                        ? ". The exception is `" + metadata + "`, which holds the metadata log."
                        : "."));
    }
}
