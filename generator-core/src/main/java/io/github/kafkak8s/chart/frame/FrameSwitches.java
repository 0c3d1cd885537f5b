package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.chart.switches.Switches;
import io.github.kafkak8s.chart.switches.Variables;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The variables of the frame's templates in a chart with switches. */
final class FrameSwitches {
    private FrameSwitches() {}

    /**
     * The variables of the description with its switches on, and the variables that the switches add.
     *
     * @param described the variables of the description itself, to which switches may add those that README.md needs
     */
    static Map<String, Object> context(KafkaCluster cluster, List<ChartValue> values, Map<String, Object> described) {
        Layout off = Layout.of(cluster);
        Switches switches = new Switches(cluster);
        Layout on = Layout.of(switches.fully());
        Map<String, Object> context = new LinkedHashMap<>(described);
        context.putAll(new FrameContext(on.cluster(), values).map());
        context.put("off", off);
        context.put("needs", needs(values));
        context.put("longestStatefulSet", NameRules.LONGEST_STATEFUL_SET);
        context.put("longestLabel", NameRules.LONGEST_LABEL);
        context.put("longestHost", NameRules.LONGEST_HOST);
        switches.addTo(new Variables(off, on, context, described));
        return context;
    }

    /** The paths of values by the path of the value that they need. */
    private static Map<String, List<String>> needs(List<ChartValue> values) {
        Map<String, List<String>> needs = new TreeMap<>();
        for (ChartValue value : values) {
            value.needs()
                    .ifPresent(needed -> needs.computeIfAbsent(needed, first -> new ArrayList<>())
                            .add(value.path()));
        }
        return needs;
    }
}
