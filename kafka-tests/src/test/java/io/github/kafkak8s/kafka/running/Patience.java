package io.github.kafkak8s.kafka.running;

import java.time.Duration;

/** How long a test waits for Kafka. */
enum Patience {
    /** For an event that the test expects. A busy machine stays far below this limit, so only a hang reaches it. */
    EXPECTED(Duration.ofMinutes(10)),
    /** For an event that the test expects not to happen. The test always waits this long. */
    NOT_EXPECTED(Duration.ofSeconds(15));

    private final Duration duration;

    Patience(Duration duration) {
        this.duration = duration;
    }

    Duration duration() {
        return duration;
    }

    /** The value for one of Kafka's settings that end in {@code .ms}. */
    String millis() {
        return Long.toString(duration.toMillis());
    }

    /** The value of {@link System#nanoTime} at which a wait that starts now ends. */
    long deadline() {
        return System.nanoTime() + duration.toNanos();
    }
}
