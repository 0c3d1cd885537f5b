package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** By values alone, the default installation of the ready-made chart grows to five brokers and shrinks again. No voter restarts. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GrowthIT {
    private static final String NAMESPACE = "kafka-k8s-e2e-growth";

    private final KafkaPods cluster = new KafkaPods(NAMESPACE, ReadyChart.RELEASE);
    private final Helm helm = ReadyChart.release(NAMESPACE);
    private final TopicsJob job = new TopicsJob(cluster);
    private KafkaClient client;
    private Topic topic;
    private Map<String, String> voters;

    private static Map<String, Object> brokers(int count, int leaving) {
        return ReadyChart.values(
                Map.of("replicaCount", count, "voters", 3, "leavingBrokers", leaving, "rebalancing", "50Mi"));
    }

    @BeforeAll
    void prepare() {
        Kubernetes.get().createNamespace(NAMESPACE);
    }

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(NAMESPACE);
    }

    @Test
    @Order(1)
    @DisplayName("install with the default values")
    void install(Records records) {
        helm.install(ReadyChart.values(Map.of()));
        cluster.awaitReady();
        voters = cluster.uids();
        client = KafkaClient.start(cluster);
        topic = Topic.create(client, "ledger");
        topic.produce("first", 1000);
        records.check(topic);
    }

    @Test
    @Order(2)
    @DisplayName("five brokers without voters are refused")
    void fiveVotersAreRefused() {
        assertThatThrownBy(() -> helm.upgrade(ReadyChart.values(Map.of("replicaCount", 5))))
                .hasMessageContaining("add --set voters=3");

        assertThat(cluster.brokerCount()).isEqualTo(3);
    }

    @Test
    @Order(3)
    @DisplayName("3 to 4 brokers by replicaCount alone")
    void fourBrokers(Records records) {
        underLoad(records, 1, () -> helm.upgrade(ReadyChart.values(Map.of("replicaCount", 4))));
    }

    /** With the accepted change, Helm applies the same objects as Argo CD, which runs no guard. */
    @Test
    @Order(4)
    @DisplayName("past the guard, a fifth voter waits and names the value")
    void aNewVoterWaits(Records records) {
        Map<String, String> before = cluster.uids();
        try (Load load = Load.start(client, topic, 2)) {
            helm.upgrade(
                    ReadyChart.values(Map.of("replicaCount", 5, "acceptedChanges", List.of("voters:kafka-broker:5"))));
            Waits.await("the reason in the pod's events", Duration.ofMinutes(5))
                    .untilAsserted(() -> assertThat(cluster.warnings("kafka-broker-4"))
                            .anyMatch(warning -> warning.contains("set voters to 3")));
            load.stop();
        }
        assertThat(cluster.uids()).as("the old pods still run").containsAllEntriesOf(before);
        records.check(topic);
    }

    @Test
    @Order(5)
    @DisplayName("5 brokers with 3 voters, and rebalancing")
    void fiveBrokers(Records records) {
        Map<String, Object> repaired = brokers(5, 0);
        assertThatThrownBy(() -> helm.upgrade(repaired)).hasMessageContaining("this change is the repair");
        repaired.put("acceptedChanges", List.of("voters:kafka-broker:3"));

        underLoad(records, 3, () -> {
            helm.upgrade(repaired);
            cluster.awaitReady();
            assertThat(job.log()).contains("done: replicas are as described");
        });

        assertThat(topic.describe()).containsPattern(replicaOn("3")).containsPattern(replicaOn("4"));
    }

    @Test
    @Order(6)
    @DisplayName("5 to 3 brokers")
    void threeBrokers(Records records) {
        assertThatThrownBy(() -> helm.upgrade(brokers(3, 0))).hasMessageContaining("set leavingBrokers to 2");
        assertThatThrownBy(() -> helm.upgrade(brokers(5, 3))).hasMessageContaining("Set it to at most 2");

        underLoad(records, 4, () -> {
            helm.upgrade(brokers(5, 2));
            assertThat(job.log()).contains("done: replicas are as described");
            assertThat(topic.describe()).doesNotContainPattern(replicaOn("[34]"));
            helm.upgrade(brokers(3, 0));
            cluster.awaitReady();
            assertThat(job.log()).contains("broker 3: unregistered", "broker 4: unregistered");
        });
    }

    private static String replicaOn(String broker) {
        return "Replicas: ([0-9]+,)*" + broker + "[,\\s]";
    }

    private void underLoad(Records records, int number, Runnable change) {
        try (Load load = Load.start(client, topic, number)) {
            long started = System.nanoTime();
            change.run();
            cluster.awaitReady();
            records.took(started);
            load.stop();
        }
        assertThat(cluster.uids()).as("the voters still run").containsAllEntriesOf(voters);
        topic.awaitInSync();
        records.check(topic);
    }
}
