package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.discovery.Lens;
import io.github.kafkak8s.model.KafkaCluster;
import java.util.Map;
import java.util.Optional;

/**
 * One value of a chart.
 *
 * @param path where it stands in values.yaml, e.g. {@code resources.memory}
 * @param doc one sentence for its user: the effect, and the trap if there is one
 * @param schema its JSON schema
 * @param lens what it does to the description
 * @param immutable whether Kubernetes refuses an upgrade that changes it; the doc says so
 * @param inFrame whether only the chart's frame reads it, so that it does nothing to the description
 */
public record ChartValue(
        String path,
        String doc,
        Map<String, Object> schema,
        Lens<KafkaCluster> lens,
        boolean immutable,
        boolean inFrame) {

    /** The path of the value without which this one must have its default. */
    public Optional<String> needs() {
        return lens.needs().map(helm -> helm.substring("$.Values.".length()));
    }

    ChartValue needing(String needed) {
        Lens<KafkaCluster> dependent = new Lens<>(
                lens.helm(),
                lens.says(),
                lens.type(),
                lens.standard(),
                lens.set(),
                lens.probes(),
                lens.isSwitch(),
                Optional.of("$.Values." + needed));
        return new ChartValue(path, doc, schema, dependent, immutable, inFrame);
    }

    ChartValue doc(String sentences) {
        return new ChartValue(path, sentences, schema, lens, immutable, inFrame);
    }

    /** The last part of its path. */
    public String key() {
        return path.substring(path.lastIndexOf('.') + 1);
    }
}
