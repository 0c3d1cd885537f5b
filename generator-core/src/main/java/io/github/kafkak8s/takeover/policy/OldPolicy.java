package io.github.kafkak8s.takeover.policy;

import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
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

    public boolean selectsAny(OldPods pods) {
        return pods.labels().stream().anyMatch(this::selects);
    }

    /**
     * Whether the policy belongs to Kafka, and selects neither the whole namespace nor another workload of the input. The name counts too,
     * because some versions of Bitnami's chart have a policy that selects no pod.
     */
    public boolean isOnlyFor(List<OldPods> kafka) {
        return !selects(Map.of())
                && kafka.stream()
                        .anyMatch(
                                pods -> selectsAny(pods) || pods.owner().name().equals(object.name()))
                && Stream.of("StatefulSet", "Deployment")
                        .flatMap(kafka.get(0).objects()::ofKind)
                        .filter(workload -> kafka.stream().noneMatch(pods -> pods.owner() == workload))
                        .noneMatch(workload -> selects(workload.texts("spec", "template", "metadata", "labels")));
    }

    /** The values that have no place in a NetworkPolicy. */
    public List<Field> invalidValues() {
        return PolicySchema.invalidValues(object);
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
