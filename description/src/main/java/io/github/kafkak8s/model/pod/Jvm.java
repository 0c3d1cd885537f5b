package io.github.kafkak8s.model.pod;

import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The heap, garbage collector and other JVM options of the main container.
 *
 * @param heap {@code -Xms} and {@code -Xmx}; empty to use {@code heapPercent}
 * @param heapPercent the heap size as a percentage of the container's memory
 * @param collector the garbage collector; empty to leave the choice to the image's scripts
 * @param options additional JVM options, in this order
 * @param systemProperties {@code -Dkey=value}
 */
public record Jvm(
        Optional<Size> heap,
        int heapPercent,
        Optional<GarbageCollector> collector,
        List<String> options,
        SortedMap<String, String> systemProperties) {
    /** @throws IllegalArgumentException if {@code heapPercent} is not from 1 to 90 */
    public Jvm {
        if (heapPercent < 1 || heapPercent > 90) {
            throw new IllegalArgumentException(
                    "heapPercent: " + heapPercent + " must be from 1 to 50 for Kafka, or from 1 to 90 for ZooKeeper."
                            + " The JVM needs memory outside its heap, and Kafka needs half of the memory for the page cache");
        }
        options = List.copyOf(options);
        systemProperties = Copy.of(systemProperties);
    }

    /** Uses half of the container's memory for the heap, and leaves all other options to the image's scripts. */
    public static Jvm standard() {
        return new Jvm(Optional.empty(), 50, Optional.empty(), List.of(), Collections.emptySortedMap());
    }

    /** Sets a fixed heap size. Pass an empty {@code Optional} to derive the heap size from the container's memory again. */
    public Jvm heap(Optional<Size> heap) {
        return Copy.with(this, Jvm::heap, heap);
    }

    /** Sets the heap size as a percentage of the container's memory. */
    public Jvm heapPercent(int percent) {
        return Copy.with(this, Jvm::heapPercent, percent);
    }

    /** Sets the garbage collector. */
    public Jvm collector(GarbageCollector collector) {
        return Copy.withPresent(this, Jvm::collector, collector);
    }

    /** Adds an option. */
    public Jvm option(String option) {
        return Copy.with(this, Jvm::options, Copy.plus(options, option));
    }

    /** Adds a system property. */
    public Jvm systemProperty(String key, String value) {
        return Copy.with(this, Jvm::systemProperties, Copy.plus("systemProperty", systemProperties, key, value));
    }
}
