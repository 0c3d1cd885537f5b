package io.github.kafkak8s.check.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.layout.Heap;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker starts with every accepted size. Kafka 4.3.1 starts with a heap of 192 MiB, and runs out of memory with 160 MiB. */
class HeapRulesTest {
    private static final Size LEAST = Size.mebibytes(192);
    private static final Size BESIDE = Size.mebibytes(224);
    private static final Pattern ADVICE = Pattern.compile("Use at (?:least|most) (\\w+)");

    @ParameterizedTest
    @ValueSource(ints = {1, 128, 256, 383, 384, 447, 448, 500, 511, 512, 600, 1024, 4096})
    void whoFollowsTheAdviceGetsABrokerThatStarts(int memory) {
        Brokers brokers = Brokers.of(3).resources(Resources.of(Cpu.cores(1), Size.mebibytes(memory)));

        for (int percent : List.of(1, 10, 25, 40, 50)) {
            starts(brokers.heapPercent(percent));
        }
        for (int heap : List.of(1, 64, 160, 192, 200, 256, 512, 1024, 8192)) {
            starts(brokers.heap(Size.mebibytes(heap)));
        }
    }

    /** Follows the advice of each message once: first for the memory, then for the heap. */
    private static void starts(Brokers described) {
        Brokers brokers = described;
        for (int step = 0; step < 2; step++) {
            for (Problem problem : Check.problems(KafkaCluster.named("a").brokers(brokers))) {
                Matcher advice = ADVICE.matcher(problem.message());
                assertThat(advice.find()).as("%s", problem).isTrue();
                Size size = Size.of(advice.group(1));
                brokers = problem.path().equals("brokers.heap")
                        ? brokers.heap(size)
                        : brokers.resources(Resources.of(Cpu.cores(1), size));
            }
        }
        Size memory = brokers.pods().resources().memory();
        Size heap = Heap.of(brokers.pods());

        assertThat(Check.problems(KafkaCluster.named("a").brokers(brokers)))
                .as("%s", described.pods())
                .isEmpty();
        assertThat(heap).isGreaterThanOrEqualTo(LEAST).isLessThanOrEqualTo(memory.half());
        assertThat(memory.bytes() - heap.bytes()).isGreaterThanOrEqualTo(BESIDE.bytes());
    }
}
