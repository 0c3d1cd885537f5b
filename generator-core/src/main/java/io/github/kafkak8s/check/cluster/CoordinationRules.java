package io.github.kafkak8s.check.cluster;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import java.util.regex.Pattern;

/** Checks that the Kafka version supports the coordination. Also checks the cluster id and the requirements of a migration. */
public final class CoordinationRules {
    private static final String SERVER = "([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|\\[[0-9A-Fa-f:]+]):"
            + "([1-5][0-9]{4}|6([0-4][0-9]{3}|5([0-4][0-9]{2}|5([0-2][0-9]|3[0-5])))|[1-9][0-9]{0,3})";
    private static final Pattern CONNECT =
            Pattern.compile(SERVER + "(," + SERVER + ")*+(/(?!\\.{1,2}(/|$))[A-Za-z0-9._-]+)*+");
    /** Kafka accepts any text as a cluster id, and other installations have created ids that are not UUIDs. */
    private static final Pattern CLUSTER_ID = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    private CoordinationRules() {}

    public static void check(Layout layout, Problems problems) {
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
        if (layout.migration().isPresent()) {
            migration(layout, problems);
        }
    }

    private static void migration(Layout layout, Problems problems) {
        KafkaCluster cluster = layout.cluster();
        problems.addIf(
                !cluster.version().line().equals(KafkaVersion.V3_9_1.line()),
                "coordination",
                "a migration requires Kafka " + KafkaVersion.V3_9_1 + ", but the cluster uses Kafka "
                        + cluster.version() + ". Use version " + KafkaVersion.V3_9_1
                        + " until the migration is complete.");
        problems.addIf(
                cluster.clusterId().isEmpty(),
                "clusterId",
                "is missing. The new controllers need the ID of the running cluster."
                        + " Add clusterId(…) with the ID that this command prints: kubectl exec -n "
                        + cluster.namespace().name() + " " + layout.brokers().pod(0) + " -c kafka -- "
                        + layout.brokers().scripts().path("kafka-cluster") + " cluster-id "
                        + AdminConfig.server(layout).replace("--command-config", "--config"));
        for (PodSet brokers : layout.allBrokers()) {
            String protocol = EffectiveConfig.settings(brokers).getOrDefault(RenderedKeys.PROTOCOL_VERSION, "");
            problems.addIf(
                    !protocol.isEmpty() && !protocol.startsWith(KafkaVersion.V3_9_1.line()),
                    brokers.settingPath(RenderedKeys.PROTOCOL_VERSION),
                    protocol + " is not the protocol version of Kafka " + KafkaVersion.V3_9_1
                            + ", so the migration would wait forever. Remove this setting, and apply that change before"
                            + " you start the migration.");
        }
        problems.addIf(
                layout.inherited().isPresent(),
                "security.inherited",
                "cannot be combined with a migration. Remove inherited(…) before you start the migration.");
    }
}
