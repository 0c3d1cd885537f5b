package io.github.kafkak8s.model.broker;

import io.github.kafkak8s.model.unit.Size;

/**
 * These settings are the defaults for topics that do not override them. They also control whether clients can create
 * and delete topics.
 *
 * @param <S> the type that has these settings
 */
public interface TopicSettings<S extends Settings<S>> extends Settings<S> {
    /**
     * Sets whether Kafka creates a topic automatically when a client uses a topic that does not exist. Writes
     * {@code auto.create.topics.enable}. Kafka's default is {@code true}.
     */
    default S autoCreateTopics(boolean enable) {
        return set("auto.create.topics.enable", Boolean.toString(enable));
    }

    /**
     * Sets whether topics can be deleted. Writes {@code delete.topic.enable}. Kafka's default is {@code true}.
     *
     * <p>Caution: with {@code false}, every attempt to delete a topic fails, including those of tools that clean up
     * after tests.
     */
    default S topicDeletion(boolean enable) {
        return set("delete.topic.enable", Boolean.toString(enable));
    }

    /**
     * Sets the default number of partitions for new topics. Writes {@code num.partitions}. Kafka's default is 1.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    default S numPartitions(int partitions) {
        return set("num.partitions", ValueTexts.whole("numPartitions", partitions, 1));
    }

    /**
     * Sets the default replication factor for new topics. Writes {@code default.replication.factor}. Default: 3, or the
     * number of brokers if there are fewer.
     *
     * @param copies the replication factor, which must not exceed the number of brokers
     * @throws IllegalArgumentException if the number is not between 1 and 32767
     */
    default S defaultReplicationFactor(int copies) {
        return set("default.replication.factor", ValueTexts.copies("defaultReplicationFactor", copies));
    }

    /**
     * Sets the minimum number of in-sync replicas that a write with {@code acks=all} requires. Writes
     * {@code min.insync.replicas}. The default is the default replication factor minus 1, but at least 1.
     *
     * <p>Caution: with Kafka 4.1 or newer, a new KRaft cluster stores this value in its metadata at the first start
     * (eligible leader replicas, KIP-966). After that, changing this option alone has no effect. Also change the value
     * on the running cluster, for example with {@code kafka-configs.sh --alter --entity-type brokers --entity-default
     * --add-config min.insync.replicas=2}.
     *
     * @param copies must be less than the replication factor, so that writes continue while one broker is down. If the
     *     factor is 1, use 1
     * @throws IllegalArgumentException if the number is not between 1 and 32767
     */
    default S minInsyncReplicas(int copies) {
        return set("min.insync.replicas", ValueTexts.copies("minInsyncReplicas", copies));
    }

    /**
     * Sets how records are compressed on disk. Writes {@code compression.type}, which a topic can override. Kafka's
     * default is {@link Compression#PRODUCER}.
     *
     * <p>Caution: with any value other than {@link Compression#PRODUCER}, brokers recompress records that arrive in a
     * different format, which costs CPU.
     */
    default S compression(Compression compression) {
        return set("compression.type", ValueTexts.word("compression", compression));
    }

    /**
     * Sets the size of the largest record batch that brokers accept, after compression. Writes
     * {@code message.max.bytes}, which a topic can override with {@code max.message.bytes}. Kafka's default is 1 MiB
     * plus 12 bytes.
     *
     * <p>Caution: this size must not exceed {@link NetworkSettings#socketRequestMaxBytes}. Producers also have their
     * own limit, {@code max.request.size}.
     *
     * @throws IllegalArgumentException if the size is not between 1 KiB and 2147483647 bytes. Kafka's own records need
     *     at least 1 KiB
     */
    default S messageMaxBytes(Size size) {
        return set("message.max.bytes", ValueTexts.size("messageMaxBytes", size, 1024));
    }

    /**
     * Sets whether a record's timestamp comes from the producer or from the broker. Writes
     * {@code log.message.timestamp.type}, which a topic can override with {@code message.timestamp.type}. Kafka's
     * default is {@link TimestampType#CREATE_TIME}.
     *
     * <p>Caution: retention is based on this timestamp. With the default, records from a producer whose clock is years behind count as
     * expired as soon as they arrive.
     */
    default S messageTimestampType(TimestampType type) {
        return set("log.message.timestamp.type", ValueTexts.word("messageTimestampType", type));
    }
}
