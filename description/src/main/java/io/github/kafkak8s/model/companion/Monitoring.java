package io.github.kafkak8s.model.companion;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.records.Copy;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * {@code Monitoring} connects the cluster to Prometheus and Grafana. All its options require {@link KafkaCluster#metrics}.
 *
 * @param discovery how Prometheus finds the pods
 * @param hasAlerts whether alerts are generated
 * @param hasDashboard whether a dashboard is generated
 * @param detail whether there are time series per broker, per topic or per partition
 * @param labels additional labels of the PodMonitor, the PrometheusRule and the dashboard's ConfigMap
 * @param exporterConfig an existing ConfigMap with the exporter's configuration; empty for the generated configuration
 */
public record Monitoring(
        Discovery discovery,
        boolean hasAlerts,
        boolean hasDashboard,
        Detail detail,
        SortedMap<String, String> labels,
        Optional<String> exporterConfig) {

    /** How Prometheus finds the pods. */
    public enum Discovery {
        /** You configure Prometheus yourself to scrape the pods. */
        NONE,
        /** The Prometheus Operator finds the pods through a generated PodMonitor. */
        POD_MONITOR,
        /** Prometheus finds the pods by their {@code prometheus.io} annotations. */
        ANNOTATIONS
    }

    /** The level of detail of the exported metrics. */
    public enum Detail {
        /** Exports time series per broker. */
        BROKER,
        /** Also exports the records and bytes of each topic. */
        TOPIC,
        /** Also exports the size and end offset of each partition, and whether it is under-replicated. */
        PARTITION
    }

    public Monitoring {
        labels = Copy.of(labels);
    }

    /** Whether brokers export the size of each partition. */
    public boolean hasSizes() {
        return hasAlerts || detail == Detail.PARTITION;
    }

    /** Whether a PodMonitor, a PrometheusRule or a dashboard is generated. */
    public boolean hasObjects() {
        return discovery == Discovery.POD_MONITOR || hasAlerts || hasDashboard;
    }

    /** Whether all monitoring options are off. */
    public boolean isNone() {
        return equals(none());
    }

    /** Removes the PodMonitor and the alerts, for a Kubernetes cluster without the Prometheus Operator. */
    public Monitoring withoutOperator() {
        return alerts(false)
                .discovery(discovery == Discovery.POD_MONITOR ? Discovery.NONE : discovery)
                .withoutIdleLabels();
    }

    /** Discards the labels that you set with {@link #label} if the PodMonitor, the alerts and the dashboard are all turned off. */
    public Monitoring withoutIdleLabels() {
        return hasObjects() ? this : labels(Collections.emptySortedMap());
    }

    /** Turns off all monitoring options. This is the default. */
    public static Monitoring none() {
        return new Monitoring(
                Discovery.NONE, false, false, Detail.BROKER, Collections.emptySortedMap(), Optional.empty());
    }

    /** Sets how Prometheus finds the Kafka pods. */
    public Monitoring discovery(Discovery discovery) {
        return Copy.with(this, Monitoring::discovery, discovery);
    }

    /**
     * Generates a PodMonitor, so that Prometheus scrapes all Kafka pods. Requires the Prometheus Operator.
     *
     * <p>Caution: many Prometheus installations ignore a PodMonitor unless it has a specific {@link #label}.
     *
     * @see <a href="https://prometheus-operator.dev/docs/api-reference/api/#monitoring.coreos.com/v1.PodMonitor">Prometheus
     *     Operator: PodMonitor</a>
     */
    public Monitoring podMonitor() {
        return discovery(Discovery.POD_MONITOR);
    }

    /**
     * Adds the annotations {@code prometheus.io/scrape}, {@code prometheus.io/port} and {@code prometheus.io/path} to all Kafka pods. Use
     * this option if you run Prometheus without the operator. Prometheus must be configured to read these annotations, as it is in the
     * community Helm chart.
     *
     * <p>Caution: adding or removing this option restarts the pods.
     */
    public Monitoring annotations() {
        return discovery(Discovery.ANNOTATIONS);
    }

    /**
     * Generates a PrometheusRule with alerts, for the Prometheus Operator. Each alert tells you what to do. Brokers then also export the
     * size of each partition, which the disk alert needs. The alert for consumer lag exists only if you add {@link KafkaExporter}.
     *
     * <p>Caution: adding or removing the alerts restarts the brokers, one after another. With thousands of partitions, scrapes become
     * slower.
     */
    public Monitoring alerts() {
        return alerts(true);
    }

    /** Turns the alerts on or off. */
    public Monitoring alerts(boolean generate) {
        return Copy.with(this, Monitoring::hasAlerts, generate);
    }

    /**
     * Generates a Grafana dashboard in a ConfigMap. The sidecar in Grafana's Helm chart finds this ConfigMap by the label
     * {@code grafana_dashboard}.
     */
    public Monitoring dashboard() {
        return dashboard(true);
    }

    /** Turns the dashboard on or off. */
    public Monitoring dashboard(boolean generate) {
        return Copy.with(this, Monitoring::hasDashboard, generate);
    }

    /**
     * Sets whether brokers also export time series per topic or per partition. Default: {@link Detail#BROKER}.
     *
     * <p>Caution: changing this option restarts the brokers, one after another. With thousands of partitions, {@link Detail#PARTITION}
     * slows down scrapes and greatly increases the size of Prometheus.
     */
    public Monitoring detail(Detail detail) {
        return Copy.with(this, Monitoring::detail, detail);
    }

    /**
     * Replaces the rules of the JMX exporter with your own, for example to keep the metric names of existing dashboards. The generated
     * alerts and dashboard need the generated rules, so you cannot combine them with this option.
     *
     * <p>Caution: Kafka does not start if the file is missing or invalid. For the agent, the file must not contain {@code jmxUrl} or {@code
     * hostPort}. For a sidecar, it must contain {@code hostPort: 127.0.0.1:5555}.
     *
     * @param configMap an existing ConfigMap with the key {@code jmx-exporter.yaml}
     */
    public Monitoring exporterConfig(String configMap) {
        return Copy.withPresent(this, Monitoring::exporterConfig, configMap);
    }

    /**
     * Adds a label to the PodMonitor, the PrometheusRule and the dashboard's ConfigMap. Prometheus and Grafana select these objects by
     * label. For example, a kube-prometheus-stack release named {@code prometheus} needs {@code label("release", "prometheus")}.
     */
    public Monitoring label(String key, String value) {
        return labels(Copy.plus("monitoring.label", labels, key, value));
    }

    /** Replaces all labels that you added to the PodMonitor, the PrometheusRule and the dashboard's ConfigMap. */
    public Monitoring labels(SortedMap<String, String> labels) {
        return Copy.with(this, Monitoring::labels, labels);
    }
}
