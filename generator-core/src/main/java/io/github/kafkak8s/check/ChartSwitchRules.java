package io.github.kafkak8s.check;

import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.rewrite.Switched;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;

/** Checks that the description leaves open what a switch of the chart decides. */
final class ChartSwitchRules {
    private static final int CLIENT_PORT = 9092;

    private static final Obstacle OWN_METRICS =
            new Obstacle("metrics", layout -> !(layout.cluster().metrics() instanceof Metrics.None));
    private static final Obstacle EXPORTER = new Obstacle(
            "Kafka exporter",
            layout -> layout.cluster().companions().stream().anyMatch(KafkaExporter.class::isInstance));
    private static final Obstacle INHERITED = new Obstacle(
            "the connections of a previous installation",
            layout -> layout.inherited().isPresent());
    private static final Obstacle ZOOKEEPER = new Obstacle(
            "ZooKeeper", layout -> !layout.isWithKRaft() || layout.migration().isPresent());
    private static final Obstacle POOLS = new Obstacle(
            "broker pools", layout -> !layout.cluster().brokerPools().isEmpty());
    private static final Obstacle DEDICATED =
            new Obstacle("dedicated controllers", layout -> layout.controllers().isPresent());
    private static final Obstacle NODE_IDS = new Obstacle(
            "its own node ids",
            layout -> !layout.brokers().nodeIds().isInRow()
                    || layout.cluster().brokers().firstNodeId() != 0);
    private static final Obstacle STORAGE = new Obstacle(
            "storage other than one claim for each pod",
            layout -> !DataVolume.of(layout.cluster()).stream().allMatch(ChartSwitchRules::isPlainClaim));
    private static final Obstacle OUTSIDE = new Obstacle(
            "a listener with access from outside",
            layout -> layout.clientListeners().stream().anyMatch(Listener::isOutside));
    private static final Obstacle CERTIFICATES = new Obstacle("certificates", Layout::hasCertificates);
    private static final Obstacle LISTENERS = new Obstacle(
            "listeners other than client on port " + CLIENT_PORT, layout -> !hasOnlyDefaultListener(layout));
    private static final Obstacle LOGINS = new Obstacle(
            "applications or test clients", layout -> !layout.logins().isEmpty());
    private static final Obstacle COMPANIONS =
            new Obstacle("companions", layout -> !layout.cluster().companions().isEmpty());

    private ChartSwitchRules() {}

    /** Must be the last rule: only a valid description can be tried with a switch on. */
    static void check(Layout layout, Problems problems) {
        boolean isValid = problems.found().isEmpty();
        for (ChartSwitch one : new LinkedHashSet<>(layout.cluster().chartSwitches())) {
            Problems here = problems.at("chartSwitches[" + one + "]");
            List<String> obstacles = obstacles(layout, one);
            if (!obstacles.isEmpty()) {
                here.add("cannot be offered, because the description has " + String.join(", and ", obstacles)
                        + ". Remove the switch, or change the description.");
            } else if (isValid) {
                Check.problems(tried(layout.cluster(), one))
                        .forEach(problem ->
                                here.add("cannot be offered, because it would cause this problem: " + problem));
            }
        }
    }

    /** With the switch on, and with valid examples of what only the chart's users can set. */
    private static KafkaCluster tried(KafkaCluster cluster, ChartSwitch one) {
        KafkaCluster on = Switched.on(cluster.chartSwitches(new ChartSwitch[0]).name("a"), one);
        return switch (one) {
            case TLS -> on.security(security -> security.certificates(Certificates.issuedBy("ca")));
            case EXTERNAL_ACCESS ->
                Switched.listeners(
                        on,
                        all -> all.stream()
                                .map(listener -> listener.isOutside()
                                        ? listener.access(Access.loadBalancers("example.com"))
                                        : listener)
                                .toList());
            case CONTROLLERS, METRICS, KAFKA_EXPORTER, EMPTY_DIR -> on;
        };
    }

    private static List<String> obstacles(Layout layout, ChartSwitch one) {
        List<Obstacle> possible = switch (one) {
            case METRICS -> List.of(OWN_METRICS);
            case KAFKA_EXPORTER -> List.of(EXPORTER, INHERITED, ZOOKEEPER);
            case EMPTY_DIR -> List.of(INHERITED, ZOOKEEPER, POOLS, STORAGE);
            case CONTROLLERS -> List.of(INHERITED, ZOOKEEPER, POOLS, DEDICATED, NODE_IDS, STORAGE, OUTSIDE);
            case EXTERNAL_ACCESS -> List.of(INHERITED, ZOOKEEPER, POOLS, OUTSIDE, CERTIFICATES, LISTENERS);
            case TLS -> List.of(INHERITED, ZOOKEEPER, POOLS, OUTSIDE, CERTIFICATES, LISTENERS, LOGINS, COMPANIONS);
        };
        return possible.stream()
                .filter(obstacle -> obstacle.isIn().test(layout))
                .map(Obstacle::words)
                .toList();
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

    /** Something that a description may have, and that a switch cannot be combined with. */
    private record Obstacle(String words, Predicate<Layout> isIn) {}
}
