package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** Values alone give the ready-made chart metrics, access from outside and more brokers. A rollback removes them again. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReadyChartIT {
    private static final String NAMESPACE = "kafka-k8s-e2e-ready";
    private static final String NODE = "nodes.example.com";
    private static final int FIRST_NODE_PORT = 30600;
    private static final Map<String, Object> CONTROLLER = Map.of("enabled", true, "replicaCount", 1);

    private final KafkaPods cluster = new KafkaPods(NAMESPACE, ReadyChart.RELEASE);
    private final Helm helm = ReadyChart.release(NAMESPACE);
    private KafkaClient client;
    private OutsidePod outside;
    private Topic topic;

    private static Map<String, Object> plain(int brokers) {
        return ReadyChart.values(Map.of("replicaCount", brokers, "controller", CONTROLLER));
    }

    private static Map<String, Object> switchedOn(int brokers) {
        Map<String, Object> values = plain(brokers);
        values.put("metrics", Map.of("enabled", true, "image", ReadyChart.metricsImage()));
        values.put(
                "externalAccess",
                Map.of("enabled", true, "type", "NodePort", "acceptOpen", true, "firstNodePort", FIRST_NODE_PORT));
        return values;
    }

    @BeforeAll
    void prepare() {
        Kubernetes.get().createNamespace(NAMESPACE);
    }

    @AfterAll
    void cleanUp() {
        if (outside != null) {
            outside.delete();
        }
        TestNamespace.cleanUp(NAMESPACE);
    }

    @Test
    @Order(1)
    @DisplayName("install with a dedicated controller")
    void install(Records records) {
        helm.install(plain(3));
        cluster.awaitReady();
        client = KafkaClient.start(cluster);
        outside = OutsidePod.start(cluster, NODE);
        topic = Topic.create(client, "ledger");
        topic.produce("first", 1000);
        records.check(topic);
    }

    @Test
    @Order(2)
    @DisplayName("switch on metrics and access from outside, while records are written")
    void switchOn(Records records) throws IOException {
        underLoad(records, 1, () -> helm.upgrade(switchedOn(3)));

        writeFromOutside(topic, FIRST_NODE_PORT);
        records.check(topic.read(fromOutside(FIRST_NODE_PORT + 2)));
        new Scrape(client, cluster.brokers()).check(Set.of("all", "KRaft", "brokers"));
        new Scrape(client, cluster.coordination()).check(Set.of("all", "KRaft", "controllers"));
    }

    @Test
    @Order(3)
    @DisplayName("add two brokers, and use them from outside")
    void addTwoBrokers(Records records) {
        Map<String, String> before = cluster.uids();
        underLoad(records, 2, () -> helm.upgrade(switchedOn(5)));
        assertThat(cluster.uids()).as("the old pods still run").containsAllEntriesOf(before);

        // Records of these partitions can only pass through the new brokers.
        Topic onNewBrokers = Topic.assign(client, "new-brokers", List.of("3:4", "4:3"));
        writeFromOutside(onNewBrokers, FIRST_NODE_PORT + 3);
        records.check(onNewBrokers.read(fromOutside(FIRST_NODE_PORT + 4)));
        // The rollback is safe only while the new brokers hold no replicas.
        client.tool("kafka-topics.sh", "--delete --topic " + onNewBrokers.name());
    }

    @Test
    @Order(4)
    @DisplayName("roll back to the installation, while records are written")
    void rollBack(Records records) {
        underLoad(records, 3, () -> helm.rollback(1));

        assertThat(cluster.brokerCount()).isEqualTo(3);
        assertThat(cluster.brokers().getSpec().getTemplate().getSpec().getInitContainers())
                .as("the container that copies the JMX exporter")
                .isEmpty();
        assertThat(Kubernetes.get()
                        .client()
                        .services()
                        .inNamespace(NAMESPACE)
                        .list()
                        .getItems())
                .noneMatch(service -> service.getSpec().getType().equals("NodePort"));
        topic.awaitInSync();
        records.check(topic);
    }

    /** This is why the chart's README.md warns of such a rollback. */
    @Test
    @Order(5)
    @DisplayName("a rollback stops brokers with replicas, and the next rollback repairs that")
    void rollBackOverReplicas(Records records) {
        helm.upgrade(plain(5));
        cluster.awaitReady();
        Topic late = Topic.assign(client, "late", List.of("0:1:2", "2:3:4"));
        late.produce("five", 500);

        helm.rollback(4);
        cluster.awaitReady();
        Waits.await("a partition that rejects writes", Waits.SHORT_STEP)
                .untilAsserted(() -> assertThat(client.tool("kafka-topics.sh", "--describe --under-min-isr-partitions"))
                        .containsPattern("Topic: late\\s+Partition: 1"));

        helm.rollback(5);
        cluster.awaitReady();
        late.awaitInSync();
        late.produce("repaired", 500);
        records.check(late);
    }

    private void underLoad(Records records, int number, Runnable change) {
        try (Load load = Load.start(client, topic, number)) {
            long started = System.nanoTime();
            change.run();
            cluster.awaitReady();
            records.took(started);
            load.stop();
        }
    }

    private void writeFromOutside(Topic target, int port) {
        List<String> lines =
                IntStream.rangeClosed(1, 500).mapToObj(i -> "outside-" + i).toList();
        // With keys, the records reach every partition, and therefore every broker.
        outside.run("seq 500 | sed 's/.*/&:outside-&/' | /opt/kafka/bin/kafka-console-producer.sh"
                + " --bootstrap-server " + NODE + ":" + port + " --topic " + target.name()
                + " --reader-property parse.key=true --reader-property key.separator=:");
        target.written(lines);
    }

    private UnaryOperator<String> fromOutside(int port) {
        return arguments -> outside.run(
                "/opt/kafka/bin/kafka-console-consumer.sh --bootstrap-server " + NODE + ":" + port + " " + arguments);
    }
}
