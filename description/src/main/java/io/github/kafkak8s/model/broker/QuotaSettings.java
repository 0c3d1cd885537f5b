package io.github.kafkak8s.model.broker;

import java.time.Duration;
import java.util.regex.Pattern;

/**
 * These settings control how Kafka measures usage for quotas. Kafka measures over a number of samples of equal length.
 *
 * <p>Caution: you cannot set the quotas themselves in {@code server.properties}. Set them on the running cluster, for
 * example with {@code kafka-configs.sh --bootstrap-server orders-bootstrap:9092 --alter --entity-type users
 * --entity-default --add-config producer_byte_rate=10485760,consumer_byte_rate=20971520,request_percentage=50}.
 *
 * <p>For quotas by client id, use {@code --entity-type clients}. To throttle replication, use
 * {@code --entity-type brokers} with {@code leader.replication.throttled.rate} and
 * {@code follower.replication.throttled.rate}.
 *
 * @param <S> the type that has these settings
 */
public interface QuotaSettings<S extends Settings<S>> extends Settings<S> {
    /**
     * Sets the length and number of samples for client quotas. Writes {@code quota.window.size.seconds} and
     * {@code quota.window.num}. Kafka's default is 11 samples of 1 second.
     *
     * @param sample the length of each sample, between 1 and 2147483647 whole seconds
     * @param samples the number of samples, at least 1
     * @throws IllegalArgumentException if an argument is outside these limits
     */
    default S quotaWindow(Duration sample, int samples) {
        return window("quotaWindow", "quota.window", sample, samples);
    }

    /**
     * Sets the length and number of samples for replication quotas. Writes
     * {@code replication.quota.window.size.seconds} and {@code replication.quota.window.num}. Kafka's default is 11
     * samples of 1 second.
     *
     * @param sample the length of each sample, between 1 and 2147483647 whole seconds
     * @param samples the number of samples, at least 1
     * @throws IllegalArgumentException if an argument is outside these limits
     */
    default S replicationQuotaWindow(Duration sample, int samples) {
        return window("replicationQuotaWindow", "replication.quota.window", sample, samples);
    }

    /**
     * Sets the length and number of samples for the quota on moving replicas between a broker's log directories. Writes
     * {@code alter.log.dirs.replication.quota.window.size.seconds} and
     * {@code alter.log.dirs.replication.quota.window.num}. Kafka's default is 11 samples of 1 second.
     *
     * @param sample the length of each sample, between 1 and 2147483647 whole seconds
     * @param samples the number of samples, at least 1
     * @throws IllegalArgumentException if an argument is outside these limits
     */
    default S alterLogDirsReplicationQuotaWindow(Duration sample, int samples) {
        return window("alterLogDirsReplicationQuotaWindow", "alter.log.dirs.replication.quota.window", sample, samples);
    }

    /**
     * Sets the length and number of samples for the quotas on creating and deleting topics and partitions. Writes
     * {@code controller.quota.window.size.seconds} and {@code controller.quota.window.num}. Kafka's default is 11
     * samples of 1 second.
     *
     * @param sample the length of each sample, between 1 and 2147483647 whole seconds
     * @param samples the number of samples, at least 1
     * @throws IllegalArgumentException if an argument is outside these limits
     */
    default S controllerQuotaWindow(Duration sample, int samples) {
        return window("controllerQuotaWindow", "controller.quota.window", sample, samples);
    }

    /**
     * Sets the class that computes client quotas. The class must be on the brokers' class path. Writes
     * {@code client.quota.callback.class}.
     *
     * @param className the name of a class that implements {@code org.apache.kafka.server.quota.ClientQuotaCallback}
     * @throws IllegalArgumentException if the text is not a valid class name
     */
    default S clientQuotaCallback(String className) {
        String part = "[A-Za-z_$][A-Za-z0-9_$]*";
        boolean valid =
                Pattern.matches(part + "(\\." + part + ")*", ValueTexts.notNull("clientQuotaCallback", className));
        return set(
                "client.quota.callback.class",
                valid
                        ? className
                        : ValueTexts.refused(
                                "clientQuotaCallback",
                                "\"" + className + "\"",
                                "not a valid class name; write the name with its package, e.g. \"com.example.Quotas\""));
    }

    private S window(String method, String prefix, Duration sample, int samples) {
        String size = prefix + ".size.seconds";
        return set(size, ValueTexts.intTime(method, size, sample, 1))
                .set(prefix + ".num", ValueTexts.whole(method, samples, 1));
    }
}
