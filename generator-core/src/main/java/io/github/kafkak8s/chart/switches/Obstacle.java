package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.storage.Claim;
import java.util.function.Predicate;

/**
 * A feature of a description that excludes a switch. The constants are the obstacles of several switches.
 *
 * @param words the end of the sentence "the description has …"
 */
record Obstacle(String words, Predicate<Layout> isIn) {
    static final int CLIENT_PORT = 9092;

    static final Obstacle INHERITED = new Obstacle(
            "the connections of a previous installation",
            layout -> layout.inherited().isPresent());
    static final Obstacle ZOOKEEPER = new Obstacle(
            "ZooKeeper", layout -> !layout.isWithKRaft() || layout.migration().isPresent());
    static final Obstacle POOLS = new Obstacle(
            "broker pools", layout -> !layout.cluster().brokerPools().isEmpty());
    static final Obstacle STORAGE = new Obstacle(
            "storage other than one claim for each pod",
            layout -> !DataVolume.of(layout.cluster()).stream().allMatch(Obstacle::isPlainClaim));
    static final Obstacle OUTSIDE = new Obstacle(
            "a listener with access from outside",
            layout -> layout.clientListeners().stream().anyMatch(Listener::isOutside));
    static final Obstacle CERTIFICATES = new Obstacle("certificates", Layout::hasCertificates);
    static final Obstacle LISTENERS = new Obstacle(
            "listeners other than client on port " + CLIENT_PORT, layout -> !hasOnlyDefaultListener(layout));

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
}
