package io.github.kafkak8s.model.placement;

import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.records.Spelling;
import java.util.Arrays;
import java.util.List;

/**
 * {@code NodeLabels} selects nodes by a condition on one label. Each condition becomes one entry of {@code matchExpressions}.
 *
 * @param label the label's key
 * @param operator how the label is compared
 * @param values the values to compare with; empty for {@code EXISTS} and {@code DOES_NOT_EXIST}
 */
public record NodeLabels(String label, Operator operator, List<String> values) {

    /** The Kubernetes operator with which a label is compared. */
    public enum Operator {
        /** The label has one of the listed values. */
        IN,
        /** The label is missing, or has none of the listed values. */
        NOT_IN,
        /** The node has the label, with any value. */
        EXISTS,
        /** The node does not have the label. */
        DOES_NOT_EXIST;

        @Override
        public String toString() {
            return Spelling.camelCase(this);
        }
    }

    public NodeLabels {
        values = Copy.of(values);
    }

    /** Selects nodes on which the label has one of these values. */
    public static NodeLabels in(String label, String... values) {
        return new NodeLabels(label, Operator.IN, Arrays.asList(values));
    }

    /** Selects nodes on which the label is missing or has none of these values. */
    public static NodeLabels notIn(String label, String... values) {
        return new NodeLabels(label, Operator.NOT_IN, Arrays.asList(values));
    }

    /** Selects nodes that have the label, with any value. */
    public static NodeLabels exists(String label) {
        return new NodeLabels(label, Operator.EXISTS, List.of());
    }

    /** Selects nodes that do not have the label. */
    public static NodeLabels doesNotExist(String label) {
        return new NodeLabels(label, Operator.DOES_NOT_EXIST, List.of());
    }
}
