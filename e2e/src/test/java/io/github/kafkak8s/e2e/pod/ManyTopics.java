package io.github.kafkak8s.e2e.pod;

import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Creates topics with one partition and one replica each.
 *
 * <p>One class file, without others beside it: it is copied alone.
 */
public final class ManyTopics {
    public static final String PREFIX = "one-of-many-";

    /** A controller refuses a request that needs more than 10,000 metadata records. */
    private static final int PER_REQUEST = 500;

    private static final int ANSWER = 240_000;

    private ManyTopics() {}

    /** Takes the bootstrap address, a file that it ignores, and the number of topics. */
    public static void main(String[] args) throws ExecutionException, InterruptedException {
        int count = Integer.parseInt(args[2]);
        try (Admin admin = Admin.create(
                Map.of("bootstrap.servers", args[0], "request.timeout.ms", ANSWER, "default.api.timeout.ms", ANSWER))) {
            for (int first = 0; first < count; first += PER_REQUEST) {
                admin.createTopics(IntStream.range(first, Math.min(count, first + PER_REQUEST))
                                .mapToObj(number -> new NewTopic(PREFIX + number, 1, (short) 1))
                                .toList())
                        .all()
                        .get();
            }
        }
        System.out.println("created " + count);
    }
}
