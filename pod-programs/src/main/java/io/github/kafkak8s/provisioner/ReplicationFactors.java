package io.github.kafkak8s.provisioner;

import io.github.kafkak8s.admin.Answers;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Compares replication factors. Only the Job that moves replicas changes them, because that can take hours. */
final class ReplicationFactors {
    private ReplicationFactors() {}

    /**
     * Returns the topics that wait for more replicas. The other Job sets their {@code min.insync.replicas} afterwards.
     *
     * @param hasMover whether there is a Job that moves replicas
     */
    static Set<String> compare(
            Admin admin,
            Report report,
            Map<String, Description> topics,
            Map<String, TopicDescription> found,
            boolean hasMover) {
        Set<String> growing = new TreeSet<>();
        others(admin, topics, found, hasMover).forEach((name, factor) -> {
            int described = topics.get(name).number("replication.factor");
            String change = "topic " + name + ": replication factor " + factor + " -> " + described;
            if (!hasMover) {
                report.problem("topic " + name + ": has replication factor " + factor + ", but the description has "
                        + described + ". Set replicationFactor to " + factor
                        + ", or turn on rebalancing, so that a Job changes the replication factor");
            } else if (report.isReadOnly() && !report.readsBack()) {
                report.change(change);
            } else {
                if (!report.readsBack()) {
                    report.say(change + " is left to the Job that moves replicas");
                }
                if (factor < described) {
                    growing.add(name);
                }
            }
        });
        return growing;
    }

    /** The topics with partitions that differ from the described replication factor, each with the lowest differing factor. */
    private static Map<String, Integer> others(
            Admin admin, Map<String, Description> topics, Map<String, TopicDescription> found, boolean hasMover) {
        Map<TopicPartition, Integer> sizes = new HashMap<>();
        for (Description topic : topics.values()) {
            if (topic.number("replication.factor") != null) {
                for (TopicPartitionInfo partition : found.get(topic.name()).partitions()) {
                    sizes.put(
                            new TopicPartition(topic.name(), partition.partition()),
                            partition.replicas().size());
                }
            }
        }
        Map<String, Integer> others = new TreeMap<>();
        if (sizes.isEmpty()) {
            return others;
        }
        Map<TopicPartition, PartitionReassignment> moving =
                Answers.get(admin.listPartitionReassignments().reassignments());
        sizes.forEach((partition, size) -> {
            // A partition that moves lists its old and its new replicas. Without a Job for replicas, a move counts as
            // done.
            PartitionReassignment move = moving.get(partition);
            int factor = move == null
                    ? size
                    : move.replicas().size() - (hasMover ? move.addingReplicas() : move.removingReplicas()).size();
            if (factor != topics.get(partition.topic()).number("replication.factor")) {
                others.merge(partition.topic(), factor, Math::min);
            }
        });
        return others;
    }
}
