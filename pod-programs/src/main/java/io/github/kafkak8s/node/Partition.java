package io.github.kafkak8s.node;

import java.util.List;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** The state of a partition, with the ids of its brokers. */
record Partition(TopicPartition name, boolean hasLeader, List<Integer> replicas, List<Integer> inSync) {
    static Partition of(String topic, TopicPartitionInfo info) {
        return new Partition(
                new TopicPartition(topic, info.partition()),
                info.leader() != null && !info.leader().isEmpty(),
                info.replicas().stream().map(Node::id).toList(),
                info.isr().stream().map(Node::id).toList());
    }

    /** A text such as "2 partitions, such as orders-0". */
    static String some(List<Partition> partitions) {
        String example = partitions.stream()
                .map(one -> one.name().toString())
                .sorted()
                .findFirst()
                .orElseThrow();
        return partitions.size() == 1
                ? "the partition " + example
                : partitions.size() + " partitions, such as " + example;
    }
}
