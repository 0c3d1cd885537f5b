package io.github.kafkak8s.kafka.running;

import io.github.kafkak8s.kafka.Reflection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Writes and reads records with Kafka's own clients. */
final class KafkaRecords {
    private static final String CLIENTS = "org.apache.kafka.clients.";
    private static final String TEXT = "org.apache.kafka.common.serialization.String";
    /** The most disks that a broker has in these tests. Kafka puts a new partition on the disk with the fewest partitions. */
    private static final int DISKS = 2;

    /** The number of records in each partition. */
    private static final int RECORDS = 5;

    private final Properties settings = new Properties();

    private final Patience patience;

    KafkaRecords(String bootstrap, Patience patience) {
        this.patience = patience;
        settings.putAll(Map.of(
                "allow.auto.create.topics",
                "false",
                "bootstrap.servers",
                bootstrap,
                "default.api.timeout.ms",
                patience.millis(),
                "request.timeout.ms",
                "10000",
                "key.serializer",
                TEXT + "Serializer",
                "value.serializer",
                TEXT + "Serializer",
                "key.deserializer",
                TEXT + "Deserializer",
                "value.deserializer",
                TEXT + "Deserializer"));
    }

    /** Creates and fills a topic on all disks of all brokers. The replication factor is 1, so that every loss shows. */
    void write(String topic, List<Integer> brokers) throws Exception {
        Map<Integer, List<Integer>> replicas = new TreeMap<>();
        int partitions = brokers.size() * DISKS;
        for (int partition = 0; partition < partitions; partition++) {
            replicas.put(partition, List.of(brokers.get(partition / DISKS)));
        }
        try (AutoCloseable admin = admin()) {
            Object row = Reflection.construct(CLIENTS + "admin.NewTopic", topic, replicas);
            await(Reflection.call(Reflection.call(admin, "createTopics", List.of(row)), "all"));
        }
        try (AutoCloseable producer = client("producer.KafkaProducer")) {
            List<Object> sent = new ArrayList<>();
            for (int i = 0; i < partitions * RECORDS; i++) {
                Object row = Reflection.construct(
                        CLIENTS + "producer.ProducerRecord", topic, i % partitions, "key", "value");
                sent.add(Reflection.call(producer, "send", row));
            }
            for (Object row : sent) {
                await(row);
            }
        }
    }

    /** Whether a topic has all the records that {@link #write} wrote. */
    boolean areComplete(String topic, int brokers) throws Exception {
        int partitions = brokers * DISKS;
        List<Object> all = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            all.add(Reflection.construct("org.apache.kafka.common.TopicPartition", topic, partition));
        }
        int found = 0;
        Object consumer = client("consumer.KafkaConsumer");
        try {
            Reflection.call(consumer, "assign", all);
            Reflection.call(consumer, "seekToBeginning", all);
            long end = patience.deadline();
            while (found < partitions * RECORDS && System.nanoTime() < end) {
                found += (int) Reflection.call(Reflection.call(consumer, "poll", Duration.ofMillis(200)), "count");
            }
        } finally {
            // Without a timeout, close waits half a minute for brokers that are down.
            Reflection.call(consumer, "close", Duration.ZERO);
        }
        return found == partitions * RECORDS;
    }

    /**
     * Whether the controllers know the topic. Brokers may have stale metadata, and with ZooKeeper they serve before the controller updates
     * them.
     */
    boolean isKnown(String topic) throws Exception {
        Object again = Reflection.construct(CLIENTS + "admin.NewTopic", topic, Optional.empty(), Optional.empty());
        Object options =
                Reflection.call(Reflection.construct(CLIENTS + "admin.CreateTopicsOptions"), "validateOnly", true);
        long end = patience.deadline();
        try (AutoCloseable admin = admin()) {
            do {
                try {
                    await(Reflection.call(Reflection.call(admin, "createTopics", List.of(again), options), "all"));
                } catch (ExecutionException e) {
                    String why = e.getCause().getClass().getSimpleName();
                    if (why.equals("TopicExistsException")) {
                        return true;
                    } else if (why.equals("TimeoutException")) {
                        throw e;
                    }
                }
                Thread.sleep(500);
            } while (System.nanoTime() < end);
        }
        return false;
    }

    private AutoCloseable admin() {
        return (AutoCloseable) Reflection.callStatic(CLIENTS + "admin.Admin", "create", settings);
    }

    private AutoCloseable client(String type) {
        return (AutoCloseable) Reflection.construct(CLIENTS + type, settings);
    }

    private Object await(Object future) throws ExecutionException, InterruptedException, TimeoutException {
        return ((Future<?>) future).get(patience.duration().toSeconds() * 2, TimeUnit.SECONDS);
    }
}
