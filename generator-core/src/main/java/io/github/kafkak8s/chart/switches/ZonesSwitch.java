package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.chart.values.GroupChanges;
import io.github.kafkak8s.chart.values.Rows;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Racks;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.PodSettings;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.rewrite.RegistryMirror;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** {@code rack.enabled} and {@code strictSpread}: a cluster that survives the loss of a zone. */
final class ZonesSwitch implements Switch {
    private static final String ENABLED = "rack.enabled";

    /** Kubernetes' own image of kubectl has no shell. */
    private static final Image KUBECTL = Image.of("docker.io/alpine/kubectl:1.34.1");

    private static final Set<PodSet.Kind> KAFKA = Set.of(PodSet.Kind.BROKER, PodSet.Kind.CONTROLLER);

    private final boolean hasRacks;

    ZonesSwitch(KafkaCluster described) {
        this.hasRacks = described.brokers().rack().isPresent();
    }

    @Override
    public List<Obstacle> obstacles() {
        return List.of(Obstacle.POOLS);
    }

    @Override
    public KafkaCluster on(KafkaCluster cluster) {
        Rack zone = cluster.kubernetes().minor() < Racks.FIRST_MINOR_WITH_ZONES
                ? Rack.ofZone(RegistryMirror.applied(cluster, KUBECTL))
                : Rack.ofZone();
        return hasRacks ? cluster : cluster.brokers(cluster.brokers().rack(zone));
    }

    @Override
    public void rows(Rows rows, KafkaCluster fully) {
        rows.before("global")
                .at("strictSpread", "strict spread over zones")
                .doc(
                        "Whether brokers and controllers must spread evenly over zones, whatever topologySpread says. A pod stays Pending if its"
                                + " zone has no room, or if no node has a zone label.")
                .flag(false, (before, on) -> on ? GroupChanges.changeAll(before, KAFKA, ZonesSwitch::strict) : before);
        if (!hasRacks) {
            rows.before(rows.has("rack") ? "rack" : "global")
                    .at(ENABLED, "racks")
                    .doc(
                            "Whether each broker's rack is the zone of its node, so that Kafka puts the replicas of a partition into different zones."
                                    + " A broker does not start on a node without a zone label."
                                    + (rows.has("rack")
                                            ? " The chart then creates a ClusterRole, with which an init container reads nodes."
                                            : ""))
                    .offered(this::on);
        }
    }

    private static PodSettings strict(PodSettings pods) {
        SortedMap<Topology, Placement.Strength> spread =
                new TreeMap<>(pods.placement().spread());
        spread.put(Topology.ZONE, Placement.Strength.REQUIRED);
        return Copy.with(pods, PodSettings::placement, pods.placement().spread(spread));
    }

    @Override
    public Map<String, String> sections() {
        return Map.of("rack", "Racks from the zones of the nodes.");
    }
}
