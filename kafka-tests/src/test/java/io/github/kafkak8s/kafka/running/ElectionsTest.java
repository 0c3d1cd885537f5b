package io.github.kafkak8s.kafka.running;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.node.NodeTool;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last leader of two topics has lost its disk. Kafka judges the elections that the waiting pod holds. */
@Tag("thorough")
class ElectionsTest {
    private static final int SHORTER = 100;
    private static final int LONGER = 101;
    private static final int GONE = 102;
    private static final int EMPTY = 103;

    private final ByteArrayOutputStream log = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    @Test
    void theLongestLogLeadsAndOnlyAPersonGivesUpABroker() throws Exception {
        KafkaCluster description = KafkaCluster.named("shop")
                .version(KafkaVersion.of(KafkaJars.version()))
                .brokers(Brokers.of(1).config(c -> c.set("min.insync.replicas", "1")))
                .brokerPool("more", Brokers.of(4).firstNodeId(SHORTER));
        try (LocalCluster cluster = LocalCluster.start(description, Files.createDirectory(folder.resolve("claims")));
                PlacedReplicas replicas = new PlacedReplicas(node(cluster, 0).address())) {
            failInTurn(cluster, replicas);
            node(cluster, SHORTER).startAgain();
            Future<Integer> exitCode = awaitAsEmpty(cluster);
            awaitLog(replicas, "the brokers [101, 102], which may have the newest records of 2 partitions");

            replicas.cordon(SHORTER);
            node(cluster, LONGER).startAgain();
            if (PlacedReplicas.CAN_CORDON) {
                awaitLog(replicas, "orders-0. Broker 101 has the longest log, but cannot become the first replica");
                assertThat(log.toString(UTF_8)).contains("cordoned").doesNotContain("now leads");
                replicas.liftCordon(SHORTER);
            }
            awaitLog(replicas, "the brokers [102], which may have the newest records of the partition audit-0");
            replicas.await(
                    () -> ids(replicas.firstPartition("orders").replicas()).equals(List.of(SHORTER, LONGER, EMPTY)));
            assertThat(replicas.firstPartition("orders").leader().id()).isEqualTo(LONGER);
            assertThat(exitCode).isNotDone();

            Files.createFile(folder.resolve("start-empty"));
            assertThat(exitCode.get(Patience.EXPECTED.duration().toSeconds(), TimeUnit.SECONDS))
                    .isZero();
            assertThat(replicas.firstPartition("audit").leader().id()).isEqualTo(LONGER);
        }
    }

    /** Leaves both topics without a leader. Only {@link #SHORTER} lacks their records. */
    private static void failInTurn(LocalCluster cluster, PlacedReplicas replicas) throws Exception {
        Map<String, Object> client =
                Map.of("bootstrap.servers", node(cluster, 0).address());
        try (Admin admin = Admin.create(client);
                KafkaProducer<String, String> producer =
                        new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(
                            new NewTopic("orders", Map.of(0, List.of(SHORTER, LONGER, EMPTY))),
                            new NewTopic("audit", Map.of(0, List.of(SHORTER, GONE, LONGER, EMPTY)))))
                    .all()
                    .get();
            replicas.await(() -> replicas.exists("audit"));
            node(cluster, SHORTER).stop();
            replicas.await(() -> !ids(replicas.firstPartition("orders").isr()).contains(SHORTER));
            producer.send(new ProducerRecord<>("orders", "acknowledged")).get();
            producer.send(new ProducerRecord<>("audit", "acknowledged")).get();
        }
        node(cluster, LONGER).stop();
        node(cluster, GONE).stop();
        replicas.await(() -> ids(replicas.firstPartition("audit").isr()).equals(List.of(EMPTY)));
        node(cluster, EMPTY).stop();
    }

    private Future<Integer> awaitAsEmpty(LocalCluster cluster) throws IOException {
        Path logs = Files.createDirectory(folder.resolve("logs"));
        Files.createFile(logs.resolve("catching-up"));
        Path settings = Files.writeString(
                folder.resolve("server.properties"), "node.id=" + EMPTY + "\nprocess.roles=broker\nlog.dirs=" + logs);
        List<String> arguments = List.of(
                "await",
                "--bootstrap-server",
                "localhost:0",
                "--id",
                Integer.toString(EMPTY),
                "--peers",
                node(cluster, 0).address(),
                "--config",
                settings.toString());
        FutureTask<Integer> exitCode =
                new FutureTask<>(() -> NodeTool.run(arguments, new PrintStream(log, true, UTF_8)));
        Thread thread = new Thread(exitCode);
        thread.setDaemon(true);
        thread.start();
        return exitCode;
    }

    private void awaitLog(PlacedReplicas replicas, String text) throws Exception {
        try {
            replicas.await(() -> log.toString(UTF_8).contains(text));
        } finally {
            assertThat(log.toString(UTF_8)).contains(text);
        }
    }

    private static KafkaNode node(LocalCluster cluster, int id) {
        return cluster.brokers().stream()
                .filter(node -> node.id() == id)
                .findFirst()
                .orElseThrow();
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }
}
