package io.github.kafkak8s.provisioner;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes or reads numbered records without end, to show how clients are affected while brokers stop and start. Each partition has its own
 * sequence of numbers, so all brokers are used, and a missing or duplicate record is detected at once.
 */
public final class TestClient {
    private static final Path SETTINGS = Path.of("/etc/kafka-credentials/client.properties");
    private static final int RECORDS_PER_SECOND = 10;
    private static final Duration REPORT = Duration.ofSeconds(10);

    private final Properties settings;
    private final String topic;
    private final PrintStream out;
    private final Duration report;

    /**
     * Creates a client for one topic.
     *
     * @param report the interval between two reports
     */
    public TestClient(Properties settings, String topic, PrintStream out, Duration report) {
        this.settings = settings;
        this.topic = topic;
        this.out = out;
        this.report = report;
    }

    /** Called with {@code producer TOPIC} or {@code consumer TOPIC GROUP}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        CopyGuard.exitInCopy();
        // The Job may still be filling the Secret. The kubelet then needs a minute or two to update the files.
        while (!Files.exists(SETTINGS)) {
            Thread.sleep(1000);
        }
        Properties settings = new Properties();
        try (InputStream text = Files.newInputStream(SETTINGS)) {
            settings.load(text);
        }
        if (settings.containsKey(ClientFiles.TOKEN_URL)) {
            System.setProperty(ClientFiles.ALLOWED_URLS, settings.getProperty(ClientFiles.TOKEN_URL));
        }
        TestClient client = new TestClient(settings, arguments[1], System.out, REPORT);
        if (arguments[0].equals("producer")) {
            client.produce(Long.MAX_VALUE);
        } else {
            client.consume(arguments[2], Long.MAX_VALUE);
        }
    }

    /** Writes records until the given number of reports is printed. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback handles the result
    public void produce(long reports) throws InterruptedException {
        settings.put("acks", "all");
        // The prefix gives each producer its own sequence of numbers.
        String run = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
        Map<Integer, Long> numbers = new HashMap<>();
        AtomicLong written = new AtomicLong();
        AtomicLong failed = new AtomicLong();
        AtomicLong slowest = new AtomicLong();
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (long done = 0; done < reports; done++) {
                long end = System.nanoTime() + report.toNanos();
                while (System.nanoTime() < end) {
                    int partitions = producer.partitionsFor(topic).size();
                    for (int partition = 0; partition < partitions; partition++) {
                        long start = System.nanoTime();
                        String record = run + " " + numbers.merge(partition, 1L, Long::sum);
                        producer.send(new ProducerRecord<>(topic, partition, null, record), (metadata, refused) -> {
                            (refused == null ? written : failed).incrementAndGet();
                            slowest.accumulateAndGet((System.nanoTime() - start) / 1_000_000, Math::max);
                            if (refused != null) {
                                out.println("refused: " + refused.getMessage());
                            }
                        });
                        Thread.sleep(1000 / RECORDS_PER_SECOND);
                    }
                }
                out.println("wrote " + written.getAndSet(0) + " records, " + failed.getAndSet(0)
                        + " failed, the slowest took " + slowest.getAndSet(0) + " ms");
            }
        }
    }

    /** Reads records until the given number of reports is printed. */
    public void consume(String group, long reports) {
        settings.put("group.id", group);
        settings.put("auto.offset.reset", "earliest");
        Map<String, Long> last = new HashMap<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            long latest = System.nanoTime();
            for (long done = 0; done < reports; done++) {
                long end = System.nanoTime() + report.toNanos();
                long read = 0;
                long missing = 0;
                long twice = 0;
                long pause = 0;
                while (System.nanoTime() < end) {
                    for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                        pause = Math.max(pause, System.nanoTime() - latest);
                        latest = System.nanoTime();
                        read++;
                        String[] words = record.value().split(" ", -1);
                        long number = Long.parseLong(words[1]);
                        // Records before the first received record may have been consumed already, or deleted.
                        long expected = last.getOrDefault(record.partition() + words[0], number - 1) + 1;
                        missing += Math.max(0, number - expected);
                        twice += number < expected ? 1 : 0;
                        last.merge(record.partition() + words[0], number, Math::max);
                    }
                }
                out.println("read " + read + " records, " + missing + " missing, " + twice
                        + " twice, the longest pause was " + pause / 1_000_000 + " ms");
            }
        }
    }
}
