package io.github.kafkak8s.model.network;

import io.github.kafkak8s.records.Copy;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A peer is a group of clients that may connect to a listener. It is either an {@linkplain #cidr(String) IP range}, or a set of pods
 * selected by namespace, by pod labels, or by both. Each peer becomes one {@code from} entry in the brokers' NetworkPolicy. In a
 * {@link Destination}, a peer selects servers in the same way.
 *
 * @param cidr {@code ipBlock.cidr}
 * @param namespaceLabels {@code namespaceSelector.matchLabels}. An empty map selects all namespaces, and an empty {@code Optional} selects
 *     the cluster's namespace.
 * @param podLabels {@code podSelector.matchLabels}. An empty map selects all pods in the selected namespaces.
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/network-policies/#behavior-of-to-and-from-selectors">
 *     Kubernetes: Network Policies</a>
 */
public record NetworkPeer(
        Optional<String> cidr,
        Optional<SortedMap<String, String>> namespaceLabels,
        SortedMap<String, String> podLabels) {
    public NetworkPeer {
        namespaceLabels = namespaceLabels.map(labels -> Copy.of(labels));
        podLabels = Copy.of(podLabels);
    }

    /**
     * Selects all pods in a namespace. The selector uses the label {@code kubernetes.io/metadata.name}, which Kubernetes sets on every
     * namespace.
     *
     * @param name the namespace's name
     */
    public static NetworkPeer namespace(String name) {
        return inNamespaces(
                Copy.plus("networkPeer.namespace", Collections.emptySortedMap(), "kubernetes.io/metadata.name", name));
    }

    /** Selects all pods in all namespaces, but no addresses outside the Kubernetes cluster. To narrow the selection, add {@link #podLabel}. */
    public static NetworkPeer anyNamespace() {
        return inNamespaces(Collections.emptySortedMap());
    }

    /** Selects all pods in the Kafka cluster's namespace. */
    public static NetworkPeer ownNamespace() {
        return new NetworkPeer(Optional.empty(), Optional.empty(), Collections.emptySortedMap());
    }

    /** Selects the pods with this label in the Kafka cluster's namespace. */
    public static NetworkPeer pods(String label, String value) {
        return ownNamespace().podLabel(label, value);
    }

    /**
     * Selects a range of IPv4 or IPv6 addresses, for clients that are not pods.
     *
     * <p>Caution: behind a {@code NodePort} or {@code LoadBalancer} Service, the NetworkPolicy may see a node's address instead of the
     * client's address.
     *
     * @param cidr the range in CIDR notation, such as {@code 10.20.0.0/16} or {@code 2001:db8::/32}
     */
    public static NetworkPeer cidr(String cidr) {
        return Copy.withPresent(ownNamespace(), NetworkPeer::cidr, cidr);
    }

    /** Narrows the selection to pods that also have this label. You cannot use this option with an IP range. */
    public NetworkPeer podLabel(String label, String value) {
        return Copy.with(this, NetworkPeer::podLabels, Copy.plus("networkPeer.podLabel", podLabels, label, value));
    }

    /**
     * Narrows the selection to namespaces that also have this label, as in {@code anyNamespace().namespaceLabel("team", "shop")}. You can
     * use this option only after {@link #anyNamespace()} or {@link #namespace}.
     */
    public NetworkPeer namespaceLabel(String label, String value) {
        // The label would replace the restriction to the cluster's namespace, and so admit more clients.
        SortedMap<String, String> labels = namespaceLabels.orElseThrow(
                () -> new IllegalArgumentException(
                        "namespaceLabel(…): this peer selects no namespaces by labels. Start with NetworkPeer.anyNamespace()."));
        return Copy.withPresent(
                this, NetworkPeer::namespaceLabels, Copy.plus("networkPeer.namespaceLabel", labels, label, value));
    }

    private static NetworkPeer inNamespaces(SortedMap<String, String> labels) {
        return Copy.withPresent(ownNamespace(), NetworkPeer::namespaceLabels, labels);
    }
}
