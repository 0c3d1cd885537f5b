package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.yaml.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart refuses what Kubernetes or Helm cannot store, and no template hides an error of Helm's functions. */
class LimitsTest {
    private static final String READY = "ready-chart";

    @TempDir
    Path folder;

    @Test
    void tooManyTopicsAreRefused() throws IOException {
        Map<String, Object> config = Map.of(
                "retention.ms", 604_800_000,
                "cleanup.policy", "compact,delete",
                "max.message.bytes", 2_000_000,
                "message.timestamp.type", "LogAppendTime");
        List<?> topics = IntStream.range(0, 9000)
                .mapToObj(number -> Map.of("name", "orders-" + number, "config", config))
                .toList();

        assertThat(refusal(Map.of("topics", topics))).contains("topics: have ", "a ConfigMap holds at most 1 MiB");
    }

    @Test
    void aLargeObjectIsRefused() throws IOException {
        assertThat(refusal(configMap("a ".repeat(530_000)))).contains("ConfigMap large: would have");
        assertThat(refusal(configMap("a ".repeat(500_000)))).isEmpty();
    }

    @Test
    void aLargeReleaseIsRefusedUnlessAccepted() throws IOException {
        byte[] noise = new byte[400_000];
        new Random(1).nextBytes(noise);
        Map<String, Object> values = configMap(Base64.getEncoder().encodeToString(noise));

        assertThat(refusal(values)).contains("in which Helm stores a release", "add release-size:kafka");
        values.put("acceptedChanges", List.of("release-size:kafka"));
        assertThat(refusal(values)).isEmpty();
    }

    @Test
    void anObjectThatHelmCannotWriteDoesNotVanish() throws IOException {
        String values = "extraObjects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: \"b\\x7f\"}}]";

        assertThat(ChartFolder.of(READY, folder).render("kafka", "kafka", values).refusal())
                .contains("\"b\\x7f\" contains a control character");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"{\" | fromJson", "fromJsonArray \"[\"", "\"a: [\" | fromYaml", "with \"a: [\" }}{{ fromYaml . }}{{ end"})
    void aParserStopsHelm(String action) throws IOException {
        Map<String, String> files = new TreeMap<>(ChartFolder.files(READY));
        files.put("templates/_new.tpl", StrictFunctions.in("{{ define \"new\" }}{{ " + action + " }}{{ end }}", "kafka-k8s.kafka"));
        files.put("templates/new.yaml", "{{ $_ := include \"new\" . }}");

        assertThat(ChartFolder.of(files, folder).render("kafka", "kafka", "{}").refusal())
                .containsAnyOf("unexpected end of JSON", "invalid YAML (");
    }

    @Test
    void everyTemplateIsStrict() {
        ChartFolder.files(READY).forEach((name, text) -> {
            String rest = text.replaceAll("validYaml\" \\| fromYaml|fromYaml \\(include \\S+validYaml|\\(fromYaml \\.\\)\\.Error", "")
                    .replace("with (toYaml .) }}{{ . }}{{ else }}", "")
                    .replaceAll("(?s)/\\*.*?\\*/", "");
            assertThat(rest).as(name).doesNotContain("fromJson", "fromYaml", "toYaml");
        });
        assertThatThrownBy(() -> StrictFunctions.in("{{ fromYamlArray . }}", "a")).hasMessageContaining("fromYamlArray");
    }

    @Test
    void textsStayAsTheyAre() {
        String template = "a: fromJson {{ \"{{\" }} toYaml }} {{ quote \"}} fromJson\" }} {{/* toYaml */}} {{ .Values.toYaml }}";

        assertThat(StrictFunctions.in(template, "a")).isEqualTo(template);
    }

    private static Map<String, Object> configMap(String text) {
        Map<String, Object> object = Map.of(
                "apiVersion", "v1", "kind", "ConfigMap", "metadata", Map.of("name", "large"), "data", Map.of("a", text));
        return new TreeMap<>(Map.of("extraObjects", List.of(object)));
    }

    private String refusal(Map<String, Object> values) throws IOException {
        return ChartFolder.of(READY, folder).render("kafka", "kafka", Json.line(values)).refusal();
    }
}
