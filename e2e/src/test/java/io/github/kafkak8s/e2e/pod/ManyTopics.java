package io.github.kafkak8s.e2e.pod;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Creates topics that all have the same partitions and replicas.
 *
 * <p>One class file, without others beside it: it is copied alone.
 */
public final class ManyTopics {
    public static final String PREFIX = "one-of-many-";

    /** A controller refuses a request that needs more than 10,000 metadata records. */
    private static final int PER_REQUEST = 500;

    private static final int ANSWER = 240_000;

    private ManyTopics() {}

    /** Takes the bootstrap address, a file that it ignores, the number of topics, the partitions of each, and the ids of their brokers. */
    public static void main(String[] args) throws ExecutionException, InterruptedException {
        int count = Integer.parseInt(args[2]);
        List<Integer> brokers = Stream.of(args).skip(4).map(Integer::valueOf).toList();
        Map<Integer, List<Integer>> replicas = IntStream.range(0, Integer.parseInt(args[3]))
                .boxed()
                .collect(Collectors.toMap(partition -> partition, partition -> brokers));
        try (Admin admin = connect(args[0])) {
            for (int first = 0; first < count; first += PER_REQUEST) {
                admin.createTopics(IntStream.range(first, Math.min(count, first + PER_REQUEST))
                                .mapToObj(number -> new NewTopic(PREFIX + number, replicas))
                                .toList())
                        .all()
                        .get();
            }
        }
        System.out.println("created " + count);
    }

    /** A client sends these requests to a random broker, and keeps that broker even if it is dead. */
    private static Admin connect(String bootstrap) throws InterruptedException {
        while (true) {
            Admin admin = Admin.create(Map.of(
                    "bootstrap.servers", bootstrap,
                    "request.timeout.ms", ANSWER,
                    "default.api.timeout.ms", ANSWER,
                    "metadata.max.age.ms", Integer.MAX_VALUE));
            try {
                admin.listPartitionReassignments(new ListPartitionReassignmentsOptions().timeoutMs(5000))
                        .reassignments()
                        .get();
                return admin;
            } catch (ExecutionException dead) {
                admin.close(Duration.ZERO);
            }
        }
    }
}
