package io.github.kafkak8s.node;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Makes the replica with the longest log the leader of a partition that has none. Kafka's unclean election takes the first running
 * replica, even if another one has more records. So this class moves the longest replica to the front for the election.
 */
final class Elections implements AutoCloseable {
    /** Kafka's controller limits the size of one change. */
    private static final int PARTITIONS_AT_ONCE = 500;

    private static final int TIMEOUT_MILLIS = 30_000;

    private final Replication kafka;
    private final Map<Integer, Node> brokers;
    private final Optional<SSLContext> tls;
    private final PrintStream out;
    private final Map<Integer, Connection> connections = new HashMap<>();

    /** @param brokers those that run, by id */
    Elections(Replication kafka, Map<Integer, Node> brokers, Optional<SSLContext> tls, PrintStream out) {
        this.kafka = kafka;
        this.brokers = brokers;
        this.tls = tls;
        this.out = out;
    }

    void hold(List<Partition> partitions) throws IOException, ExecutionException, InterruptedException {
        for (int from = 0; from < partitions.size(); from += PARTITIONS_AT_ONCE) {
            holdAtOnce(partitions.subList(from, Math.min(partitions.size(), from + PARTITIONS_AT_ONCE)));
        }
    }

    private void holdAtOnce(List<Partition> partitions) throws IOException, ExecutionException, InterruptedException {
        Map<TopicPartition, Integer> leaders = new HashMap<>();
        Map<TopicPartition, Optional<NewPartitionReassignment>> reordered = new HashMap<>();
        Map<TopicPartition, Optional<NewPartitionReassignment>> original = new HashMap<>();
        for (Partition partition : partitions) {
            List<Integer> running =
                    partition.replicas().stream().filter(brokers::containsKey).toList();
            Integer longest = longest(partition.name(), running);
            leaders.put(partition.name(), longest);
            if (!longest.equals(running.get(0))) {
                List<Integer> order = new ArrayList<>(partition.replicas());
                order.remove(longest);
                order.add(0, longest);
                reordered.put(partition.name(), Optional.of(new NewPartitionReassignment(order)));
                original.put(partition.name(), Optional.of(new NewPartitionReassignment(partition.replicas())));
            }
        }
        kafka.admin().alterPartitionReassignments(reordered).all().get();
        Map<TopicPartition, Optional<Throwable>> results = kafka.admin()
                .electLeaders(ElectionType.UNCLEAN, Set.copyOf(leaders.keySet()))
                .partitions()
                .get();
        kafka.admin().alterPartitionReassignments(original).all().get();
        results.forEach((partition, failure) -> {
            if (failure.isEmpty()) {
                out.println("Broker " + leaders.get(partition) + " now leads " + partition
                        + ", because it has the longest remaining log.");
            }
        });
    }

    private Integer longest(TopicPartition partition, List<Integer> running) throws IOException {
        Integer longest = running.get(0);
        for (Integer other : running.subList(1, running.size())) {
            if (connection(other)
                            .logEnd(partition)
                            .compareTo(connection(longest).logEnd(partition))
                    > 0) {
                longest = other;
            }
        }
        return longest;
    }

    private Connection connection(int id) throws IOException {
        if (!connections.containsKey(id)) {
            Node broker = brokers.get(id);
            connections.put(id, Connection.open(broker.host() + ":" + broker.port(), tls, TIMEOUT_MILLIS));
        }
        return connections.get(id);
    }

    @Override
    public void close() throws IOException {
        for (Connection connection : connections.values()) {
            connection.close();
        }
    }
}
