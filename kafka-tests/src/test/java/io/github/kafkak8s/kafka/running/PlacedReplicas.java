package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.kafka.KafkaJars;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/** Reads where a running Kafka has placed its replicas. */
final class PlacedReplicas implements AutoCloseable {
    static final boolean CAN_CORDON = !KafkaJars.version().matches("3[.].*|4[.][0-2][.].*");

    private static final String CORDONED = "cordoned.log.dirs";

    private final Admin admin;

    PlacedReplicas(String bootstrap) {
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
    }

    void create(String topic, int partitions, int copies) throws ExecutionException, InterruptedException {
        create(topic, partitions, copies, Map.of());
    }

    void create(String topic, int partitions, int copies, Map<String, String> settings)
            throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) copies).configs(settings)))
                .all()
                .get();
    }

    boolean exists(String topic) throws ExecutionException, InterruptedException {
        return admin.listTopics().names().get().contains(topic);
    }

    /** Waits for a condition, because brokers learn of a change a moment after the controller. */
    void await(Callable<Boolean> condition) throws Exception {
        long end = Patience.EXPECTED.deadline();
        while (!condition.call()) {
            assertThat(System.nanoTime()).as("time to wait").isLessThan(end);
            Thread.sleep(200);
        }
    }

    TopicPartitionInfo firstPartition(String topic) throws ExecutionException, InterruptedException {
        return admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions()
                .get(0);
    }

    /** A topic's {@code min.insync.replicas}, e.g. {@code 2}, or {@code default 2} if the topic uses the brokers' default. */
    String minimum(String topic) throws ExecutionException, InterruptedException {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        ConfigEntry entry = admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get("min.insync.replicas");
        return (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG ? "" : "default ") + entry.value();
    }

    /** Cordons a broker as an earlier Job would have, if this Kafka has cordons. */
    void cordon(int broker) throws Exception {
        if (CAN_CORDON) {
            AlterConfigOp all = new AlterConfigOp(new ConfigEntry(CORDONED, "*"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(broker(broker), List.of(all)))
                    .all()
                    .get();
            await(() -> isCordoned(broker));
        }
    }

    void liftCordon(int broker) throws ExecutionException, InterruptedException {
        AlterConfigOp none = new AlterConfigOp(new ConfigEntry(CORDONED, ""), AlterConfigOp.OpType.DELETE);
        admin.incrementalAlterConfigs(Map.of(broker(broker), List.of(none)))
                .all()
                .get();
    }

    boolean isCordoned(int broker) throws ExecutionException, InterruptedException {
        ConfigEntry entry = admin.describeConfigs(List.of(broker(broker)))
                .all()
                .get()
                .get(broker(broker))
                .get(CORDONED);
        return entry != null && "*".equals(entry.value());
    }

    private static ConfigResource broker(int id) {
        return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id));
    }

    /** The number of replicas on each broker. */
    Map<Integer, Integer> byBroker() throws ExecutionException, InterruptedException {
        Map<Integer, Integer> replicas = new TreeMap<>();
        for (TopicDescription topic : admin.describeTopics(
                        admin.listTopics().names().get())
                .allTopicNames()
                .get()
                .values()) {
            topic.partitions()
                    .forEach(partition -> partition.replicas().stream()
                            .map(Node::id)
                            .forEach(broker -> replicas.merge(broker, 1, Integer::sum)));
        }
        return replicas;
    }

    /** The settings that throttle a topic or a broker. */
    Set<String> throttles(String topic, int broker) throws ExecutionException, InterruptedException {
        Set<String> throttles = new TreeSet<>();
        for (ConfigResource resource : List.of(
                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker)))) {
            admin.describeConfigs(List.of(resource)).all().get().get(resource).entries().stream()
                    .filter(entry -> !entry.isDefault() && entry.name().contains("throttled"))
                    .forEach(entry -> throttles.add(entry.name()));
        }
        return throttles;
    }

    @Override
    public void close() {
        admin.close();
    }
}
