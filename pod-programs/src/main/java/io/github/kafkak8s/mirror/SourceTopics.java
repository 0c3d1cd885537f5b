package io.github.kafkak8s.mirror;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Uuid;

/**
 * The ids of the old cluster's topics, as MirrorMaker first found them. MirrorMaker stores its offsets by the topics' names, and many
 * clusters have the same cluster id from an example. Only the ids of topics are random. Kafka has them since version 2.8.
 */
final class SourceTopics {
    static final String TOPIC = "mm2-topic-ids.old.internal";

    private final Cluster target;
    private final boolean exists;
    private final Map<String, String> recorded;
    private final Map<String, String> current = new TreeMap<>();
    private final Set<String> copied = new TreeSet<>();

    SourceTopics(Map<String, TopicDescription> old, Cluster target, Map<String, TopicDescription> copies) {
        this.target = target;
        exists = copies.containsKey(TOPIC);
        Progress progress = new Progress(target, copies);
        recorded = progress.latest(TOPIC);
        old.forEach((name, topic) -> {
            if (!Uuid.ZERO_UUID.equals(topic.topicId())) {
                current.put(name, topic.topicId().toString());
            }
        });
        // Reading all offsets is slow, and they matter only if an id has changed.
        if (!current.entrySet().containsAll(recorded.entrySet())) {
            progress.copied().keySet().forEach(partition -> copied.add(partition.topic()));
        }
    }

    /** Whether stored offsets would apply to a cluster that has none of the recorded topics. ACLs that only hide topics do not count. */
    boolean areOfAnotherCluster() {
        return !Collections.disjoint(copied, current.keySet())
                && !recorded.isEmpty()
                && Collections.disjoint(recorded.entrySet(), current.entrySet());
    }

    /** Whether the stored offsets of a topic belong to an earlier topic of that name. */
    boolean isReplaced(String topic) {
        return copied.contains(topic)
                && recorded.containsKey(topic)
                && !recorded.get(topic).equals(current.get(topic));
    }

    void record() {
        Map<String, String> unknown = new TreeMap<>(current);
        unknown.entrySet().removeIf(id -> id.getValue().equals(recorded.get(id.getKey())) || isReplaced(id.getKey()));
        if (!exists) {
            target.create(TOPIC, Map.of("cleanup.policy", "compact"));
        }
        target.write(TOPIC, unknown);
    }
}
