package io.github.kafkak8s.model.broker;

import io.github.kafkak8s.model.unit.Size;
import java.time.Duration;

/**
 * Compaction removes all but the last record of each key. It applies to topics with {@link CleanupPolicy#COMPACT},
 * including the topic that stores consumer offsets.
 *
 * @param <S> the type that has these settings
 */
public interface LogCleanerSettings<S extends Settings<S>> extends Settings<S> {
    /**
     * Sets the number of compaction threads. Writes {@code log.cleaner.threads}. Kafka's default is 1.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    default S logCleanerThreads(int threads) {
        return set("log.cleaner.threads", ValueTexts.whole("logCleanerThreads", threads, 1));
    }

    /**
     * Sets the total memory that the compaction threads use to find duplicate keys. Writes
     * {@code log.cleaner.dedupe.buffer.size}. Kafka's default is 128 MiB.
     *
     * <p>Caution: the buffer is part of the heap. A broker starts only if the buffer has more than 1 MiB per thread.
     * Each thread uses at most 2 GiB.
     *
     * @throws IllegalArgumentException if the size is 1 MiB or less
     */
    default S logCleanerDedupeBuffer(Size size) {
        String method = "logCleanerDedupeBuffer";
        boolean enough =
                ValueTexts.notNull(method, size).bytes() > Size.mebibytes(1).bytes();
        return set(
                "log.cleaner.dedupe.buffer.size",
                enough
                        ? ValueTexts.longSize(method, size, 1)
                        : ValueTexts.refused(method, size, "too small; each cleaner thread needs more than 1Mi"));
    }

    /**
     * Sets how long Kafka keeps a tombstone, the record that marks a key as deleted. Writes
     * {@code log.cleaner.delete.retention.ms}, which a topic can override with {@code delete.retention.ms}. Kafka's
     * default is 1 day.
     *
     * <p>Caution: a consumer that takes longer than this to read the whole topic may miss deletions.
     *
     * @throws IllegalArgumentException unless the duration is between 0 and 100 years, in whole milliseconds
     */
    default S logCleanerDeleteRetention(Duration retention) {
        String key = "log.cleaner.delete.retention.ms";
        return set(key, ValueTexts.time("logCleanerDeleteRetention", key, retention, 0));
    }

    /**
     * Sets the fraction of a partition that must be new data before Kafka compacts the partition again. Writes
     * {@code log.cleaner.min.cleanable.ratio}, which a topic can override with {@code min.cleanable.dirty.ratio}.
     * Kafka's default is 0.5.
     *
     * @throws IllegalArgumentException if the ratio is not between 0 and 1
     */
    default S logCleanerMinCleanableRatio(double ratio) {
        return set(
                "log.cleaner.min.cleanable.ratio",
                ratio >= 0 && ratio <= 1
                        ? Double.toString(ratio)
                        : ValueTexts.refused("logCleanerMinCleanableRatio", ratio, "not between 0 and 1"));
    }

    /**
     * Sets the minimum age that a record must reach before it can be compacted. Writes
     * {@code log.cleaner.min.compaction.lag.ms}, which a topic can override with {@code min.compaction.lag.ms}. Kafka's
     * default is 0.
     *
     * @throws IllegalArgumentException unless the duration is between 0 and 100 years, in whole milliseconds
     */
    default S logCleanerMinCompactionLag(Duration lag) {
        String key = "log.cleaner.min.compaction.lag.ms";
        return set(key, ValueTexts.time("logCleanerMinCompactionLag", key, lag, 0));
    }

    /**
     * Sets the maximum time until a record becomes eligible for compaction. Writes
     * {@code log.cleaner.max.compaction.lag.ms}, which a topic can override with {@code max.compaction.lag.ms}. Kafka's
     * default is no limit.
     *
     * @throws IllegalArgumentException unless the duration is between 1 ms and 100 years, in whole milliseconds
     */
    default S logCleanerMaxCompactionLag(Duration lag) {
        String key = "log.cleaner.max.compaction.lag.ms";
        return set(key, ValueTexts.time("logCleanerMaxCompactionLag", key, lag, 1));
    }
}
