package io.github.kafkak8s.check;

import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;

/** Checks the requirements of a migration from ZooKeeper to KRaft. */
final class MigrationRules {
    private MigrationRules() {}

    static void check(Layout layout, Problems problems) {
        KafkaCluster cluster = layout.cluster();
        if (!(cluster.coordination() instanceof KRaft.Migration)) {
            return;
        }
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
