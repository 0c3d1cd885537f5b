package io.github.kafkak8s.model.provisioning;

import io.github.kafkak8s.records.Copy;
import java.time.Duration;
import java.util.Optional;

/**
 * {@code TopicLimits} sets upper limits for all topics in the description. {@code generate} refuses a topic that exceeds a limit.
 *
 * @param partitions the maximum number of partitions per topic
 * @param replicationFactor the maximum replication factor
 * @param retention the maximum {@code retention.ms}
 */
public record TopicLimits(
        Optional<Integer> partitions, Optional<Integer> replicationFactor, Optional<Duration> retention) {
    public TopicLimits {
        partitions.ifPresent(most -> atLeastOne("partitions", most));
        replicationFactor.ifPresent(most -> atLeastOne("replicationFactor", most));
        retention.ifPresent(longest -> atLeastOne("retention in seconds", longest.toSeconds()));
    }

    private static void atLeastOne(String limit, long most) {
        if (most < 1) {
            throw new IllegalArgumentException(
                    "limits." + limit + ": " + most + " is less than 1; leave it out for no limit");
        }
    }

    /** Sets no limits for topics. This is the default. */
    public static TopicLimits none() {
        return new TopicLimits(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Sets the maximum number of partitions per topic. */
    public TopicLimits partitions(int most) {
        return Copy.withPresent(this, TopicLimits::partitions, most);
    }

    /** Sets the maximum replication factor of a topic. */
    public TopicLimits replicationFactor(int most) {
        return Copy.withPresent(this, TopicLimits::replicationFactor, most);
    }

    /** Sets the maximum retention time of a topic. With this limit, every topic must set its own retention. */
    public TopicLimits retention(Duration longest) {
        return Copy.withPresent(this, TopicLimits::retention, longest);
    }
}
