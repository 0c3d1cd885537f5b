package io.github.kafkak8s.model.broker;

import io.github.kafkak8s.records.Spelling;

/** The values of {@code log.message.timestamp.type}, which determines the timestamp of a record. */
public enum TimestampType {
    /** A record keeps the timestamp that the producer set. This is Kafka's default. */
    CREATE_TIME,
    /** A record gets the time at which the broker appends it to the log. */
    LOG_APPEND_TIME;

    @Override
    public String toString() {
        return Spelling.camelCase(this);
    }
}
