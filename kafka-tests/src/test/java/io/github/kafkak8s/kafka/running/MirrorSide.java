package io.github.kafkak8s.kafka.running;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The super user of one of MirrorMaker's two clusters. It uses the first partition of each topic. Tests are also loaded where Kafka's
 * clients are missing, so only this class refers to the clients.
 */
final class MirrorSide implements AutoCloseable {
    private final String bootstrap;
    private final Admin admin;
    private KafkaProducer<String, String> transactions;

    MirrorSide(SecuredBroker broker) {
        this.bootstrap = broker.admin();
        this.admin = Admin.create(settings(Map.of()));
    }

    void user(String name, String password) throws ExecutionException, InterruptedException {
        ScramCredentialInfo how = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(name, how, password)))
                .all()
                .get();
    }

    void allow(String user, String type, String name, String... operations)
            throws ExecutionException, InterruptedException {
        for (String operation : operations) {
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.valueOf(type), name, PatternType.LITERAL),
                            new AccessControlEntry(
                                    "User:" + user, "*", AclOperation.valueOf(operation), AclPermissionType.ALLOW))))
                    .all()
                    .get();
        }
    }

    List<String> operations(String user) throws ExecutionException, InterruptedException {
        return admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
                .filter(acl -> acl.entry().principal().equals("User:" + user))
                .map(acl -> acl.entry().operation().name())
                .toList();
    }

    void topic(String name, Map<String, String> settings) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(name, 2, (short) 1).configs(settings)))
                .all()
                .get();
        // The controller confirms a topic before the broker knows it.
        while (!topics().contains(name)) {
            Thread.sleep(20);
        }
    }

    Set<String> topics() throws ExecutionException, InterruptedException {
        return admin.listTopics().names().get();
    }

    void write(String topic, long timestamp, List<String> values) throws ExecutionException, InterruptedException {
        try (KafkaProducer<String, String> producer = producer(Map.of("max.request.size", 9_000_000))) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(topic, 0, timestamp, null, value))
                        .get();
            }
        }
    }

    /** Writes a record in a transaction that stays open until {@link #end}. */
    void begin(String topic, String value) throws ExecutionException, InterruptedException {
        if (transactions == null) {
            transactions =
                    producer(Map.of("transactional.id", "test", "transaction.timeout.ms", Patience.EXPECTED.millis()));
            transactions.initTransactions();
        }
        transactions.beginTransaction();
        transactions.send(new ProducerRecord<>(topic, 0, null, value)).get();
    }

    void end(boolean commits) {
        if (commits) {
            transactions.commitTransaction();
        } else {
            transactions.abortTransaction();
        }
    }

    void deleteBefore(String topic, long offset) throws ExecutionException, InterruptedException {
        admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    List<String> records(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings(Map.of()), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    /** Like a real consumer, the group also commits the empty second partition. */
    void commit(String group, String topic, long offset) throws ExecutionException, InterruptedException {
        admin.alterConsumerGroupOffsets(
                        group,
                        Map.of(
                                new TopicPartition(topic, 0), new OffsetAndMetadata(offset),
                                new TopicPartition(topic, 1), new OffsetAndMetadata(0)))
                .all()
                .get();
    }

    long committed(String group, String topic) throws ExecutionException, InterruptedException {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(topic, 0))
                .offset();
    }

    void deleteGroup(String group) throws ExecutionException, InterruptedException {
        admin.deleteConsumerGroups(List.of(group)).all().get();
    }

    private KafkaProducer<String, String> producer(Map<String, Object> more) {
        return new KafkaProducer<>(settings(more), new StringSerializer(), new StringSerializer());
    }

    private Map<String, Object> settings(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", bootstrap);
        return settings;
    }

    @Override
    public void close() {
        if (transactions != null) {
            transactions.close();
        }
        admin.close();
    }
}
