package io.github.kafkak8s.node;

import io.github.kafkak8s.admin.Answers;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Makes the replica with the longest log the leader of a partition that has none. Kafka's unclean election takes the first running
 * replica, even if another one has more records. So this class moves the longest replica to the front for the election.
 */
final class Elections implements AutoCloseable {
    /** The weight of a partition in a chunk. Kafka's controller limits the size of one change. */
    private static final int RECORDS_OF_A_PARTITION = 10;

    private static final int TIMEOUT_MILLIS = 30_000;

    private final Replication kafka;
    private final Map<Integer, Node> brokers;
    private final Login login;
    private final PrintStream out;
    private final Map<Integer, Connection> connections = new HashMap<>();

    /** Why partitions got no leader, by their names. */
    private final TreeMap<String, String> obstacles = new TreeMap<>();

    /** @param brokers those that run, by id */
    Elections(Replication kafka, Map<Integer, Node> brokers, Login login, PrintStream out) {
        this.kafka = kafka;
        this.brokers = brokers;
        this.login = login;
        this.out = out;
    }

    /** Elects leaders where it can. Returns one of the other partitions, with the reason why it got no leader. */
    Optional<String> hold(List<Partition> partitions) throws IOException, ExecutionException, InterruptedException {
        Set<TopicPartition> moving = kafka.moves().keySet();
        for (List<Partition> part : Answers.chunks(partitions, one -> RECORDS_OF_A_PARTITION)) {
            holdAtOnce(part, moving);
        }
        return Optional.ofNullable(obstacles.firstEntry()).map(first -> first.getKey() + ". " + first.getValue());
    }

    private void holdAtOnce(List<Partition> partitions, Set<TopicPartition> moving)
            throws IOException, ExecutionException, InterruptedException {
        Map<TopicPartition, Integer> leaders = new HashMap<>();
        Map<TopicPartition, Optional<NewPartitionReassignment>> reordered = new HashMap<>();
        Map<TopicPartition, Optional<NewPartitionReassignment>> original = new HashMap<>();
        for (Partition partition : partitions) {
            TopicPartition name = partition.name();
            List<Integer> running =
                    partition.replicas().stream().filter(brokers::containsKey).toList();
            if (running.size() > 1 && login.needsPassword()) {
                obstacles.put(name.toString(), "It cannot compare the replicas while brokers log in with passwords");
                continue;
            }
            Integer longest = running.size() == 1 ? running.get(0) : longest(name, running);
            if (longest.equals(running.get(0))) {
                leaders.put(name, longest);
            } else if (moving.contains(name)) {
                cannotPrefer(name, longest, "that would end a reassignment");
            } else {
                List<Integer> order = new ArrayList<>(partition.replicas());
                order.remove(longest);
                order.add(0, longest);
                leaders.put(name, longest);
                reordered.put(name, Optional.of(new NewPartitionReassignment(order)));
                original.put(name, Optional.of(new NewPartitionReassignment(partition.replicas())));
            }
        }
        try {
            for (Map.Entry<TopicPartition, KafkaFuture<Void>> answer : kafka.admin()
                    .alterPartitionReassignments(reordered)
                    .values()
                    .entrySet()) {
                try {
                    answer.getValue().get();
                } catch (ExecutionException refused) {
                    // Kafka refuses any list of replicas that includes a cordoned broker.
                    cannotPrefer(answer.getKey(), leaders.remove(answer.getKey()), Replication.reason(refused));
                    original.remove(answer.getKey());
                }
            }
            elect(leaders);
        } finally {
            kafka.admin().alterPartitionReassignments(original).all().get();
        }
    }

    private void cannotPrefer(TopicPartition partition, int longest, String reason) {
        obstacles.put(
                partition.toString(),
                "Broker " + longest + " has the longest log, but cannot become the first replica (" + reason + ")");
    }

    private void elect(Map<TopicPartition, Integer> leaders) throws ExecutionException, InterruptedException {
        kafka.admin()
                .electLeaders(ElectionType.UNCLEAN, Set.copyOf(leaders.keySet()))
                .partitions()
                .get()
                .forEach((partition, failure) -> {
                    if (failure.isEmpty()) {
                        out.println("Broker " + leaders.get(partition) + " now leads " + partition
                                + ", because it has the longest remaining log.");
                    }
                });
    }

    /** Of replicas with equal logs, returns the first. */
    private Integer longest(TopicPartition partition, List<Integer> running) throws IOException {
        TreeMap<Connection.LogEnd, Integer> byEnd = new TreeMap<>();
        for (Integer broker : running) {
            byEnd.putIfAbsent(connection(broker).logEnd(partition), broker);
        }
        return byEnd.lastEntry().getValue();
    }

    private Connection connection(int id) throws IOException {
        if (!connections.containsKey(id)) {
            Node broker = brokers.get(id);
            connections.put(id, Connection.open(broker.host() + ":" + broker.port(), login.tls(), TIMEOUT_MILLIS));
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
