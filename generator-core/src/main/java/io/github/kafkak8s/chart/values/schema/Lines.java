package io.github.kafkak8s.chart.values.schema;

import io.github.kafkak8s.yaml.Json;
import java.util.Map;
import java.util.stream.Collectors;

/** A schema as JSON without blanks. Each entry of a long map has its own line, so that a diff shows what has changed. */
final class Lines {
    private static final int LONGEST = 1000;

    private Lines() {}

    static String of(Map<String, Object> schema) {
        return text(schema) + "\n";
    }

    private static String text(Object part) {
        String line = Json.line(part);
        return part instanceof Map<?, ?> map && line.length() > LONGEST
                ? map.entrySet().stream()
                        .map(entry -> Json.line(entry.getKey()) + ":" + text(entry.getValue()))
                        .collect(Collectors.joining(",\n", "{\n", "}"))
                : line;
    }
}
