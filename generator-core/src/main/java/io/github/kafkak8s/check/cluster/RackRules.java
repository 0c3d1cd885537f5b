package io.github.kafkak8s.check.cluster;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Racks;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.placement.Topology;

/**
 * Checks that either all brokers have a rack or none does, and that pods can read their rack from Kubernetes.
 *
 * @see <a href="https://github.com/kubernetes/enhancements/issues/4742">KEP-4742</a>
 */
public final class RackRules {
    private RackRules() {}

    public static void check(PodSet podSet, Problems problems) {
        Problems here = problems.at(".rack");
        Racks.of(podSet).ifPresent(rack -> rack(podSet, here, rack));
        podSet.layout().allBrokers().stream()
                .filter(other -> Racks.of(podSet).isEmpty() && Racks.of(other).isPresent())
                .findFirst()
                .ifPresent(other -> here.add("is missing, but " + other.path()
                        + " has a rack. If only some brokers have a rack, Kafka's tools cannot assign replicas."
                        + " With ZooKeeper, Kafka itself cannot either. Set a rack for all brokers or for none."));
    }

    /** Whether the pods are spread over zones, and may run on all nodes. */
    private static boolean isAcrossZones(Placement placement) {
        return (placement.spread().containsKey(Topology.ZONE)
                        || placement.separation().containsKey(Topology.ZONE))
                && placement.nodeSelector().isEmpty()
                && placement.requiredNodes().isEmpty();
    }

    private static void rack(PodSet podSet, Problems problems, Rack rack) {
        if (rack instanceof Rack.Fixed fixed) {
            problems.addIf(
                    fixed.name().isEmpty()
                            || !fixed.name().equals(fixed.name().strip())
                            || fixed.name().chars().anyMatch(Character::isISOControl),
                    "\"" + fixed.name()
                            + "\" is not a valid rack name. Use one line of text without leading or trailing spaces, e.g. \"a\".");
            problems.adviseIf(
                    podSet.group().count() > 1
                            && isAcrossZones(podSet.group().pods().placement()),
                    "\"" + fixed.name()
                            + "\" is a single rack, but the brokers are spread over zones, so Kafka could keep all"
                            + " replicas in one zone. Use Rack.ofZone("
                            + (knowsZones(podSet) ? ")" : "image) with a kubectl image")
                            + ", or restrict the brokers to that rack's nodes with placement(Placement.…onNodes(label, value)).");
        } else if (rack instanceof Rack.OfZone zone) {
            boolean known = knowsZones(podSet);
            problems.addIf(
                    !known && zone.kubectl().isEmpty(),
                    "pods can read their node's zone only in Kubernetes 1." + Racks.FIRST_MINOR_WITH_ZONES
                            + " or newer, but the description targets Kubernetes "
                            + podSet.cluster().kubernetes()
                            + ". Use Rack.ofZone(image) with a kubectl image, or kubernetes(KubernetesVersion.V1_"
                            + Racks.FIRST_MINOR_WITH_ZONES + ").");
            problems.addIf(
                    known && zone.kubectl().isPresent(),
                    "the kubectl image is not needed. In Kubernetes 1." + Racks.FIRST_MINOR_WITH_ZONES
                            + " or newer, pods can read their node's zone. Use Rack.ofZone().");
        }
    }

    private static boolean knowsZones(PodSet podSet) {
        return podSet.cluster().kubernetes().minor() >= Racks.FIRST_MINOR_WITH_ZONES;
    }
}
