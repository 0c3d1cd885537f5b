package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.chart.values.MonitoringValues;
import io.github.kafkak8s.chart.values.Rows;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.Monitoring;
import io.github.kafkak8s.rewrite.RegistryMirror;
import java.util.List;
import java.util.Map;

/** {@code metrics.enabled}: the agent of the JMX exporter, with further flags for a PodMonitor, alerts and a dashboard. */
final class MetricsSwitch implements Switch {
    private static final String ENABLED = "metrics.enabled";

    private static final Obstacle OWN_METRICS = new Obstacle("metrics", MetricsSwitch::hasMetrics);

    @Override
    public List<Obstacle> obstacles() {
        return List.of(OWN_METRICS);
    }

    @Override
    public KafkaCluster on(KafkaCluster cluster) {
        return cluster.metrics(Metrics.javaAgent(
                RegistryMirror.applied(cluster, Metrics.javaAgent().image())));
    }

    @Override
    public KafkaCluster fully(KafkaCluster cluster) {
        return on(cluster).monitoring(all -> all.podMonitor().alerts().dashboard());
    }

    /** A description with metrics has the same flags, but there they default to true. */
    @Override
    public void rows(Rows all, KafkaCluster fully) {
        all.replace(ENABLED).offered(this::on);
        Rows rows = all.needing(ENABLED);
        MonitoringValues.ownRules(rows.before("metrics.podMonitor").in("metrics."), fully);
        rows.replace("metrics.podMonitor.enabled").offered(cluster -> cluster.monitoring(Monitoring::podMonitor));
        rows.replace("metrics.prometheusRule.enabled").offered(cluster -> cluster.monitoring(Monitoring::alerts));
        rows.replace("metrics.dashboard.enabled").offered(cluster -> cluster.monitoring(Monitoring::dashboard));
    }

    @Override
    public Map<String, Object> fixedValues(Layout layout) {
        return Map.of(ENABLED, hasMetrics(layout));
    }

    private static boolean hasMetrics(Layout layout) {
        return !(layout.cluster().metrics() instanceof Metrics.None);
    }
}
