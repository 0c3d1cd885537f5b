package io.github.kafkak8s.chart;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.switches.OfferedValues;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.KnownValues;
import io.github.kafkak8s.chart.values.ValuesSchema;
import io.github.kafkak8s.golden.Refresh;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.DumperOptions;

/** docs/reference/chart-values.md has every value that a chart can have, from the rows that write values.yaml and its schema. */
class ValuesPageTest {
    private static final Path DOCUMENT = Samples.root().resolve("docs/reference/chart-values.md");
    private static final Refresh REFRESH = new Refresh("reference.refresh", ValuesPageTest.class);
    /** The one whose defaults the page shows, where it has the value. */
    private static final KafkaCluster STANDARD = KafkaCluster.named("kafka").coordination(KRaft.dedicated(3));

    /** By a path that stands for several: {@code listeners.NAME.peers}. */
    private final Map<String, Map<String, ChartValue>> values = new LinkedHashMap<>();
    /** Those of each chart that has one which no chart before it has. */
    private final List<List<ChartValue>> charts = new ArrayList<>();

    private final Map<?, ?> plan;

    @TempDir
    Path folder;

    ValuesPageTest() throws IOException {
        try (var file = ValuesPageTest.class.getResourceAsStream("/chart-values.yaml")) {
            plan = (Map<?, ?>) Yaml.readAll(new String(file.readAllBytes(), StandardCharsets.UTF_8))
                    .get(0);
        }
        add(STANDARD);
        ChartBases.all().values().forEach(this::add);
    }

    private void add(KafkaCluster cluster) {
        List<ChartValue> all = OfferedValues.all(cluster);
        if (all.stream().anyMatch(value -> !values.containsKey(general(value.path())))) {
            charts.add(all);
        }
        for (ChartValue value : all) {
            values.computeIfAbsent(general(value.path()), path -> new LinkedHashMap<>())
                    .putIfAbsent(value.path().replaceFirst("^(listeners|companions)\\.[^.]+", "$1.NAME"), value);
        }
    }

    /** Values of one image are those of all, and so are values of one kind of pods. */
    private static String general(String path) {
        return path.replaceFirst("^(controller|zookeeper)\\.(?!enabled)", "")
                .replaceFirst("^.+\\.image\\.", "image.")
                .replaceFirst("^(listeners|companions)\\.[^.]+", "$1.NAME");
    }

    @Test
    void thePageHasEveryValue() throws IOException {
        assertThat(values.keySet().stream().filter(not(examples()::containsKey)))
                .as("Add an example for these values to generator-core/src/test/resources/chart-values.yaml.")
                .isEmpty();
        assertThat(examples().keySet().stream().filter(not(values::containsKey)))
                .as("These keys of chart-values.yaml are values of no chart in ChartBases.")
                .isEmpty();

        String document = document();
        if (REFRESH.isRequested()) {
            Files.writeString(DOCUMENT, document);
        }

        assertThat(DOCUMENT).as(REFRESH.advice()).hasContent(document);
    }

    @Test
    void theSchemaTakesTheExamples() throws IOException {
        for (List<ChartValue> chart : charts) {
            Map<String, Object> file = new HashMap<>();
            chart.forEach(value -> put(file, value.path(), examples().get(general(value.path()))));
            Map<String, String> onlySchema = Map.of(
                    "Chart.yaml",
                    "{apiVersion: v2, name: kafka, version: 1.0.0}",
                    "values.schema.json",
                    ValuesSchema.files(chart).get("allowed-values.json"));

            assertThat(ChartFolder.of(onlySchema, folder)
                            .render("orders", "kafka", Yaml.write(file))
                            .refusal())
                    .isEmpty();
        }
    }

    private static void put(Map<String, Object> file, String path, Object setting) {
        int dot = path.lastIndexOf('.');
        Map<String, Object> section = file;
        if (dot >= 0) {
            for (String name : path.substring(0, dot).split("\\.", -1)) {
                section = section(section, name);
            }
        }
        section.put(path.substring(dot + 1), setting);
    }

    /** Every map of {@link #put} is made here. */
    @SuppressWarnings("unchecked")
    private static Map<String, Object> section(Map<String, Object> parent, String name) {
        return (Map<String, Object>) parent.computeIfAbsent(name, key -> new HashMap<String, Object>());
    }

    private Map<String, Object> examples() {
        Map<String, Object> examples = new LinkedHashMap<>();
        plan.values()
                .forEach(section ->
                        ((Map<?, ?>) section).forEach((path, example) -> examples.put((String) path, example)));
        return examples;
    }

    private String document() {
        StringBuilder text = new StringBuilder("""
                # Chart values

                This page lists every value that a generated Helm chart can have. Your chart has only the values that apply to its description, and
                lists them in its README.md and values.yaml. [The Helm chart](../chart.md) explains how to install and upgrade a chart.

                Your chart takes its defaults from your description. The defaults below are those of
                `KafkaCluster.named("kafka").coordination(KRaft.dedicated(3))`. Some values exist only with other features, such as TLS,
                metrics or [companions](../companions.md). Their defaults on this page are only examples, and `NAME` stands for a listener or a companion.
                """);
        plan.forEach((title, section) -> {
            text.append("\n## ").append(title).append("\n");
            ((Map<?, ?>) section).forEach((path, example) -> text.append(entry((String) path, example)));
        });
        text.append("""

                ## Older names

                Earlier charts used these names. They still work, but are deprecated.

                | Older name | Current name |
                |---|---|
                """);
        olderNames().forEach((old, now) -> text.append("| `" + old + "` | `" + String.join("`, `", now) + "` |\n"));
        text.append("""

                `service.type` is also deprecated, and has no replacement. It sets the type of the bootstrap Service, but brokers still advertise addresses
                inside the Kubernetes cluster. For external clients, add a [listener](../outside.md) to the description.

                A `terminationGracePeriodSeconds` below 210 is deprecated. Such a value covers only the shutdown, and not the wait for replicas before it.
                The chart adds that wait, so 120 usually becomes 300.

                This page is generated from the same source as each chart's values.yaml and values.schema.json.
                """);
        return text.toString();
    }

    private static SortedMap<String, List<String>> olderNames() {
        SortedMap<String, List<String>> names = new TreeMap<>();
        for (String base : List.of("kraft-production", "zookeeper-production")) {
            names.putAll(new KnownValues(OfferedValues.all(ChartBases.all().get(base))).renamed());
        }
        return names;
    }

    private String entry(String path, Object example) {
        List<Map.Entry<String, ChartValue>> all =
                new ArrayList<>(values.getOrDefault(path, Map.of()).entrySet());
        if (all.isEmpty()) {
            return "";
        }
        ChartValue first = all.get(0).getValue();
        StringBuilder text = new StringBuilder("\n### " + path + "\n\n" + first.doc() + "\n\n");
        text.append("- Type: ").append(type(first)).append("\n");
        text.append("- Default: `").append(line(first.lens().standard())).append("`\n");
        text.append("- Example: `").append(line(example)).append("`\n");
        all.stream()
                .skip(path.equals(all.get(0).getKey()) ? 1 : 0)
                .collect(Collectors.groupingBy(
                        other -> other.getValue().doc().replaceAll("(controller|zookeeper) pods", "broker pods"),
                        LinkedHashMap::new,
                        Collectors.mapping(
                                Map.Entry::getKey,
                                Collectors.joining("`, `", "- Also available, with its own default, as `", "`"))))
                .forEach((doc, paths) -> text.append(paths).append(doc.equals(first.doc()) ? "\n" : ": " + doc + "\n"));
        return text.toString();
    }

    /** As it stands after its key. */
    private static String line(Object value) {
        if (value instanceof Map<?, ?> || value instanceof List<?>) {
            DumperOptions options = new DumperOptions();
            options.setDefaultFlowStyle(DumperOptions.FlowStyle.FLOW);
            options.setWidth(Integer.MAX_VALUE);
            return new org.yaml.snakeyaml.Yaml(options).dump(value).strip();
        }
        return Yaml.write(Map.of("key", value)).strip().substring("key: ".length());
    }

    private static String type(ChartValue value) {
        Object says = value.schema().get("description");
        return switch (value.lens().type()) {
            case FLAG -> "`true` or `false`";
            case INTEGER ->
                "whole number from " + value.schema().get("minimum") + " to "
                        + value.schema().get("maximum");
            case CHOICE ->
                ((List<?>) value.schema().get("enum"))
                        .stream().map(String::valueOf).collect(Collectors.joining("`, `", "one of `", "`"));
            case MAP -> "map";
            case LIST, TREES -> "list";
            default -> says == null ? "text" : says.toString();
        };
    }
}
