package io.github.kafkak8s.config.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.ListenerBases;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.companion.Monitoring.Detail;
import io.github.kafkak8s.model.listener.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The metrics that docs/reference/metrics.md promises are those that panels and alerts may use, and each is in one. */
class MetricsPageTest {
    private static final KafkaCluster COMBINED = KafkaCluster.named("watched")
            .metrics(Metrics.javaAgent())
            .monitoring(m -> m.alerts().dashboard().detail(Detail.PARTITION))
            .companions(KafkaExporter.standard())
            .security(s -> s.certificates(Certificates.issuedBy("ca")));

    /** Who exports a metric, as the page says it. */
    private static final Map<Metric.Source, String> SOURCES = Map.ofEntries(
            Map.entry(Metric.Source.BROKERS, "brokers"),
            Map.entry(Metric.Source.COMBINED_BROKERS, "brokers, in combined mode"),
            Map.entry(Metric.Source.CONTROLLERS, "controllers"),
            Map.entry(Metric.Source.KRAFT, "KRaft"),
            Map.entry(Metric.Source.ALL, "all"),
            Map.entry(Metric.Source.TOPICS, "brokers, for topics"),
            Map.entry(Metric.Source.SIZES, "brokers, for alerts"),
            Map.entry(Metric.Source.PARTITIONS, "brokers, for partitions"),
            Map.entry(Metric.Source.KAFKA_EXPORTER, "Kafka exporter"),
            Map.entry(Metric.Source.CERT_MANAGER, "cert-manager"),
            Map.entry(Metric.Source.BLACKBOX, "Blackbox exporter"),
            Map.entry(Metric.Source.KUBE_STATE, "kube-state-metrics"));

    @Test
    void thePageHasEveryMetric() throws IOException {
        Map<String, String> page = Files.readString(Samples.root().resolve("docs/reference/metrics.md"))
                .lines()
                .filter(line -> line.matches("\\| `[a-z]+_.*"))
                .map(row -> row.split(" *\\| *", -1))
                .collect(Collectors.toMap(
                        cells -> cells[1].replace("`", ""), cells -> cells[3], (a, b) -> a, TreeMap::new));

        assertThat(page)
                .isEqualTo(Arrays.stream(Metric.values())
                        .collect(Collectors.toMap(Metric::toString, metric -> SOURCES.get(metric.source()))));
    }

    @Test
    void eachIsInAPanelOrAnAlert() {
        String expressions = Stream.of(COMBINED, COMBINED.coordination(KRaft.dedicated(3)), ListenerBases.generated())
                .map(Layout::of)
                .map(layout -> Dashboard.of(layout) + Alerts.of(layout).toString())
                .collect(Collectors.joining());

        assertThat(Stream.of(Metric.values()))
                .allSatisfy(metric -> assertThat(expressions).contains(metric + "{"));
    }
}
