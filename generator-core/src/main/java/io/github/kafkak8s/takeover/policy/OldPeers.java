package io.github.kafkak8s.takeover.policy;

import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.List;
import java.util.Map;

/**
 * The clients that may connect to one listener of one group of old brokers.
 *
 * @param listener the listener's name in the old cluster
 * @param brokers the StatefulSet, Deployment or custom resource
 * @param isRestricted false if every client may connect
 * @param peers the admitted clients of a restricted listener
 */
public record OldPeers(String listener, Field brokers, boolean isRestricted, List<OldPeer> peers) {
    /** Policies add up: a pod that any policy selects accepts the connections that any of these policies admits. */
    public static OldPeers of(KafkaSet brokers, String listener, int port) {
        Map<String, String> labels = brokers.podLabels();
        List<OldPolicy> policies = OldPolicy.in(brokers.objects()).stream()
                .filter(policy -> policy.restrictsIngress() && policy.selects(labels))
                .toList();
        List<PolicyRule> rules = policies.stream()
                .flatMap(policy -> policy.ingress().stream())
                .filter(rule -> rule.covers(brokers, port))
                .toList();
        // Most network plugins apply no policy to pods in the node's network.
        boolean isOpen = policies.isEmpty()
                || brokers.pod().text("hostNetwork").equals("true")
                || rules.stream().anyMatch(rule -> rule.peers().isEmpty());
        List<OldPeer> peers = isOpen
                ? List.of()
                : rules.stream().flatMap(rule -> rule.peers().stream()).toList();
        return new OldPeers(listener, brokers.object(), !isOpen, peers);
    }

    /** Strimzi copies this list into the {@code from} of a rule, so an empty list admits every client. */
    public static OldPeers ofStrimzi(Field kafka, String listener, Field networkPolicyPeers) {
        List<OldPeer> peers = OldPeer.in(networkPolicyPeers);
        return new OldPeers(listener, kafka, !peers.isEmpty(), peers);
    }
}
