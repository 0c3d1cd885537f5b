package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.discovery.Derived;
import io.github.kafkak8s.chart.discovery.Derived.Use;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.layout.Heap;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.resources.pod.CpuLimits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Heaps, and the CPU limits of pods that have none of their own. */
final class DerivedResources {
    private DerivedResources() {}

    static List<Derived<KafkaCluster>> rows(Layout layout, String prefix) {
        List<Derived<KafkaCluster>> rows = new ArrayList<>();
        Set<String> requests = new HashSet<>();
        for (PodSet podSet : layout.podSets()) {
            String component = podSet.component();
            String section = "$.Values." + ChartValues.section(podSet.kind());
            Resources resources = podSet.group().pods().resources();
            if (podSet.pool().isEmpty()) {
                rows.add(new Derived<>(
                        "include \"" + prefix + ".heap\" (list " + section.replaceFirst("[.]$", "") + " "
                                + podSet.group().pods().jvm().heapPercent() + ")",
                        "heap",
                        Type.PLAIN,
                        ChartDocuments.ofPods(
                                component,
                                same -> Long.toString(
                                        Heap.of(same.group().pods()).toMebibytes()))));
            }
            if (podSet.pool().isEmpty() && podSet.kind() != PodSet.Kind.BROKER) {
                String own = section + "resources.limits.cpu " + section + "resources.requests.cpu";
                rows.add(cpuLimit(prefix, own, Use.DIFFERENCE, component));
            } else if (podSet.pool().isPresent()
                    && resources.cpuLimit().isEmpty()
                    && requests.add(resources.cpu().toString())) {
                rows.add(cpuLimit(prefix, "\"\" \"" + resources.cpu() + "\"", Use.CONTENT, component));
            }
        }
        return rows;
    }

    private static Derived<KafkaCluster> cpuLimit(String prefix, String own, Use use, String component) {
        return new Derived<>(
                "include \"" + prefix + ".cpuLimit\" (list $ " + own + ")",
                "CPU limit",
                Type.OPTIONAL,
                use,
                ChartDocuments.ofPods(
                        component,
                        same -> CpuLimits.complete(same)
                                .cpuLimit()
                                .map(Cpu::toString)
                                .orElse("")));
    }
}
