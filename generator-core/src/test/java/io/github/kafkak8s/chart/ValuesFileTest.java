package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.github.kafkak8s.Generator;
import io.github.kafkak8s.chart.switches.OfferedValues;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** values.yaml, its schema, the README's table and the templates know the same values. */
class ValuesFileTest {
    private static final Pattern USED = Pattern.compile("[.]Values((?:[.][A-Za-z]+)+)");
    private static final Pattern ENTRY = Pattern.compile("( *)([A-Za-z-]+):.*");

    static Set<String> bases() {
        return TriedBases.names();
    }

    @ParameterizedTest
    @MethodSource("bases")
    void whatTemplatesUseExists(String base) throws IOException {
        Object values = Yaml.readAll(ChartFolder.files(base).get("values.yaml")).get(0);
        // Not as YAML, which has no keys of more than 1,024 characters.
        Object schema = new ObjectMapper().readValue(ChartFolder.files(base).get("values.schema.json"), Object.class);
        Set<String> used = new TreeSet<>();
        ChartFolder.files(base).forEach((name, text) -> {
            Matcher matcher = USED.matcher(name.startsWith("templates/") ? text : "");
            while (matcher.find()) {
                used.add(matcher.group(1).substring(1));
            }
        });

        // Only older charts have it in values.yaml.
        used.remove("service.type");

        assertThat(used).hasSizeGreaterThan(20).allSatisfy(path -> {
            assertThat(at(values, path))
                    .as(".Values." + path + " in values.yaml")
                    .isNotNull();
            assertThat(at(schema, "properties." + path.replace(".", ".properties.")))
                    .as(".Values." + path + " in the schema")
                    .isNotNull();
        });
    }

    @ParameterizedTest
    @MethodSource("bases")
    void everyValueIsDocumented(String base) {
        List<ChartValue> values = OfferedValues.all(ChartBases.all().get(base));
        String readme = ChartFolder.files(base).get("README.md");
        Object file = Yaml.readAll(ChartFolder.files(base).get("values.yaml")).get(0);

        assertThat(undocumented(values, ChartFolder.files(base).get("values.yaml")))
                .isEmpty();
        assertThat(values).allSatisfy(value -> {
            assertThat(readme).containsOnlyOnce("\n| `" + value.path() + "` | ");
            assertThat(value.doc()).endsWith(".");
            Object standard = value.lens().standard();
            assertThat(Yaml.write(at(file, value.path())))
                    .as(value.path())
                    .isEqualTo(Yaml.write(
                            value.path().equals("controller.replicaCount") ? standard.toString() : standard));
        });
    }

    @Test
    void theReadyMadeChartBeginsWithWhatMostPeopleSet() {
        String head = ChartFolder.files("ready-chart")
                .get("values.yaml")
                .lines()
                .limit(40)
                .collect(Collectors.joining("\n"));

        assertThat(List.of(
                        "replicaCount",
                        "resources.limits.memory",
                        "storage.size",
                        "config",
                        "topics",
                        "users",
                        "tls.enabled",
                        "service.name"))
                .allSatisfy(path ->
                        assertThat(at(Yaml.readAll(head).get(0), path)).as(path).isNotNull());
        assertThat(head).contains("#  - {name: orders", "#  - {name: shop");
    }

    /** YAML takes these words for a boolean and for nothing. */
    @ParameterizedTest
    @ValueSource(strings = {"yes", "null"})
    @Tag("thorough")
    void aListenerMayHaveAnyWordAsItsName(String name) {
        KafkaCluster cluster = KafkaCluster.named("shop").listeners(Listener.plaintext(name, 9092));

        Object values = Yaml.readAll(Generator.chart(cluster, ChartFolder.INFO).get("values.yaml"))
                .get(0);

        assertThat(at(values, "listeners." + name + ".peers")).isNotNull();
    }

    /** Entries of values and of sections without a comment directly above. */
    private static List<String> undocumented(List<ChartValue> values, String text) {
        Set<String> documented = new TreeSet<>();
        for (ChartValue value : values) {
            for (int dot = 0; dot >= 0; dot = value.path().indexOf('.', dot + 1)) {
                documented.add(dot == 0 ? value.path() : value.path().substring(0, dot));
            }
        }
        List<String> missing = new ArrayList<>(documented);
        Deque<String> path = new ArrayDeque<>();
        String above = "";
        for (String line : text.lines().toList()) {
            Matcher entry = ENTRY.matcher(line);
            if (entry.matches() && entry.group(1).length() / 2 <= path.size()) {
                while (path.size() > entry.group(1).length() / 2) {
                    path.removeLast();
                }
                path.addLast(entry.group(2));
                if (above.matches(entry.group(1) + "# .*") || line.contains("  # ")) {
                    missing.remove(String.join(".", path));
                }
            }
            above = line;
        }
        return missing;
    }

    private static Object at(Object tree, String path) {
        Object at = tree;
        for (String key : path.split("\\.", -1)) {
            at = at instanceof Map<?, ?> map ? map.get(key) : null;
        }
        return at;
    }
}
