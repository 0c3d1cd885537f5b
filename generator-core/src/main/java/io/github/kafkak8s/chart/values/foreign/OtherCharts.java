package io.github.kafkak8s.chart.values.foreign;

import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Listener;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parts of the schema and of known-values.yaml that answer the keys of other charts. */
public final class OtherCharts {
    private static final String CONFIG = "config.";

    private OtherCharts() {}

    /**
     * The part of known-values.yaml, for a chart with values at these paths.
     *
     * @param ofSwitches the settings that the description fixes, because the chart lacks their switches
     */
    public static Map<String, Object> known(KafkaCluster cluster, Set<String> paths, Map<String, Object> ofSwitches) {
        List<Map<String, Object>> rows = Advice.ALL.stream()
                .filter(advice ->
                        advice.fits(name -> paths.stream().anyMatch(path -> (path + ".").startsWith(name + "."))))
                .map(Advice::tree)
                .toList();
        return Schemas.ordered(
                "atTop",
                below(""),
                "fixed",
                fixed(cluster, paths, ofSwitches),
                "inConfig",
                below(CONFIG),
                "rows",
                rows);
    }

    /** Lets the keys pass the schema of all values. They are patterns there, so that editors do not offer them. */
    public static void admit(Map<String, Object> root) {
        SortedMap<String, SortedSet<String>> bySection = new TreeMap<>();
        keys().forEach(key -> {
            if (key.endsWith("$")) {
                admitText(find(root, key.substring(0, key.length() - 1)));
                return;
            }
            String section = "";
            for (String name : key.split("[.]", -1)) {
                if (find(root, section + name) == null) {
                    if (!name.equals("*") && find(root, section).containsKey("properties")) {
                        bySection
                                .computeIfAbsent(section, any -> new TreeSet<>())
                                .add(name);
                    }
                    return;
                }
                section += name + ".";
            }
        });
        bySection.forEach((section, names) -> Schemas.allow("^(" + String.join("|", names) + ")$", Map.of(), find(root, section)));
        refuseDigest(find(root, "image.tag"));
    }

    /** The settings that the description fixes and the chart has no value for, by their names in other-charts.tsv. */
    private static Map<String, Object> fixed(KafkaCluster cluster, Set<String> paths, Map<String, Object> ofSwitches) {
        Layout layout = Layout.of(cluster);
        Map<String, Object> fixed = new TreeMap<>(ofSwitches);
        fixed.put("kraft", layout.isWithKRaft());
        fixed.put("zookeeper", layout.zooKeeper().isPresent());
        fixed.put("replicaCount", cluster.brokers().count());
        layout.coordination()
                .ifPresent(pods -> fixed.put(
                        pods.kind().component() + ".replicaCount", pods.group().count()));
        for (Listener listener : layout.clientListeners()) {
            if (listener.name().equals("client")) {
                fixed.put("client.port", listener.port());
            }
        }
        // Kafka's defaults, which count until config has these settings.
        fixed.put(CONFIG + "auto.create.topics.enable", true);
        fixed.put(CONFIG + "delete.topic.enable", true);
        fixed.keySet().removeAll(paths);
        return fixed;
    }

    /** The names in a section, in one line. */
    private static String below(String section) {
        return keys().filter(key -> key.startsWith(section))
                .map(key -> key.substring(section.length()).split("[.$]", 2)[0])
                .distinct()
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static Stream<String> keys() {
        return Advice.ALL.stream().flatMap(Advice::paths);
    }

    private static void admitText(Map<String, Object> schema) {
        if (schema != null) {
            schema.putAll(Schemas.orType("array", Schemas.orType("string", schema)));
        }
    }

    /** CloudPirates' chart has the digest in the tag. */
    private static void refuseDigest(Map<String, Object> tag) {
        tag.put(
                "else",
                Schemas.ordered(
                        "if", Schemas.ordered("pattern", "@"),
                        "then", Schemas.never("a tag without a digest. Move the part after the @ to image.digest"),
                        "else", tag.get("else")));
    }

    /** The schema of a value or a section; null if the chart has none. */
    private static Map<String, Object> find(Map<String, Object> root, String path) {
        Map<String, Object> at = root;
        for (String key : path.split("[.]", -1)) {
            if (at != null && !key.isEmpty()) {
                at = Schemas.fields(
                        Schemas.fields(at.getOrDefault("properties", Map.of())).get(key));
            }
        }
        return at;
    }
}
