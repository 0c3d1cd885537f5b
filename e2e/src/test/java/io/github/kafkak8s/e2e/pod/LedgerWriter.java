package io.github.kafkak8s.e2e.pod;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.Security;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Creates a topic on the brokers 0, 1 and 2, and writes numbered records with {@code acks=all} through any outage.
 *
 * <p>One class file, without others beside it: it is copied alone.
 */
public final class LedgerWriter {
    public static final String TOPIC = "ledger";

    /**
     * The first line has the number of the next record. Each further line describes one partition with three words: the highest
     * acknowledged number, the leader, and the ISR with commas. A missing value is -1.
     */
    public static final String STATE = "ledger.state";

    /** The numbers of all acknowledged records, written when the program ends. */
    public static final String ACKNOWLEDGED = "ledger.acknowledged";

    /** Broker 0 always precedes broker 1, so an unclean election prefers broker 0. */
    private static final Map<Integer, List<Integer>> REPLICAS =
            Map.of(0, List.of(0, 1, 2), 1, List.of(0, 2, 1), 2, List.of(2, 0, 1));

    private static final int MILLIS_PER_ROUND = 200;

    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    private final Map<Integer, Integer> highest = new ConcurrentHashMap<>();
    private int next;

    private LedgerWriter() {}

    /** Takes the brokers' addresses, a file that ends the program, and a file with client settings. Writes its files next to the first. */
    public static void main(String[] args) throws IOException, InterruptedException {
        // A new pod has a new address.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        Properties settings = new Properties();
        try (Reader text = Files.newBufferedReader(Path.of(args[2]))) {
            settings.load(text);
        }
        settings.put("bootstrap.servers", args[0]);
        Path end = Path.of(args[1]);
        createTopic(settings, end);
        new LedgerWriter().write(settings, end);
    }

    private static void createTopic(Properties settings, Path end) throws InterruptedException {
        try (Admin admin = Admin.create(settings)) {
            while (!Files.exists(end)) {
                try {
                    admin.createTopics(
                                    List.of(new NewTopic(TOPIC, REPLICAS).configs(Map.of("min.insync.replicas", "2"))))
                            .all()
                            .get();
                    return;
                } catch (ExecutionException refused) {
                    if (refused.getCause() instanceof TopicExistsException) {
                        return;
                    }
                    System.out.println(refused.getCause());
                    Thread.sleep(1000);
                }
            }
        }
    }

    private void write(Properties settings, Path end) throws IOException, InterruptedException {
        settings.put("acks", "all");
        settings.put("delivery.timeout.ms", "3600000");
        // A frozen broker accepts connections, and never answers.
        settings.put("request.timeout.ms", "5000");
        settings.put("socket.connection.setup.timeout.ms", "5000");
        settings.put("socket.connection.setup.timeout.max.ms", "5000");
        settings.put("max.block.ms", "5000");
        settings.put("retry.backoff.ms", "500");
        // The state comes from the producer's own metadata.
        settings.put("metadata.max.age.ms", "1000");
        settings.put("metadata.recovery.strategy", "rebootstrap");
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        while (!Files.exists(end)) {
            try {
                for (int partition = 0; partition < REPLICAS.size(); partition++) {
                    send(producer, partition, next++);
                }
                Path state = Files.writeString(end.resolveSibling(STATE + ".new"), state(producer));
                Files.move(state, end.resolveSibling(STATE), StandardCopyOption.ATOMIC_MOVE);
            } catch (KafkaException withoutTopic) {
                System.out.println(withoutTopic);
            }
            Thread.sleep(MILLIS_PER_ROUND);
        }
        producer.close(Duration.ZERO);
        Files.write(end.resolveSibling(ACKNOWLEDGED), acknowledged);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback has the result.
    private void send(KafkaProducer<String, String> producer, int partition, int number) {
        String value = Integer.toString(number);
        producer.send(new ProducerRecord<>(TOPIC, partition, null, value), (where, failure) -> {
            if (failure == null) {
                acknowledged.add(value);
                highest.merge(partition, number, Math::max);
            }
        });
    }

    private String state(KafkaProducer<String, String> producer) {
        Map<Integer, String> replicas = new HashMap<>();
        for (PartitionInfo partition : producer.partitionsFor(TOPIC)) {
            String isr = Stream.of(partition.inSyncReplicas())
                    .map(node -> Integer.toString(node.id()))
                    .collect(Collectors.joining(","));
            replicas.put(
                    partition.partition(),
                    (partition.leader() == null ? -1 : partition.leader().id()) + " " + (isr.isEmpty() ? "-1" : isr));
        }
        StringBuilder state = new StringBuilder(next + "\n");
        for (int partition = 0; partition < REPLICAS.size(); partition++) {
            state.append(highest.getOrDefault(partition, -1) + " " + replicas.getOrDefault(partition, "-1 -1") + "\n");
        }
        return state.toString();
    }
}
