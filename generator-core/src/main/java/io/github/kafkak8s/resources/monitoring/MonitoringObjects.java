package io.github.kafkak8s.resources.monitoring;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.github.kafkak8s.config.monitoring.Alert;
import io.github.kafkak8s.config.monitoring.Alerts;
import io.github.kafkak8s.config.monitoring.Dashboard;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.companion.Monitoring;
import io.github.kafkak8s.model.companion.Monitoring.Discovery;
import io.github.kafkak8s.resources.Meta;
import io.github.kafkak8s.yaml.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What Prometheus and Grafana read: a PodMonitor, a PrometheusRule, and a ConfigMap with a dashboard. */
public final class MonitoringObjects {
    /** The label by which Grafana's sidecar finds dashboards. */
    public static final String DASHBOARD = "grafana_dashboard";

    private final Layout layout;

    private MonitoringObjects(Layout layout) {
        this.layout = layout;
    }

    public static List<HasMetadata> of(Layout layout) {
        MonitoringObjects objects = new MonitoringObjects(layout);
        Monitoring monitoring = layout.cluster().monitoring();
        List<HasMetadata> all = new ArrayList<>();
        if (monitoring.discovery() == Discovery.POD_MONITOR) {
            all.add(objects.podMonitor());
        }
        if (monitoring.hasAlerts()) {
            all.add(objects.alerts());
        }
        if (monitoring.hasDashboard()) {
            all.add(objects.dashboard());
        }
        return all;
    }

    /** Of all pods with such a port, those of companions among them. */
    private HasMetadata podMonitor() {
        return object(
                "PodMonitor",
                Map.of(
                        "selector", Map.of("matchLabels", Labels.selector(layout.cluster())),
                        "podMetricsEndpoints", List.of(Map.of("port", Port.METRICS))));
    }

    private HasMetadata alerts() {
        List<Object> rules = Alerts.of(layout).stream().map(this::rule).toList();
        return object(
                "PrometheusRule",
                Map.of("groups", List.of(Map.of("name", layout.cluster().name(), "rules", rules))));
    }

    /** Sums have no labels, so that without these two clusters would share an alert. */
    private Object rule(Alert alert) {
        return Map.of(
                "alert", alert.name(),
                // With a line break, YAML needs no quotes around it.
                "expr", alert.expression() + "\n",
                "for", alert.duration(),
                "labels",
                        Map.of(
                                "kafka_cluster", layout.cluster().name(),
                                "namespace", layout.cluster().namespace().name(),
                                "severity", alert.severity()),
                "annotations", Map.of("summary", alert.summary(), "description", alert.action()));
    }

    private HasMetadata dashboard() {
        String name = layout.cluster().name() + "-dashboard";
        return new ConfigMapBuilder()
                .withNewMetadataLike(meta(name))
                .addToLabels(DASHBOARD, "1")
                // Without a folder of its own, the sidecar replaces a file by that of another cluster.
                .addToAnnotations(
                        "k8s-sidecar-target-directory",
                        layout.cluster().namespace().name() + "/"
                                + layout.cluster().name())
                .endMetadata()
                .withData(Map.of("kafka.json", Json.rows(Dashboard.of(layout))))
                .build();
    }

    private HasMetadata object(String kind, Map<String, Object> spec) {
        GenericKubernetesResource object = new GenericKubernetesResource();
        object.setApiVersion("monitoring.coreos.com/v1");
        object.setKind(kind);
        object.setMetadata(meta(layout.cluster().name()));
        object.setAdditionalProperty("spec", spec);
        return object;
    }

    private ObjectMeta meta(String name) {
        return new ObjectMetaBuilder(Meta.of(layout.cluster(), "monitoring", name))
                .addToLabels(layout.cluster().monitoring().labels())
                .build();
    }
}
