package io.github.kafkak8s.mirror;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** Compares names, partitions and settings of topics. */
final class TopicComparison {
    private static final String MARKER = "mm2-source-";
    private static final String LEAVE_OUT = " Copy these topics in another way, and leave them out of topics(...).";

    private final Cluster source;
    private final Cluster target;
    private final SortedMap<String, TopicDescription> old;
    private final SortedMap<String, TopicDescription> copies;
    private final SourceTopics ids;

    private TopicComparison(Cluster source, Cluster target) {
        this.source = source;
        this.target = target;
        this.old = source.topics();
        this.copies = target.topics();
        this.ids = new SourceTopics(old, target, copies);
        // Kafka's internal topics identify a cluster, but are never copied.
        old.values().removeIf(TopicDescription::isInternal);
        copies.values().removeIf(TopicDescription::isInternal);
    }

    /** Lists the topics of both clusters, and refuses a cluster that would be copied into itself. */
    static TopicComparison of(Cluster source, Cluster target) {
        TopicComparison topics = new TopicComparison(source, target);
        topics.requireTwoClusters();
        topics.requireSameSource();
        return topics;
    }

    /** Two clusters can have the same cluster id, but the ids of topics are random. */
    private void requireTwoClusters() {
        old.forEach((name, topic) -> {
            if (copies.containsKey(name)
                    && !Uuid.ZERO_UUID.equals(topic.topicId())
                    && copies.get(name).topicId().equals(topic.topicId())) {
                throw new ComparisonException(
                        "The old cluster is the new cluster itself, so MirrorMaker would duplicate records without end."
                                + " Correct the address in MirrorMaker.from(...).",
                        true);
            }
        });
    }

    /** MirrorMaker would continue at its stored offsets in any cluster, and skip the records before them. */
    private void requireSameSource() {
        String own = marker();
        if (ids.areOfAnotherCluster()
                || copies.keySet().stream().anyMatch(name -> name.startsWith(MARKER) && !name.equals(own))) {
            throw new ComparisonException(
                    "MirrorMaker has copied from another cluster before, so it would skip records of this cluster."
                            + " Correct the address in MirrorMaker.from(...). To start the copy again instead, remove MirrorMaker, delete the"
                            + " copied topics and groups, the topics mm2-*.old.internal and old.checkpoints.internal, and add MirrorMaker again.",
                    true);
        }
    }

    /** Records which cluster MirrorMaker copies from. Without a topic, nothing tells that cluster from others with the same cluster id. */
    void markSource() {
        if (old.isEmpty()) {
            throw new ComparisonException(
                    "MirrorMaker waits, because the old cluster lists no topic. Check the address, and the ACLs of the user.",
                    false);
        }
        if (!copies.containsKey(marker())) {
            target.create(marker(), Map.of());
        }
        ids.record();
    }

    /** The name of the marker, an empty topic in the new cluster. The name contains the id of the old cluster. */
    private String marker() {
        return MARKER + source.id().replaceAll("[^A-Za-z0-9_-]", "-") + ".old.internal";
    }

    /** Refuses a first start on topics that have records already, as after a switch and a rollback of the release. */
    void requireProgress(MirrorFile file) {
        if (copies.containsKey(Progress.OFFSETS)) {
            return;
        }
        List<TopicPartition> shared = copies.values().stream()
                .filter(topic -> old.containsKey(topic.name()) && file.selects("topics", topic.name()))
                .flatMap(topic -> partitions(topic).stream())
                .toList();
        Set<String> filled = new TreeSet<>();
        target.spans(shared).forEach((partition, span) -> {
            if (span.start() < span.end()) {
                filled.add(partition.topic());
            }
        });
        if (!filled.isEmpty()) {
            throw new ComparisonException(
                    "MirrorMaker does not start, because it would add all old records to topics that have records already: "
                            + ComparisonReport.some(filled) + ". If the clients have switched, remove MirrorMaker."
                            + " Otherwise, delete these topics in the new cluster, or leave them out of topics(...).",
                    true);
        }
    }

    /** All topics of the new cluster. */
    Map<String, TopicDescription> ofTarget() {
        return copies;
    }

    /** Returns the selected partitions that both clusters have. */
    List<TopicPartition> compare(MirrorFile file, ComparisonReport report) {
        SortedMap<String, TopicDescription> selected = new TreeMap<>();
        old.forEach((name, topic) -> {
            if (file.selects("topics", name)) {
                selected.put(name, topic);
            } else if (file.matches("topics", name)) {
                report.warn("MirrorMaker treats these topics as internal, and does not copy them: %s.", name);
            } else if (file.leavesOut("topics", name)) {
                report.unselected("topics", name);
            }
        });
        if (selected.isEmpty()) {
            report.differs("The old cluster lists no topic to copy. Check topics(...), and the ACLs of the user.", "");
        }
        List<TopicPartition> shared = new ArrayList<>();
        selected.forEach((name, topic) -> {
            if (ids.isReplaced(name)) {
                report.lost(
                        "these topics were deleted and created again in the old cluster, so MirrorMaker may have skipped records: %s."
                                + " If you need these records, start the copy again; see docs/mirror-maker.md.",
                        name);
            }
            if (name.endsWith("heartbeats")) {
                report.differs(
                        "MirrorMaker adds the prefix \"old.\" to the names of these topics: %s." + LEAVE_OUT, name);
            } else if (copies.containsKey(name)) {
                shared.addAll(shared(topic, report));
            } else {
                report.differs(missing(name), name);
            }
        });
        settings(new TreeSet<>(shared.stream().map(TopicPartition::topic).toList()), report);
        return shared;
    }

    private static String missing(String topic) {
        if (topic.startsWith(".")) {
            return "MirrorMaker cannot copy topics whose names start with a dot: %s." + LEAVE_OUT;
        }
        return topic.matches(".*[-.]internal")
                ? "Topics missing in the new cluster: %s. Only the images of Kafka 4 copy topics whose names end with \"internal\"."
                : "Topics missing in the new cluster: %s.";
    }

    private List<TopicPartition> shared(TopicDescription topic, ComparisonReport report) {
        int before = topic.partitions().size();
        int now = copies.get(topic.name()).partitions().size();
        if (now < before) {
            report.differs("Topics with fewer partitions in the new cluster: %s.", topic.name());
        } else if (now > before) {
            report.warn(
                    "these topics have more partitions in the new cluster, so keys move to other partitions: %s.",
                    topic.name());
        }
        return partitions(topic).subList(0, Math.min(before, now));
    }

    /**
     * Warns about settings that differ. MirrorMaker does not copy settings that a topic inherits from the old brokers' {@code
     * server.properties}.
     */
    private void settings(Set<String> topics, ComparisonReport report) {
        Map<String, Config> before = source.settings(topics);
        Map<String, Config> now = target.settings(topics);
        for (String topic : topics) {
            Config was = before.get(topic);
            Config is = now.get(topic);
            if (deletes(is) && kept(is, "retention.ms") < kept(was, "retention.ms")) {
                report.warn(
                        "the new cluster keeps records for a shorter time (retention.ms, cleanup.policy) in: %s.",
                        topic);
            }
            if (deletes(is) && kept(is, "retention.bytes") < kept(was, "retention.bytes")) {
                report.warn("the new cluster keeps fewer bytes (retention.bytes) in: %s.", topic);
            }
            if (compacts(is) && !compacts(was)) {
                report.warn("the new cluster keeps only the last record of each key (cleanup.policy) in: %s.", topic);
            }
            ConfigEntry stamps = is.get("message.timestamp.type");
            if (stamps != null && "LogAppendTime".equals(stamps.value())) {
                report.warn("the new cluster replaces the timestamps of copied records (LogAppendTime) in: %s.", topic);
            }
            if (limit(is, "max.message.bytes") < limit(was, "max.message.bytes")) {
                report.warn("the new cluster accepts only smaller records (max.message.bytes) in: %s.", topic);
            }
        }
    }

    /**
     * Copies keep their timestamps, so a short retention deletes them within minutes. A longer retention ends the warning about the
     * setting, but MirrorMaker never copies these records again.
     *
     * @param spans the partitions in the new cluster
     * @param complete the partitions whose copy is complete
     */
    void expired(Map<TopicPartition, Span> spans, Set<TopicPartition> complete, ComparisonReport report) {
        List<TopicPartition> cut = complete.stream()
                .filter(partition -> spans.get(partition).start() > 0)
                .toList();
        Map<String, Config> before = source.settings(
                cut.stream().map(TopicPartition::topic).distinct().toList());
        Map<TopicPartition, Long> keptSince = new HashMap<>();
        for (TopicPartition partition : cut) {
            Config was = before.get(partition.topic());
            // Two clusters never reach a limit of bytes at the same record.
            if (kept(was, "retention.bytes") == Long.MAX_VALUE) {
                keptSince.put(partition, Math.max(0, System.currentTimeMillis() - kept(was, "retention.ms")));
            }
        }
        Map<TopicPartition, ListOffsetsResultInfo> firstCopies = target.firstSince(keptSince);
        source.firstSince(keptSince).forEach((partition, first) -> {
            Span span = spans.get(partition);
            ListOffsetsResultInfo copy = firstCopies.get(partition);
            boolean startsLater = copy.offset() == span.start() && copy.timestamp() > first.timestamp();
            if (first.offset() >= 0 && (span.start() == span.end() || startsLater)) {
                report.lost(
                        "the new cluster has already deleted records that the old cluster still keeps in: %s."
                                + " If you need these records, raise the retention and start the copy again; see docs/mirror-maker.md.",
                        partition.topic());
            }
        });
    }

    private static boolean deletes(Config topic) {
        ConfigEntry policy = topic.get("cleanup.policy");
        return policy == null || policy.value().contains("delete");
    }

    private static boolean compacts(Config topic) {
        ConfigEntry policy = topic.get("cleanup.policy");
        return policy != null && policy.value().contains("compact");
    }

    private static long kept(Config topic, String key) {
        return deletes(topic) ? limit(topic, key) : Long.MAX_VALUE;
    }

    private static long limit(Config topic, String key) {
        ConfigEntry entry = topic.get(key);
        long value = entry == null || entry.value() == null ? -1 : Long.parseLong(entry.value());
        return value < 0 ? Long.MAX_VALUE : value;
    }

    static List<TopicPartition> partitions(TopicDescription topic) {
        return topic.partitions().stream()
                .map(partition -> new TopicPartition(topic.name(), partition.partition()))
                .toList();
    }
}
