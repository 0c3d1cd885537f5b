package io.github.kafkak8s.goals;

import io.github.kafkak8s.chart.ChartInfo;
import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.layout.Sha256;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.records.Copy;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A digest of everything on which a chart depends: the description, the chart's version, and the code that makes it. */
final class ChartKey {
    private static final String OWN = "io.github.kafkak8s.";

    /** Their texts say all about them. */
    private static final Set<Class<?>> PLAIN =
            Set.of(Boolean.class, Duration.class, Integer.class, Long.class, String.class);

    /** The class path does not change while the JVM runs. */
    private static final class Code {
        private static final Optional<String> DIGEST = CodeDigest.of(ChartKey.class.getClassLoader());
    }

    private ChartKey() {}

    /** Empty if the chart also depends on something that has no digest, such as the code of decorations. */
    static Optional<String> of(Definition definition, ChartInfo info) {
        return Code.DIGEST.flatMap(code -> of(code, definition, info));
    }

    static Optional<String> of(String code, Definition definition, ChartInfo info) {
        return definition.isDecorated() ? Optional.empty() : of(code, definition.cluster(), info);
    }

    static Optional<String> of(String code, KafkaCluster cluster, ChartInfo info) {
        StringBuilder text = new StringBuilder();
        return describe(List.of(code, cluster, info), text)
                ? Optional.of(Sha256.hex(text.toString()))
                : Optional.empty();
    }

    /** Returns whether the text identifies the value. Some records hide parts in toString(), so records are taken apart. */
    private static boolean describe(Object value, StringBuilder text) {
        if (value instanceof Optional<?> optional) {
            return all("optional", optional.stream().toList(), text);
        } else if (value instanceof Collection<?> items) {
            return all("items", items, text);
        } else if (value instanceof Map<?, ?> map) {
            return all("keys", map.keySet(), text) && all("values", map.values(), text);
        } else if (value instanceof Enum<?> constant) {
            return isOwn(value) && all(constant.getDeclaringClass().getName(), List.of(constant.name()), text);
        } else if (value instanceof Record group) {
            return isOwn(value)
                    && all(group.getClass().getName(), Copy.components(group).values(), text);
        } else if (value != null && PLAIN.contains(value.getClass())) {
            text.append(value.getClass().getSimpleName())
                    .append(value.toString().length())
                    .append(':')
                    .append(value);
            return true;
        }
        return false;
    }

    private static boolean all(String type, Collection<?> parts, StringBuilder text) {
        text.append(type).append(parts.size()).append(':');
        return parts.stream().allMatch(part -> describe(part, text));
    }

    private static boolean isOwn(Object value) {
        return value.getClass().getName().startsWith(OWN);
    }
}
