package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.Monitoring;
import io.github.kafkak8s.model.companion.Monitoring.Discovery;
import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.rewrite.Switched;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Metrics, and what shows them: each can be left out. */
final class MonitoringValues {
    private MonitoringValues() {}

    /** Adds nothing where the description has no metrics. */
    static void addTo(Rows all, KafkaCluster described) {
        KafkaCluster cluster = Switched.fully(described);
        if (cluster.metrics() instanceof Metrics.None) {
            return;
        }
        Rows rows = all.in("metrics.");
        boolean isOffered = cluster.chartSwitches().contains(ChartSwitch.METRICS);
        ValueBuilder enabled = rows.at("enabled", "JMX metrics")
                .doc("Whether to export Prometheus metrics on the port named metrics.");
        if (isOffered) {
            enabled.offered(before -> Switched.on(before, ChartSwitch.METRICS));
        } else if (Check.problems(without(described)).isEmpty()) {
            // Otherwise, a companion needs them.
            enabled.enabled(MonitoringValues::without);
        }
        ImageValues.addTo(all, cluster, ImageValues.METRICS);
        Rows parts = isOffered ? rows.needing("metrics.enabled") : rows;
        Optional<String> own = cluster.monitoring().exporterConfig();
        if (isOffered || own.isPresent()) {
            parts.at("existingConfigMap", "own rules of the JMX exporter")
                    .doc(
                            "Existing ConfigMap with your own configuration of the JMX exporter's agent, in the key jmx-exporter.yaml."
                                    + " The file must not contain jmxUrl or hostPort. Leave empty to use the chart's rules"
                                    + (isOffered ? ", which its alerts and its dashboard need." : "."))
                    .schema(Schemas.OPTIONAL_DNS_NAME)
                    .probes("rules-a", "rules-b.example")
                    .optional(own, MonitoringValues::withOwnRules);
        }
        Monitoring monitoring = cluster.monitoring();
        if (monitoring.discovery() == Discovery.POD_MONITOR) {
            part(
                    parts.at("podMonitor.enabled", "PodMonitor")
                            .doc("Whether to create a PodMonitor. Needs the Prometheus operator."),
                    isOffered,
                    (to, on) -> to.discovery(on ? Discovery.POD_MONITOR : Discovery.NONE));
        }
        if (monitoring.hasAlerts()) {
            part(
                    parts.at("prometheusRule.enabled", "alerts")
                            .doc(
                                    "Whether to create a PrometheusRule with alerts. Needs the Prometheus operator. Changing"
                                            + " this value restarts the brokers, because they export partition sizes for the alerts."),
                    isOffered,
                    Monitoring::alerts);
        }
        if (monitoring.hasDashboard()) {
            part(
                    parts.at("dashboard.enabled", "dashboard")
                            .doc("Whether to create a ConfigMap with a dashboard for Grafana."),
                    isOffered,
                    Monitoring::dashboard);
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

    /** A flag that is off by default where the metrics are, and else on. */
    private static void part(ValueBuilder row, boolean isOffered, BiFunction<Monitoring, Boolean, Monitoring> set) {
        if (isOffered) {
            row.offered(before -> changed(before, to -> set.apply(to, true)));
        } else {
            row.enabled(before -> changed(before, to -> set.apply(to, false)));
        }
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
