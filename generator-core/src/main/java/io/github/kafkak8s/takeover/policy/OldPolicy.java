package io.github.kafkak8s.takeover.policy;

import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A NetworkPolicy of the input. */
public record OldPolicy(Field object) {
    public static final String KIND = "NetworkPolicy";

    /** The policies of one namespace, without those of an earlier attempt at the takeover. */
    public static List<OldPolicy> in(KubernetesObjects objects) {
        return objects.ofKind(KIND)
                .filter(object -> !KubernetesObjects.isGenerated(object))
                .map(OldPolicy::new)
                .toList();
    }

    public boolean selects(Map<String, String> labels) {
        return new Selector(object.at("spec", "podSelector")).matches(labels);
    }

    /** Whether the policy selects pods of these StatefulSets, but neither the whole namespace nor another workload of the input. */
    public boolean isOnlyFor(List<KafkaSet> sets) {
        return !selects(Map.of())
                && sets.stream().anyMatch(set -> selects(set.podLabels()))
                && Stream.of("StatefulSet", "Deployment")
                        .flatMap(sets.get(0).objects()::ofKind)
                        .filter(workload -> sets.stream().noneMatch(set -> set.object() == workload))
                        .noneMatch(workload -> selects(workload.texts("spec", "template", "metadata", "labels")));
    }

    boolean restrictsIngress() {
        return types().isEmpty() || types().contains("Ingress");
    }

    /** Without {@code policyTypes}, Kubernetes restricts outgoing connections only if the policy has rules for them. */
    public boolean restrictsEgress() {
        return types().isEmpty() ? !object.items("spec", "egress").isEmpty() : types().contains("Egress");
    }

    public List<PolicyRule> ingress() {
        return restrictsIngress() ? rules("ingress", "from") : List.of();
    }

    public List<PolicyRule> egress() {
        return restrictsEgress() ? rules("egress", "to") : List.of();
    }

    private List<PolicyRule> rules(String direction, String peers) {
        return object.items("spec", direction).stream()
                .map(rule -> new PolicyRule(rule, OldPeer.in(rule.at(peers))))
                .toList();
    }

    private List<String> types() {
        return object.items("spec", "policyTypes").stream().map(Field::text).toList();
    }
}
