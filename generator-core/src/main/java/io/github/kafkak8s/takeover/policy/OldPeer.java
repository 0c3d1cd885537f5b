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

    /** The peers of a description that together select the same clients. Empty if there is an {@link #obstacle}. */
    public List<NetworkPeer> described() {
        return obstacle().isEmpty() ? unchecked() : List.of();
    }

    /** Why no description can select exactly these clients, as a sentence. */
    public Optional<String> obstacle() {
        if (!field.items("ipBlock", "except").isEmpty()) {
            return Optional.of("A description cannot exclude addresses from a range.");
        }
        if (field.at("ipBlock").isPresent() == selectsByLabels()) {
            return Optional.of("A peer needs either an ipBlock or selectors.");
        }
        List<NetworkPeer> peers = unchecked();
        if (peers.isEmpty()) {
            return Optional.of("A description supports only the operator In, with 1 to " + Selector.MOST_ALTERNATIVES
                    + " combinations of values.");
        }
        Problems problems = new Problems();
        PeerRules.check(problems, peers);
        return problems.found().stream().findFirst().map(problem -> "The peer is invalid: " + problem.message());
    }

    private List<NetworkPeer> unchecked() {
        return selectsByLabels() ? labeledPods() : List.of(NetworkPeer.cidr(field.text("ipBlock", "cidr")));
    }

    private List<NetworkPeer> labeledPods() {
        List<Optional<SortedMap<String, String>>> ofNamespaces = namespaces().isGiven()
                ? namespaces().alternatives().stream().map(Optional::of).toList()
                : List.of(Optional.empty());
        return ofNamespaces.stream()
                .flatMap(namespace -> pods().alternatives().stream()
                        .map(labels -> new NetworkPeer(Optional.empty(), namespace, labels)))
                .toList();
    }

    /** Whether the peer can select a pod in the policy's own namespace. The input lacks the namespace's other labels. */
    boolean selects(String namespace, Map<String, String> labels) {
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
