package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.chart.discovery.Derived.Use;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.chart.values.GroupChanges;
import io.github.kafkak8s.chart.values.PodValues;
import io.github.kafkak8s.chart.values.Rows;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.StopDelay;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.storage.EmptyDir;
import io.github.kafkak8s.records.Copy;
import java.util.List;
import java.util.Map;

/** {@code controller.enabled}: dedicated controllers instead of combined mode. */
final class ControllersSwitch implements Switch {
    private static final String ENABLED = "controller.enabled";

    private static final Obstacle DEDICATED =
            new Obstacle("dedicated controllers", layout -> layout.controllers().isPresent());
    private static final Obstacle NODE_IDS = new Obstacle(
            "its own node ids",
            layout -> !layout.brokers().nodeIds().isInRow()
                    || layout.cluster().brokers().firstNodeId() != 0);

    @Override
    public List<Obstacle> obstacles() {
        return List.of(
                Obstacle.INHERITED,
                Obstacle.ZOOKEEPER,
                Obstacle.POOLS,
                DEDICATED,
                NODE_IDS,
                Obstacle.STORAGE,
                Obstacle.OUTSIDE);
    }

    @Override
    public KafkaCluster on(KafkaCluster cluster) {
        KafkaCluster usual = KafkaCluster.named(cluster.name()).coordination(KRaft.dedicated(3));
        return withControllers(
                cluster, (KRaft.Dedicated) (ChartValues.isSmall(cluster) ? usual.small() : usual).coordination());
    }

    /** The controllers have no claims if the brokers have none. */
    private static KafkaCluster withControllers(KafkaCluster cluster, KRaft.Dedicated controllers) {
        return cluster.coordination(
                cluster.brokers().storage() instanceof EmptyDir
                        ? controllers.storage(EmptyDirSwitch.insteadOf(controllers.storage()))
                        : controllers);
    }

    @Override
    public void rows(Rows ordinary, KafkaCluster fully) {
        ordinary.explain("replicaCount", "Without controller.enabled, also set voters when you add brokers.");
        ordinary.remove("controller");
        // The values for all pods come later, so that their setters find the controllers.
        Rows all = ordinary.before("serviceAccount");
        KRaft.Dedicated controllers = (KRaft.Dedicated) fully.coordination();
        all.at(ENABLED, "dedicated controllers")
                .doc(
                        "Whether to run the KRaft controllers in their own pods. Use this for production. If false, the first brokers are also the"
                                + " controllers, see voters. You cannot change this value after the installation.")
                .offered(before -> withControllers(before, controllers));
        Rows rows = all.needing(ENABLED);
        rows.at("controller.replicaCount", "number of controllers")
                .doc("Number of dedicated controllers: 1, 3 or 5. You cannot change this value after the installation.")
                .schema(Schemas.integer(1, 9))
                .probes(5L, 1L)
                .integer(
                        controllers.count(),
                        (before, count) -> GroupChanges.change(
                                before,
                                PodSet.Kind.CONTROLLER,
                                group -> Copy.with((KRaft.Dedicated) group, KRaft.Dedicated::size, count)));
        PodValues pods = new PodValues(rows, fully, PodSet.Kind.CONTROLLER);
        pods.resources();
        pods.storage();
        pods.placement();
    }

    @Override
    public Map<String, String> sections() {
        return Map.of(
                "controller",
                "Dedicated KRaft controllers. They store only metadata. For the pods that store records, use the values above.");
    }

    @Override
    public void derived(DerivedRows rows) {
        String majority = rows.include("majority", "$") + " | int";
        rows.add(rows.include("quorumVoters", "$"), "controllers", Type.TEXT, Use.CONTENT, ServerProperties::voters);
        rows.add(majority, "majority of the controllers", Type.INTEGER, Use.CONTENT, layout -> (long) majority(layout));
        rows.add(majority + " | lt 0", "several controllers", Type.FLAG, Use.FALLBACK, layout -> majority(layout) > 0);
    }

    private static int majority(Layout layout) {
        return StopDelay.majorityOfOthers(layout.controllers().orElseGet(layout::brokers));
    }

    @Override
    public boolean asksForForgottenValues() {
        return true;
    }

    @Override
    public Map<String, Object> fixedValues(Layout layout) {
        return Map.of(ENABLED, layout.controllers().isPresent());
    }
}
