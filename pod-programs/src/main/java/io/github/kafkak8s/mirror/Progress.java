package io.github.kafkak8s.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;

/** The offsets and task states that MirrorMaker has stored in its internal topics in the new cluster. */
final class Progress {
    static final String OFFSETS = "mm2-offsets.old.internal";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Cluster target;
    private final Map<String, TopicDescription> topics;

    Progress(Cluster target, Map<String, TopicDescription> topics) {
        this.target = target;
        this.topics = topics;
    }

    /** For each partition, the offset in the old cluster of the last record that the new cluster has acknowledged. */
    Map<TopicPartition, Long> copied() {
        Map<TopicPartition, Long> copied = new HashMap<>();
        latest(OFFSETS).forEach((text, value) -> {
            JsonNode key = json(text);
            if (key.path(0).asText().equals("MirrorSourceConnector")) {
                copied.put(
                        new TopicPartition(
                                key.path(1).path("topic").asText(),
                                key.path(1).path("partition").asInt()),
                        json(value).path("offset").asLong());
            }
        });
        return copied;
    }

    /** Why tasks have failed. MirrorMaker keeps running without such a task, and never restarts the task. */
    SortedSet<String> failures() {
        SortedSet<String> failures = new TreeSet<>();
        for (String value : latest("mm2-status.old.internal").values()) {
            JsonNode status = json(value);
            if (status.path("state").asText().equals("FAILED")) {
                String trace = status.path("trace").asText();
                String cause = trace.substring(Math.max(0, trace.lastIndexOf("Caused by: ")));
                failures.add(cause.lines().findFirst().orElse("").replaceFirst("^(Caused by: )?([a-z0-9]+[.])+", ""));
            }
        }
        return failures;
    }

    /** The last value of each key of a compacted topic. */
    SortedMap<String, String> latest(String topic) {
        SortedMap<String, String> values = new TreeMap<>();
        List<TopicPartition> partitions =
                topics.containsKey(topic) ? TopicComparison.partitions(topics.get(topic)) : List.of();
        target.read(target.spans(partitions), (partition, record) -> {
            String key = new String(record.key(), StandardCharsets.UTF_8);
            if (record.value() == null) {
                values.remove(key);
            } else {
                values.put(key, new String(record.value(), StandardCharsets.UTF_8));
            }
            return true;
        });
        return values;
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
