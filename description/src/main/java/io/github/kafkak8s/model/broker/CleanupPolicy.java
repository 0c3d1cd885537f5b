package io.github.kafkak8s.model.broker;

/** The values of {@code log.cleanup.policy}, which determines what happens to a topic's old segments. */
public enum CleanupPolicy {
    /** Old segments are deleted when they exceed the retention limit. This is Kafka's default. */
    DELETE("delete"),
    /** The last record of each key is kept forever, regardless of the retention limit. */
    COMPACT("compact"),
    /** The last record of each key is kept until it exceeds the retention limit. */
    COMPACT_AND_DELETE("compact,delete");

    private final String text;

    CleanupPolicy(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
