package io.github.kafkak8s.provisioner.replicas;

import io.github.kafkak8s.provisioner.Description;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The replication factor that the description gives a topic.
 *
 * @param replicas the number of replicas of each partition
 * @param minimum the topic's own {@code min.insync.replicas}; null for the brokers' default
 * @param isInternal whether Kafka owns the topic. Its factor only rises, because the description may merely derive it.
 */
record Factor(int replicas, Integer minimum, boolean isInternal) {
    static final String MINIMUM = "min.insync.replicas";

    /** Kafka's internal topics, each with the prefix of the broker settings that configure it. */
    private static final Map<String, String> INTERNAL = Map.of(
            "__consumer_offsets", "offsets.topic.",
            "__share_group_state", "share.coordinator.state.topic.",
            "__transaction_state", "transaction.state.log.");

    /**
     * Reads the factors by topic. The kubelet updates the files while this program runs.
     *
     * @param file the file with the settings of Kafka's internal topics
     * @param topics the folder with a file for each described topic
     */
    static Map<String, Factor> read(Path file, Path topics) {
        Map<String, Factor> factors = new TreeMap<>();
        Description brokers = new Description("brokers", Description.read(file));
        INTERNAL.forEach((topic, prefix) -> {
            Integer replicas = brokers.number(prefix + "replication.factor");
            if (replicas != null) {
                factors.put(topic, new Factor(replicas, brokers.number(prefix + "min.isr"), true));
            }
        });
        for (Description topic : Description.in(topics)) {
            Integer replicas = topic.number("replication.factor");
            if (replicas != null) {
                factors.put(topic.name(), new Factor(replicas, topic.number(MINIMUM), false));
            }
        }
        return factors;
    }

    /** The number of replicas that a partition should have, given its current number. */
    int target(int now) {
        return isInternal ? Math.max(now, replicas) : replicas;
    }
}
