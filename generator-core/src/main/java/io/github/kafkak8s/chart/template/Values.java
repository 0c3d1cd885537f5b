package io.github.kafkak8s.chart.template;

/** The results of all expressions for one model. */
public interface Values {
    /** The result of an expression, or null if the model does not use the expression. */
    Object of(String helm);
}
