package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.frame.ChartFrame;
import io.github.kafkak8s.chart.switches.OfferedValues;
import io.github.kafkak8s.chart.switches.Switches;
import io.github.kafkak8s.chart.template.Unexplained;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.chart.values.KnownValues;
import io.github.kafkak8s.chart.values.ValuesSchema;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.resources.ResourceSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A Helm chart: the bodies of its templates are found by rendering many variants of the description, the frame around them
 * is written by templates of its own.
 */
public final class Chart {
    private Chart() {}

    /**
     * The files of a valid description's chart: text by path within the chart's folder, with {@code /}.
     *
     * @param resources the objects of a description: this one, or the same with other values
     * @throws Unexplained if a value has an effect that no template can express, with each such place
     */
    public static SortedMap<String, String> of(
            KafkaCluster cluster, ChartInfo info, Function<KafkaCluster, ResourceSet> resources) {
        List<ChartValue> values = OfferedValues.all(cluster);
        SortedMap<String, String> bodies = ChartTemplates.of(
                cluster, values.stream().filter(value -> !value.inFrame()).toList(), resources);
        SortedMap<String, String> files = new TreeMap<>(bodies);
        files.putAll(new ChartFrame(cluster, info, values, bodies).files());
        files.replaceAll((path, text) ->
                path.startsWith("templates/") ? StrictFunctions.in(text, ChartValues.prefix(cluster)) : text);
        files.putAll(ProgramsChart.files(bodies.values()));
        files.putAll(ValuesSchema.files(values));
        files.put(KnownValues.FILE, new KnownValues(values).text(cluster, new Switches(cluster).fixedValues()));
        return files;
    }
}
