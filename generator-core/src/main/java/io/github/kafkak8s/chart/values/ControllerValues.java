package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.rewrite.Switched;

/** Dedicated controllers that users of the chart can switch on. */
final class ControllerValues {
    static final String ENABLED = "controller.enabled";

    private ControllerValues() {}

    /** @param cluster with the controllers */
    static void addTo(Rows all, KafkaCluster cluster) {
        KRaft.Dedicated controllers = (KRaft.Dedicated) cluster.coordination();
        all.at(ENABLED, "dedicated controllers")
                .doc(
                        "Whether to run the KRaft controllers in their own pods. Use this for production. If false, the brokers are also the"
                                + " controllers, and you can never add or remove brokers. You cannot change this value after the installation.")
                .offered(before -> Switched.withControllers(before, controllers));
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
        PodValues pods = new PodValues(rows, cluster, PodSet.Kind.CONTROLLER);
        pods.resources();
        pods.storage();
        pods.placement();
    }
}
