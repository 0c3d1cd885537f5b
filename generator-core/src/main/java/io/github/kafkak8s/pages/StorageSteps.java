package io.github.kafkak8s.pages;

import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.pod.PodSecurity;
import io.github.kafkak8s.model.storage.HostPathVolumes;
import io.github.kafkak8s.model.storage.LocalVolume;
import io.github.kafkak8s.model.storage.LocalVolumes;
import io.github.kafkak8s.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The parts of the review page with the manual steps for storage. */
final class StorageSteps {
    private StorageSteps() {}

    /** The steps that prepare the nodes before the manifests are applied. */
    static void onNodes(Page page, Layout layout) {
        for (PodSet podSet : layout.podSets()) {
            for (DataVolume data : DataVolume.of(podSet)) {
                if (data.volume() instanceof HostPathVolumes hostPath) {
                    directories(page, podSet, String.join(" ", hostPath.paths()));
                } else if (data.volume() instanceof LocalVolumes local) {
                    disks(page, podSet, local.disks());
                }
            }
        }
    }

    private static void directories(Page page, PodSet podSet, String paths) {
        PodSecurity security = podSet.group().pods().security();
        page.text("Create the directories for `" + podSet.name()
                        + "` on the node. Set their owner and group yourself, because Kubernetes does not"
                        + (security.user().isEmpty()
                                ? ". Take the user from the range of IDs that your platform assigns to the namespace"
                                : "")
                        + ":")
                .commands(
                        "sudo mkdir -p " + paths,
                        "sudo chown " + security.user().map(Object::toString).orElse("USER") + ":"
                                + security.group().map(Object::toString).orElse("GROUP") + " " + paths);
    }

    private static void disks(Page page, PodSet podSet, List<LocalVolume> disks) {
        SortedMap<String, List<String>> byNode = new TreeMap<>();
        disks.forEach(disk ->
                byNode.computeIfAbsent(disk.node(), node -> new ArrayList<>()).add(disk.path()));
        page.text(
                "Mount the disks of `" + podSet.name() + "` on their nodes. "
                        + podSet.group()
                                .pods()
                                .security()
                                .fsGroup()
                                .map(group -> "Kubernetes makes them writable for the group " + group + " (`fsGroup`)")
                                .orElse("They must be writable for the group that your platform assigns to the pods")
                        + ". If a path is missing, the pod stays in `ContainerCreating`, and an event names the path. The paths on each node are:");
        byNode.forEach((node, paths) -> page.item("`" + node + "`: `" + String.join("`, `", paths) + "`"));
    }

    /** Adds the section on volume expansion, if any claim has grown. */
    static void growth(Page page, KafkaCluster cluster) {
        if (DataVolume.of(cluster).stream().noneMatch(DataVolume::isGrown)) {
            return;
        }
        page.text(TextFile.of(StorageSteps.class, "expand-volumes.md")
                .with("NAMESPACE", cluster.namespace().name())
                .with("CLUSTER", cluster.name())
                .text());
    }
}
