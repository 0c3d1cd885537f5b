package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.model.SmallProfile;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.yaml.Json;
import io.github.kafkak8s.yaml.Yaml;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The values as values.yaml, README.md and an example show them. */
final class ValuesFile {
    private static final int WIDTH = 100;

    /** The values and sections that most people set. */
    private static final List<String> COMMON =
            List.of("replicaCount", "resources", "storage", "config", "topics", "users", "tls", "service");

    private static final Map<String, String> EXAMPLES = Map.of(
            "config", "log.retention.hours: 72",
            "topics", "- {name: orders, partitions: 6, config: {cleanup.policy: compact}}",
            "users", "- {name: shop, produces: [orders], consumes: [orders]}");

    private ValuesFile() {}

    /**
     * Sections and values from top to bottom, as lines.
     *
     * @param isLong whether the file is so long that it should begin with a short form of what most people set
     */
    static List<String> of(List<ChartValue> values, Map<String, String> sections, boolean isLong) {
        List<String> common = isLong ? COMMON : List.of();
        List<ChartValue> all = new ArrayList<>(grouped(values, 0));
        all.sort(Comparator.comparing(
                value -> common.contains(part(value, 0)) ? common.indexOf(part(value, 0)) : common.size()));
        List<String> lines = new ArrayList<>();
        Set<String> open = new HashSet<>();
        for (ChartValue value : all) {
            String path = value.path();
            boolean isShort = common.contains(part(value, 0));
            String indent = "";
            for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
                String section = path.substring(0, dot);
                if (open.add(section)) {
                    String key = section.substring(section.lastIndexOf('.') + 1);
                    add(lines, indent, sections.getOrDefault(section, key), List.of(Yaml.scalar(key) + ":"), isShort);
                }
                indent += "  ";
            }
            // Helm merges the user's values into the defaults. Only the quotes let _other-charts.tpl tell the two
            // apart.
            Object standard = value.lens().standard();
            Object written = path.equals("controller.replicaCount") ? standard.toString() : standard;
            add(lines, indent, value.doc(), lines(Map.of(value.key(), written)), isShort);
            if (isShort && EXAMPLES.containsKey(path)) {
                lines.add(indent + "#  " + EXAMPLES.get(path));
            }
        }
        return lines;
    }

    /** The values with those of each section together. Their own order is the one in which they change a description. */
    private static List<ChartValue> grouped(List<ChartValue> values, int depth) {
        return values.size() == 1
                ? values
                : values.stream()
                        .collect(Collectors.groupingBy(
                                value -> part(value, depth), LinkedHashMap::new, Collectors.toList()))
                        .values()
                        .stream()
                        .flatMap(section -> grouped(section, depth + 1).stream())
                        .toList();
    }

    private static String part(ChartValue value, int depth) {
        return value.path().split("[.]", -1)[depth];
    }

    /** The short form has only the first sentence, behind the key. Otherwise, what has no section is apart from its neighbours. */
    private static void add(List<String> lines, String indent, String doc, List<String> yaml, boolean isShort) {
        if (isShort) {
            lines.add("%-28s  # %s".formatted(indent + yaml.get(0), doc.replaceFirst("(?<=[.]) .*", "")));
        } else {
            if (indent.isEmpty()) {
                lines.add("");
            }
            String wrapped = doc.replaceAll("(.{1," + (WIDTH - indent.length()) + "})( |$)", "$1\n");
            wrapped.lines().forEach(line -> lines.add(indent + "# " + line));
        }
        yaml.stream().skip(isShort ? 1 : 0).forEach(line -> lines.add(indent + line));
    }

    /** The rows of the table in README.md. */
    static List<Map<String, String>> table(List<ChartValue> values) {
        List<Map<String, String>> rows = new ArrayList<>();
        for (ChartValue value : grouped(values, 0)) {
            rows.add(Map.of(
                    "path", value.path(),
                    "standard", "`" + Json.line(value.lens().standard()).replace("|", "\\|") + "`",
                    "doc", value.doc().replace("|", "\\|")));
        }
        return rows;
    }

    /** Values for small machines, as YAML; none for a cluster that is small already. */
    static List<String> small(List<ChartValue> values) {
        Map<String, Object> small = new LinkedHashMap<>();
        for (ChartValue value : values) {
            Object setting = small(value);
            if (setting != null && !setting.equals(value.lens().standard())) {
                put(small, value.path(), setting);
            }
        }
        // Fewer brokers alone make no pod smaller.
        return Set.of("replicaCount", "voters").containsAll(small.keySet()) ? List.of() : lines(small);
    }

    private static Object small(ChartValue value) {
        return switch (value.key()) {
            case "replicaCount", "voters" ->
                Math.max((Long) value.schema().get("minimum"), Math.min(3L, (Long)
                        value.lens().standard()));
            case "cpu" -> value.path().endsWith("limits.cpu") ? "" : smaller(value, Cpu::of, SmallProfile.CPU);
            case "memory" -> value.inFrame() ? null : smaller(value, Size::of, SmallProfile.MEMORY);
            case "heap", "attributesClassName", "className", "priorityClassName" -> "";
            case "size" -> smaller(value, Size::of, SmallProfile.STORAGE);
            case "podAntiAffinity" -> value.lens().standard().equals("required") ? "preferred" : null;
            case "create" -> value.path().startsWith("serviceAccount") ? null : false;
            case "enabled" -> value.path().startsWith("metrics") ? false : null;
            case "nodeSelector" -> withoutKeys((Map<?, ?>) value.lens().standard());
            default -> null;
        };
    }

    /** Nothing where the default is no larger. */
    private static <T extends Comparable<T>> Object smaller(ChartValue value, Function<String, T> parse, T small) {
        T standard = parse.apply((String) value.lens().standard());
        return standard.compareTo(small) > 0 ? small.toString() : null;
    }

    /** Helm merges maps: only null takes a default entry away. */
    private static Map<String, Object> withoutKeys(Map<?, ?> standard) {
        Map<String, Object> nulls = new LinkedHashMap<>();
        standard.keySet().forEach(key -> nulls.put((String) key, null));
        return nulls;
    }

    private static List<String> lines(Map<String, Object> tree) {
        return Yaml.write(tree).lines().toList();
    }

    /** These trees hold maps of their own only. */
    @SuppressWarnings("unchecked")
    private static void put(Map<String, Object> tree, String path, Object setting) {
        String[] parts = path.split("\\.", 2);
        if (parts.length == 1) {
            tree.put(path, setting);
        } else {
            Object section = tree.computeIfAbsent(parts[0], name -> new LinkedHashMap<>());
            put((Map<String, Object>) section, parts[1], setting);
        }
    }
}
