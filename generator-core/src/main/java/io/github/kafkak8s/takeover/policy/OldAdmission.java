package io.github.kafkak8s.takeover.policy;

import io.github.kafkak8s.takeover.input.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The clients that may connect to one listener of some old brokers.
 *
 * @param listener the listener's name in the old cluster
 * @param brokers the StatefulSet, Deployment or custom resource
 * @param isRestricted false if every client may connect
 * @param peers the admitted clients of a restricted listener
 */
public record OldAdmission(String listener, Field brokers, boolean isRestricted, List<OldPeer> peers) {
    /** Returns more than one admission only if the policies treat the pods differently. */
    public static List<OldAdmission> of(OldPods pods, String listener, int port) {
        return of(pods, listener, port, Field.missing("networkPolicyPeers"));
    }

    /** Also admits the {@code networkPolicyPeers} of a listener of Strimzi. The operator copies them into a policy, which the input may lack. */
    public static List<OldAdmission> of(OldPods pods, String listener, int port, Field networkPolicyPeers) {
        List<OldPolicy> policies = pods.ignorePolicies() ? List.of() : OldPolicy.in(pods.objects());
        return pods.labels().stream()
                .map(labels -> policies.stream()
                        .filter(policy -> policy.restrictsIngress() && policy.selects(labels))
                        .toList())
                .distinct()
                .map(selecting -> peers(selecting, pods, port, OldPeer.in(networkPolicyPeers)))
                .map(peers -> new OldAdmission(listener, pods.owner(), peers.isPresent(), peers.orElse(List.of())))
                .toList();
    }

    /** Policies add up: a selected pod accepts the connections that any of its policies admits. Absent if every client may connect. */
    private static Optional<List<OldPeer>> peers(
            List<OldPolicy> selecting, OldPods pods, int port, List<OldPeer> stated) {
        List<PolicyRule> rules = selecting.stream()
                .flatMap(policy -> policy.ingress().stream())
                .filter(rule -> rule.covers(port, pods.portNumber()))
                .toList();
        boolean isIsolated = !selecting.isEmpty() || !stated.isEmpty();
        if (!isIsolated || rules.stream().anyMatch(rule -> rule.peers().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(Stream.concat(stated.stream(), rules.stream().flatMap(rule -> rule.peers().stream()))
                .toList());
    }

    /** Whether a pod in the brokers' namespace can connect. */
    public boolean admits(String namespace, Map<String, String> labels) {
        return !isRestricted || peers.stream().anyMatch(peer -> peer.selects(namespace, labels));
    }
}
