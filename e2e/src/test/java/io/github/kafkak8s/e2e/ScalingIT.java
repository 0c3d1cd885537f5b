package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

/** Brokers leave and come back while records are written, and a Job moves the replicas. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ScalingIT {
    private static final String NAMESPACE = Sample.PAYMENTS.namespace() + "-scaling";

    private final KafkaPods cluster = new KafkaPods(NAMESPACE, "scaling");
    private final Helm helm = new Helm(Sample.PAYMENTS.chart(), "scaling", NAMESPACE);
    private final TopicsJob job = new TopicsJob(cluster);
    private KafkaClient client;
    private Topic topic;

    private static Map<String, Object> brokers(long count, long leaving) {
        return Map.of(
                "replicaCount",
                count,
                "leavingBrokers",
                leaving,
                "rebalancing",
                "50Mi",
                "metrics",
                Map.of("enabled", false));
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
    @DisplayName("four brokers")
    void fourBrokers(Records records) {
        helm.install(brokers(4, 0));
        cluster.awaitReady();
        client = KafkaClient.start(cluster);
        topic = Topic.create(client, "ledger");
        topic.produce("first", 1000);
        records.check(topic);
    }

    @Test
    @Order(2)
    @DisplayName("a broker that has replicas stays")
    void aBrokerWithReplicasStays() {
        assertThatThrownBy(() -> helm.upgrade(brokers(3, 0)))
                .hasMessageContaining("from 4 to 3 brokers")
                .hasMessageContaining("First keep replicaCount at 4, and set leavingBrokers to 1");

        assertThat(cluster.brokers().getSpec().getReplicas()).isEqualTo(4);
    }

    @Test
    @Order(3)
    @DisplayName("4 to 3 brokers")
    void oneBrokerLess(Records records) {
        try (Load load = Load.start(client, topic, 1)) {
            long started = System.nanoTime();
            helm.upgrade(brokers(4, 1));
            assertThatThrownBy(() -> helm.upgrade(brokers(3, 0))).hasMessageContaining("is not complete");
            assertThat(job.log()).contains("done: replicas are as described");
            assertThat(topic.describe()).doesNotContainPattern("Replicas: ([0-9]+,)*3[,\\s]");

            helm.upgrade(brokers(3, 0));
            cluster.awaitReady();
            assertThat(job.log()).contains("broker 3: unregistered");
            records.took(started);
            load.stop();
        }
        records.check(topic);
    }

    /** Its claim has the partitions of before. */
    @Test
    @Order(4)
    @DisplayName("back to 4 brokers")
    void backToFour(Records records) {
        try (Load load = Load.start(client, topic, 2)) {
            long started = System.nanoTime();
            helm.upgrade(brokers(4, 0));
            cluster.awaitReady();
            assertThat(job.log()).contains("done: replicas are as described");
            records.took(started);
            load.stop();
        }
        assertThat(topic.describe()).containsPattern("Replicas: ([0-9]+,)*3[,\\s]");
        topic.awaitInSync();
        records.check(topic);
    }
}
