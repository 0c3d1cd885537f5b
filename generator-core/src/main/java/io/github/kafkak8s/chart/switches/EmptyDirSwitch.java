package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.chart.values.Rows;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.EmptyDir;
import io.github.kafkak8s.model.storage.Storage;
import java.util.List;
import java.util.Map;

/** {@code storage.persistent}: emptyDir volumes instead of claims. The feature is on while the value is false. */
final class EmptyDirSwitch implements Switch {
    private static final String PERSISTENT = "storage.persistent";

    @Override
    public List<Obstacle> obstacles() {
        return List.of(Obstacle.INHERITED, Obstacle.ZOOKEEPER, Obstacle.POOLS, Obstacle.STORAGE);
    }

    @Override
    public KafkaCluster on(KafkaCluster cluster) {
        KafkaCluster changed = cluster.brokers(
                cluster.brokers().storage(insteadOf(cluster.brokers().storage())));
        return cluster.coordination() instanceof KRaft.Dedicated controllers
                ? changed.coordination(controllers.storage(insteadOf(controllers.storage())))
                : changed;
    }

    /** An emptyDir volume with the size of a claim. */
    static EmptyDir insteadOf(Storage claim) {
        return Storage.emptyDir().sizeLimit(((Claim) claim).size()).acceptDataLoss();
    }

    /** The switch adds no pods or files, and the chart needs the values of the claims. */
    @Override
    public KafkaCluster fully(KafkaCluster cluster) {
        return cluster;
    }

    @Override
    public void rows(Rows rows, KafkaCluster fully) {
        rows.after("storage")
                .at(PERSISTENT, "persistent storage")
                .doc(
                        "Whether to store data in PersistentVolumeClaims. If false, brokers and controllers use emptyDir volumes of the"
                                + " same size, and each pod loses its data when it is deleted. Use false only for tests. You cannot change"
                                + " this value after the installation.")
                .switches()
                .enabled(this::on);
    }

    @Override
    public boolean asksForForgottenValues() {
        return true;
    }

    @Override
    public Map<String, Object> fixedValues(Layout layout) {
        return Map.of(PERSISTENT, layout.cluster().brokers().storage() instanceof Claim);
    }
}
