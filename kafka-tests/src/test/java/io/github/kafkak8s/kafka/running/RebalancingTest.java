package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas on real brokers move to match the description. */
class RebalancingTest {
    @TempDir
    private Path folder;

    @Test
    void brokersLeaveAndComeBack() throws IOException, InterruptedException, ExecutionException {
        KafkaCluster description = KafkaCluster.named("shop")
                .version(KafkaVersion.of(KafkaJars.version()))
                .brokers(Brokers.of(1))
                .brokerPool("more", Brokers.of(3).firstNodeId(100));
        try (LocalCluster cluster =
                LocalCluster.start(description, Files.createDirectories(folder.resolve("claims")))) {
            assertThat(cluster.complaints()).isEmpty();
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
            }
        }
    }
}
