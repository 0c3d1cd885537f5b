package io.github.kafkak8s.provisioner;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Replication factors, which this program compares and never changes. */
final class Replicas {
    private Replicas() {}

    static void compare(
            Admin admin, Report report, Map<String, Description> topics, Map<String, TopicDescription> found) {
        Map<TopicPartition, Integer> others = new HashMap<>();
        for (Description topic : topics.values()) {
            Integer described = topic.number("replication.factor");
            for (TopicPartitionInfo partition : found.get(topic.name()).partitions()) {
                int is = partition.replicas().size();
                if (described != null && is != described) {
                    others.put(new TopicPartition(topic.name(), partition.partition()), is);
                }
            }
        }
        if (others.isEmpty()) {
            return;
        }
        // Partitions that move have their old and their new replicas.
        Map<TopicPartition, PartitionReassignment> moving =
                Answers.get(admin.listPartitionReassignments(others.keySet()).reassignments());
        for (var partition : others.entrySet()) {
            String name = partition.getKey().topic();
            PartitionReassignment move = moving.get(partition.getKey());
            int factor = partition.getValue()
                    - (move == null ? 0 : move.removingReplicas().size());
            int described = topics.get(name).number("replication.factor");
            if (factor != described) {
                report.problem("topic " + name + ": has replication factor " + factor + ", but the description has "
                        + described + ". This Job cannot change a replication factor. Set replicationFactor to "
                        + factor
                        + ", or change it with " + AclCommand.TOOL.replace("%s", "reassign-partitions"));
            }
        }
    }
}
