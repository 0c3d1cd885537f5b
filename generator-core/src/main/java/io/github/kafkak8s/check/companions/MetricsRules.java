package io.github.kafkak8s.check.companions;

import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.pods.MetadataRules;
import io.github.kafkak8s.containers.JmxExporter;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.Monitoring;
import io.github.kafkak8s.model.companion.Monitoring.Discovery;
import java.util.regex.Pattern;

/** Checks the JMX exporter and monitoring. */
public final class MetricsRules {
    private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9._+-]+)++(?<=[^/][.]jar)");
    /** Matches the path of a jar with wildcards, which the shell of an init container expands. */
    private static final Pattern PATTERN = Pattern.compile("(/[A-Za-z0-9._+*?-]+)++(?<=[^/][.]jar)");

    private MetricsRules() {}

    public static void check(Layout layout, Problems problems) {
        if (layout.cluster().metrics() instanceof Metrics.Exporter exporter) {
            port(layout, problems.at("metrics.port"), exporter.port());
            jar(problems.at("metrics.jar"), exporter);
        }
        monitoring(layout, problems);
    }

    private static void monitoring(Layout layout, Problems problems) {
        Monitoring monitoring = layout.cluster().monitoring();
        problems.addIf(
                layout.cluster().metrics() instanceof Metrics.None && !monitoring.isNone(),
                "monitoring",
                "requires metrics, but the cluster exports none. "
                        + (layout.cluster().chartSwitches().contains(ChartSwitch.METRICS)
                                ? "With ChartSwitch.METRICS, the chart's values under metrics set these options. Remove them here."
                                : "Add metrics(Metrics.javaAgent())."));
        problems.addIf(
                !monitoring.labels().isEmpty() && !monitoring.hasObjects(),
                "monitoring.label",
                "has no effect without podMonitor(), alerts() or dashboard(). Remove it, or add one of them.");
        MetadataRules.labels(problems.at("monitoring.label"), monitoring.labels());
        monitoring
                .exporterConfig()
                .ifPresent(name -> exporterConfig(layout, problems.at("monitoring.exporterConfig"), name));
        for (PodSet podSet : layout.podSets()) {
            for (String key : podSet.group().pods().metadata().annotations().keySet()) {
                problems.addIf(
                        monitoring.discovery() == Discovery.ANNOTATIONS && key.startsWith("prometheus.io/"),
                        podSet.path() + ".annotation[" + key + "]",
                        "is already set by monitoring.annotations(). Remove one of the two.");
            }
        }
    }

    private static void exporterConfig(Layout layout, Problems problems, String configMap) {
        Monitoring monitoring = layout.cluster().monitoring();
        NameRules.object(problems, "ConfigMap", configMap);
        problems.addIf(
                monitoring.hasAlerts() || monitoring.hasDashboard() || monitoring.detail() != Monitoring.Detail.BROKER,
                "replaces the generated rules, which alerts(), dashboard() and detail(…) need. Remove it, or remove these options.");
    }

    private static void port(Layout layout, Problems problems, int port) {
        problems.addIf(
                port < 1024 || port > 65535,
                port + " is outside the range for unprivileged containers, 1024 to 65535. Use e.g. 9404.");
        problems.addIf(
                port == Port.JMX
                        || layout.endpoints().stream()
                                .anyMatch(endpoint -> endpoint.port().number() == port),
                port + " is already used by Kafka in the same pod. Use a different port.");
    }

    private static void jar(Problems problems, Metrics.Exporter exporter) {
        String jar = exporter.jar();
        if (exporter instanceof Metrics.JmxSidecar sidecar && !JmxExporter.isAgent(sidecar)) {
            problems.addIf(
                    !PATH.matcher(jar).matches(),
                    "\"" + jar + "\" is not an absolute path to a jar in the image. Use e.g."
                            + " \"/opt/jmx_exporter/jmx_prometheus_standalone.jar\".");
        } else {
            problems.addIf(
                    !PATTERN.matcher(jar).matches(),
                    "\"" + jar + "\" is not an absolute path to a jar. Only * and ? are allowed as wildcards. Use e.g."
                            + " \"/opt/*/jmx_prometheus_javaagent*.jar\".");
        }
    }
}
