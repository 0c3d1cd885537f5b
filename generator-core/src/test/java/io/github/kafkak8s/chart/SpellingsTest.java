package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.switches.OfferedValues;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Values from --set-string and from templated files render as their plain spelling does. */
class SpellingsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '`',
            value = {
                "{replicaCount: '10', terminationGracePeriodSeconds: '60'} -> {replicaCount: 10, terminationGracePeriodSeconds: 60}",
                "{topologySpread: 'false', openshift: 'True', metrics: {enabled: 'FALSE'}} ->"
                        + " {topologySpread: false, openshift: true, metrics: {enabled: false}}",
                "topics: [{name: a, partitions: '6', replicationFactor: '3', deleted: 'false', config: null}, {name: b, config: []}] ->"
                        + " topics: [{name: a, partitions: 6, replicationFactor: 3, deleted: false}, {name: b}]",
                "tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: '2000000'}] ->"
                        + " tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 2000000}]",
                "{resources: {limits: {memory: 8589934592}}, heap: 1073741824, storage: {size: 10737418240}} ->"
                        + " {resources: {limits: {memory: '8589934592'}}, heap: '1073741824', storage: {size: '10737418240'}}",
                "terminationGracePeriodSeconds: '' -> {}",
                "resources: {memory: 4294967296} -> resources: {limits: {memory: '4294967296'}}",
                "{env: {A: 1, B: 10000000, C: false}, podAnnotations: {port: 9404}, podLabels: {a: true}, nodeSelector: {b: false}} ->"
                        + " {env: {A: '1', B: '10000000', C: 'false'}, podAnnotations: {port: '9404'}, podLabels: {a: 'true'},"
                        + " nodeSelector: {b: 'false'}}",
                "{logLevel: warn, podAntiAffinity: NONE, image: {pullPolicy: always}} ->"
                        + " {logLevel: WARN, podAntiAffinity: none, image: {pullPolicy: Always}}",
                "{tolerations: {}, topics: {}, affinity: [], nodeSelector: [], env: [], config: [], commonLabels: []} -> {tolerations: []}",
                "{x-small: &small {limits: {memory: 4Gi}}, resources: *small} -> resources: {limits: {memory: 4Gi}}"
            })
    void anotherSpellingRendersTheSame(String other, String plain) throws IOException {
        ChartFolder chart = ChartFolder.of("kraft-production", folder);

        HelmRun.Outcome outcome = chart.render("shop", "web", other);

        assertThat(outcome.refusal()).isEmpty();
        assertThat(outcome).isEqualTo(chart.render("shop", "web", plain));
    }

    static List<String> bases() {
        return Thorough.some(List.of("ready-chart", "companions", "external"));
    }

    @ParameterizedTest
    @MethodSource("bases")
    void allFlagsAndNumbersCanBeTexts(String base) throws IOException {
        ChartFolder chart = ChartFolder.of(base, folder);
        Map<String, Object> texts = new HashMap<>();
        for (ChartValue value : OfferedValues.all(ChartBases.all().get(base))) {
            if (Set.of(Type.FLAG, Type.INTEGER).contains(value.lens().type())) {
                Combination.put(texts, value.path(), value.lens().standard().toString());
            }
        }

        assertThat(Yaml.write(texts)).contains("\"false\"", "\"true\"");
        assertThat(chart.render("shop", "web", Yaml.write(texts))).isEqualTo(chart.render("shop", "web", "{}"));
    }

    @Test
    void aUserMayHaveEmptyLists() throws IOException {
        ChartFolder chart = ChartFolder.of("ready-chart", folder);
        String values = "{tls: {enabled: true, issuer: a}, users: [{name: a, owns: [a]%s}]}";

        HelmRun.Outcome outcome = chart.render("shop", "web", values.formatted(", produces: null, groups: {}"));

        assertThat(outcome.refusal()).isEmpty();
        assertThat(outcome).isEqualTo(chart.render("shop", "web", values.formatted(", groups: []")));
    }

    @Test
    void bytesAreWrittenInFull() throws IOException {
        assertThat(ChartFolder.of("kraft-production", folder)
                        .render(
                                "shop",
                                "web",
                                "{resources: {limits: {memory: 8589934592}}, storage: {size: 10737418240}}")
                        .yaml())
                .contains("memory: \"8589934592\"", "storage: 10737418240")
                .doesNotContain("e+09", "e+10");
    }
}
