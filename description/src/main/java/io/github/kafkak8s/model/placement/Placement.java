package io.github.kafkak8s.model.placement;

import io.github.kafkak8s.records.Copy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * {@code Placement} controls on which nodes the pods of one role run. The roles are brokers, controllers and ZooKeeper servers.
 *
 * @param separation for each topology, how strictly the role's pods are kept apart. Brokers of all pools count as one role. Writes
 *     {@code affinity.podAntiAffinity}.
 * @param spread for each topology, how strictly the role's pods are spread evenly. Brokers of all pools count as one role. Writes
 *     {@code topologySpreadConstraints}.
 * @param nodeSelector node labels that must match exactly. Writes {@code nodeSelector}
 * @param requiredNodes conditions on node labels that must all be met. Writes {@code affinity.nodeAffinity.required…}
 * @param preferredNodes conditions on the labels of preferred nodes. Writes {@code affinity.nodeAffinity.preferred…}
 * @param tolerations taints that are tolerated. Writes {@code tolerations}
 * @param nearCoordination whether brokers prefer the nodes that run ZooKeeper or controller pods
 * @param nearPods the labels of pods in the same namespace, such as clients, whose nodes are preferred
 */
public record Placement(
        SortedMap<Topology, Strength> separation,
        SortedMap<Topology, Strength> spread,
        SortedMap<String, String> nodeSelector,
        List<NodeLabels> requiredNodes,
        List<NodeLabels> preferredNodes,
        List<Toleration> tolerations,
        boolean nearCoordination,
        SortedMap<String, String> nearPods) {

    /** Whether a placement rule is required or only preferred. */
    public enum Strength {
        /** If the scheduler cannot satisfy the rule, the pod stays {@code Pending}. */
        REQUIRED,
        /** If the scheduler cannot satisfy the rule, it schedules the pod anyway. */
        PREFERRED
    }

    public Placement {
        separation = Copy.of(separation);
        spread = Copy.of(spread);
        nodeSelector = Copy.of(nodeSelector);
        requiredNodes = List.copyOf(requiredNodes);
        preferredNodes = List.copyOf(preferredNodes);
        tolerations = List.copyOf(tolerations);
        nearPods = Copy.of(nearPods);
    }

    /** Sets no placement rules, so the scheduler may put all pods on one node. */
    public static Placement anywhere() {
        return new Placement(
                Collections.emptySortedMap(),
                Collections.emptySortedMap(),
                Collections.emptySortedMap(),
                List.of(),
                List.of(),
                List.of(),
                false,
                Collections.emptySortedMap());
    }

    /**
     * Requires the pods of the role to run on different nodes ({@link Topology#HOST}) or in different zones ({@link Topology#ZONE}).
     *
     * <p>Caution: if there are fewer nodes or zones than pods, the remaining pods stay {@code Pending}.
     */
    public static Placement separate(Topology topology) {
        return anywhere().separation(topology, Strength.REQUIRED);
    }

    /** Tries to run the pods of the role on different nodes ({@link Topology#HOST}) or in different zones ({@link Topology#ZONE}). */
    public static Placement preferSeparate(Topology topology) {
        return anywhere().separation(topology, Strength.PREFERRED);
    }

    /** Adds a rule that keeps the pods of the role on different nodes ({@link Topology#HOST}) or in different zones ({@link Topology#ZONE}). */
    public Placement separation(Topology topology, Strength strength) {
        return separation(Copy.plus("separation", separation, topology, strength));
    }

    /** Replaces all rules that keep the pods of the role apart. */
    public Placement separation(SortedMap<Topology, Strength> separation) {
        return Copy.with(this, Placement::separation, separation);
    }

    /** Spreads the pods evenly over nodes or zones if possible. Writes {@code maxSkew: 1} and {@code whenUnsatisfiable: ScheduleAnyway}. */
    public Placement spread(Topology topology) {
        return spread(topology, Strength.PREFERRED);
    }

    /**
     * Spreads the pods evenly over nodes or zones ({@code maxSkew: 1}). With {@link Strength#REQUIRED}, a pod stays {@code Pending} if it
     * would make the spread uneven ({@code DoNotSchedule}).
     *
     * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/">Kubernetes:
     *     Pod Topology Spread Constraints</a>
     */
    public Placement spread(Topology topology, Strength strength) {
        return spread(Copy.plus("spread", spread, topology, strength));
    }

    /** Replaces all rules that spread the pods of the role. */
    public Placement spread(SortedMap<Topology, Strength> spread) {
        return Copy.with(this, Placement::spread, spread);
    }

    /** Runs the pods only on nodes that have this label and value. */
    public Placement onNodes(String label, String value) {
        return nodeSelector(Copy.plus("onNodes", nodeSelector, label, value));
    }

    /** Replaces the labels that a node must have to run the pods. */
    public Placement nodeSelector(SortedMap<String, String> labels) {
        return Copy.with(this, Placement::nodeSelector, labels);
    }

    /** Runs the pods only on nodes that meet this condition. If you add several conditions, a node must meet all of them. */
    public Placement onNodes(NodeLabels labels) {
        return Copy.with(this, Placement::requiredNodes, Copy.plus(requiredNodes, labels));
    }

    /** Prefers nodes that have this label and value. */
    public Placement preferNodes(String label, String value) {
        return preferNodes(NodeLabels.in(label, value));
    }

    /** Prefers nodes that meet this condition. */
    public Placement preferNodes(NodeLabels labels) {
        return Copy.with(this, Placement::preferredNodes, Copy.plus(preferredNodes, labels));
    }

    /** Adds a toleration, so that the pods can run on nodes with a matching taint. */
    public Placement tolerate(Toleration toleration) {
        return tolerations(Copy.plus(tolerations, toleration));
    }

    /**
     * Sets how long pods stay on a node that is not ready or unreachable before Kubernetes evicts them. The Kubernetes default is five
     * minutes. Writes two {@code tolerations} with {@code tolerationSeconds}.
     *
     * <p>Caution: with node-local disks or {@code emptyDir}, an evicted broker restarts without its records, or cannot restart at all. With
     * a long period, a broker on a dead node stays down for that whole period.
     *
     * @param period a whole number of seconds
     * @see <a
     *     href="https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions">Kubernetes:
     *     Taint based Evictions</a>
     */
    public Placement stayOnFailedNode(Duration period) {
        return tolerate(Toleration.exists("node.kubernetes.io/not-ready").evictAfter(period))
                .tolerate(Toleration.exists("node.kubernetes.io/unreachable").evictAfter(period));
    }

    /** Replaces all tolerations of the pods. */
    public Placement tolerations(List<Toleration> tolerations) {
        return Copy.with(this, Placement::tolerations, tolerations);
    }

    /**
     * Prefers nodes that run the cluster's ZooKeeper or controller pods, which saves network hops. Applies only to brokers, and only if the
     * cluster has such pods. Writes {@code affinity.podAffinity.preferred…}.
     *
     * <p>Caution: if one node runs many ZooKeeper or controller pods, several brokers can end up on that node despite {@link
     * #preferSeparate}. To prevent this, use {@link #separate}.
     */
    public Placement preferCoordinationNodes() {
        return Copy.with(this, Placement::nearCoordination, true);
    }

    /**
     * Prefers nodes that run pods with this label in the cluster's namespace, such as your clients. If you add several labels, a pod must
     * have all of them. Writes {@code affinity.podAffinity.preferred…}.
     *
     * <p>Caution: each matching pod on a node adds to the preference for that node, though less than with {@link #preferCoordinationNodes}.
     * A hundred matching pods outweigh {@link #preferSeparate}.
     */
    public Placement preferNodesOf(String podLabel, String value) {
        return Copy.with(this, Placement::nearPods, Copy.plus("preferNodesOf", nearPods, podLabel, value));
    }
}
