package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.network.ServiceType;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Whoever wrote values for a chart of an earlier version upgrades without an edit. */
class OlderValuesTest {
    private static final String READY = "ready-chart";

    @TempDir
    Path folder;

    static List<?> cases() throws IOException {
        try (var file = OlderValuesTest.class.getResourceAsStream("/older-values.yaml")) {
            return (List<?>) Yaml.readAll(new String(file.readAllBytes(), StandardCharsets.UTF_8))
                    .get(0);
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void olderValuesHaveTheEffectThatTheyHad(Map<?, ?> values) throws IOException {
        ChartFolder chart = ChartFolder.of((String) values.get("chart"), folder);

        HelmRun.Outcome old = chart.render("shop", "web", Yaml.write(values.get("old")));
        HelmRun.Outcome now = chart.render("shop", "web", Yaml.write(values.get("now")));

        assertThat(old.refusal()).isEmpty();
        assertThat(now.refusal()).isEmpty();
        assertThat(ComparableObjects.of(old.yaml()))
                .isEqualTo(ComparableObjects.of(now.yaml()))
                .hasSizeGreaterThan(5);
    }

    @ParameterizedTest
    @EnumSource
    @SuppressWarnings("deprecation") // As the value is.
    void theBootstrapServiceIsThatOfTheDescription(ServiceType type) throws IOException {
        KafkaCluster cluster = ChartBases.all().get(READY);
        NormalObjects objects = new NormalObjects(ClusterResources::of);

        HelmRun.Outcome outcome = ChartFolder.of(READY, folder)
                .render(cluster.name(), cluster.namespace().name(), "service: {type: " + type + "}");

        assertThat(objects.of(outcome.withoutWarnings()))
                .isEqualTo(objects.of(cluster.networking(to -> to.bootstrapServiceType(type))));
    }

    @Test
    void aPublishedServiceKeepsItsPeers() throws IOException {
        ChartFolder chart = ChartFolder.of(READY, folder);

        String published = chart.render(
                        "shop",
                        "web",
                        "{service: {type: LoadBalancer}, networkPolicy: {clientPeers: [{podSelector: {}}]}}")
                .yaml();

        assertThat(published).contains("type: LoadBalancer");
        assertThat(ComparableObjects.of(new HelmRun.Outcome(published, "").withoutWarnings().replace("type: LoadBalancer", "type: ClusterIP")))
                .isEqualTo(
                        ComparableObjects.of(chart.render("shop", "web", "{}").yaml()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '`',
            value = {
                "resources: {memory: 12Gi, limits: {memory: 16Gi}} -> resources.memory: is the older name of resources.limits.memory,"
                        + " and the two values differ (\"12Gi\" and \"16Gi\"). Remove resources.memory. If the release has stored it,"
                        + " upgrade with --reset-then-reuse-values --set resources.memory=null",
                "{imagePullPolicy: Always, image: {pullPolicy: Never}} -> imagePullPolicy: is the older name of image.pullPolicy",
                "resources: {memory: 12} -> resources.limits.memory: 12 is too little",
                "resources: {memory: 12Gb} -> resources.memory: is \"12Gb\", but must be a number with the unit Ki, Mi",
                "imagePullPolicy: Sometimes -> imagePullPolicy: is \"Sometimes\"",
                "terminationGracePeriodSeconds: 0 -> terminationGracePeriodSeconds: is 0"
            })
    void whatIsWrongInThemIsNamed(String values, String refusal) throws IOException {
        assertThat(ChartFolder.of("kraft-production", folder)
                        .render("shop", "web", values)
                        .refusal())
                .contains(refusal);
    }
}
