package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.placement.NodeLabels;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.java.Expression;
import java.util.List;
import java.util.Optional;

/** The nodes that an affinity asks for. */
final class NodeOptions {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    private NodeOptions() {}

    static Expression<Placement> of(Expression<Placement> before, Field affinity, String path, Choices choices) {
        Expression<Placement> placement = before;
        List<Field> terms = affinity.items(REQUIRED, "nodeSelectorTerms");
        // One of several is enough, which no description says.
        for (Field term : terms.size() == 1 ? terms : List.<Field>of()) {
            for (Field labels : term.items("matchExpressions")) {
                Optional<Expression<NodeLabels>> said = labels(labels, path + ".placement.onNodes", choices);
                placement = said.isPresent() ? placement.with(Placement::onNodes, said.get()) : placement;
            }
        }
        for (Field preference : affinity.items(PREFERRED)) {
            for (Field labels : preference.items("preference", "matchExpressions")) {
                Optional<Expression<NodeLabels>> said = labels(labels, path + ".placement.preferNodes", choices);
                placement = said.isPresent() ? placement.with(Placement::preferNodes, said.get()) : placement;
            }
        }
        return placement;
    }

    private static Optional<Expression<NodeLabels>> labels(Field field, String path, Choices choices) {
        String label = field.text("key");
        String[] values = field.items("values").stream().map(Field::text).toArray(String[]::new);
        return choices.take(field, path + "[" + label + "]", field.text("operator"), operator -> switch (operator) {
            case "In" -> Expression.of(NodeLabels::in, label, values);
            case "NotIn" -> Expression.of(NodeLabels::notIn, label, values);
            case "Exists" -> Expression.of(NodeLabels::exists, label);
            case "DoesNotExist" -> Expression.of(NodeLabels::doesNotExist, label);
            default -> throw new IllegalArgumentException("kafka-k8s does not support the operator " + operator);
        });
    }
}
