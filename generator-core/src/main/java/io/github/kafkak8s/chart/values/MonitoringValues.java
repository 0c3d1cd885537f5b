package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.Monitoring;
import io.github.kafkak8s.model.companion.Monitoring.Discovery;
import io.github.kafkak8s.records.Copy;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The values of the metrics, the PodMonitor, the alerts and the dashboard. */
public final class MonitoringValues {
    private MonitoringValues() {}

    /**
     * Adds nothing where the cluster has no metrics.
     *
     * @param cluster the description with all pods and files that its switches can add
     */
    static void addTo(Rows all, KafkaCluster described, KafkaCluster cluster) {
        if (cluster.metrics() instanceof Metrics.None) {
            return;
        }
        Rows rows = all.in("metrics.");
        // A companion may need the metrics.
        if (Check.problems(without(described)).isEmpty()) {
            rows.at("enabled", "JMX metrics")
                    .doc("Whether to export Prometheus metrics on the port named metrics.")
                    .enabled(MonitoringValues::without);
        }
        ImageValues.addTo(all, cluster, ImageValues.METRICS);
        Monitoring monitoring = cluster.monitoring();
        if (monitoring.exporterConfig().isPresent()) {
            ownRules(rows, cluster);
        }
        if (monitoring.discovery() == Discovery.POD_MONITOR) {
            rows.at("podMonitor.enabled", "PodMonitor")
                    .doc("Whether to create a PodMonitor. Needs the Prometheus operator.")
                    .enabled(before -> changed(before, to -> to.discovery(Discovery.NONE)));
        }
        if (monitoring.hasAlerts()) {
            rows.at("prometheusRule.enabled", "alerts")
                    .doc("Whether to create a PrometheusRule with alerts. Needs the Prometheus operator. Changing"
                            + " this value restarts the brokers, because they export partition sizes for the alerts.")
                    .enabled(before -> changed(before, to -> to.alerts(false)));
        }
        if (monitoring.hasDashboard()) {
            rows.at("dashboard.enabled", "dashboard")
                    .doc("Whether to create a ConfigMap with a dashboard for Grafana.")
                    .enabled(before -> changed(before, to -> to.dashboard(false)));
        }
        if (monitoring.hasObjects()) {
            rows.at("labels", "labels for Prometheus")
                    .doc(
                            "Labels of the PodMonitor, the PrometheusRule and the dashboard ConfigMap. Prometheus and Grafana"
                                    + " select these objects by their labels.")
                    .schema(Schemas.labels(Set.of()))
                    .onDashboard(cluster)
                    .entries(monitoring.labels(), (before, labels) -> changed(before, to -> to.labels(labels)));
        }
    }

    /** Adds {@code existingConfigMap} to the rows of the section {@code metrics}. */
    public static void ownRules(Rows rows, KafkaCluster cluster) {
        Monitoring monitoring = cluster.monitoring();
        rows.at("existingConfigMap", "own rules of the JMX exporter")
                .doc(
                        "Existing ConfigMap with your own configuration of the JMX exporter's agent, in the key jmx-exporter.yaml."
                                + " The file must not contain jmxUrl or hostPort. Leave empty to use the chart's rules"
                                + (monitoring.hasAlerts() ? ", which its alerts and its dashboard need." : "."))
                .schema(Schemas.OPTIONAL_DNS_NAME)
                .probes("rules-a", "rules-b.example")
                .optional(monitoring.exporterConfig(), MonitoringValues::withOwnRules);
    }

    private static KafkaCluster withOwnRules(KafkaCluster cluster, Optional<String> configMap) {
        return cluster.metrics() instanceof Metrics.None
                ? cluster
                : changed(cluster, before -> Copy.with(before, Monitoring::exporterConfig, configMap));
    }

    private static KafkaCluster without(KafkaCluster cluster) {
        return cluster.metrics(Metrics.none()).monitoring(before -> Monitoring.none());
    }

    private static KafkaCluster changed(KafkaCluster cluster, UnaryOperator<Monitoring> change) {
        return cluster.monitoring(before -> change.apply(before).withoutIdleLabels());
    }
}
