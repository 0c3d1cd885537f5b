package io.github.kafkak8s.takeover.policy;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.network.PeerRules;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.takeover.input.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** An entry of {@code from} or {@code to} in a NetworkPolicy of the input, or of Strimzi's {@code networkPolicyPeers}. */
public record OldPeer(Field field) {
    static List<OldPeer> in(Field list) {
        return list.items().stream().map(OldPeer::new).toList();
    }

    /** The peers of a description that together select the same clients. Empty if no description can select exactly these clients. */
    public List<NetworkPeer> described() {
        List<NetworkPeer> peers = field.at("ipBlock").isPresent() ? addresses() : labeledPods();
        Problems problems = new Problems();
        PeerRules.check(problems, peers);
        return problems.found().isEmpty() ? peers : List.of();
    }

    private List<NetworkPeer> addresses() {
        return field.items("ipBlock", "except").isEmpty()
                ? List.of(NetworkPeer.cidr(field.text("ipBlock", "cidr")))
                : List.of();
    }

    private List<NetworkPeer> labeledPods() {
        if (!selectsByLabels()) {
            return List.of();
        }
        List<Optional<SortedMap<String, String>>> ofNamespaces = namespaces().isGiven()
                ? namespaces().alternatives().stream().map(Optional::of).toList()
                : List.of(Optional.empty());
        return ofNamespaces.stream()
                .flatMap(namespace -> pods().alternatives().stream()
                        .map(labels -> new NetworkPeer(Optional.empty(), namespace, labels)))
                .toList();
    }

    /** Whether the peer can select a pod in the policy's own namespace. The input lacks the namespace's other labels. */
    public boolean selects(String namespace, Map<String, String> labels) {
        return selectsByLabels() && namespaces().allows(PeerRules.NAMESPACE_LABEL, namespace) && pods().matches(labels);
    }

    private boolean selectsByLabels() {
        return namespaces().isGiven() || pods().isGiven();
    }

    private Selector namespaces() {
        return new Selector(field.at("namespaceSelector"));
    }

    private Selector pods() {
        return new Selector(field.at("podSelector"));
    }
}
