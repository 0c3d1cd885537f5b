package io.github.kafkak8s.chart.values.trees;

import io.github.kafkak8s.chart.values.schema.ConfigSchema;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.check.provisioning.TopicRules;
import io.github.kafkak8s.config.PropertiesText;
import io.github.kafkak8s.config.provisioning.TopicFiles;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.provisioning.Topic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Topics as entries of the value {@code topics} and back. */
public final class TopicEntries {
    private static final String PARTITIONS = "partitions";
    private static final String REPLICATION_FACTOR = "replicationFactor";
    private static final String DISK_SHARE = "diskShare";
    private static final String DELETED = "deleted";
    private static final String CONFIG = "config";

    private TopicEntries() {}

    public static List<Map<String, Object>> trees(List<Topic> topics) {
        return topics.stream().map(TopicEntries::tree).toList();
    }

    public static Topic[] of(List<?> trees) {
        return Trees.maps(trees).stream().map(TopicEntries::topic).toArray(Topic[]::new);
    }

    public static Map<String, Object> schema(KafkaCluster cluster) {
        Map<String, Object> name = Schemas.except(
                Schemas.ordered("pattern", "^__"),
                "a name that does not begin with __, which is reserved for internal topics",
                Schemas.pattern(
                        "^(" + TopicRules.NAME + ")$",
                        "a name that consists of letters, digits, \".\", \"_\" and \"-\""));
        Map<String, Object> fields = Schemas.ordered("name", name);
        fields.put(PARTITIONS, Schemas.integer(1, TopicRules.MOST_PARTITIONS));
        fields.put(REPLICATION_FACTOR, Schemas.integer(1, 1000));
        if (TopicFiles.leastDisk(Layout.of(cluster)).isPresent()) {
            fields.put(DISK_SHARE, Schemas.integer(1, TopicRules.MOST_SHARE));
        }
        fields.put(CONFIG, ConfigSchema.ofTopics(cluster.version()));
        fields.put(DELETED, Schemas.FLAG);
        Map<String, Object> topic = Schemas.closed(fields, "name");
        topic.put("dependencies", Schemas.ordered(DISK_SHARE, List.of(PARTITIONS)));
        // As Strimzi's KafkaTopic has it.
        Schemas.allow("^replicas$", Schemas.never("renamed to " + REPLICATION_FACTOR), topic);
        return Schemas.listOf(topic);
    }

    public static List<List<Map<String, Object>>> probes(KafkaCluster cluster) {
        List<Topic> all = new ArrayList<>(List.of(
                Topic.named("probe-a").partitions(6).replicationFactor(2).config("retention.ms", "86400000"),
                Topic.named("probe.b").config("cleanup.policy", "compact").config("segment.bytes", "1048576"),
                Topic.named("probe_c").deleted()));
        if (TopicFiles.leastDisk(Layout.of(cluster)).isPresent()) {
            all.add(Topic.named("probe-d").partitions(31).diskShare(17));
        }
        return List.of(trees(all), trees(List.of(Topic.named("probe-e"))), List.of());
    }

    private static Map<String, Object> tree(Topic topic) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("name", topic.name());
        if (topic.isDeleted()) {
            tree.put(DELETED, true);
        }
        topic.partitions().ifPresent(number -> tree.put(PARTITIONS, (long) number));
        topic.replicationFactor().ifPresent(number -> tree.put(REPLICATION_FACTOR, (long) number));
        topic.diskShare().ifPresent(percent -> tree.put(DISK_SHARE, (long) percent));
        if (!topic.config().isEmpty()) {
            Map<String, Object> config = new TreeMap<>();
            topic.config().forEach((key, value) -> config.put(key, PropertiesText.escape(value)));
            tree.put(CONFIG, config);
        }
        return tree;
    }

    private static Topic topic(Map<String, Object> tree) {
        TreeMap<String, String> config = new TreeMap<>();
        Trees.textsAt(tree, CONFIG).forEach((key, value) -> config.put(key, PropertiesText.unescape(value)));
        return new Topic(
                (String) tree.get("name"),
                number(tree, PARTITIONS),
                number(tree, REPLICATION_FACTOR),
                number(tree, DISK_SHARE),
                config,
                Boolean.TRUE.equals(tree.get(DELETED)));
    }

    private static Optional<Integer> number(Map<String, Object> tree, String key) {
        return Optional.ofNullable((Long) tree.get(key)).map(Long::intValue);
    }
}
