package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.changes.catalogue.Catalogue;
import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Topics of a broker without logins, with ZooKeeper if the version supports it. Each test has its own topics. */
class TopicProvisioningTest {
    private static final URI NO_API = URI.create("http://localhost:1");

    @TempDir
    private static Path folder;

    private static LocalCluster cluster;
    private static String bootstrap;
    private static PlacedReplicas replicas;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        KafkaVersion version = KafkaVersion.of(KafkaJars.version());
        KafkaCluster description = Catalogue.SMALL.version(version);
        cluster = LocalCluster.start(
                version.supportsZooKeeper() ? description.coordination(ZooKeeper.ensemble(1)) : description,
                Files.createDirectories(folder.resolve("claims")));
        bootstrap = cluster.brokers().get(0).address();
        replicas = new PlacedReplicas(bootstrap);
    }

    @AfterAll
    static void stop() {
        replicas.close();
        cluster.close();
    }

    private static Provisioning described() throws IOException {
        return new Provisioning(folder, bootstrap, NO_API);
    }

    @Test
    void topicsBecomeAsDescribedAndStaySo() throws IOException, InterruptedException {
        Provisioning described = described()
                .topic(
                        "orders",
                        "partitions=3",
                        "replication.factor=1",
                        "retention.ms=86400000",
                        "cleanup.policy=delete")
                .topic(
                        "payments",
                        "cleanup.policy=compact, delete",
                        "preallocate=FALSE",
                        "min.cleanable.dirty.ratio=0.50");

        assertThat(described.run("apply")).isEqualTo("""
                topic orders: created with 3 partitions
                topic payments: created
                done: 2 topics and 0 applications are as described, 2 changes
                exit code 0""");
        assertThat(described.run("apply")).isEqualTo("""
                done: 2 topics and 0 applications are as described, 0 changes
                exit code 0""");

        described.topic("orders", "partitions=4", "retention.ms=604800000");
        assertThat(described.run("verify")).isEqualTo("""
                would change: topic orders: partitions 3 -> 4
                would change: topic orders: retention.ms 86400000 -> 604800000
                would change: topic orders: cleanup.policy delete -> default
                3 differences between Kafka and its description
                exit code 1""");
        assertThat(described.run("apply")).isEqualTo("""
                topic orders: partitions 3 -> 4
                topic orders: retention.ms 86400000 -> 604800000
                topic orders: cleanup.policy delete -> default
                done: 2 topics and 0 applications are as described, 3 changes
                exit code 0""");
        assertThat(described.run("verify")).isEqualTo("""
                done: 2 topics and 0 applications are as described, 0 changes
                exit code 0""");
    }

    @Test
    void whatKafkaCannotDoIsAProblemAndTheRestIsDone() throws IOException, InterruptedException {
        described().topic("clicks", "partitions=2").run("apply");

        assertThat(described()
                        .topic("clicks", "partitions=1", "replication.factor=1", "retention.ms=1000")
                        .topic("views", "retention.ms=soon")
                        .run("apply"))
                .isEqualTo("""
                        topic clicks: retention.ms default -> 1000
                        problem: topic clicks: has 2 partitions, but the description has 1. Kafka cannot remove partitions. Set partitions to 2, or copy the records to a new topic
                        problem: topic views: Invalid value soon for configuration retention.ms: \
                        Not a number of type LONG
                        exit code 1""");
    }

    /** A user who describes an existing topic may forget the settings that keep its records. */
    @Test
    void aMissingSettingDeletesNoRecords() throws IOException, InterruptedException {
        described()
                .topic("audit", "retention.ms=-1", "retention.bytes=1000", "cleanup.policy=compact")
                .run("apply");

        assertThat(described().topic("audit").run("apply")).isEqualTo("""
                topic audit: retention.bytes 1000 -> default
                problem: topic audit: cleanup.policy is compact, but is missing from the description. The default, delete, would delete records. Add the setting to the description, or remove it with kafka-configs.sh --alter --entity-type topics --entity-name audit \
                --delete-config cleanup.policy
                problem: topic audit: retention.ms is -1, but is missing from the description. The default, 604800000, would delete records. Add the setting to the description, or remove it with kafka-configs.sh --alter --entity-type topics --entity-name audit \
                --delete-config retention.ms
                exit code 1""");
    }

    /** The plan sees a rise from the default of 7 days to 14 days, but the topic still keeps 30 days. */
    @Test
    void aKeptRetentionFallsOnlyAfterTheDescriptionHasHadItAgain() throws IOException, InterruptedException {
        Provisioning month = described().topic("ledger", "retention.ms=2592000000");
        Provisioning twoWeeks = described().topic("ledger", "retention.ms=1209600000");
        month.run("apply");
        assertThat(described().topic("ledger").run("apply")).endsWith("exit code 1");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(twoWeeks.run("apply")).isEqualTo("""
                    problem: topic ledger: retention.ms is still 2592000000, because an earlier Job kept it. \
                    The described value, 1209600000, would delete records. To keep them, describe 2592000000. To delete them, run \
                    kafka-configs.sh --alter --entity-type topics --entity-name ledger --add-config 'retention.ms=[1209600000]'
                    exit code 1""");
        }

        assertThat(month.run("apply")).endsWith("0 changes\nexit code 0");
        assertThat(twoWeeks.run("apply")).contains("2592000000 -> 1209600000").endsWith("exit code 0");
    }

    @Test
    void replicasAreNotCopied() throws IOException, InterruptedException {
        described().topic("logs").run("apply");

        assertThat(described().topic("logs", "replication.factor=2").run("apply"))
                .isEqualTo("""
                problem: topic logs: has replication factor 1, but the description has 2. Set replicationFactor to 1, or turn on rebalancing, so that a Job changes the replication factor
                exit code 1""");
    }

    @Test
    void missingBrokersAreWaitedForWhileTopicsNeedThem() throws IOException, InterruptedException {
        Provisioning described = described()
                .with("BOOTSTRAP_SERVERS", bootstrap + ",localhost:1,localhost:2")
                .topic("traces", "replication.factor=1");

        assertThat(described.firstLine("apply")).isEqualTo("waiting: 1 of 3 brokers registered");
        assertThat(described.patience(0).run("apply")).isEqualTo("""
                topic traces: created
                done: 1 topic and 0 applications are as described, 1 change
                exit code 0""");
        described.topic("spans", "replication.factor=2");
        assertThat(described.run("apply").replaceFirst("[0-9]+ seconds", "N seconds"))
                .isEqualTo("""
                problem: 1 of 3 brokers registered after N seconds, and the new topics need 2. Check why the broker pods are not ready, then run this Job again
                exit code 1""");
    }

    @Test
    void namesThatDoNotResolveYetAreWaitedFor() throws IOException, InterruptedException {
        Provisioning described = described().with("BOOTSTRAP_SERVERS", "kafka.invalid:9092");

        assertThat(described.patience(0).run("apply")).startsWith("problem: no broker answers after ");
    }

    @Test
    void aWrongConfigurationFailsAtOnce() throws IOException, InterruptedException {
        Provisioning described = described();
        Path config = described.file("admin", "security.protocol=SSL\nssl.truststore.location=/missing");

        assertThat(described.with("ADMIN_CONFIG", config.toString()).run("apply"))
                .isEqualTo("""
                problem: Kafka cannot be used: Failed to load SSL keystore /missing of type JKS
                exit code 1""");
    }

    @Test
    void withoutLoginsClientsNeedOnlyAnAddress() throws IOException, InterruptedException {
        try (FakeSecrets secrets = new FakeSecrets()) {
            secrets.create("shop-kafka");
            Provisioning described = new Provisioning(folder, bootstrap, secrets.api())
                    .application("shop", "secret=shop-kafka", "client.bootstrap.servers=" + bootstrap);

            assertThat(described.run("apply")).isEqualTo("""
                    Secret shop-kafka: bootstrap.servers, client.properties written
                    done: 0 topics and 1 application are as described, 1 change
                    exit code 0""");
            assertThat(secrets.read("shop-kafka"))
                    .containsEntry("bootstrap.servers", bootstrap)
                    .containsEntry("client.properties", "bootstrap.servers=" + bootstrap.replace(":", "\\:") + "\n");
        }
    }

    @Test
    void onlyDescribedTopicsAreDeleted() throws Exception {
        described().topic("old").topic("foreign").run("apply");
        Provisioning described = new Provisioning(folder, bootstrap, NO_API).topic("old", "deleted=true");

        assertThat(described.run("apply")).isEqualTo("""
                topic old: deleted
                done: 1 topic and 0 applications are as described, 1 change
                exit code 0""");
        // Create the topic again at once, while ZooKeeper may still be deleting it.
        assertThat(replicas.exists("old")).isFalse();
        assertThat(described().topic("old").topic("foreign").run("apply")).isEqualTo("""
                topic old: created
                done: 2 topics and 0 applications are as described, 1 change
                exit code 0""");
    }
}
