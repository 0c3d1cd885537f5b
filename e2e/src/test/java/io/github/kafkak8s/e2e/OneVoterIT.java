package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A release of the ready-made chart with one broker keeps its only voter, even if it grows past the guard. */
@ExtendWith(Cases.class)
class OneVoterIT {
    private static final String NAMESPACE = "kafka-k8s-e2e-one-voter";

    private final KafkaPods cluster = new KafkaPods(NAMESPACE, ReadyChart.RELEASE);
    private final Helm helm = ReadyChart.release(NAMESPACE);

    @AfterEach
    void cleanUp() {
        TestNamespace.cleanUp(NAMESPACE);
    }

    /** With the accepted change, Helm applies the same objects as Argo CD, which runs no guard. */
    @Test
    @DisplayName("1 to 3 brokers: both new pods wait until voters is set")
    void bothNewPodsWait(Records records) {
        Kubernetes.get().createNamespace(NAMESPACE);
        helm.install(ReadyChart.values(Map.of("replicaCount", 1)));
        cluster.awaitReady();
        Topic topic = Topic.create(KafkaClient.start(cluster), "ledger");
        topic.produce("first", 1000);

        helm.upgrade(ReadyChart.values(Map.of("replicaCount", 3, "acceptedChanges", List.of("voters:kafka-broker:3"))));
        for (String pod : List.of("kafka-broker-1", "kafka-broker-2")) {
            Waits.await("the reason in the log of " + pod, Duration.ofMinutes(5))
                    .untilAsserted(() -> assertThat(cluster.log(pod)).contains("set voters to 1"));
            assertThat(cluster.log(pod)).doesNotContain("starts as a controller");
        }
        helm.upgrade(ReadyChart.values(
                Map.of("replicaCount", 3, "voters", 1, "acceptedChanges", List.of("voters:kafka-broker:1"))));
        cluster.awaitReady();

        assertThat(cluster.brokerCount()).isEqualTo(3);
        records.check(topic);
    }
}
