package io.github.kafkak8s.model.broker;

import java.util.Locale;

/** The values of {@code compression.type}, which determines how records are compressed on disk. */
public enum Compression {
    /** Brokers keep the compression that the producer used. This is Kafka's default. */
    PRODUCER,
    UNCOMPRESSED,
    GZIP,
    SNAPPY,
    LZ4,
    ZSTD;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
