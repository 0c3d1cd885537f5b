package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.model.KafkaCluster;
import java.util.List;

/** The values that a chart offers, in the order of values.yaml: the ordinary values of its description, and those of its switches. */
public final class OfferedValues {
    private OfferedValues() {}

    /** The values that change the description. */
    public static List<ChartValue> of(KafkaCluster cluster) {
        return all(cluster).stream().filter(value -> !value.inFrame()).toList();
    }

    /** All values, including those that only the chart's frame reads. */
    public static List<ChartValue> all(KafkaCluster cluster) {
        return new Switches(cluster).values();
    }
}
