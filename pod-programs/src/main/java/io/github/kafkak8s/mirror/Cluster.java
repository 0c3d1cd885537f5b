package io.github.kafkak8s.mirror;

import io.github.kafkak8s.admin.ClusterMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The client for one of the two clusters. Each failure is a {@link ComparisonException} that names the cluster. */
final class Cluster implements AutoCloseable {
    private final String name;
    private final Duration patience;
    private final Map<String, Object> settings;
    private final Admin admin;

    /** @param alias {@code old} or {@code new} */
    Cluster(MirrorFile file, String alias, Duration patience) {
        this.patience = patience;
        this.settings = file.client(alias);
        this.name = "The " + alias + " cluster at " + settings.get("bootstrap.servers");
        settings.put("request.timeout.ms", (int) patience.toMillis());
        settings.put("default.api.timeout.ms", (int) patience.toMillis());
        this.admin = ask(() -> Admin.create(settings));
    }

    /** All topics, including Kafka's internal topics. */
    SortedMap<String, TopicDescription> topics() {
        return ask(() -> {
            SortedMap<String, TopicDescription> topics = new TreeMap<>();
            new ClusterMetadata(admin, patience).forEachTopic(topic -> topics.put(topic.name(), topic));

            return topics;
        });
    }

    String id() {
        return String.valueOf(answer(admin.describeCluster().clusterId()));
    }

    void create(String topic, Map<String, String> config) {
        answer(admin.createTopics(List.of(new NewTopic(topic, Optional.of(1), Optional.empty()).configs(config)))
                .all());
    }

    /** Writes one record for each key, and waits until all replicas in sync have them. */
    void write(String topic, Map<String, String> values) {
        Map<String, Object> writing = new HashMap<>(settings);
        writing.put("max.block.ms", patience.toMillis());
        // A new partition can reject the first request, and the next request must not overtake it.
        writing.put("max.in.flight.requests.per.connection", 1);
        try (Producer<String, String> producer =
                new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer())) {
            // Without the topic's metadata, each single record would wait for the timeout.
            producer.partitionsFor(topic);
            List<Future<?>> sent = new ArrayList<>();
            values.forEach((key, value) -> sent.add(producer.send(new ProducerRecord<>(topic, key, value))));
            for (Future<?> record : sent) {
                record.get();
            }
        } catch (KafkaException | ExecutionException e) {
            throw problem(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw problem(e);
        }
    }

    Map<String, Config> settings(Collection<String> topics) {
        List<ConfigResource> resources = topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        Map<String, Config> found = new HashMap<>();
        answer(admin.describeConfigs(resources).all()).forEach((topic, config) -> found.put(topic.name(), config));
        return found;
    }

    Map<TopicPartition, Span> spans(Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> starts = offsets(partitions, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
        Map<TopicPartition, Long> ends = ends(partitions);
        // The stable offsets are read last, so that only an open transaction can put them before the end offsets.
        Map<TopicPartition, Long> stable = offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
        Map<TopicPartition, Span> spans = new HashMap<>();
        ends.forEach((partition, end) ->
                spans.put(partition, new Span(starts.get(partition), Math.min(stable.get(partition), end), end)));
        return spans;
    }

    Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        return offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
    }

    /** The first record of each partition whose timestamp is not before the given time. Without such a record, the offset is -1. */
    Map<TopicPartition, ListOffsetsResultInfo> firstSince(Map<TopicPartition, Long> times) {
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        times.forEach((partition, time) -> asked.put(partition, OffsetSpec.forTimestamp(time)));
        return answer(admin.listOffsets(asked).all());
    }

    private Map<TopicPartition, Long> offsets(
            Collection<TopicPartition> partitions, OffsetSpec which, IsolationLevel isolation) {
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        partitions.forEach(partition -> asked.put(partition, which));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        answer(admin.listOffsets(asked, new ListOffsetsOptions(isolation)).all())
                .forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }

    @SuppressWarnings({"deprecation", "removal"}) // Kafka 3.9 does not have the successor of listConsumerGroups.
    SortedSet<String> groups() {
        SortedSet<String> groups = new TreeSet<>();
        answer(admin.listConsumerGroups().all()).forEach(group -> groups.add(group.groupId()));
        return groups;
    }

    /**
     * The protocol of each group, such as {@code consumer}, {@code share} or {@code streams}. Empty with the libraries of Kafka 3.9, which
     * list only consumer groups.
     */
    SortedMap<String, String> protocols() {
        SortedMap<String, String> protocols = new TreeMap<>();
        try {
            KafkaFuture<?> all =
                    (KafkaFuture<?>) call(Admin.class.getMethod("listGroups").invoke(admin), "all");
            for (Object group : (Collection<?>) answer(all)) {
                protocols.put((String) call(group, "groupId"), (String) call(group, "protocol"));
            }
        } catch (NoSuchMethodException older) {
            // That image is for old clusters, which have no other kinds of groups.
        } catch (ReflectiveOperationException e) {
            throw problem(e);
        }
        return protocols;
    }

    private static Object call(Object object, String method) throws ReflectiveOperationException {
        return object.getClass().getMethod(method).invoke(object);
    }

    boolean hasMembers(String group) {
        return !answer(admin.describeConsumerGroups(List.of(group)).all())
                .get(group)
                .members()
                .isEmpty();
    }

    Map<TopicPartition, Long> committed(String group) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        answer(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                .forEach((partition, committed) -> {
                    if (committed != null) {
                        offsets.put(partition, committed.offset());
                    }
                });
        return offsets;
    }

    /**
     * Reads the committed records of partitions, each from the start of its span to the end.
     *
     * @param reader returns whether it wants more records of this partition
     */
    void read(Map<TopicPartition, Span> spans, BiPredicate<TopicPartition, ConsumerRecord<byte[], byte[]>> reader) {
        Map<TopicPartition, Span> open = new HashMap<>(spans);
        open.values().removeIf(span -> span.start() >= span.stable());
        if (!open.isEmpty()) {
            ask(() -> {
                try (Consumer<byte[], byte[]> consumer = consumer()) {
                    return read(consumer, open, reader);
                }
            });
        }
    }

    private Void read(
            Consumer<byte[], byte[]> consumer,
            Map<TopicPartition, Span> open,
            BiPredicate<TopicPartition, ConsumerRecord<byte[], byte[]>> reader) {
        consumer.assign(open.keySet());
        open.forEach((partition, span) -> consumer.seek(partition, span.start()));
        long left = Long.MAX_VALUE;
        long advanced = System.nanoTime();
        while (!open.isEmpty()) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
                TopicPartition partition = new TopicPartition(record.topic(), record.partition());
                Span span = open.get(partition);
                if (span != null && (record.offset() >= span.stable() || !reader.test(partition, record))) {
                    open.remove(partition);
                }
            }
            // The position also passes transaction markers, aborted records and gaps, for which no record arrives.
            open.entrySet()
                    .removeIf(each ->
                            consumer.position(each.getKey()) >= each.getValue().stable());
            // Unlike pause, this drops what the consumer has fetched for the finished partitions.
            consumer.assign(open.keySet());
            long now = open.entrySet().stream()
                    .mapToLong(each -> each.getValue().stable() - consumer.position(each.getKey()))
                    .sum();
            if (now < left) {
                left = now;
                advanced = System.nanoTime();
            } else if (System.nanoTime() - advanced > patience.toNanos()) {
                throw new ComparisonException(
                        name + " returns no records of " + ComparisonReport.some(open.keySet()) + ".", false);
            }
        }
        return null;
    }

    private Consumer<byte[], byte[]> consumer() {
        Map<String, Object> reading = new HashMap<>(settings);
        reading.put("isolation.level", "read_committed");
        reading.put("auto.offset.reset", "earliest");
        reading.put("allow.auto.create.topics", false);
        reading.put("fetch.max.bytes", 4 << 20);
        reading.put("fetch.max.wait.ms", 50);
        return new KafkaConsumer<>(reading, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private <T> T answer(KafkaFuture<T> future) {
        return ask(() -> future.toCompletionStage().toCompletableFuture().join());
    }

    private <T> T ask(Supplier<T> question) {
        try {
            return question.get();
        } catch (KafkaException | CompletionException e) {
            throw problem(e);
        }
    }

    private ComparisonException problem(Throwable failure) {
        String reason = failure.getMessage();
        if (failure instanceof AuthenticationException) {
            Throwable cause = failure.getCause();
            return new ComparisonException(
                    name
                            + " refuses the login, or its certificate is not trusted. Check the Secrets, the user and the mechanism."
                            + " Kafka reports: " + (cause == null ? reason : cause.getMessage()),
                    true);
        }
        if (failure instanceof AuthorizationException) {
            return new ComparisonException(
                    name + " denies access. Add ACLs for MirrorMaker's user. Kafka reports: " + reason, true);
        }
        if (failure instanceof UnsupportedVersionException) {
            return new ComparisonException(
                    name + " is too old for this image. Use the image of Kafka 3.9. Kafka reports: " + reason, true);
        }
        if (failure instanceof TimeoutException || String.valueOf(reason).startsWith("No resolvable bootstrap")) {
            return new ComparisonException(
                    name
                            + " does not answer. Check the address, the NetworkPolicies, and whether the listener requires TLS or a login.",
                    false);
        }
        return failure.getCause() == null
                ? new ComparisonException(name + " cannot be read. Kafka reports: " + reason, false)
                : problem(failure.getCause());
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
