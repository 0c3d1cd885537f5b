package io.github.kafkak8s.chart.values.schema;

import java.util.List;
import java.util.Map;

/** The schema of {@code spec.affinity} of a pod: of a misspelled key there, the API server only warns, and Argo CD not even that. */
public final class Affinity {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    private Affinity() {}

    /** {@code affinity}, and by the names of Kubernetes what it consists of. */
    public static Map<String, Object> definitions() {
        Map<String, Object> nodes = Schemas.listOf(Schemas.reference("nodeSelectorTerm"));
        nodes.put("minItems", 1);
        Map<String, Object> nodeAffinity = Schemas.ordered(
                REQUIRED, Schemas.closed(Schemas.ordered("nodeSelectorTerms", nodes), "nodeSelectorTerms"),
                PREFERRED, weighted("preference", "nodeSelectorTerm"));
        Map<String, Object> podAffinity = Schemas.ordered(
                REQUIRED, Schemas.listOf(Schemas.reference("podAffinityTerm")),
                PREFERRED, weighted("podAffinityTerm", "podAffinityTerm"));
        Map<String, Object> affinity = Schemas.ordered(
                "nodeAffinity", Schemas.orNull(Schemas.closed(nodeAffinity)),
                "podAffinity", Schemas.reference("podAffinity"),
                "podAntiAffinity", Schemas.reference("podAffinity"));
        Map<String, Object> label = Schemas.labelKey();
        Map<String, Object> podAffinityTerm = Schemas.ordered(
                "labelSelector", Schemas.reference("labelSelector"),
                "namespaceSelector", Schemas.reference("labelSelector"),
                "namespaces", Schemas.names(),
                "topologyKey", label,
                "matchLabelKeys", Schemas.listOf(label),
                "mismatchLabelKeys", Schemas.listOf(label));
        Map<String, Object> labelSelector = Schemas.ordered(
                "matchLabels", Schemas.selector(),
                "matchExpressions", Schemas.reference("labelRequirements"));
        Map<String, Object> nodeSelectorTerm = Schemas.ordered(
                "matchExpressions", Schemas.reference("nodeRequirements"),
                "matchFields", requirements(Schemas.choice(List.of("metadata.name")), Schemas.TEXT, "In", "NotIn"));
        return Schemas.ordered(
                "affinity", Schemas.orNull(Schemas.closed(affinity)),
                "podAffinity", Schemas.orNull(Schemas.closed(podAffinity)),
                "podAffinityTerm", Schemas.closed(podAffinityTerm, "topologyKey"),
                "labelSelector", Schemas.closed(labelSelector),
                "nodeSelectorTerm", Schemas.closed(nodeSelectorTerm),
                "labelRequirements", requirements(label, Schemas.labelValue(), "In", "NotIn", "Exists", "DoesNotExist"),
                "nodeRequirements", requirements(label, Schemas.TEXT, "In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt"));
    }

    /** As the API server wants them: it refuses a pod only when the release has changed other objects already. */
    private static Map<String, Object> requirements(Map<String, Object> key, Map<String, Object> value, String... operators) {
        Map<String, Object> fields = Schemas.ordered(
                "key", key,
                "operator", Schemas.choice(List.of(operators)),
                "values", Schemas.listOf(value));
        Map<String, Object> requirement = Schemas.closed(fields, "key", "operator");
        requirement.put("if", Schemas.having("operator", "enum", List.of("Exists", "DoesNotExist")));
        requirement.put("then", Schemas.having("values", "maxItems", 0));
        Map<String, Object> withValues = Schemas.ordered("required", List.of("values"));
        withValues.putAll(Schemas.having("values", "minItems", 1));
        requirement.put("else", withValues);
        return Schemas.listOf(requirement);
    }

    private static Map<String, Object> weighted(String name, String term) {
        return Schemas.listOf(Schemas.closed(
                Schemas.ordered("weight", Schemas.integer(1, 100), name, Schemas.reference(term)), "weight", name));
    }
}
