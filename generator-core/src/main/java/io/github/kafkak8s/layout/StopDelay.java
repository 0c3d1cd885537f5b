package io.github.kafkak8s.layout;

import io.github.kafkak8s.model.KafkaCluster;
import java.time.Duration;

/**
 * How long a pod that is told to stop goes on serving. A broker waits for other replicas of its partitions, and a member of a quorum
 * until the others are a majority without it.
 *
 * <p>Brokers leave in order only while there is a controller or ZooKeeper. Without, brokers wait until they are killed, and recover
 * their logs at the next start. So if all pods of a cluster are told to stop at once, for instance by {@code helm uninstall},
 * controllers and ZooKeeper servers stay a little longer.
 */
public final class StopDelay {
    /** Brokers that stop together move no partitions: they need seconds. */
    private static final Duration OF_COORDINATION = Duration.ofSeconds(15);

    /** For another broker that restarts, and has a minute of records to fetch. */
    private static final Duration OF_BROKERS = Duration.ofMinutes(3);

    /**
     * For another server of the quorum that is down: it may be repaired, and is then restarted after five minutes at most, the longest
     * back-off of Kubernetes.
     */
    private static final Duration OF_QUORUM = Duration.ofMinutes(10);

    /** What a broker with few partitions needs to hand them over and to write its logs. */
    public static final Duration LEAST_SHUTDOWN = Duration.ofSeconds(5);

    private StopDelay() {}

    /** The longest time that a broker waits: those of pools take turns. */
    public static Duration ofBrokers(KafkaCluster cluster) {
        return OF_BROKERS.multipliedBy(Layout.of(cluster).allBrokers().size());
    }

    /** The fixed time; none for brokers, combined ones too: those stop their controller last. */
    public static Duration of(PodSet podSet) {
        return podSet.kind() == PodSet.Kind.BROKER ? Duration.ZERO : OF_COORDINATION;
    }

    /** How many of the other voters must run so that the quorum survives the stop of one; 0 if it cannot, or if the pods are none. */
    public static int majorityOfOthers(PodSet podSet) {
        int size = podSet.voters();
        return size > 2 ? size / 2 + 1 : 0;
    }

    /** The longest time that a pod waits for others before it begins to stop. */
    public static Duration waiting(PodSet podSet) {
        if (podSet.kind() == PodSet.Kind.BROKER) {
            return ofBrokers(podSet.cluster());
        }
        return majorityOfOthers(podSet) > 0 ? OF_QUORUM : Duration.ZERO;
    }

    /** From the order to stop until the pod is killed: what it waits, and the described time for a clean shutdown. */
    public static Duration untilKilled(PodSet podSet) {
        return podSet.group().pods().timing().shutdownGrace().plus(waiting(podSet));
    }
}
