package io.github.kafkak8s.kafka.running;

import io.github.kafkak8s.admin.ClusterMetadata;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Tries operations with a given client.properties. Each attempt returns "done", or the name of Kafka's error. */
final class KafkaUser {
    private final Properties settings = new Properties();

    KafkaUser(String properties) throws IOException {
        settings.load(new StringReader(properties));
        settings.put("default.api.timeout.ms", Patience.EXPECTED.millis());
    }

    /** A user without a login. */
    static KafkaUser at(String bootstrap) throws IOException {
        return new KafkaUser("bootstrap.servers=" + bootstrap);
    }

    String writes(String topic) {
        return writes(topic, List.of("value"));
    }

    /** Writes all values to partition 0. */
    String writes(String topic, List<String> values) {
        return attempt(() -> {
            try (var producer = producer(Map.of())) {
                for (String value : values) {
                    producer.send(new ProducerRecord<>(topic, 0, null, value)).get();
                }
            }
        });
    }

    String writesInTransactions(String id, String topic) {
        return attempt(() -> {
            try (var producer = producer(Map.of("transactional.id", id))) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(topic, "value")).get();
                producer.commitTransaction();
            }
        });
    }

    /** Reads a record and commits it. */
    String reads(String topic, String group, String protocol) {
        return attempt(() -> {
            Properties all =
                    with(Map.of("group.id", group, "group.protocol", protocol, "auto.offset.reset", "earliest"));
            try (var consumer = new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of(topic));
                long end = Patience.EXPECTED.deadline();
                while (consumer.poll(Duration.ofMillis(200)).isEmpty()) {
                    if (System.nanoTime() > end) {
                        throw new IllegalStateException("no record");
                    }
                }
                consumer.commitSync();
            }
        });
    }

    void createTopic(String name) {
        createTopic(name, Map.of());
    }

    void createTopic(String name, Map<String, String> settings) {
        admin(admin -> admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(settings)))
                .all()
                .get());
    }

    /** Sends a request that every authenticated user may send. */
    String logsIn() {
        return attempt(() -> {
            try (Admin admin = Admin.create(settings)) {
                admin.listTopics().names().get();
            }
        });
    }

    /** Changes a dynamic setting of one broker. */
    void configure(int broker, String key, String value) {
        admin(admin -> admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker)),
                        List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all()
                .get());
    }

    void setPassword(String user, String password) {
        setPassword(user, password, ScramMechanism.SCRAM_SHA_512);
    }

    void setPassword(String user, String password, ScramMechanism mechanism) {
        admin(admin -> admin.alterUserScramCredentials(List.of(
                        new UserScramCredentialUpsertion(user, new ScramCredentialInfo(mechanism, 4096), password)))
                .all()
                .get());
    }

    void allowRead(String user, String topic) {
        create(new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", AclOperation.READ, AclPermissionType.ALLOW)));
    }

    void allowDescribeCluster(String user) {
        create(new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW)));
    }

    /** Creates an ACL whose removal needs most options of kafka-acls. */
    void denyDescribeConfigs(String user, String host, String prefix) {
        create(new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, prefix, PatternType.PREFIXED),
                new AccessControlEntry("User:" + user, host, AclOperation.DESCRIBE_CONFIGS, AclPermissionType.DENY)));
    }

    private void create(AclBinding acl) {
        admin(admin -> admin.createAcls(List.of(acl)).all().get());
    }

    /** Waits until the broker has caught up. A broker applies the controller's changes a moment later, in the same order. */
    void waitForBroker() {
        String last = "last-" + System.nanoTime();
        allowRead(last, "none");
        while (acls().stream().noneMatch(acl -> acl.contains(last))) {
            Thread.onSpinWait();
        }
    }

    /** All ACLs, each as "user operation type name". */
    List<String> acls() {
        List<String> acls = new ArrayList<>();
        admin(admin -> admin.describeAcls(AclBindingFilter.ANY)
                .values()
                .get()
                .forEach(acl -> acls.add(String.join(
                        " ",
                        acl.entry().principal(),
                        acl.entry().operation().name(),
                        acl.pattern().resourceType().name(),
                        acl.pattern().name()))));
        acls.sort(null);
        return acls;
    }

    /** The topics that the ACLs let the user see. */
    List<String> topics() {
        List<String> topics = new ArrayList<>();
        admin(admin -> topics.addAll(admin.listTopics().names().get()));
        return topics;
    }

    /** The topics as the programs of the pods read them. */
    List<String> checkedTopics() {
        List<String> topics = new ArrayList<>();
        admin(admin -> topics.addAll(new ClusterMetadata(admin, Duration.ZERO).topics()));
        return topics;
    }

    List<String> users() {
        List<String> users = new ArrayList<>();
        admin(admin -> admin.describeUserScramCredentials().all().get().forEach((user, credentials) -> {
            // The Job marks removed passwords with this number of iterations.
            if (credentials.credentialInfos().stream().anyMatch(credential -> credential.iterations() != 4099)) {
                users.add(user);
            }
        }));
        users.sort(null);
        return users;
    }

    private void admin(Call<Admin> call) {
        try (Admin admin = Admin.create(settings)) {
            call.run(admin);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private KafkaProducer<String, String> producer(Map<String, String> more) {
        return new KafkaProducer<>(with(more), new StringSerializer(), new StringSerializer());
    }

    private Properties with(Map<String, String> more) {
        Properties all = new Properties();
        all.putAll(settings);
        all.putAll(more);
        return all;
    }

    private static String attempt(Attempt attempt) {
        try {
            attempt.run();
            return "done";
        } catch (ExecutionException e) {
            return e.getCause().getClass().getSimpleName();
        } catch (KafkaException e) {
            return e.getClass().getSimpleName();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private interface Attempt {
        void run() throws Exception;
    }

    private interface Call<T> {
        void run(T target) throws Exception;
    }
}
