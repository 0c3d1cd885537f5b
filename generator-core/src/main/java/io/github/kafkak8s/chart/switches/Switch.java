package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.chart.values.Rows;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import java.util.List;
import java.util.Map;

/** All Java code of one {@link ChartSwitch}. A simple switch needs only the three abstract methods. */
interface Switch {
    /** The features of a description that exclude this switch, in the order of the error message. */
    List<Obstacle> obstacles();

    /** Turns the feature on, with its defaults. The result must not depend on the order in which switches are turned on. */
    KafkaCluster on(KafkaCluster cluster);

    /**
     * Adds the switch's values to the rows of values.yaml. The flag comes before the rows that tune the feature, and the setters of those
     * rows must change nothing while the flag is off. If the chart should refuse such a setting, use {@link Rows#needing}.
     *
     * @param rows the ordinary rows of {@code fully}, and the rows of earlier switches
     * @param fully the result of {@link Switches#fully}
     */
    void rows(Rows rows, KafkaCluster fully);

    /** The comments of the sections that this switch adds to values.yaml or changes, by path. */
    default Map<String, String> sections() {
        return Map.of();
    }

    /** Adds all pods and files that the switch's values can add. The chart has values and named templates only for the result. */
    default KafkaCluster fully(KafkaCluster cluster) {
        return on(cluster);
    }

    /** Turns the feature on, with valid examples for the values that have no usable default. {@code validate} checks the result. */
    default KafkaCluster example(KafkaCluster cluster) {
        return on(cluster);
    }

    /**
     * Changes the fully switched description so that it accepts the broker settings of both positions of this switch. The schema of {@code
     * config} follows the result, so the switch's template must refuse settings that do not fit the chosen position.
     */
    default KafkaCluster acceptingAllSettings(KafkaCluster fully) {
        return fully;
    }

    /** Adds the texts and conditions that depend on several values. The switch's template defines the same in Helm. */
    default void derived(DerivedRows rows) {}

    /** Adds or replaces variables of the frame's templates. */
    default void variables(Variables variables) {}

    /**
     * Whether a refused upgrade should ask if the user forgot to pass the release's values. Return true if flipping this switch is refused.
     * This method refuses nothing: the shared guard does, or the part {@code guard} of the switch's template.
     */
    default boolean asksForForgottenValues() {
        return false;
    }

    /**
     * The settings that a description fixes if its chart does not offer this switch, by name. The hints in {@code other-charts.tsv} compare
     * the keys of other charts with these settings.
     */
    default Map<String, Object> fixedValues(Layout layout) {
        return Map.of();
    }
}
