package io.github.kafkak8s.e2e.pod;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Reads all records of {@link LedgerWriter}, without a consumer group. If the topic or a leader is missing, it prints why, and keeps
 * what it could read.
 *
 * <p>One class file, without others beside it: it is copied alone.
 */
public final class LedgerReader {
    /** The numbers of all records that were read. */
    public static final String READ = "ledger.read";

    private static final Duration PER_PARTITION = Duration.ofSeconds(30);

    private LedgerReader() {}

    /** Takes the brokers' addresses, a file next to which it writes its own, and a file with client settings. */
    public static void main(String[] args) throws IOException {
        Properties settings = new Properties();
        try (Reader text = Files.newBufferedReader(Path.of(args[2]))) {
            settings.load(text);
        }
        settings.put("bootstrap.servers", args[0]);
        settings.put("auto.offset.reset", "earliest");
        settings.put("allow.auto.create.topics", "false");
        settings.put("request.timeout.ms", "10000");
        List<String> read = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            List<PartitionInfo> partitions = consumer.partitionsFor(LedgerWriter.TOPIC);
            System.out.println("partitions: " + partitions);
            for (PartitionInfo partition : partitions) {
                read(consumer, new TopicPartition(partition.topic(), partition.partition()), read);
            }
        } catch (KafkaException unreachable) {
            System.out.println(unreachable);
        }
        Files.write(Path.of(args[1]).resolveSibling(READ), read);
    }

    private static void read(KafkaConsumer<String, String> consumer, TopicPartition partition, List<String> read) {
        try {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition), PER_PARTITION).get(partition);
            long deadline = System.nanoTime() + PER_PARTITION.toNanos();
            while (consumer.position(partition, PER_PARTITION) < end && System.nanoTime() - deadline < 0) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> read.add(record.value()));
            }
            System.out.println(partition + ": read to " + consumer.position(partition, PER_PARTITION) + " of " + end);
        } catch (KafkaException withoutLeader) {
            System.out.println(partition + ": " + withoutLeader);
        }
    }
}
