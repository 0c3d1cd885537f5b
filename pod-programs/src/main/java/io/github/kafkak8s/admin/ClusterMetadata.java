package io.github.kafkak8s.admin;

import static io.github.kafkak8s.admin.Answers.get;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Reads the brokers and all topics, including the internal ones. The Admin client asks any registered broker. With ZooKeeper, a broker
 * registers before the controller has sent it the metadata, and until then it answers as if the cluster were empty.
 *
 * @param patience how long to ask again before such an answer becomes a {@link KafkaException}
 */
public record ClusterMetadata(Admin admin, Duration patience) {
    private static final long PAUSE_MILLIS = 1_000;

    /** The brokers that run. There is at least one. */
    public Collection<Node> brokers() {
        long start = System.nanoTime();
        while (true) {
            Collection<Node> brokers = get(admin.describeCluster().nodes());
            if (!brokers.isEmpty()) {
                return brokers;
            }
            pauseOrFail(start, "a broker has no metadata yet");
        }
    }

    public SortedSet<String> topics() {
        long start = System.nanoTime();
        while (true) {
            SortedSet<String> names = new TreeSet<>(get(
                    admin.listTopics(new ListTopicsOptions().listInternal(true)).names()));
            Optional<String> doubt = names.isEmpty() ? doubtOfNoTopics() : Optional.empty();
            if (doubt.isEmpty()) {
                return names;
            }
            pauseOrFail(start, doubt.get());
        }
    }

    /** Describes each topic once, except those that somebody deletes meanwhile. Only a chunk of the topics is in memory at a time. */
    public void forEachTopic(Consumer<TopicDescription> action) {
        long start = System.nanoTime();
        SortedSet<String> unknown = describe(topics(), action);
        while (!unknown.isEmpty()) {
            unknown.retainAll(topics());
            if (!unknown.isEmpty()) {
                pauseOrFail(start, "a broker does not know the topic " + unknown.first() + " yet");
                unknown = describe(unknown, action);
            }
        }
    }

    /** Returns the topics that the answering broker does not know. */
    private SortedSet<String> describe(Collection<String> topics, Consumer<TopicDescription> action) {
        SortedSet<String> unknown = new TreeSet<>();
        for (List<String> chunk : Answers.chunksOfTopics(topics)) {
            new TreeMap<>(admin.describeTopics(chunk).topicNameValues()).forEach((name, answer) -> {
                try {
                    action.accept(get(answer));
                } catch (UnknownTopicOrPartitionException e) {
                    unknown.add(name);
                }
            });
        }
        return unknown;
    }

    /** What contradicts an empty list of topics. Each broker reports its own logs, even without metadata. */
    private Optional<String> doubtOfNoTopics() {
        try {
            for (Node broker : brokers()) {
                Optional<String> topic = topicsOnDisk(broker.id())
                        .filter(name -> mayExist(name, broker.id()))
                        .findAny();
                if (topic.isPresent()) {
                    // This throws if ACLs hide the topic.
                    describe(List.of(topic.get()), description -> {});
                    return Optional.of(
                            "a broker lists no topics, but broker " + broker.id() + " has a log of " + topic.get());
                }
            }
            return Optional.empty();
        } catch (AuthorizationException e) {
            // For a user with few permissions, an empty list can be right, and nothing can check it.
            return Optional.empty();
        } catch (TimeoutException e) {
            return Optional.of("a broker lists no topics, and not all brokers answer");
        }
    }

    private Stream<String> topicsOnDisk(int broker) {
        return get(admin.describeLogDirs(List.of(broker)).descriptions().get(broker)).values().stream()
                .flatMap(folder -> folder.replicaInfos().keySet().stream())
                .map(TopicPartition::topic)
                .distinct();
    }

    /** With ZooKeeper, the log of a deleted topic can stay. A dry run of its creation asks the controller, and no broker's copy. */
    private boolean mayExist(String topic, int broker) {
        try {
            get(admin.createTopics(
                            List.of(new NewTopic(topic, Map.of(0, List.of(broker)))),
                            new CreateTopicsOptions().validateOnly(true))
                    .all());
            return false;
        } catch (ApiException refused) {
            // Kafka asks a policy only about a topic that does not exist.
            return !(refused instanceof PolicyViolationException);
        }
    }

    private void pauseOrFail(long start, String reason) {
        if (System.nanoTime() - start >= patience.toNanos()) {
            throw new KafkaException(reason);
        }
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KafkaException(e);
        }
    }
}
