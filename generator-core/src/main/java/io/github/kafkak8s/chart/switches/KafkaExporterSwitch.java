package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.chart.values.Rows;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.KafkaExporter;
import java.util.List;

/** {@code companions.kafkaExporter.enabled}: the companion that exports the lag of consumer groups. */
final class KafkaExporterSwitch implements Switch {
    private static final Obstacle EXPORTER = new Obstacle(
            "Kafka exporter",
            layout -> layout.cluster().companions().stream().anyMatch(KafkaExporter.class::isInstance));

    @Override
    public List<Obstacle> obstacles() {
        return List.of(EXPORTER, Obstacle.INHERITED, Obstacle.ZOOKEEPER);
    }

    @Override
    public KafkaCluster on(KafkaCluster cluster) {
        return LoginValues.withCompanion(cluster, KafkaExporter.standard());
    }

    @Override
    public void rows(Rows rows, KafkaCluster fully) {
        rows.replace("companions.kafkaExporter.enabled")
                .doc("Whether to run kafka-exporter, which exports the lag of consumer groups for Prometheus.")
                .offered(this::on);
    }
}
