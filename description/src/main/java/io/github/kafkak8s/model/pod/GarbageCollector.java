package io.github.kafkak8s.model.pod;

/**
 * A garbage collector of the JVM.
 *
 * @see <a href="https://docs.oracle.com/en/java/javase/21/gctuning/">Java: Garbage Collection Tuning</a>
 */
public enum GarbageCollector {
    /** Combines short pauses with high throughput. This is Kafka's default. */
    G1("-XX:+UseG1GC"),
    /** Has the highest throughput, but its pauses grow with the heap. */
    PARALLEL("-XX:+UseParallelGC"),
    /** Uses the least memory and a single thread, which suits the smallest pods. */
    SERIAL("-XX:+UseSerialGC"),
    /** Keeps pauses below a millisecond, but needs more CPU and memory. */
    Z("-XX:+UseZGC");

    private final String option;

    GarbageCollector(String option) {
        this.option = option;
    }

    /** The JVM option that selects this collector. */
    public String option() {
        return option;
    }
}
