package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.discovery.Probes;
import io.github.kafkak8s.chart.switches.OfferedValues;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.output.UnifiedDiff;
import io.github.kafkak8s.resources.ClusterResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A chart does not depend on the number of probes that discovery starts with. */
class MoreProbesTest {
    private static final Probes.Start MANY = new Probes.Start(400, 500);

    static List<String> bases() {
        return Thorough.some(TriedBases.names());
    }

    /** The ready-made chart has most places behind switches. Without the proof of each branch, it would lose alerts and values. */
    @Test
    @Tag("thorough")
    void fourteenProbesBehindSwitchesGiveTheReadyMadeChart() throws IOException {
        KafkaCluster cluster = ChartBases.all().get("ready-chart");

        SortedMap<String, String> templates =
                ChartTemplates.of(cluster, OfferedValues.of(cluster), ClusterResources::of, new Probes.Start(55, 14));
        templates.replaceAll((file, text) -> StrictFunctions.in(text, ChartValues.prefix(cluster)));

        SortedMap<String, String> published = new TreeMap<>();
        for (String file : templates.keySet()) {
            published.put(
                    file,
                    Files.readString(Samples.root().resolve("charts/kafka").resolve(file)));
        }
        assertThat(UnifiedDiff.of(published, templates)).isEmpty();
        assertThat(templates.keySet()).containsAll(publishedObjects());
    }

    /** The templates in the folders of components. The frame has no such template. */
    private static List<String> publishedObjects() throws IOException {
        Path chart = Samples.root().resolve("charts/kafka");
        try (Stream<Path> files = Files.walk(chart.resolve("templates"))) {
            return files.map(chart::relativize)
                    .filter(file -> file.getNameCount() == 3)
                    .map(file -> file.toString().replace('\\', '/'))
                    .toList();
        }
    }

    /** {@link ParityTest} also finds a template that fits only its probes, but does not say which probe is missing. */
    @ParameterizedTest
    @Tag("thorough")
    @MethodSource("bases")
    void moreProbesDoNotChangeTheChart(String base) {
        KafkaCluster cluster = ChartBases.all().get(base);

        List<ChartValue> values = OfferedValues.of(cluster);
        var more = ChartTemplates.of(cluster, values, ChartBases.resources(base), MANY);

        assertThat(UnifiedDiff.of(ChartTemplates.of(cluster, values, ChartBases.resources(base)), more))
                .isEmpty();
    }

    /** Only with many settings at random is a claim without a class seen beside one for all claims. */
    @Test
    @Tag("thorough")
    void ordinaryDescriptionsAreExplained() {
        KafkaCluster cluster = KafkaCluster.named("my")
                .coordination(KRaft.dedicated(3)
                        .storage(Storage.claim(Size.gibibytes(10)).storageClass("ssd"))
                        .priorityClass("high"))
                .brokers(Brokers.of(3))
                .metrics(Metrics.javaAgent())
                .annotation("d", "x")
                .label("b", "x");

        assertThat(ChartTemplates.of(cluster, OfferedValues.of(cluster), ClusterResources::of)
                        .get("templates/controller/statefulset.yaml"))
                .contains("include \"kafka-k8s.my.storageClass\" (list . .Values.controller.storage)");
    }
}
