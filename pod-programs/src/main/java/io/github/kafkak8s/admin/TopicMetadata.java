package io.github.kafkak8s.admin;

import static io.github.kafkak8s.admin.Answers.get;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Reads all topics, including the internal ones. The Admin client asks any registered broker. With ZooKeeper, a broker registers before the
 * controller has sent it the topics, and until then it answers as if there were none.
 *
 * @param patience how long to ask again before such an answer becomes a {@link KafkaException}
 */
public record TopicMetadata(Admin admin, Duration patience) {
    /** The weight of a topic in a chunk, chosen so that no response exceeds a few megabytes. */
    private static final int RECORDS_OF_A_TOPIC = 10;

    private static final long PAUSE_MILLIS = 1_000;

    public SortedSet<String> names() {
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
    public void forEach(Consumer<TopicDescription> action) {
        long start = System.nanoTime();
        SortedSet<String> unknown = describe(names(), action);
        while (!unknown.isEmpty()) {
            unknown.retainAll(names());
            if (!unknown.isEmpty()) {
                pauseOrFail(start, "a broker does not know the topic " + unknown.first() + " yet");
                unknown = describe(unknown, action);
            }
        }
    }

    /** Returns the topics that the answering broker does not know. */
    private SortedSet<String> describe(Collection<String> topics, Consumer<TopicDescription> action) {
        SortedSet<String> unknown = new TreeSet<>();
        for (List<String> chunk : Answers.chunks(topics, topic -> RECORDS_OF_A_TOPIC)) {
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
        Collection<Node> brokers = get(admin.describeCluster().nodes());
        if (brokers.isEmpty()) {
            return Optional.of("a broker has no metadata yet");
        }
        for (Node broker : brokers) {
            var folders = admin.describeLogDirs(List.of(broker.id())).descriptions();
            for (LogDirDescription folder : get(folders.get(broker.id())).values()) {
                if (!folder.replicaInfos().isEmpty()) {
                    return Optional.of("a broker lists no topics yet, but broker " + broker.id() + " has partitions");
                }
            }
        }
        return Optional.empty();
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
