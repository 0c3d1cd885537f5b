package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.switches.OfferedValues;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.output.UnifiedDiff;
import io.github.kafkak8s.resources.ClusterResources;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The probes that a user waits for are enough: more of them do not change the chart. */
class MoreProbesTest {
    private static final int COMBINATIONS = 400;
    /** Half as many as with a second attempt. */
    private static final int MOST_RENDERINGS = 200;

    private static final int MOST_WITH_SWITCHES = 400;

    static List<String> bases() {
        return Thorough.some(TriedBases.names());
    }

    /** The ready-made chart has most places behind switches. */
    static List<String> basesAndReadyChart() {
        return Stream.concat(bases().stream(), Stream.of("ready-chart"))
                .distinct()
                .toList();
    }

    /** {@link ParityTest} also finds a template that fits only its probes, but does not say which probe is missing. */
    @ParameterizedTest
    @Tag("thorough")
    @MethodSource("bases")
    void moreProbesDoNotChangeTheChart(String base) {
        KafkaCluster cluster = ChartBases.all().get(base);

        List<ChartValue> values = OfferedValues.of(cluster);
        var more = ChartTemplates.of(cluster, documents(base), ChartValues.lenses(cluster, values), COMBINATIONS);

        assertThat(UnifiedDiff.of(ChartTemplates.of(cluster, values, ChartBases.resources(base)), more))
                .isEmpty();
    }

    /** If a new value fails here, discovery began again with more probes: give the value others, or see ChartTemplates.NEEDED. */
    @ParameterizedTest
    @MethodSource("basesAndReadyChart")
    void fewProbesExplainEveryDescription(String base) {
        KafkaCluster cluster = ChartBases.all().get(base);
        Set<KafkaCluster> rendered = new HashSet<>();

        ChartTemplates.of(cluster, OfferedValues.of(cluster), model -> {
            rendered.add(model);
            return ChartBases.resources(base).apply(model);
        });

        assertThat(rendered).hasSizeLessThan(cluster.chartSwitches().isEmpty() ? MOST_RENDERINGS : MOST_WITH_SWITCHES);
    }

    private static ChartDocuments documents(String base) {
        return new ChartDocuments(ChartBases.all().get(base), ChartBases.resources(base));
    }

    /** Only with many settings at random is a claim without a class seen beside one for all claims. */
    @Test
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
