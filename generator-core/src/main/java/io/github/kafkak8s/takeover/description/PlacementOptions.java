package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.PodGroup;
import io.github.kafkak8s.model.placement.NodeLabels;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Toleration;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.JavaExpression;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Where pods run, and with which priority.
 *
 * @param pod the {@code spec} of a pod, or an operator's template with the same fields
 * @param path where the group is described, as messages of rules have it
 */
public record PlacementOptions(Field pod, String path, Choices choices) {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    public <G extends PodGroup<G>> JavaExpression<G> of(JavaExpression<G> group) {
        return group.callIfPresent(
                        PodGroup::priorityClass, choices.take(pod.at("priorityClassName"), path + ".priorityClass"))
                .with(PodGroup::placement, placement());
    }

    /** What pods have by default. */
    public static JavaExpression<Placement> standardPlacement() {
        return JavaExpression.of(Placement::preferSeparate, Topology.HOST).call(Placement::spread, Topology.ZONE);
    }

    private JavaExpression<Placement> placement() {
        JavaExpression<Placement> placement = standardPlacement();
        Field affinity = pod.at("affinity");
        affinity.at("podAntiAffinity")
                .became(
                        Outcome.OURS,
                        "brokers prefer separate nodes. To require separate nodes, use Placement.separate(…)");
        Field nodes = pod.at("nodeSelector");
        for (String label : new TreeSet<>(nodes.entries().keySet())) {
            Optional<String> value = choices.take(nodes.at(label), path + ".placement.onNodes[" + label + "]");
            placement = value.isPresent() ? placement.call(Placement::onNodes, label, value.get()) : placement;
        }
        placement = nodes(placement, affinity.at("nodeAffinity"));
        for (Field toleration : pod.items("tolerations")) {
            String key = toleration.text("key");
            Optional<JavaExpression<Toleration>> said = choices.take(
                    toleration,
                    path + ".placement.tolerations[" + key + "]",
                    toleration.given("operator").orElse("Equal"),
                    operator -> toleration(toleration, key, operator));
            placement = said.isPresent() ? placement.with(Placement::tolerate, said.get()) : placement;
        }
        return placement;
    }

    private static JavaExpression<Toleration> toleration(Field field, String key, String operator) {
        JavaExpression<Toleration> toleration = key.isEmpty()
                ? JavaExpression.of(Toleration::everything)
                : operator.equals("Exists")
                        ? JavaExpression.of(Toleration::exists, key)
                        : JavaExpression.of(Toleration::equal, key, field.text("value"));
        for (Toleration.Effect effect : Toleration.Effect.values()) {
            if (effect.toString().equals(field.text("effect"))) {
                toleration = toleration.call(Toleration::effect, effect);
            }
        }
        String seconds = field.text("tolerationSeconds");
        return seconds.isEmpty() ? toleration : evictAfter(toleration, Duration.ofSeconds(Long.parseLong(seconds)));
    }

    /** The effect comes first, so that the source says what is tolerated for so long. */
    public static JavaExpression<Toleration> evictAfter(JavaExpression<Toleration> toleration, Duration period) {
        return toleration.call(Toleration::effect, Toleration.Effect.NO_EXECUTE).call(Toleration::evictAfter, period);
    }

    private JavaExpression<Placement> nodes(JavaExpression<Placement> before, Field affinity) {
        JavaExpression<Placement> placement = before;
        List<Field> terms = affinity.items(REQUIRED, "nodeSelectorTerms");
        // One of several is enough, which no description says.
        for (Field term : terms.size() == 1 ? terms : List.<Field>of()) {
            for (Field labels : term.items("matchExpressions")) {
                Optional<JavaExpression<NodeLabels>> said = labels(labels, "onNodes");
                placement = said.isPresent() ? placement.with(Placement::onNodes, said.get()) : placement;
            }
        }
        for (Field preference : affinity.items(PREFERRED)) {
            for (Field labels : preference.items("preference", "matchExpressions")) {
                Optional<JavaExpression<NodeLabels>> said = labels(labels, "preferNodes");
                placement = said.isPresent() ? placement.with(Placement::preferNodes, said.get()) : placement;
            }
        }
        return placement;
    }

    private Optional<JavaExpression<NodeLabels>> labels(Field field, String option) {
        String label = field.text("key");
        String[] values = field.items("values").stream().map(Field::text).toArray(String[]::new);
        return choices.take(
                field,
                path + ".placement." + option + "[" + label + "]",
                field.text("operator"),
                operator -> switch (operator) {
                    case "In" -> JavaExpression.of(NodeLabels::in, label, values);
                    case "NotIn" -> JavaExpression.of(NodeLabels::notIn, label, values);
                    case "Exists" -> JavaExpression.of(NodeLabels::exists, label);
                    case "DoesNotExist" -> JavaExpression.of(NodeLabels::doesNotExist, label);
                    default ->
                        throw new IllegalArgumentException("kafka-k8s does not support the operator " + operator);
                });
    }
}
