package io.github.kafkak8s.provisioner.replicas;

import static io.github.kafkak8s.admin.Answers.get;
import static io.github.kafkak8s.provisioner.replicas.ConfigChanges.broker;
import static io.github.kafkak8s.provisioner.replicas.ConfigChanges.delete;
import static io.github.kafkak8s.provisioner.replicas.ConfigChanges.topic;

import io.github.kafkak8s.admin.Answers;
import io.github.kafkak8s.provisioner.replicas.ReplicaPlan.Partition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Leaves clients their share of the network while replicas are copied. The throttle applies only to replicas that are not in sync.
 *
 * @see <a href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-73+Replication+Quotas">KIP-73: Replication quotas</a>
 */
final class Throttle {
    private static final List<String> RATES =
            List.of("leader.replication.throttled.rate", "follower.replication.throttled.rate");
    private static final String LEADERS = "leader.replication.throttled.replicas";
    private static final String FOLLOWERS = "follower.replication.throttled.replicas";

    private final Admin admin;

    Throttle(Admin admin) {
        this.admin = admin;
    }

    /**
     * Throttles the brokers, and the replicas that send or receive data under a plan.
     *
     * @param brokers the running brokers
     * @param bytesPerSecond the rate at which each broker may send, and receive
     * @param before all partitions by name
     */
    void set(Set<Integer> brokers, long bytesPerSecond, Map<String, Partition> before, List<Partition> plan) {
        limit(brokers, bytesPerSecond);
        Map<String, List<String>> senders = new TreeMap<>();
        Map<String, List<String>> receivers = new TreeMap<>();
        for (Partition partition : plan) {
            List<Integer> old = before.get(partition.toString()).replicas();
            for (int broker : old) {
                senders.computeIfAbsent(partition.topic(), any -> new ArrayList<>())
                        .add(partition.number() + ":" + broker);
            }
            for (int broker : partition.replicas()) {
                if (!old.contains(broker)) {
                    receivers
                            .computeIfAbsent(partition.topic(), any -> new ArrayList<>())
                            .add(partition.number() + ":" + broker);
                }
            }
        }
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        receivers.forEach((topic, replicas) -> {
            List<AlterConfigOp> lists = ConfigChanges.set(List.of(LEADERS), String.join(",", senders.get(topic)));
            lists.addAll(ConfigChanges.set(List.of(FOLLOWERS), String.join(",", replicas)));
            changes.put(topic(topic), lists);
        });
        alter(changes);
    }

    /** Sets the rate at which each broker may send, and receive, data of throttled replicas. */
    void limit(Set<Integer> brokers, long bytesPerSecond) {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        brokers.forEach(broker -> changes.put(broker(broker), ConfigChanges.set(RATES, Long.toString(bytesPerSecond))));
        alter(changes);
    }

    /** Removes all throttles, including throttles that a killed run left behind. */
    void remove(Collection<Integer> brokers, Collection<String> topics) {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        for (int broker : brokers) {
            changes.put(broker(broker), delete(RATES));
        }
        for (List<String> some : Answers.chunksOfTopics(topics)) {
            admin.describeConfigs(some.stream().map(ConfigChanges::topic).toList())
                    .values()
                    .forEach((topic, answer) -> {
                        try {
                            if (isOn(get(answer))) {
                                changes.put(topic, delete(List.of(LEADERS, FOLLOWERS)));
                            }
                        } catch (UnknownTopicOrPartitionException deleted) {
                            // The topic's settings were deleted with the topic.
                        }
                    });
        }
        alter(changes);
    }

    /** Whether a topic with these settings has throttled replicas. */
    static boolean isOn(Config topic) {
        ConfigEntry list = topic.get(LEADERS);
        return list != null && list.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
    }

    /** Whether the last plan for a topic moved a partition that had fewer replicas than this. */
    static boolean hadFewer(Config topic, int replicas) {
        Map<String, Integer> senders = new HashMap<>();
        if (isOn(topic)) {
            for (String sender : topic.get(LEADERS).value().split(",", -1)) {
                senders.merge(sender.replaceFirst(":.*", "").strip(), 1, Integer::sum);
            }
        }
        return !senders.isEmpty() && Collections.min(senders.values()) < replicas;
    }

    private void alter(Map<ConfigResource, Collection<AlterConfigOp>> changes) {
        for (List<ConfigResource> chunk : Answers.chunks(
                changes.keySet(), resource -> changes.get(resource).size())) {
            Map<ConfigResource, Collection<AlterConfigOp>> request = new HashMap<>();
            chunk.forEach(resource -> request.put(resource, changes.get(resource)));
            admin.incrementalAlterConfigs(request).values().forEach((resource, answer) -> {
                try {
                    get(answer);
                } catch (UnknownTopicOrPartitionException deleted) {
                    // Nothing is left to throttle.
                }
            });
        }
    }
}
