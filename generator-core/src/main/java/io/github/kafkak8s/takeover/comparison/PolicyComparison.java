package io.github.kafkak8s.takeover.comparison;

import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.policy.OldPeer;
import io.github.kafkak8s.takeover.policy.OldPolicy;
import io.github.kafkak8s.takeover.policy.PolicyRule;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The old NetworkPolicies stay after a takeover, but the new pods have other labels. Finds the policies whose effect then changes. */
final class PolicyComparison {
    private final KafkaSet set;
    private final Rendering rendering;
    private final List<OldPolicy> policies;
    private final Map<String, String> oldLabels;
    private final Map<String, String> newLabels;
    private final Map<String, String> newSelector;

    PolicyComparison(KafkaSet set, PodSet successor, Rendering rendering) {
        this.set = set;
        this.rendering = rendering;
        policies = OldPolicy.in(set.objects());
        oldLabels = set.podLabels();
        newLabels = new TreeMap<>(rendering.podMetadata(successor).getLabels());
        newLabels.put(Labels.POD_NAME, oldLabels.get(Labels.POD_NAME));
        newSelector = Labels.selector(successor.cluster());
    }

    /** @param replaced all StatefulSets of the takeover */
    void judge(List<KafkaSet> replaced, ImportProblems findings) {
        boolean egressChanges = !egress(this::applied).equals(egress(this::applies));
        for (OldPolicy policy : policies) {
            boolean isOwn = policy.isOnlyFor(replaced);
            if (isOwn) {
                policy.object().otherwise(Outcome.OURS, "the generated NetworkPolicies decide who connects");
            }
            if (egressChanges && policy.restrictsEgress() && applied(policy) != applies(policy)) {
                findings.add(id(policy), policy.object().at("spec", "egress"), changedEgress(policy));
            }
            if (!applied(policy) && applies(policy) && !policy.ingress().isEmpty()) {
                findings.add(
                        id(policy),
                        policy.object().at("spec", "podSelector"),
                        "selects the new pods of " + set.name() + ", so the policy's peers can then connect to Kafka."
                                + " Add a label that Kafka's pods lack to this selector, and export the objects again.");
            }
            if (!isOverwritten(policy)) {
                policy.egress().forEach(rule -> judgePeers(policy, rule, findings));
            }
            // Between Kafka's own pods, the generated policies admit the connections.
            if (!isOwn) {
                policy.ingress().forEach(rule -> judgePeers(policy, rule, findings));
            }
        }
    }

    /** Such a rule lets Kafka reach ZooKeeper, for example, or lets a client reach Kafka. */
    private void judgePeers(OldPolicy policy, PolicyRule rule, ImportProblems findings) {
        if (peerThatSelects(rule, newLabels).isEmpty()) {
            peerThatSelects(rule, oldLabels)
                    .ifPresent(peer -> findings.add(
                            id(policy),
                            Field.missing(peer.field().toString()),
                            "selects the old pods of " + set.name()
                                    + ", but not the new pods, so the takeover can cut these connections."
                                    + " Add a podSelector for the labels " + newSelector
                                    + " to this rule, and export the objects again."));
        }
    }

    private Optional<OldPeer> peerThatSelects(PolicyRule rule, Map<String, String> labels) {
        return rule.peers().stream()
                .filter(peer -> peer.selects(set.namespace(), labels))
                .findFirst();
    }

    /** The rules for the pods' outgoing connections; absent if all connections are allowed. */
    private Optional<Set<Object>> egress(Predicate<OldPolicy> selectsPods) {
        List<OldPolicy> restricting = policies.stream()
                .filter(OldPolicy::restrictsEgress)
                .filter(selectsPods)
                .toList();
        List<PolicyRule> rules =
                restricting.stream().flatMap(policy -> policy.egress().stream()).toList();
        return restricting.isEmpty() || rules.stream().anyMatch(PolicyRule::allowsEverything)
                ? Optional.empty()
                : Optional.of(rules.stream().map(rule -> rule.field().tree()).collect(Collectors.toSet()));
    }

    private String changedEgress(OldPolicy policy) {
        String change = ", so the takeover changes which servers Kafka can reach. ";
        return applies(policy)
                ? "starts to apply to the pods of " + set.name() + change
                        + "Add a label that Kafka's pods lack to the policy's podSelector, and export the objects again."
                : "does not apply to the new pods of " + set.name() + change
                        + "Describe these servers with egress(…); see docs/security.md.";
    }

    private boolean applied(OldPolicy policy) {
        return policy.selects(oldLabels);
    }

    private boolean applies(OldPolicy policy) {
        return policy.selects(newLabels) && !isOverwritten(policy);
    }

    private boolean isOverwritten(OldPolicy policy) {
        return rendering.hasPolicy(policy.object().name());
    }

    private static String id(OldPolicy policy) {
        return "policy:" + policy.object().name();
    }
}
