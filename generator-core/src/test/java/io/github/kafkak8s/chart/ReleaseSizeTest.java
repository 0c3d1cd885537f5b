package io.github.kafkak8s.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.yaml.Json;
import io.github.kafkak8s.yaml.Yaml;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/chart.md promises how much fits into the Secret of a Helm release. */
@Tag("thorough")
class ReleaseSizeTest {
    private static final int SECRET_BYTES = 1_048_576;

    private static final String ALL_SWITCHES = """
            controller: {enabled: true}
            rebalancing: 50Mi
            tls: {enabled: true, generated: true}
            externalAccess: {enabled: true, domain: kafka.example.com}
            networkPolicy: {egress: {enabled: true}}
            metrics: {enabled: true, podMonitor: {enabled: true}, prometheusRule: {enabled: true}, dashboard: {enabled: true}}
            companions: {kafkaExporter: {enabled: true}, kafbatUi: {enabled: true, loginSecret: ui}}
            rack: {enabled: true}
            strictSpread: true
            """;

    @TempDir
    Path folder;

    @Test
    void sixPoolsFit() throws IOException {
        KafkaCluster cluster =
                KafkaCluster.named("c").coordination(KRaft.dedicated(3)).topics(Topic.named("t"));
        for (int pool = 1; pool <= 6; pool++) {
            cluster = cluster.brokerPool("p" + pool, Brokers.of(1).firstNodeId(100 * pool));
        }

        assertThat(releaseBytes(Generator.chart(cluster, ChartFolder.INFO), Map.of()))
                .isLessThan(SECRET_BYTES);
    }

    @Test
    void theReadyMadeChartLeavesRoom() throws IOException {
        Map<String, Object> values =
                new TreeMap<>(Trees.map(Yaml.readAll(ALL_SWITCHES).get(0)));
        values.put(
                "topics",
                IntStream.range(0, 500)
                        .mapToObj(number -> Map.of(
                                "name",
                                "shop.orders-" + number,
                                "partitions",
                                6,
                                "config",
                                Map.of("retention.ms", 604_800_000)))
                        .toList());
        values.put(
                "users",
                IntStream.range(0, 100)
                        .mapToObj(number -> Map.of(
                                "name", "app-" + number,
                                "produces", List.of("shop.orders-" + number),
                                "consumes", List.of("shop.orders-" + (number + 100))))
                        .toList());

        assertThat(releaseBytes(ChartFolder.files("ready-chart"), values)).isLessThan(800 * 1024);
    }

    /**
     * Helm writes a release as JSON: the chart's files in Base64, except values.yaml and subcharts, then the defaults, the user's values and the rendered
     * objects. It compresses that text with gzip's highest level, and encodes the result in Base64.
     */
    private int releaseBytes(Map<String, String> chart, Map<String, Object> values) throws IOException {
        HelmRun.Outcome outcome = ChartFolder.of(chart, folder).withHooks().render("kafka", "kafka", Json.line(values));
        assertThat(outcome.refusal()).isEmpty();
        List<Object> release = new ArrayList<>();
        Map<String, String> kept = new TreeMap<>(chart);
        kept.keySet().removeIf(name -> name.startsWith("charts/"));
        kept.forEach((name, text) -> release.add(
                name.equals("values.yaml")
                        ? Yaml.readAll(text)
                        : Map.of("name", name, "data", Base64.getEncoder().encodeToString(text.getBytes(UTF_8)))));
        release.addAll(List.of(values, outcome.yaml()));
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION);
        try (OutputStream zipped = new DeflaterOutputStream(Base64.getEncoder().wrap(stored), deflater)) {
            zipped.write(Json.line(release).getBytes(UTF_8));
        } finally {
            deflater.end();
        }
        System.out.println("release: " + stored.size() + " bytes");
        return stored.size();
    }
}
