package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Topics of real brokers get their described replication factor, and producers keep writing. */
@Tag("thorough")
class ReplicationFactorTest {
    private static final String MINIMUM = "min.insync.replicas";
    private static final String BYTES = "org.apache.kafka.common.serialization.ByteArraySerializer";
    private static final String OFFSETS = "__consumer_offsets";
    private static final String TRANSACTIONS = "__transaction_state";
    private static final String BROKERS = """
            brokers=0,100,101
            offsets.topic.replication.factor=3
            transaction.state.log.replication.factor=3
            transaction.state.log.min.isr=2
            bytes.per.second=""";

    @TempDir
    private Path folder;

    /** The brokers require two replicas in sync, as after growing from one broker to three. */
    @Test
    void oneReplicaBecomesThreeAndThenTwo() throws Exception {
        KafkaCluster description = KafkaCluster.named("shop")
                .version(KafkaVersion.of(KafkaJars.version()))
                .brokers(Brokers.of(1))
                .brokerPool("more", Brokers.of(2).firstNodeId(100));
        try (LocalCluster cluster =
                LocalCluster.start(description, Files.createDirectories(folder.resolve("claims")))) {
            String bootstrap = cluster.brokers().get(0).address();
            Provisioning described = new Provisioning(folder, bootstrap, URI.create("http://localhost:1"));
            described.with(
                    "REBALANCING",
                    described.file("rebalancing", BROKERS + 1_000).toString());
            try (PlacedReplicas replicas = new PlacedReplicas(bootstrap);
                    KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(Map.of(
                            "bootstrap.servers",
                            bootstrap,
                            "delivery.timeout.ms",
                            Patience.EXPECTED.millis(),
                            "key.serializer",
                            BYTES,
                            "value.serializer",
                            BYTES))) {
                replicas.create("orders", 1, 1);
                replicas.create(OFFSETS, 2, 1);
                replicas.create(TRANSACTIONS, 2, 1, Map.of(MINIMUM, "1"));
                for (int record = 0; record < 40; record++) {
                    producer.send(new ProducerRecord<>("orders", new byte[500_000]))
                            .get();
                }

                described.topic("orders", "replication.factor=3", MINIMUM + "=2");
                assertThat(described.run("verify"))
                        .contains("would change: topic orders: replication factor 1 -> 3", "exit code 1");
                FutureTask<String> killed = new FutureTask<>(() -> described.run("rebalance"));
                Thread job = new Thread(killed);
                job.start();
                await(() -> replicas.firstPartition("orders").replicas().size() == 3);
                assertThat(described.run("apply")).isEqualTo("""
                        topic orders: replication factor 1 -> 3 is left to the Job that moves replicas
                        done: 1 topic and 0 applications are as described, 0 changes
                        exit code 0""");
                producer.send(new ProducerRecord<>("orders", new byte[1])).get();
                assertThat(replicas.firstPartition("orders").isr())
                        .as("the copy still runs")
                        .hasSize(1);
                job.interrupt();
                job.join();

                described.file("rebalancing", BROKERS + 50_000_000);
                // The Job first sleeps for its patience, and then allows 15 times as long for each step.
                assertThat(described.patience(10).run("rebalance"))
                        .contains("waiting: an earlier Job", "topic orders: " + MINIMUM + " 1 -> 2", "exit code 0");
                for (String topic : List.of("orders", OFFSETS, TRANSACTIONS)) {
                    await(() -> replicas.firstPartition(topic).isr().size() == 3
                            && replicas.minimum(topic).equals(topic.equals(OFFSETS) ? "default 2" : "2"));
                }
                await(() -> described.run("verify").endsWith("exit code 0"));

                var leader = replicas.firstPartition("orders").leader();
                described.topic("orders", "replication.factor=2", MINIMUM + "=1");
                assertThat(described.run("apply")).contains(MINIMUM + " 2 -> 1", "exit code 0");
                assertThat(described.run("rebalance")).contains("partition orders-0: replicas", "exit code 0");
                await(() -> described.run("verify").endsWith("exit code 0"));
                assertThat(replicas.firstPartition("orders").isr()).hasSize(2).contains(leader);
                assertThat(producer.send(new ProducerRecord<>("orders", new byte[1]))
                                .get()
                                .offset())
                        .isEqualTo(41);

                // As after a manual reassignment, nothing is left to move, but the minimum still has its old value.
                described.topic("orders", "replication.factor=2", MINIMUM + "=2");
                assertThat(described.run("rebalance")).contains("topic orders: " + MINIMUM + " 1 -> 2", "exit code 0");
            }
        }
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long end = Patience.EXPECTED.deadline();
        while (!condition.call()) {
            assertThat(System.nanoTime()).as("time to wait").isLessThan(end);
            Thread.sleep(200);
        }
    }
}
