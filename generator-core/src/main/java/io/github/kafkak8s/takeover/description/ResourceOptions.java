package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.PodGroup;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.java.JavaExpression;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * CPU, memory and heap.
 *
 * @param resources with requests and limits, as of a container
 * @param path where the group is described, as messages of rules have it
 */
public record ResourceOptions(Field resources, String path, Choices choices) {
    private static final Pattern HEAP = Pattern.compile("-Xmx([0-9]{1,9})([kKmMgG]?)");

    private static final Pattern SHARE = Pattern.compile("-XX:MaxRAMPercentage=([0-9]{1,2})(?![0-9])");
    /** Mebibytes that a pod needs for more than records. */
    private static final long BESIDE_HEAP = 256;

    /**
     * The group with them.
     *
     * @param options the field that sets the heap
     * @param jvm its value, as options of the JVM
     */
    public <G extends PodGroup<G>> JavaExpression<G> of(JavaExpression<G> pods, Field options, String jvm) {
        Field memory = resources.at("limits", "memory").isPresent()
                ? resources.at("limits", "memory")
                : resources.at("requests", "memory");
        resources.otherwise(Outcome.OURS, "the memory request is also the limit, and CPU has no limit");
        Resources ours = pods.value().pods().resources();
        Size room = choices.take(memory, path + ".resources.memory", Size::of).orElse(ours.memory());
        Optional<Size> heap = heap(memory, options, jvm);
        if (heap.isPresent()) {
            Size least = Size.mebibytes(
                    Math.max(2 * heap.get().toMebibytes(), heap.get().toMebibytes() + BESIDE_HEAP));
            if (room.compareTo(least) < 0) {
                memory.became(Outcome.OURS, "raised to at least twice the heap size, which is unchanged");
                room = least;
            }
        }
        Cpu cpu = choices.take(resources.at("requests", "cpu"), path + ".resources.cpu", Cpu::of)
                .orElse(ours.cpu());
        return pods.with(PodGroup::resources, JavaExpression.of(Resources::of, cpu, room))
                .callIfPresent(PodGroup::heap, heap);
    }

    /** What the JVM has now: of a share, that of the limit; without a limit, it depends on the node, and ours is as good. */
    private Optional<Size> heap(Field memory, Field options, String text) {
        Matcher size = HEAP.matcher(text);
        if (size.find()) {
            return choices.take(options, path + ".heap", size.group(1) + unit(size.group(2)), Size::of);
        }
        Matcher share = SHARE.matcher(text);
        return share.find() && resources.at("limits", "memory").isPresent()
                ? choices.take(
                        options,
                        path + ".heap",
                        memory.text(),
                        limit -> Size.mebibytes(Size.of(limit).toMebibytes() * Integer.parseInt(share.group(1)) / 100))
                : Optional.empty();
    }

    private static String unit(String ofJvm) {
        return ofJvm.isEmpty() ? "" : ofJvm.toUpperCase(Locale.ROOT).charAt(0) + "i";
    }
}
