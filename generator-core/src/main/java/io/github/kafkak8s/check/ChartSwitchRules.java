package io.github.kafkak8s.check;

import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.storage.Claim;
import java.util.ArrayList;
import java.util.List;

/** Checks that the description leaves open what a switch of the chart decides. */
final class ChartSwitchRules {
    private static final int CLIENT_PORT = 9092;

    private ChartSwitchRules() {}

    static void check(Layout layout, Problems problems) {
        layout.cluster().chartSwitches().stream().distinct().forEach(one -> {
            List<String> obstacles = obstacles(layout, one);
            problems.addIf(
                    !obstacles.isEmpty(),
                    "chartSwitches[" + one + "]",
                    "cannot be offered, because the description has " + String.join(", and ", obstacles)
                            + ". Remove the switch, or change the description.");
        });
    }

    private static List<String> obstacles(Layout layout, ChartSwitch one) {
        KafkaCluster cluster = layout.cluster();
        List<String> found = new ArrayList<>();
        if (one == ChartSwitch.METRICS) {
            add(found, !(cluster.metrics() instanceof Metrics.None), "metrics");
        } else if (one == ChartSwitch.KAFKA_EXPORTER) {
            add(found, cluster.companions().stream().anyMatch(KafkaExporter.class::isInstance), "Kafka exporter");
        }
        if (one != ChartSwitch.METRICS) {
            add(found, layout.inherited().isPresent(), "the connections of a previous installation");
            add(found, !layout.isWithKRaft() || layout.migration().isPresent(), "ZooKeeper");
        }
        if (one != ChartSwitch.METRICS && one != ChartSwitch.KAFKA_EXPORTER) {
            add(found, !cluster.brokerPools().isEmpty(), "broker pools");
        }
        if (one == ChartSwitch.CONTROLLERS) {
            add(found, layout.controllers().isPresent(), "dedicated controllers");
            add(
                    found,
                    !layout.brokers().nodeIds().isInRow() || cluster.brokers().firstNodeId() != 0,
                    "its own node ids");
        }
        if (one == ChartSwitch.CONTROLLERS || one == ChartSwitch.EMPTY_DIR) {
            add(
                    found,
                    !DataVolume.of(cluster).stream().allMatch(ChartSwitchRules::isPlainClaim),
                    "storage other than one claim for each pod");
        }
        if (one == ChartSwitch.CONTROLLERS || one == ChartSwitch.TLS || one == ChartSwitch.EXTERNAL_ACCESS) {
            add(
                    found,
                    layout.clientListeners().stream().anyMatch(Listener::isOutside),
                    "a listener with access from outside");
        }
        if (one == ChartSwitch.TLS || one == ChartSwitch.EXTERNAL_ACCESS) {
            add(found, layout.hasCertificates(), "certificates");
            add(found, !hasOnlyDefaultListener(layout), "listeners other than client on port " + CLIENT_PORT);
        }
        if (one == ChartSwitch.TLS) {
            add(found, !layout.logins().isEmpty(), "applications or test clients");
            add(found, !cluster.companions().isEmpty(), "companions");
        }
        return found;
    }

    private static boolean isPlainClaim(DataVolume data) {
        return data.name().equals(PodNames.DATA)
                && !data.isForEachPod()
                && data.volume() instanceof Claim claim
                && claim.template().isEmpty();
    }

    private static boolean hasOnlyDefaultListener(Layout layout) {
        return layout.clientListeners().stream()
                .allMatch(listener -> listener.name().equals("client") && listener.port() == CLIENT_PORT);
    }

    private static void add(List<String> found, boolean isThere, String obstacle) {
        if (isThere) {
            found.add(obstacle);
        }
    }
}
