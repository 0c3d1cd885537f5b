package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KRaft.Phase;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** From ZooKeeper to KRaft and to Kafka 4, while records are written. The steps are those of the plan, as they stand. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MigrationIT {
    private static final String NAMESPACE = "kafka-k8s-e2e-migration";
    private static final ZooKeeper.Ensemble ENSEMBLE = ZooKeeper.ensemble(3);
    private static final KRaft.Dedicated CONTROLLERS = KRaft.dedicated(3);

    private final KafkaCluster first = KafkaCluster.named("migration")
            .namespace(NAMESPACE)
            .version(KafkaVersion.V3_9_1)
            .coordination(ENSEMBLE)
            .brokers(brokers("kafka.security.authorizer.AclAuthorizer"))
            .small();
    private PlannedCluster planned;
    private KafkaClient client;
    private String metadata;

    private static Brokers brokers(String authorizer) {
        return Brokers.of(3)
                .storage(Storage.claim(Size.gibibytes(1)))
                .jvmOption("-XX:TieredStopAtLevel=1")
                .config(c -> c.set("offsets.topic.num.partitions", "4")
                        .set("authorizer.class.name", authorizer)
                        .set("super.users", "User:ANONYMOUS"));
    }

    @BeforeAll
    void install(@TempDir Path folder) {
        planned = PlannedCluster.install(first, folder, "--config retention.ms=777777777");
        client = planned.client();
        client.tool(
                "kafka-configs.sh",
                "--alter --entity-type users --entity-name alice --add-config 'SCRAM-SHA-512=[password=wonder]'");
        client.tool(
                "kafka-configs.sh",
                "--alter --entity-type users --entity-name alice --add-config producer_byte_rate=1048576");
        allow("alice");
        client.tool(
                "kafka-console-consumer.sh",
                "--topic ledger --group readers --from-beginning --max-messages 700" + KafkaClient.READ_TIMEOUT);
        metadata = metadata();
        assertThat(metadata)
                .contains("retention.ms=777777777", "SCRAM-SHA-512", "producer_byte_rate", "readers", "User:alice");
    }

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(NAMESPACE);
    }

    private KafkaCluster inKRaft() {
        return first.brokers(brokers("org.apache.kafka.metadata.authorizer.StandardAuthorizer"));
    }

    private void allow(String user) {
        client.tool("kafka-acls.sh", "--add --allow-principal User:" + user + " --operation Read --topic ledger");
    }

    /** What is not in records, in an order of its own: that of the tools varies. */
    private String metadata() {
        String found = client.tool("kafka-acls.sh", "--list --topic ledger")
                + client.tool("kafka-configs.sh", "--describe --entity-type users --entity-name alice")
                + client.tool("kafka-topics.sh", "--describe --topic ledger")
                        .replaceAll("(?m)^\\s*Topic: ledger\\s+Partition.*$", "")
                // By default, this tool gives up after five seconds.
                + client.tool(
                                "kafka-consumer-groups.sh",
                                "--describe --group readers --offsets --timeout " + KafkaClient.GROUP_MILLIS)
                        .replaceAll("(?m)^(\\S+ +\\S+ +\\d+ +\\d+).*$", "$1");
        return found.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private void step(Records records, KafkaCluster next) {
        planned.step(records, next);
        assertThat(metadata()).isEqualTo(metadata);
    }

    private KafkaCluster in(Phase phase) {
        return (phase.compareTo(Phase.KRAFT_BROKERS) < 0 ? first : inKRaft())
                .clusterId(client.clusterId())
                .coordination(KRaft.migration(ENSEMBLE, CONTROLLERS, phase))
                .small();
    }

    @Test
    @Order(1)
    @DisplayName("controllers")
    void controllers(Records records) {
        step(records, in(Phase.CONTROLLERS));
    }

    @Test
    @Order(2)
    @DisplayName("dual write")
    void dualWrite(Records records) {
        step(records, in(Phase.DUAL_WRITE));
        allow("bob");
        metadata = metadata();
        assertThat(metadata).contains("User:alice", "User:bob");
    }

    @Test
    @Order(3)
    @DisplayName("back to ZooKeeper")
    void back(Records records) {
        step(records, first);
        // The plan names the command, and has it in no step.
        planned.shell().run("kubectl delete pvc -n " + NAMESPACE + " -l app.kubernetes.io/component=controller");
    }

    @Test
    @Order(4)
    @DisplayName("controllers again")
    void controllersAgain(Records records) {
        step(records, in(Phase.CONTROLLERS));
    }

    @Test
    @Order(5)
    @DisplayName("dual write again")
    void dualWriteAgain(Records records) {
        step(records, in(Phase.DUAL_WRITE));
    }

    @Test
    @Order(6)
    @DisplayName("brokers without ZooKeeper")
    void brokers(Records records) {
        step(records, in(Phase.KRAFT_BROKERS));
    }

    @Test
    @Order(7)
    @DisplayName("controllers without ZooKeeper")
    void end(Records records) {
        step(records, in(Phase.KRAFT));
    }

    @Test
    @Order(8)
    @DisplayName("no ZooKeeper")
    void withoutZooKeeper(Records records) {
        step(
                records,
                inKRaft()
                        .clusterId(client.clusterId())
                        .coordination(CONTROLLERS)
                        .small());
    }

    @Test
    @Order(9)
    @DisplayName("Kafka 4.3")
    void kafka4(Records records) {
        step(records, planned.now().version(KafkaVersion.V4_3_1));
        assertThat(client.tool("kafka-features.sh", "describe"))
                .containsPattern("metadata.version.*FinalizedVersionLevel: (4.3|UNKNOWN 30)")
                .containsPattern("kraft.version.*FinalizedVersionLevel: 0");
    }
}
