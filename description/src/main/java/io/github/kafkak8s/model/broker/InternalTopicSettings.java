package io.github.kafkak8s.model.broker;

import java.time.Duration;

/**
 * Kafka stores the offsets of consumer groups, the state of transactions and the state of share groups in internal
 * topics.
 *
 * <p>Caution: Kafka creates each internal topic on first use. After that, changing the settings for its partitions or
 * replicas has no effect on the topic.
 *
 * @param <S> the type that has these settings
 */
public interface InternalTopicSettings<S extends Settings<S>> extends Settings<S> {
    /**
     * Sets the replication factor of the topic that stores consumer offsets. Writes
     * {@code offsets.topic.replication.factor}. Default: 3, or the number of brokers if there are fewer.
     *
     * @param copies the replication factor, which must not exceed the number of brokers
     * @throws IllegalArgumentException if the number is not between 1 and 32767
     */
    default S offsetsTopicReplicationFactor(int copies) {
        return set("offsets.topic.replication.factor", ValueTexts.copies("offsetsTopicReplicationFactor", copies));
    }

    /**
     * Sets the number of partitions of the topic that stores consumer offsets. Writes
     * {@code offsets.topic.num.partitions}. Kafka's default is 50.
     *
     * <p>Caution: never change this setting in a running cluster. Kafka would look for each group's offsets in the
     * wrong partition.
     *
     * @throws IllegalArgumentException if the number is not between 1 and 10000, the most partitions that Kafka creates
     *     at once
     */
    default S offsetsTopicNumPartitions(int partitions) {
        return set(
                "offsets.topic.num.partitions", ValueTexts.whole("offsetsTopicNumPartitions", partitions, 1, 10_000));
    }

    /**
     * Sets how long Kafka keeps a group's offsets after its last consumer has left. Writes
     * {@code offsets.retention.minutes}. Kafka's default is 7 days.
     *
     * <p>Caution: a group that is inactive for longer loses its position. Its consumers then start according to
     * {@code auto.offset.reset}.
     *
     * @throws IllegalArgumentException unless the duration is between 1 minute and 100 years, in whole minutes
     */
    default S offsetsRetention(Duration retention) {
        String key = "offsets.retention.minutes";
        return set(key, ValueTexts.intTime("offsetsRetention", key, retention, 1));
    }

    /**
     * Sets the replication factor of the topic that stores the state of transactions. Writes
     * {@code transaction.state.log.replication.factor}. Default: 3, or the number of brokers if there are fewer.
     *
     * @param copies the replication factor, which must not exceed the number of brokers
     * @throws IllegalArgumentException if the number is not between 1 and 32767
     */
    default S transactionStateLogReplicationFactor(int copies) {
        return set(
                "transaction.state.log.replication.factor",
                ValueTexts.copies("transactionStateLogReplicationFactor", copies));
    }

    /**
     * Sets the minimum number of in-sync replicas for the topic that stores the state of transactions. Writes
     * {@code transaction.state.log.min.isr}. The default is the topic's replication factor minus 1, but at least 1.
     *
     * @param copies must be less than the replication factor, so that writes continue while one broker is down. If the
     *     factor is 1, use 1
     * @throws IllegalArgumentException if the number is not between 1 and 32767
     */
    default S transactionStateLogMinIsr(int copies) {
        return set("transaction.state.log.min.isr", ValueTexts.copies("transactionStateLogMinIsr", copies));
    }

    /**
     * Sets the number of partitions of the topic that stores the state of transactions. Writes
     * {@code transaction.state.log.num.partitions}. Kafka's default is 50.
     *
     * <p>Caution: never change this setting in a running cluster. Kafka would look for each transaction in the wrong
     * partition.
     *
     * @throws IllegalArgumentException if the number is not between 1 and 10000, the most partitions that Kafka creates
     *     at once
     */
    default S transactionStateLogNumPartitions(int partitions) {
        return set(
                "transaction.state.log.num.partitions",
                ValueTexts.whole("transactionStateLogNumPartitions", partitions, 1, 10_000));
    }

    /**
     * Sets the longest transaction timeout that a producer may request. Writes {@code transaction.max.timeout.ms}.
     * Kafka's default is 15 minutes.
     *
     * <p>Caution: if a producer crashes during a transaction, consumers with {@code read_committed} can be blocked for
     * this long.
     *
     * @throws IllegalArgumentException unless the duration is between 1 second and 2147483647 ms (about 24 days), in
     *     whole milliseconds
     */
    default S transactionMaxTimeout(Duration timeout) {
        String key = "transaction.max.timeout.ms";
        return set(key, ValueTexts.intTime("transactionMaxTimeout", key, timeout, 1000));
    }

    /**
     * Sets the replication factor of the topic that stores the state of share groups. Requires Kafka 4.0 or newer.
     * Writes {@code share.coordinator.state.topic.replication.factor}. Default: 3, or the number of brokers if there
     * are fewer.
     *
     * @param copies the replication factor, which must not exceed the number of brokers
     * @throws IllegalArgumentException if the number is not between 1 and 32767
     */
    default S shareCoordinatorStateTopicReplicationFactor(int copies) {
        return set(
                "share.coordinator.state.topic.replication.factor",
                ValueTexts.copies("shareCoordinatorStateTopicReplicationFactor", copies));
    }

    /**
     * Sets the minimum number of in-sync replicas for the topic that stores the state of share groups. Requires Kafka
     * 4.0 or newer. Writes {@code share.coordinator.state.topic.min.isr}. The default is the topic's replication factor
     * minus 1, but at least 1.
     *
     * @param copies must be less than the replication factor, so that writes continue while one broker is down. If the
     *     factor is 1, use 1
     * @throws IllegalArgumentException if the number is not between 1 and 32767
     */
    default S shareCoordinatorStateTopicMinIsr(int copies) {
        return set(
                "share.coordinator.state.topic.min.isr", ValueTexts.copies("shareCoordinatorStateTopicMinIsr", copies));
    }
}
