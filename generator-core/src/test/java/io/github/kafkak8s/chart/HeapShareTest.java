package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.layout.Heap;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.unit.Size;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The share of the memory that is heap is the same in the chart, and one that is too small is refused by both. */
class HeapShareTest {
    private static final KafkaCluster TUNED = ChartBases.all().get("tuned");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"960Mi", "961Mi", "1234567k", "8Gi", "30719Mi", "30720Mi", "64Gi", "999Pi"})
    @Tag("thorough")
    void theChartTakesTheSameShare(String memory) throws IOException {
        Brokers brokers = brokers(memory);
        HelmRun.Outcome outcome = render(memory);

        assertThat(Check.problems(TUNED.brokers(brokers))).isEmpty();
        assertThat(outcome.refusal()).isEmpty();
        assertThat(outcome.yaml()).contains("export KAFKA_HEAP_OPTS=\"" + Heap.options(Heap.of(brokers.pods())) + " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"256Mi", "319Mi"})
    @Tag("thorough")
    void aShareThatIsTooSmallIsRefused(String memory) throws IOException {
        long heap = Size.of(memory).toMebibytes() / 5;

        assertThat(Check.problems(TUNED.brokers(brokers(memory))))
                .singleElement()
                .hasToString("brokers.resources.memory: " + memory
                        + " is too little for a broker to start: its log cleaner alone takes 128Mi of the heap"
                        + " (log.cleaner.dedupe.buffer.size). Use at least 960Mi.");
        assertThat(render(memory).refusal())
                .contains("resources.limits.memory: " + memory + " results in a heap of only " + heap
                        + "Mi (20 percent). Raise the limit, so that the heap is at least 64Mi");
    }

    @Test
    @Tag("thorough")
    void aHeapThatDoesNotHoldTheLogCleanerIsRefused() throws IOException {
        ChartFolder chart = ChartFolder.of("dev", folder);

        assertThat(chart.render("dev", "ns", "{heap: 191Mi}").refusal())
                .contains(
                        "heap: 191Mi is too little for a broker to start. The log cleaner alone needs 128Mi (log.cleaner.dedupe.buffer.size). Use at"
                                + " least 192Mi");
        assertThat(chart.render("dev", "ns", "{heap: 192Mi}").refusal()).isEmpty();
    }

    private static Brokers brokers(String memory) {
        Brokers brokers = TUNED.brokers();
        return brokers.resources(brokers.pods().resources().memory(Size.of(memory)));
    }

    private HelmRun.Outcome render(String memory) throws IOException {
        return ChartFolder.of("tuned", folder)
                .render("tuned", "ns", "{resources: {limits: {memory: \"" + memory + "\"}}}");
    }
}
