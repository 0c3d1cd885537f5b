package io.github.kafkak8s.model.broker;

import io.github.kafkak8s.model.unit.Size;
import java.time.Duration;

/**
 * These settings control how long Kafka keeps records. Kafka stores each partition in files called segments, and always
 * deletes or compacts whole segments.
 *
 * @param <S> the type that has these settings
 */
public interface LogSettings<S extends Settings<S>> extends Settings<S> {
    /**
     * Sets how long Kafka keeps records. Writes {@code log.retention.ms}, which a topic can override with
     * {@code retention.ms}. Kafka's default is 7 days.
     *
     * <p>Caution: Kafka deletes a segment only when its newest record has expired. In a partition with little traffic, older records can
     * therefore stay longer. {@link #logRoll} limits how long Kafka writes to one segment.
     *
     * @throws IllegalArgumentException unless the duration is between 1 ms and 100 years, in whole milliseconds
     */
    default S logRetention(Duration retention) {
        String key = "log.retention.ms";
        if (ValueTexts.notNull("logRetention", retention).compareTo(Duration.ofMillis(1)) < 0
                || retention.compareTo(Duration.ofDays(36_500)) > 0) {
            return set(
                    key,
                    ValueTexts.refused(
                            "logRetention",
                            retention,
                            "not between 1 millisecond and 100 years; to keep records forever, use set(\"" + key
                                    + "\", \"-1\")"));
        }
        return set(key, ValueTexts.time("logRetention", key, retention, 1));
    }

    /**
     * Sets how much data each <em>partition</em> keeps. Writes {@code log.retention.bytes}, which a topic can override
     * with {@code retention.bytes}. Kafka's default is no limit.
     *
     * <p>Caution: a partition can exceed this size by up to one segment. The time limit of
     * {@link #logRetention(Duration)} also applies, and Kafka deletes records as soon as either limit is reached.
     *
     * @throws IllegalArgumentException if the size is less than 1000000 bytes, which usually means that the unit is
     *     missing
     */
    default S logRetention(Size perPartition) {
        return set("log.retention.bytes", ValueTexts.longSize("logRetention", perPartition, 1_000_000));
    }

    /**
     * Sets how often Kafka checks for segments to delete. Writes {@code log.retention.check.interval.ms}. Kafka's
     * default is 5 minutes.
     *
     * @throws IllegalArgumentException unless the duration is between 1 ms and 100 years, in whole milliseconds
     */
    default S logRetentionCheckInterval(Duration interval) {
        String key = "log.retention.check.interval.ms";
        return set(key, ValueTexts.time("logRetentionCheckInterval", key, interval, 1));
    }

    /**
     * Sets the size of a segment. Writes {@code log.segment.bytes}, which a topic can override with
     * {@code segment.bytes}. Kafka's default is 1 GiB.
     *
     * <p>Caution: each segment uses two memory maps and up to three open files. With small segments and many
     * partitions, a broker can reach the node's limits.
     *
     * @param size must be at least 1 MiB for Kafka 4.0 or newer
     * @throws IllegalArgumentException if the size is not between 14 and 2147483647 bytes
     */
    default S logSegmentBytes(Size size) {
        return set("log.segment.bytes", ValueTexts.size("logSegmentBytes", size, 14));
    }

    /**
     * Sets the time after which Kafka closes a segment, even if it is not full. Writes {@code log.roll.ms}, which a
     * topic can override with {@code segment.ms}. Kafka's default is 7 days.
     *
     * @throws IllegalArgumentException unless the duration is between 1 second and 100 years, in whole milliseconds
     */
    default S logRoll(Duration time) {
        String key = "log.roll.ms";
        return set(key, ValueTexts.time("logRoll", key, time, 1000));
    }

    /**
     * Sets the maximum random time that Kafka subtracts from {@link #logRoll}, so that partitions do not all close
     * their segments at once. Writes {@code log.roll.jitter.ms}, which a topic can override with
     * {@code segment.jitter.ms}. Kafka's default is 0.
     *
     * @throws IllegalArgumentException unless the duration is between 0 and 100 years, in whole milliseconds
     */
    default S logRollJitter(Duration most) {
        String key = "log.roll.jitter.ms";
        return set(key, ValueTexts.time("logRollJitter", key, most, 0));
    }

    /**
     * Sets how long the files of a deleted segment stay on disk. Writes {@code log.segment.delete.delay.ms}, which a
     * topic can override with {@code file.delete.delay.ms}. Kafka's default is 1 minute.
     *
     * @throws IllegalArgumentException unless the duration is between 0 and 100 years, in whole milliseconds
     */
    default S logSegmentDeleteDelay(Duration delay) {
        String key = "log.segment.delete.delay.ms";
        return set(key, ValueTexts.time("logSegmentDeleteDelay", key, delay, 0));
    }

    /**
     * Sets whether old segments are deleted, compacted or both. Writes {@code log.cleanup.policy}, which a topic can
     * override with {@code cleanup.policy}. Kafka's default is {@link CleanupPolicy#DELETE}.
     *
     * <p>Caution: with compaction, brokers reject records without a key. Set a different {@code cleanup.policy} on
     * topics that have such records.
     */
    default S logCleanupPolicy(CleanupPolicy policy) {
        return set("log.cleanup.policy", ValueTexts.word("logCleanupPolicy", policy));
    }

    /**
     * Sets how long a record may stay in memory before Kafka flushes it to disk. Writes {@code log.flush.interval.ms},
     * which a topic can override with {@code flush.ms}. By default, Kafka leaves flushing to the operating system.
     *
     * <p>The option also sets {@code log.flush.scheduler.interval.ms} to the same value, because Kafka otherwise never
     * checks for overdue records. A record can therefore stay in memory for up to twice the interval.
     *
     * <p>Caution: flushing greatly reduces throughput. Kafka normally relies on replication to keep records safe.
     *
     * @throws IllegalArgumentException unless the duration is between 1 ms and 100 years, in whole milliseconds
     */
    default S logFlushInterval(Duration interval) {
        String key = "log.flush.interval.ms";
        String milliseconds = ValueTexts.time("logFlushInterval", key, interval, 1);
        return set(key, milliseconds).set("log.flush.scheduler.interval.ms", milliseconds);
    }

    /**
     * Sets how many records a partition may hold in memory before Kafka flushes them to disk. Writes
     * {@code log.flush.interval.messages}, which a topic can override with {@code flush.messages}. By default, Kafka
     * leaves flushing to the operating system.
     *
     * <p>Caution: flushing greatly reduces throughput. See {@link #logFlushInterval}.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    default S logFlushIntervalMessages(long records) {
        return set("log.flush.interval.messages", ValueTexts.whole("logFlushIntervalMessages", records, 1));
    }
}
