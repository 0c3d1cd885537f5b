package io.github.kafkak8s.pages;

import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.storage.EmptyDir;
import java.util.List;
import java.util.Map;

/** The part of the review page that shows how many pods, nodes and disks the cluster can lose. */
final class LossBudget {
    private LossBudget() {}

    /** Adds a section on pods and nodes that are down, and a section on emptyDirs whose data loss was not accepted. */
    static void sections(Page page, Layout layout) {
        if (layout.brokerCount() > 1) {
            away(page.section("Fault tolerance"), layout);
        }
        List<PodSet> temporary = layout.podSets().stream()
                .filter(podSet -> DataVolume.ofRecords(podSet).get(0).volume() instanceof EmptyDir emptyDir
                        && !emptyDir.dataLossAccepted())
                .toList();
        if (!temporary.isEmpty()) {
            page.section("Data loss with emptyDir");
            temporary.forEach(podSet -> lost(page, podSet));
        }
    }

    private static void away(Page page, Layout layout) {
        Map<String, String> settings = ServerProperties.replication(layout.cluster());
        int factor = number(settings.get("default.replication.factor"));
        int minimum = number(settings.get("min.insync.replicas"));
        int votes = votes(layout.brokers());
        int down = Math.min(factor - minimum, votes);
        if (factor > 0 && minimum > 0) {
            page.item((down > 0
                            ? (down == 1 ? "One broker can be down" : down + " brokers can be down at once")
                                    + ", and producers with `acks=all` can still write."
                            : "While one broker is down, writes with `acks=all` can fail.")
                    + " New topics have "
                    + (factor == 1
                            ? "1 replica, so if you lose a disk, you lose its records."
                            : factor + " replicas. "
                                    + lostDisks(Math.min(factor - 1, votes), Math.min(minimum - 1, votes))));
        }
        for (PodSet podSet : layout.podSets()) {
            int voters = podSet.voters();
            int most = (voters - 1) / 2;
            String member = podSet.isKafka() ? "controller" : "ZooKeeper server";
            page.itemIf(
                    podSet.isQuorum(),
                    (most == 0
                                    ? "No " + member + " may be down."
                                    : most + " of " + voters + " " + member + "s can be down.")
                            + " Without a majority, Kafka cannot elect partition leaders or create topics.");
        }
        layout.podSets().stream()
                .filter(podSet -> podSet.group().count() > 1)
                .forEach(podSet -> page.item(nodes(podSet)));
    }

    /** The number of these brokers that the quorum can lose. A broker that is also a controller loses metadata and its vote with its disk. */
    private static int votes(PodSet brokers) {
        return brokers.isQuorum() ? (brokers.voters() - 1) / 2 : Integer.MAX_VALUE;
    }

    private static String lostDisks(int inSync, int always) {
        if (inSync == always) {
            return always == 0
                    ? "Losing one disk can cause data loss."
                    : "You can lose " + disks(always) + " without losing data.";
        }
        return "If all replicas are in sync, you can lose " + disks(inSync) + " without losing data. Otherwise, "
                + (always == 0
                        ? "losing one disk can cause data loss."
                        : "you can safely lose only " + disks(always) + ".");
    }

    private static void lost(Page page, PodSet podSet) {
        boolean broker = podSet.kind() == PodSet.Kind.BROKER;
        String name = "`" + podSet.name() + "`";
        page.item(name
                + " stores its data in an emptyDir, which survives container restarts. If a pod is deleted, evicted or moved, or its node"
                + " is lost, the new pod starts empty. It then copies the data from the other pods.");
        ((EmptyDir) DataVolume.ofRecords(podSet).get(0).volume())
                .survives()
                .ifPresent(pods -> page.item(
                        "The description requires " + name + " to survive the loss of " + together(pods) + "."));
        if (broker) {
            copies(page, ServerProperties.replication(podSet.cluster()), votes(podSet));
        }
        if (podSet.isQuorum()) {
            int voters = podSet.voters();
            int most = (voters - 1) / 2;
            boolean areAll = voters == podSet.group().count();
            page.item((most == 0
                            ? (areAll ? "Every " : "The first ") + name + " pod must keep its metadata. If you lose "
                                    + (areAll ? "a" : "that") + " pod,"
                            : (voters - most) + " of the " + (areAll ? "" : "first ") + voters + " " + name
                                    + " pods must keep their metadata. You can lose " + pods(most)
                                    + " at a time, and each new pod must catch up before you lose another. If you lose more,")
                    + " Kafka loses its metadata, and you can no longer access your topics.");
        }
        if (podSet.group().count() > 1) {
            page.item(nodes(podSet)).item(updates(podSet));
        }
        page.item("If you delete all " + name
                + " pods at once, by scaling to 0 or deleting the StatefulSet, you lose all their data"
                + (broker && !podSet.cluster().brokerPools().isEmpty()
                        ? ". Only replicas on other brokers survive."
                        : "."));
    }

    private static void copies(Page page, Map<String, String> settings, int votes) {
        int factor = number(settings.get("default.replication.factor"));
        int minimum = number(settings.get("min.insync.replicas"));
        if (factor < 1 || minimum < 1) {
            return;
        }
        int lost = Math.min(factor - 1, votes);
        int down = Math.min(factor - minimum, votes);
        page.item("New topics have " + factor + (factor == 1 ? " replica" : " replicas")
                        + (lost == 0
                                ? (factor == 1 ? ", so" : ", but") + " if you lose a pod, you lose its records."
                                : ". If all replicas are in sync, records survive the loss of any " + together(lost)
                                        + ". Topics with fewer replicas tolerate fewer losses."))
                .item("A record that Kafka acknowledged with `acks=all` is on at least " + minimum
                        + (minimum == 1 ? " broker" : " brokers")
                        + " (`min.insync.replicas`). If the other replicas lag behind and you lose "
                        + (minimum == 1 ? "that pod" : "these " + pods(minimum)) + ", you lose the record.")
                .item("Producers with `acks=all` can write "
                        + (down > 0
                                ? "with up to " + down + " of " + factor + " replicas down."
                                : "only while no replica is down."));
    }

    private static String nodes(PodSet podSet) {
        Placement.Strength strength =
                podSet.group().pods().placement().separation().get(Topology.HOST);
        return strength == Placement.Strength.REQUIRED
                ? "Each `" + podSet.name()
                        + "` pod runs on a different node, so a node failure affects only one of them."
                : "Several `" + podSet.name()
                        + "` pods may share a node, so one node failure can affect all replicas of"
                        + (podSet.kind() == PodSet.Kind.BROKER ? " a partition" : " the metadata")
                        + ". To prevent this, use `Placement.separate(Topology.HOST)`.";
    }

    private static String updates(PodSet podSet) {
        return "A rolling update empties one pod after another"
                + (podSet.isKafka()
                        ? ", and continues when the new pod is in sync. To control each step yourself, pause the update"
                        : ", and does not wait until the new pod has its data back. Pause the update")
                + " with this command before you apply a change to the pods. Then lower `partition` by one each time all pods are in sync:\n"
                + "  `kubectl -n " + podSet.cluster().namespace().name() + " patch statefulset " + podSet.name()
                + " -p '{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":"
                + podSet.group().count() + "}}}}'`";
    }

    private static String disks(int count) {
        return count + (count == 1 ? " disk" : " disks");
    }

    private static String together(int count) {
        return count == 1 ? "one pod" : count + " pods at once";
    }

    private static String pods(int count) {
        return count + (count == 1 ? " pod" : " pods");
    }

    /** Returns 0 for a value that only the brokers can resolve, such as a reference to a file. */
    private static int number(String text) {
        return text.strip().matches("[+]?[0-9]{1,9}") ? Integer.parseInt(text.strip()) : 0;
    }
}
