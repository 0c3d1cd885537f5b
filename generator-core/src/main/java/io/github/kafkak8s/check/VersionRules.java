package io.github.kafkak8s.check;

import io.github.kafkak8s.layout.Layout;
import java.util.regex.Pattern;

/** Checks that the Kafka version supports the coordination, and the id of the cluster. */
final class VersionRules {
    private static final String SERVER = "([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|\\[[0-9A-Fa-f:]+]):"
            + "([1-5][0-9]{4}|6([0-4][0-9]{3}|5([0-4][0-9]{2}|5([0-2][0-9]|3[0-5])))|[1-9][0-9]{0,3})";
    private static final Pattern CONNECT =
            Pattern.compile(SERVER + "(," + SERVER + ")*+(/(?!\\.{1,2}(/|$))[A-Za-z0-9._-]+)*+");
    /** Kafka takes any text, and other installations made some that are no UUID. */
    private static final Pattern CLUSTER_ID = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    private VersionRules() {}

    static void check(Layout layout, Problems problems) {
        boolean zooKeeper = layout.isWithZooKeeper();
        problems.addIf(
                zooKeeper && !layout.cluster().version().supportsZooKeeper(),
                "coordination",
                "ZooKeeper requires Kafka 3.x, but the cluster uses Kafka "
                        + layout.cluster().version()
                        + ". Kafka 4.0 removed ZooKeeper. For an existing cluster, use version 3.9.1, then"
                        + " KRaft.migration(…). For a new cluster, use KRaft.dedicated(3).");
        problems.addIf(
                layout.podSets().stream()
                        .anyMatch(podSet -> podSet.isDynamicQuorum()
                                && !podSet.cluster().version().letsControllersJoin()),
                "coordination.dynamicQuorum",
                "requires Kafka 4.2 or newer, where controllers join the quorum automatically."
                        + " The cluster uses Kafka " + layout.cluster().version()
                        + ". Upgrade Kafka first, then add dynamicQuorum().");
        layout.externalZooKeeper()
                .ifPresent(connect -> problems.addIf(
                        !CONNECT.matcher(connect).matches(),
                        "coordination.connect",
                        "\"" + connect
                                + "\" is not a valid ZooKeeper connect string. Write hosts with ports and an optional"
                                + " chroot, e.g. \"zk-0.zk:2181,zk-1.zk:2181/orders\"."));
        layout.cluster().clusterId().ifPresent(id -> {
            problems.addIf(
                    zooKeeper && layout.migration().isEmpty(),
                    "clusterId",
                    "\"" + id + "\" has no effect with ZooKeeper, which generates the cluster ID itself. Remove it.");
            problems.addIf(
                    !CLUSTER_ID.matcher(id).matches(),
                    "clusterId",
                    "\"" + id + "\" is not a valid cluster ID, which has at most 64 letters, digits, \"-\" and \"_\"."
                            + " If the brokers have data, use the ID in their meta.properties."
                            + " Otherwise, create an ID with kafka-storage.sh random-uuid.");
        });
    }
}
