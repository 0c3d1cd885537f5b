package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.chart.switches.Switches;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.storage.ClaimRetention;
import java.util.stream.Stream;

/**
 * Which comparisons the upgrade guard of a chart needs. This depends only on what the chart can render, because the running cluster may
 * come from any description.
 *
 * @param switches whether values decide what otherwise only a description does, so that advice names these values
 * @param staticVolumes whether the chart creates PersistentVolumes
 * @param ensemble whether the chart runs ZooKeeper servers
 * @param externalZooKeeper whether Kafka uses a ZooKeeper ensemble that the chart does not run
 * @param phases whether the chart can be a phase of a migration, which never includes combined mode
 * @param deletesClaims whether a StatefulSet deletes its claims
 */
public record FrameUpgrades(
        boolean switches,
        boolean staticVolumes,
        boolean ensemble,
        boolean externalZooKeeper,
        boolean phases,
        boolean deletesClaims) {

    /** The comparisons for a description whose chart has these values. */
    public static FrameUpgrades of(Layout layout, HelmExpressions helm) {
        return new FrameUpgrades(
                new Switches(layout.cluster()).askForForgottenValues(),
                DataVolume.of(layout.cluster()).stream().anyMatch(DataVolume::isStatic),
                layout.zooKeeper().isPresent(),
                layout.externalZooKeeper().isPresent(),
                !layout.isCombined() || helm.isValue("controller.enabled"),
                layout.podSets().stream()
                        .map(podSet -> podSet.group().pods().claimRetention())
                        .flatMap(retention -> Stream.of(retention.whenScaled(), retention.whenDeleted()))
                        .anyMatch(ClaimRetention.Policy.DELETE::equals));
    }
}
