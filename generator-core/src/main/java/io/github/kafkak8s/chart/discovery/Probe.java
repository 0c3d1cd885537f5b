package io.github.kafkak8s.chart.discovery;

import java.util.List;
import java.util.function.Function;

/**
 * One setting of each lens, and the model with these settings.
 *
 * @param <M> type of the model
 */
final class Probe<M> {
    private final List<Object> settings;
    private final Function<List<Object>, M> build;
    private M model;

    Probe(List<Object> settings, Function<List<Object>, M> build) {
        this.settings = List.copyOf(settings);
        this.build = build;
    }

    List<Object> settings() {
        return settings;
    }

    /** Built at the first call, because the settings alone rule out most candidates for further probes. */
    M model() {
        if (model == null) {
            model = build.apply(settings);
        }
        return model;
    }
}
