package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.check.network.PeerRules;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.resources.NetworkPolicies;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.policy.OldAdmission;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Gives a listener the peers of the old listener. Peers that no description can express are left out, so the port never opens further.
 *
 * @param cluster the name of the described cluster
 */
public record PeerOptions(String cluster, Choices choices) {
    /** Clients need all brokers, so a client of one old broker becomes a peer of all new brokers. */
    public JavaExpression<Listener> addTo(JavaExpression<Listener> listener, OldListener old) {
        choices.expect(listener.value(), old.admissions());
        if (!old.admissions().stream().allMatch(OldAdmission::isRestricted)) {
            return listener.value().isOutside() ? listener : listener.call(Listener::anyPeer);
        }
        List<JavaExpression<NetworkPeer>> peers = old.admissions().stream()
                .flatMap(admission -> admission.peers().stream())
                .flatMap(peer -> peer.described().stream())
                .distinct()
                .map(PeerOptions::expression)
                .toList();
        if (peers.isEmpty()) {
            // An empty list would admit every client.
            NetworkPeer own = NetworkPolicies.ownPods(KafkaCluster.named(cluster));
            return listener.because("Only the cluster's own pods can connect. Add your clients.")
                    .withAll(Listener::peers, List.of(expression(own)), NetworkPeer[]::new);
        }
        return listener.withAll(Listener::peers, peers, NetworkPeer[]::new);
    }

    private static JavaExpression<NetworkPeer> expression(NetworkPeer peer) {
        if (peer.cidr().isPresent()) {
            return JavaExpression.of(NetworkPeer::cidr, peer.cidr().get());
        }
        JavaExpression<NetworkPeer> pods = peer.namespaceLabels()
                .map(PeerOptions::namespaces)
                .orElseGet(() -> JavaExpression.of(NetworkPeer::ownNamespace));
        for (Map.Entry<String, String> label : peer.podLabels().entrySet()) {
            pods = pods.call(NetworkPeer::podLabel, label.getKey(), label.getValue());
        }
        return pods;
    }

    private static JavaExpression<NetworkPeer> namespaces(SortedMap<String, String> labels) {
        String name = labels.get(PeerRules.NAMESPACE_LABEL);
        JavaExpression<NetworkPeer> namespaces = name == null
                ? JavaExpression.of(NetworkPeer::anyNamespace)
                : JavaExpression.of(NetworkPeer::namespace, name);
        for (Map.Entry<String, String> label : labels.entrySet()) {
            namespaces = namespaces.call(NetworkPeer::namespaceLabel, label.getKey(), label.getValue());
        }
        return namespaces;
    }
}
