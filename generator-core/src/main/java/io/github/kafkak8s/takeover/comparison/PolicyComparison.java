package io.github.kafkak8s.takeover.comparison;

import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.policy.OldPods;
import io.github.kafkak8s.takeover.policy.OldPolicy;
import io.github.kafkak8s.takeover.policy.PolicyRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The old NetworkPolicies stay, but the new pods have other labels and port names. Finds the policies whose effect then changes. */
final class PolicyComparison {
    private static final String NARROW =
            " Narrow the policy's podSelector, so that it excludes the new pods, and export the objects again.";

    private final OldPods oldPods;
    private final PodSet successor;
    private final Rendering rendering;
    private final List<OldPolicy> policies;
    private final List<Map<String, String>> newLabels;

    PolicyComparison(OldPods oldPods, PodSet successor, Rendering rendering) {
        this.oldPods = oldPods;
        this.successor = successor;
        this.rendering = rendering;
        policies = OldPolicy.in(oldPods.objects());
        Map<String, String> template = rendering.podMetadata(successor).getLabels();
        newLabels = IntStream.range(0, successor.group().count())
                .mapToObj(ordinal -> OldPods.ofPod(template, successor.name(), ordinal))
                .toList();
    }

    /** @param kafka all pods of the old cluster */
    void judge(List<OldPods> kafka, boolean isMove, ImportProblems findings) {
        Optional<Set<Object>> newEgress = egress(this::selectsNewPods);
        boolean egressChanges = !egress(this::selectsOldPods).equals(newEgress);
        for (OldPolicy policy : policies) {
            boolean isOwn = policy.isOnlyFor(kafka);
            if (isOwn) {
                policy.object().otherwise(Outcome.OURS, "the new pods get generated NetworkPolicies");
            }
            if (egressChanges && policy.restrictsEgress() && selectsOldPods(policy) != selectsNewPods(policy)) {
                findings.add(
                        id(policy), policy.object().at("spec", "egress"), changedEgress(policy, newEgress.isPresent()));
            }
            if (!selectsOldPods(policy)
                    && selectsNewPods(policy)
                    && !policy.ingress().isEmpty()) {
                findings.add(
                        id(policy),
                        policy.object().at("spec", "podSelector"),
                        "selects the new pods of " + successor.name()
                                + ", so the policy's peers can then connect to Kafka." + NARROW);
            }
            // In a move, the old pods only answer MirrorMaker.
            boolean isOfOldPods = isMove && isOwn && !selectsNewPods(policy);
            if (!isOverwritten(policy) && !isOfOldPods) {
                policy.egress().forEach(rule -> judgeLabels(policy, rule, findings));
                policy.egress().forEach(rule -> judgePortNames(policy, rule, findings));
            }
            // Generated policies admit Kafka's pods to each other, and a new cluster needs no ZooKeeper.
            if (!isOwn && !isMove) {
                policy.ingress().forEach(rule -> judgeLabels(policy, rule, findings));
            }
        }
    }

    /** The names of the old policies that still admit some peer to a port of the new pods. */
    List<String> stillAdmitting(int port) {
        return policies.stream()
                .filter(this::selectsNewPods)
                .filter(policy -> policy.ingress().stream().anyMatch(rule -> rule.covers(port, this::newPortNumber)))
                .map(policy -> policy.object().name())
                .toList();
    }

    /** A rule that has Kafka as a peer lets a client reach Kafka, or lets Kafka reach ZooKeeper. */
    private void judgeLabels(OldPolicy policy, PolicyRule rule, ImportProblems findings) {
        if (hasPeer(rule, oldPods.labels()) && !hasPeer(rule, newLabels)) {
            findings.add(
                    id(policy),
                    rule.field().withoutOutcome(),
                    "has the old pods of " + oldPods.owner().name()
                            + " as a peer, but not the new pods, so these connections can fail."
                            + " Add a podSelector for the labels " + Labels.selector(successor.cluster())
                            + " to this rule, and export the objects again.");
        }
    }

    /** Kubernetes resolves a port's name in the pod that accepts the connection. */
    private void judgePortNames(OldPolicy policy, PolicyRule rule, ImportProblems findings) {
        for (String name : rule.portNames()) {
            int port = oldPods.portNumber().applyAsInt(name);
            if (port != 0 && hasPeer(rule, oldPods.labels()) && !rule.covers(port, this::newPortNumber)) {
                findings.add(
                        id(policy),
                        rule.field().withoutOutcome(),
                        "allows the port " + name
                                + " by its name, which the new pods lack, so these connections can fail."
                                + " Add the port's number, " + port + ", to this rule, and export the objects again.");
            }
        }
    }

    private boolean hasPeer(PolicyRule rule, List<Map<String, String>> pods) {
        return pods.stream().anyMatch(labels -> rule.selects(oldPods.objects().namespace(), labels));
    }

    private int newPortNumber(String name) {
        return rendering.portNumber(successor, name);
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

    private String changedEgress(OldPolicy policy, boolean isRestricted) {
        String pods = "the new pods of " + successor.name() + ". ";
        String effect = isRestricted
                ? "Kafka stops if its pods cannot reach DNS and each other."
                : "These pods can then connect to any server.";
        return selectsNewPods(policy)
                ? "starts to apply to " + pods + effect + NARROW
                : "does not apply to " + pods + effect + " Add egress(…) to the description; see docs/security.md.";
    }

    private boolean selectsOldPods(OldPolicy policy) {
        return policy.selectsAny(oldPods);
    }

    private boolean selectsNewPods(OldPolicy policy) {
        return newLabels.stream().anyMatch(policy::selects) && !isOverwritten(policy);
    }

    private boolean isOverwritten(OldPolicy policy) {
        return rendering.hasPolicy(policy.object().name());
    }

    static String id(OldPolicy policy) {
        return "policy:" + policy.object().name();
    }
}
