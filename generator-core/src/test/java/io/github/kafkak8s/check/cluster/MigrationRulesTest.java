package io.github.kafkak8s.check.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KRaft.Phase;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules about mistakes that would leave a migration waiting forever. */
class MigrationRulesTest {
    private static final KafkaCluster MIGRATING = KafkaCluster.named("shop")
            .version(KafkaVersion.V3_9_1)
            .clusterId("MkU3OEVBNTcwNTJENDM2Qg")
            .coordination(KRaft.migration(ZooKeeper.ensemble(3), KRaft.dedicated(3), Phase.CONTROLLERS));

    private static List<String> problems(KafkaCluster cluster) {
        return Check.problems(cluster).stream().map(Object::toString).toList();
    }

    @Test
    void aMigrationNeedsTheRightKafkaAndTheIdOfTheCluster() {
        assertThat(problems(MIGRATING)).isEmpty();
        assertThat(problems(MIGRATING.version(KafkaVersion.V4_3_1)))
                .contains("coordination: a migration requires Kafka 3.9.1, but the cluster uses Kafka 4.3.1."
                        + " Use version 3.9.1 until the migration is complete.");
        KafkaCluster unknown = KafkaCluster.named("shop")
                .namespace("kafka")
                .version(KafkaVersion.V3_9_1)
                .coordination(MIGRATING.coordination());
        assertThat(problems(unknown))
                .containsExactly("clusterId: is missing. The new controllers need the ID of the running cluster."
                        + " Add clusterId(…) with the ID that this command prints: kubectl exec -n kafka shop-broker-0"
                        + " -c kafka -- /opt/kafka/bin/kafka-cluster.sh cluster-id --bootstrap-server localhost:9091");
    }

    @Test
    void anOldProtocolWouldStopIt() {
        assertThat(problems(
                        MIGRATING.brokers(Brokers.of(3).config(c -> c.set("inter.broker.protocol.version", "3.5")))))
                .contains("brokers.config[inter.broker.protocol.version]: 3.5 is not the protocol version of Kafka"
                        + " 3.9.1, so the migration would wait forever. Remove this setting, and apply that change"
                        + " before you start the migration.");
    }
}
