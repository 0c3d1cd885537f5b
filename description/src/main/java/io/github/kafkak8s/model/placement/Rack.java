package io.github.kafkak8s.model.placement;

import io.github.kafkak8s.model.pod.Image;
import java.util.Optional;

/**
 * A rack tells Kafka where a broker runs, usually in which zone. Kafka places the replicas of a partition in different racks. Writes
 * {@code broker.rack}.
 *
 * @see <a href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-36+Rack+aware+replica+assignment">KIP-36: Rack aware
 *     replica assignment</a>
 */
public sealed interface Rack {

    /**
     * Assigns one fixed rack to all brokers of a pool.
     *
     * <p>Caution: make sure that these brokers really run in that rack, by selecting its nodes with {@code Placement.onNodes}. The default
     * placement spreads brokers over zones.
     *
     * @param name any text, such as the name of a zone
     */
    static Fixed of(String name) {
        return new Fixed(name);
    }

    /**
     * Uses the zone of each broker's node as its rack. Requires Kubernetes 1.35 or newer, which copies the node's
     * {@code topology.kubernetes.io/zone} label to the pod. The broker's {@code start.sh} reads the zone from an environment variable, and
     * sets the rack.
     *
     * <p>Caution: a broker does not start on a node without this label.
     *
     * @see <a href="https://github.com/kubernetes/enhancements/issues/4742">KEP-4742</a>
     */
    static OfZone ofZone() {
        return new OfZone(Optional.empty());
    }

    /**
     * Uses the zone of each broker's node as its rack, on Kubernetes versions before 1.35. An init container reads the node's
     * {@code topology.kubernetes.io/zone} label from the API server. Only this container gets an API token, with a ClusterRole that allows
     * reading nodes.
     *
     * <p>Caution: a broker does not start on a node without this label. To apply the manifests or install the chart, you need permission to
     * create a ClusterRole.
     *
     * @param kubectl an image that contains {@code kubectl} and {@code /bin/sh}
     */
    static OfZone ofZone(Image kubectl) {
        return new OfZone(Optional.of(kubectl));
    }

    /** One fixed rack for all brokers of a pool. */
    record Fixed(String name) implements Rack {}

    /** A rack that is the zone of each broker's node. */
    record OfZone(Optional<Image> kubectl) implements Rack {}
}
