package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.github.kafkak8s.changes.catalogue.Catalogue;
import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaVersion;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** KRaft rejects a request that creates more than 10,000 metadata records, so the Jobs split their requests. */
@Tag("thorough")
class LargeRequestsTest {
    @TempDir
    private static Path folder;

    private static LocalCluster cluster;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        cluster = LocalCluster.start(
                Catalogue.SMALL
                        .version(KafkaVersion.of(KafkaJars.version()))
                        .brokers(Brokers.of(1).config(c -> c.set("num.partitions", "200"))),
                Files.createDirectories(folder.resolve("claims")));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Provisioning described() throws IOException {
        return new Provisioning(folder, cluster.brokers().get(0).address(), URI.create("http://localhost:1"));
    }

    /** Kafka counts the partitions of a request before it checks the settings. The wrong setting spares the broker 12,000 logs. */
    @Test
    void topicsWithALargeDefaultNumberOfPartitions() throws IOException, InterruptedException {
        Provisioning described = described();
        for (int topic = 0; topic < 60; topic++) {
            described.topic("wide-" + topic, "retention.ms=soon");
        }

        assertThat(described.run("apply").lines().filter(line -> line.startsWith("problem: ")))
                .hasSize(60)
                .allMatch(line -> line.contains("Invalid value soon"));
    }

    @Test
    void theThrottlesOfMoreThan5000Topics() throws Exception {
        assumeThat(KafkaVersion.of(KafkaJars.version()))
                .as("all versions have the same limit, and this test is slow")
                .isEqualTo(KafkaVersion.NEWEST.get(KafkaVersion.NEWEST.size() - 1));
        Provisioning described = described();
        for (int topic = 0; topic <= 5_000; topic++) {
            described.topic(
                    "moved-" + topic,
                    "partitions=1",
                    "leader.replication.throttled.replicas=0:0",
                    "follower.replication.throttled.replicas=0:0");
        }
        assertThat(described.run("apply")).endsWith("exit code 0");
        try (PlacedReplicas replicas =
                new PlacedReplicas(cluster.brokers().get(0).address())) {

            assertThat(replicas.throttles("moved-0", 0)).hasSize(2);
            described.with(
                    "REBALANCING",
                    described
                            .file("rebalancing", "brokers=0\nbytes.per.second=1000")
                            .toString());

            assertThat(described.run("rebalance")).endsWith("exit code 0");

            replicas.await(() -> replicas.throttles("moved-0", 0).isEmpty()
                    && replicas.throttles("moved-5000", 0).isEmpty());
        }
    }
}
