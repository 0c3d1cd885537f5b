package io.github.kafkak8s.chart.discovery;

import io.github.kafkak8s.chart.template.Type;
import java.util.function.Function;

/**
 * A value that follows from several settings, as a Java function and as a Helm expression. Discovery finds the places of the
 * expression. Tests compare rendered charts to find out whether both yield the same.
 *
 * @param helm the expression, from the root {@code $}
 * @param says what it is, in a few words
 * @param type what both yield
 * @param use where it stands
 * @param of what the expression yields for a model; null where it is not used
 * @param <M> type of the model
 */
public record Derived<M>(String helm, String says, Type type, Use use, Function<M, Object> of) {

    /** Where an expression stands. */
    public enum Use {
        /** Explains a difference: another value, or whether something exists. */
        DIFFERENCE,
        /** Like {@link #DIFFERENCE}, but its condition yields to others: in some places, a switch alone decides the same. */
        FALLBACK,
        /** Replaces its value everywhere, even where the value never changes. */
        ALWAYS,
        /** Explains values, but never whether something exists: the condition of a simple value reads better. */
        CONTENT
    }

    /** An expression that stands where it explains a difference. */
    public Derived(String helm, String says, Type type, Function<M, Object> of) {
        this(helm, says, type, Use.DIFFERENCE, of);
    }
}
