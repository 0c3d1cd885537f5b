package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.KafkaVersion;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A release starts with the ready-made chart for Kafka 3, and later upgrades to the chart for Kafka 4 with the same values. */
@ExtendWith(Cases.class)
class ReadyChartKafka3IT {
    private static final String NAMESPACE = "kafka-k8s-e2e-ready-3";

    private final KafkaPods cluster = new KafkaPods(NAMESPACE, ReadyChart.RELEASE);

    @AfterEach
    void cleanUp() {
        TestNamespace.cleanUp(NAMESPACE);
    }

    @Test
    @DisplayName("install Kafka 3, and upgrade to Kafka 4 while records are written")
    void upgrade(Records records) {
        Kubernetes.get().createNamespace(NAMESPACE);
        Helm older = new Helm(ReadyChart.FOLDER.resolveSibling("kafka-3"), ReadyChart.RELEASE, NAMESPACE);
        older.install(ReadyChart.values(Map.of("image", Map.of("tag", KafkaVersion.V3_9_1.toString()))));
        cluster.awaitReady();
        KafkaClient client = KafkaClient.start(cluster);
        Topic topic = Topic.create(client, "ledger");
        topic.produce("first", 1000);

        try (Load load = Load.start(client, topic, 1)) {
            ReadyChart.release(NAMESPACE).upgrade(ReadyChart.values(Map.of()));
            cluster.awaitReady();
            load.stop();
        }

        assertThat(cluster.kafka().getImage()).contains("apache/kafka:4.");
        records.check(topic);
    }
}
