package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.chart.discovery.Derived;
import io.github.kafkak8s.chart.discovery.Derived.Use;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Collects the derived values of a chart's switches.
 *
 * @param cluster the description with all pods that the chart can render
 * @param prefix of the names of the chart's named templates
 * @param paths of the chart's values
 */
record DerivedRows(KafkaCluster cluster, String prefix, Set<String> paths, List<Derived<KafkaCluster>> all) {
    /** Whether users of the chart can set a value. */
    boolean isValue(String path) {
        return paths.contains(path);
    }

    /** The Helm expression that calls one of the chart's named templates. */
    String include(String template, String operand) {
        return "include \"" + prefix + "." + template + "\" " + operand;
    }

    /** Adds a {@link Derived} whose Java function reads the layout. */
    void add(String helm, String says, Type type, Use use, Function<Layout, Object> of) {
        all.add(new Derived<>(helm, says, type, use, of.compose(Layout::of)));
    }
}
