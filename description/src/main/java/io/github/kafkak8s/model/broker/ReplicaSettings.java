package io.github.kafkak8s.model.broker;

import io.github.kafkak8s.model.unit.Size;
import java.math.BigDecimal;
import java.time.Duration;

/**
 * These settings control which replica leads a partition, and how followers replicate from the leader.
 *
 * @param <S> the type that has these settings
 */
public interface ReplicaSettings<S extends Settings<S>> extends Settings<S> {
    /**
     * Sets whether an out-of-sync replica may become the leader when no in-sync replica is available. Writes
     * {@code unclean.leader.election.enable}, which a topic can override. Kafka's default is {@code false}.
     *
     * <p>Caution: with {@code true}, such an election loses acknowledged records. With {@code false}, the partition
     * stays offline until an in-sync replica is available again.
     */
    default S uncleanLeaderElection(boolean enable) {
        return set("unclean.leader.election.enable", Boolean.toString(enable));
    }

    /**
     * Sets whether Kafka automatically moves leadership back to each partition's preferred leader. Writes
     * {@code auto.leader.rebalance.enable}. Kafka's default is {@code true}.
     *
     * <p>Caution: with {@code false}, a restarted broker leads no partitions until you run
     * {@code kafka-leader-election.sh}.
     */
    default S autoLeaderRebalance(boolean enable) {
        return set("auto.leader.rebalance.enable", Boolean.toString(enable));
    }

    /**
     * Sets when Kafka rebalances leaders. Each broker is the preferred leader of some partitions. If other brokers lead more than this
     * fraction of those partitions, Kafka moves leadership back. For example, {@code 0.1} means 10%. Writes {@code
     * leader.imbalance.per.broker.percentage} as a percentage. Kafka's default is 10%.
     *
     * <p>Caution: this setting applies only to Kafka 3.9 with ZooKeeper. KRaft moves the leadership of every partition
     * back, so {@code generate} refuses the setting with KRaft.
     *
     * @throws IllegalArgumentException unless the ratio is between 0 and 1, in steps of 0.01
     */
    default S leaderImbalanceRatio(double ratio) {
        String key = "leader.imbalance.per.broker.percentage";
        if (!(ratio >= 0 && ratio <= 1)) {
            return set(
                    key,
                    ValueTexts.refused(
                            "leaderImbalanceRatio", ratio, "not between 0 and 1; for 10 percent, write 0.1"));
        }
        BigDecimal percent = BigDecimal.valueOf(ratio).movePointRight(2);
        return set(
                key,
                percent.stripTrailingZeros().scale() > 0
                        ? ValueTexts.refused(
                                "leaderImbalanceRatio",
                                ratio,
                                "not a multiple of 0.01; " + key + " is a whole percentage")
                        : Integer.toString(percent.intValue()));
    }

    /**
     * Sets how often Kafka checks whether to move leadership back to the preferred leaders. Writes
     * {@code leader.imbalance.check.interval.seconds}. Kafka's default is 5 minutes.
     *
     * @throws IllegalArgumentException unless the duration is between 1 second and 100 years, in whole seconds
     */
    default S leaderImbalanceCheckInterval(Duration interval) {
        String key = "leader.imbalance.check.interval.seconds";
        return set(key, ValueTexts.time("leaderImbalanceCheckInterval", key, interval, 1));
    }

    /**
     * Lets consumers read from a replica in their own zone, which reduces traffic between zones. Sets
     * {@code replica.selector.class} to Kafka's {@code RackAwareReplicaSelector}.
     *
     * <p>Caution: this option works only if the brokers set {@code broker.rack} and the consumers set
     * {@code client.rack}.
     */
    default S fetchFromClosestReplica() {
        return set("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector");
    }

    /**
     * Limits how much data a follower fetches per partition in one request. A batch that exceeds the limit is still
     * sent. Writes {@code replica.fetch.max.bytes}. Kafka's default is 1 MiB.
     *
     * @throws IllegalArgumentException if the size exceeds 2147483647 bytes
     */
    default S replicaFetchMaxBytes(Size size) {
        return set("replica.fetch.max.bytes", ValueTexts.size("replicaFetchMaxBytes", size, 1));
    }

    /**
     * Sets how long a follower may lag before it counts as out of sync. Writes {@code replica.lag.time.max.ms}. Kafka's
     * default is 30 seconds.
     *
     * <p>Caution: a broker does not start if this time is shorter than {@code replica.fetch.wait.max.ms}, which is 500
     * ms by default.
     *
     * @throws IllegalArgumentException unless the duration is between 1 ms and 100 years, in whole milliseconds
     */
    default S replicaLagTimeMax(Duration lag) {
        String key = "replica.lag.time.max.ms";
        return set(key, ValueTexts.time("replicaLagTimeMax", key, lag, 1));
    }

    /**
     * Sets the size of the socket receive buffer that followers use for replication. Writes
     * {@code replica.socket.receive.buffer.bytes}. Kafka's default is 64 KiB.
     *
     * <p>Caution: the kernel silently caps the buffer at {@code net.core.rmem_max}.
     *
     * @throws IllegalArgumentException if the size exceeds 2147483647 bytes
     */
    default S replicaSocketReceiveBuffer(Size size) {
        return set("replica.socket.receive.buffer.bytes", ValueTexts.size("replicaSocketReceiveBuffer", size, 1));
    }
}
