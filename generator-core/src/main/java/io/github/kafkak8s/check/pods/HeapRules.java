package io.github.kafkak8s.check.pods;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.layout.Heap;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.PodSettings;
import io.github.kafkak8s.model.unit.Size;
import java.math.BigDecimal;
import java.util.Map;
import java.util.stream.Stream;

/** Checks heap and memory. The values that messages advise pass these rules, too. */
public final class HeapRules {
    /** Of a server without the log cleaner, in mebibytes like all that follows. */
    private static final long LEAST_HEAP = 64;

    private static final long LEAST_MEMORY = 256;

    private HeapRules() {}

    /** For the JVM itself, and for Kafka's tools, which take 80Mi: the probe runs one beside a server that starts. */
    public static long besideHeap(PodSet podSet) {
        return podSet.kind() == PodSet.Kind.BROKER ? 224 : 192;
    }

    /** The heap without which a server of this pod set does not start. */
    private static Size least(PodSet podSet) {
        return Size.mebibytes(LEAST_HEAP + cleaner(podSet));
    }

    /** Whether heap and memory fit together. */
    static boolean check(Problems problems, PodSet podSet) {
        PodSettings pods = podSet.group().pods();
        Size memory = pods.resources().memory();
        Size heap = Heap.of(pods);
        Size least = least(podSet);
        long cleaner = cleaner(podSet);
        String server = cleaner == 0
                ? " is too little for a Java server to start"
                : " is too little for a broker to start: its log cleaner alone takes " + cleaner
                        + "Mi of the heap (log.cleaner.dedupe.buffer.size)";
        if (memory.toMebibytes() < room(podSet, least)) {
            problems.add(
                    ".resources.memory",
                    memory + server + ". Use at least " + Size.mebibytes(leastMemory(podSet, least)) + ".");
        } else if (heap.compareTo(least) < 0) {
            problems.add(".heap", heap + server + ". Use at least " + least + ".");
        } else {
            return fits(problems, podSet, heap, memory);
        }
        return false;
    }

    private static boolean fits(Problems problems, PodSet podSet, Size heap, Size memory) {
        long beside = memory.toMebibytes() - heap.toMebibytes();
        Size most = podSet.isKafka()
                ? Size.mebibytes(Math.min(memory.half().toMebibytes(), memory.toMebibytes() - besideHeap(podSet)))
                : memory.half();
        if (heap.compareTo(memory) >= 0) {
            problems.add(
                    ".heap",
                    heap + " does not fit into the memory of " + memory
                            + ": the container would be killed. Use at most " + most + ".");
        } else if (podSet.isKafka()
                && podSet.group().pods().jvm().heap().isPresent()
                && heap.toMebibytes() > memory.half().toMebibytes()) {
            problems.add(
                    ".heap",
                    heap + " is more than half of the memory of " + memory
                            + ", which leaves too little for the page cache. Use at most " + most + ".");
        } else if (podSet.isKafka() && beside < besideHeap(podSet)) {
            problems.add(
                    ".resources.memory",
                    memory + " leaves " + beside + "Mi outside the heap of " + heap
                            + ", which is too little for the JVM and the tools that probes run. Use at least "
                            + Size.mebibytes(leastMemory(podSet, heap)) + ".");
        } else {
            return true;
        }
        return false;
    }

    /** The least memory beside which a server has this heap. */
    private static long room(PodSet podSet, Size heap) {
        long mebibytes = heap.toMebibytes();
        return podSet.isKafka() ? Math.max(2 * mebibytes, mebibytes + besideHeap(podSet)) : LEAST_MEMORY;
    }

    /** The same where more memory may also be more heap, a share of it. */
    private static long leastMemory(PodSet podSet, Size heap) {
        int percent = podSet.group().pods().jvm().heapPercent();
        return podSet.group().pods().jvm().heap().isPresent()
                ? room(podSet, heap)
                : Math.max(
                        up(heap.toMebibytes() * 100, percent),
                        podSet.isKafka() ? up(besideHeap(podSet) * 100, 100 - percent) : LEAST_MEMORY);
    }

    private static long up(long number, long divisor) {
        return (number + divisor - 1) / divisor;
    }

    /** The log cleaner takes its whole buffers out of the heap when a broker starts. */
    private static long cleaner(PodSet podSet) {
        Map<String, String> settings = EffectiveConfig.settings(podSet);
        if (podSet.kind() != PodSet.Kind.BROKER || "false".equals(settings.get("log.cleaner.enable"))) {
            return 0;
        }
        return Stream.of(BrokerKeys.CLEANER_BUFFER, BrokerKeys.CLEANER_IO_BUFFER)
                .flatMap(key -> BrokerKeys.of(podSet.cluster().version()).number(settings, key).stream())
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .divideToIntegralValue(BigDecimal.valueOf(Size.mebibytes(1).bytes()))
                .max(BigDecimal.ZERO)
                .min(BigDecimal.valueOf(Integer.MAX_VALUE))
                .longValue();
    }
}
