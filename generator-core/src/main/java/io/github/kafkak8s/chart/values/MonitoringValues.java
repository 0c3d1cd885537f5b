package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.Monitoring;
import io.github.kafkak8s.model.companion.Monitoring.Discovery;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Metrics, and what shows them: each can be left out. */
final class MonitoringValues {
    private MonitoringValues() {}

    /** Adds nothing where the description has no metrics. */
    static void addTo(Rows all, KafkaCluster cluster) {
        if (cluster.metrics() instanceof Metrics.None) {
            return;
        }
        Rows rows = all.in("metrics.");
        // A companion may need them.
        if (Check.problems(without(cluster)).isEmpty()) {
            rows.at("enabled", "JMX metrics")
                    .doc("Whether to export Prometheus metrics on the port named metrics.")
                    .enabled(MonitoringValues::without);
        }
        ImageValues.addTo(all, cluster, ImageValues.METRICS);
        Monitoring monitoring = cluster.monitoring();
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
                    .entries(monitoring.labels(), (before, labels) -> changed(before, to -> to.labels(labels)));
        }
    }

    private static KafkaCluster without(KafkaCluster cluster) {
        return cluster.metrics(Metrics.none()).monitoring(before -> Monitoring.none());
    }

    private static KafkaCluster changed(KafkaCluster cluster, UnaryOperator<Monitoring> change) {
        return cluster.monitoring(before -> change.apply(before).withoutIdleLabels());
    }
}
