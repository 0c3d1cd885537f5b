package io.github.kafkak8s.check.storage;

import io.github.kafkak8s.check.LabelRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.storage.HostPathVolumes;
import io.github.kafkak8s.model.storage.LocalVolume;
import io.github.kafkak8s.model.storage.LocalVolumes;
import java.util.ArrayList;
import java.util.List;

/** Checks directories and disks of nodes. Each pod needs its own. */
public final class StaticVolumeRules {
    /** Directories of the node's operating system. */
    private static final List<String> SYSTEM = List.of(
            "/bin",
            "/boot",
            "/dev",
            "/etc",
            "/lib",
            "/lib64",
            "/proc",
            "/root",
            "/run",
            "/sbin",
            "/sys",
            "/usr",
            "/var/lib/containerd",
            "/var/lib/docker",
            "/var/lib/etcd",
            "/var/lib/kubelet",
            "/var/run");

    /** A directory on a node. The name of the node is empty for a hostPath, which may be on any node. */
    private record Place(String node, String path) {
        boolean isOneWith(Place other) {
            boolean sameNode = node.isEmpty() || other.node.isEmpty() || node.equals(other.node);
            return sameNode && StorageRules.collide(path, other.path);
        }

        @Override
        public String toString() {
            return "\"" + path + "\"" + (node.isEmpty() ? "" : " on " + node);
        }
    }

    private StaticVolumeRules() {}

    public static void check(Layout layout, Problems problems) {
        List<Place> taken = new ArrayList<>();
        for (PodSet podSet : layout.podSets()) {
            schedule(problems, podSet);
            for (DataVolume data : DataVolume.of(podSet)) {
                Problems here = problems.at(data.path());
                if (data.volume() instanceof HostPathVolumes hostPath) {
                    count(here, podSet, hostPath.paths().size(), "directory", "directories");
                    hostPath.paths().forEach(path -> place(here.at(".path"), new Place("", path), taken));
                } else if (data.volume() instanceof LocalVolumes local) {
                    count(here, podSet, local.disks().size(), "disk", "disks");
                    for (LocalVolume disk : local.disks()) {
                        node(here.at(".node"), disk.node());
                        place(here.at(".path"), new Place(disk.node(), disk.path()), taken);
                    }
                }
            }
        }
    }

    private static void count(Problems problems, PodSet podSet, int volumes, String one, String more) {
        int pods = podSet.group().count();
        problems.addIf(
                volumes != pods,
                "lists " + volumes + " " + (volumes == 1 ? one : more) + ", but there "
                        + (pods == 1 ? "is 1 pod" : "are " + pods + " pods") + ". Each pod needs its own, so list "
                        + pods
                        + ".");
    }

    /** Checks that each pod can be scheduled: its disks are on one node, and no two pods that must be apart have the same node. */
    private static void schedule(Problems problems, PodSet podSet) {
        boolean apart =
                podSet.group().pods().placement().separation().get(Topology.HOST) == Placement.Strength.REQUIRED;
        List<LocalVolume> first = List.of();
        for (DataVolume data : DataVolume.of(podSet)) {
            problems.addIf(
                    apart
                            && data.volume() instanceof HostPathVolumes hostPath
                            && hostPath.paths().size() > 1,
                    data.path(),
                    "hostPath directories require a single node, but the placement requires a separate node for"
                            + " each pod. All pods but one would stay Pending."
                            + " Use Storage.local, or Placement.preferSeparate(Topology.HOST).");
            if (data.volume() instanceof LocalVolumes local) {
                first = first.isEmpty() ? local.disks() : first;
                nodes(problems.at(data.path()), apart, first, local.disks());
            }
        }
    }

    private static void nodes(Problems problems, boolean apart, List<LocalVolume> first, List<LocalVolume> disks) {
        List<String> nodes = disks.stream().map(LocalVolume::node).toList();
        for (int pod = 0; pod < nodes.size(); pod++) {
            String node = nodes.get(pod);
            int earlier = nodes.indexOf(node);
            problems.addIf(
                    apart && earlier < pod,
                    "pods " + earlier + " and " + pod + " both have disks on " + node
                            + ", but the placement requires separate nodes. One pod would stay Pending."
                            + " Use disks on separate nodes, or Placement.preferSeparate(Topology.HOST).");
            problems.addIf(
                    pod < first.size() && !first.get(pod).node().equals(node),
                    "pod " + pod + " has disks on both " + node + " and "
                            + first.get(Math.min(pod, first.size() - 1)).node()
                            + ", but can run on only one node. Put all disks of a pod on the same node.");
        }
    }

    private static void node(Problems problems, String node) {
        if (node.isEmpty()) {
            problems.add("is empty. Use the value of the node's kubernetes.io/hostname label, e.g. \"worker-1\".");
        } else {
            LabelRules.value(problems, node);
        }
    }

    private static void place(Problems problems, Place place, List<Place> taken) {
        String path = place.path();
        if (!StorageRules.isPath(path)) {
            problems.add("\"" + path + "\" " + StorageRules.notAPath(path, "/mnt/kafka-0"));
            return;
        }
        problems.addIf(
                SYSTEM.stream().anyMatch(system -> StorageRules.collide(path, system)),
                "\"" + path + "\" overlaps with a system directory of the node. Use e.g. \"/mnt/kafka-0\".");
        for (Place other : taken) {
            problems.addIf(place.isOneWith(other), place + " and " + other + " overlap. Use separate directories.");
        }
        taken.add(place);
    }
}
