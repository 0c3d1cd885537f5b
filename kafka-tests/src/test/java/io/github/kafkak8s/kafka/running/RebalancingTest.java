package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas on real brokers move to match the description. */
class RebalancingTest {
    @TempDir
    private Path folder;

    @Test
    void brokersLeaveAndComeBack() throws Exception {
        KafkaCluster description = KafkaCluster.named("shop")
                .version(KafkaVersion.of(KafkaJars.version()))
                .brokers(Brokers.of(1))
                .brokerPool("more", Brokers.of(3).firstNodeId(100));
        try (LocalCluster cluster =
                LocalCluster.start(description, Files.createDirectories(folder.resolve("claims")))) {
            String bootstrap = cluster.brokers().get(0).address();
            Provisioning described = new Provisioning(folder, bootstrap, URI.create("http://localhost:1"));
            Path file = described.file("rebalancing.properties", """
                    brokers=0,100,101,102
                    leaving=102
                    offsets.topic.replication.factor=2
                    bytes.per.second=50000000
                    """);
            described.with("REBALANCING", file.toString());
            try (PlacedReplicas replicas = new PlacedReplicas(bootstrap)) {
                replicas.create("orders", 12, 2);
                replicas.create("clicks", 7, 1);
                replicas.create("__consumer_offsets", 6, 2, Map.of("min.insync.replicas", "1"));

                assertThat(described.run("rebalance"))
                        .contains("partition orders-", "done: replicas are as described", "exit code 0");
                assertThat(replicas.byBroker()).containsOnlyKeys(0, 100, 101);
                assertThat(new TreeSet<>(replicas.byBroker().values())).isSubsetOf(Set.of(10, 11));
                assertThat(replicas.minimum("__consumer_offsets"))
                        .as("set by hand, and its factor stays")
                        .isEqualTo("1");
                assertThat(described.run("rebalance")).isEqualTo("""
                        done: replicas are as described, 0 changes
                        exit code 0""");

                Files.writeString(file, Files.readString(file).replace("leaving=102", "leaving="));
                assertThat(described.run("rebalance")).contains("-> [", "exit code 0");
                assertThat(replicas.byBroker()).containsOnlyKeys(0, 100, 101, 102);
                assertThat(replicas.throttles("orders", 102)).isEmpty();

                // Broker 102 leads some partitions of each topic, and a leader keeps its replica when the factor
                // changes.
                Files.writeString(file, Files.readString(file).replace("leaving=", "leaving=102"));
                replicas.create("payments", 4, 4);
                replicas.await(() -> replicas.exists("payments"));
                replicas.cordon(102);
                described.topic("payments", "replication.factor=3").topic("clicks", "replication.factor=2");
                assertThat(described.run("rebalance")).endsWith("exit code 0");
                replicas.await(() -> !replicas.byBroker().containsKey(102));
                assertThat(replicas.byBroker().values().stream()
                                .mapToInt(count -> count)
                                .sum())
                        .isEqualTo(12 * 2 + 7 * 2 + 4 * 3);
                assertThat(replicas.isCordoned(102)).isEqualTo(PlacedReplicas.CAN_CORDON);
            }
        }
    }

    @Test
    @Tag("thorough")
    void aCordonInTheDescriptionIsNamed() throws Exception {
        assumeThat(PlacedReplicas.CAN_CORDON).isTrue();
        KafkaCluster description = KafkaCluster.named("shop")
                .version(KafkaVersion.of(KafkaJars.version()))
                .brokers(Brokers.of(1))
                .brokerPool("more", Brokers.of(1).firstNodeId(100).config(c -> c.set("cordoned.log.dirs", "*")));
        try (LocalCluster cluster = LocalCluster.start(description, Files.createDirectories(folder.resolve("claims")));
                PlacedReplicas replicas =
                        new PlacedReplicas(cluster.brokers().get(0).address())) {
            replicas.create("orders", 4, 1);
            replicas.await(() -> replicas.exists("orders"));
            Provisioning described =
                    new Provisioning(folder, cluster.brokers().get(0).address(), URI.create("http://localhost:1"));
            described.with(
                    "REBALANCING",
                    described
                            .file("rebalancing", "brokers=0,100\nbytes.per.second=1000")
                            .toString());

            assertThat(described.patience(2).run("rebalance"))
                    .doesNotContain("gets new partitions again")
                    .endsWith("includes broker 100, but all its log directories are cordoned. Remove cordoned.log.dirs"
                            + " from the settings of this broker, then run this Job again\nexit code 1");
        }
    }
}
