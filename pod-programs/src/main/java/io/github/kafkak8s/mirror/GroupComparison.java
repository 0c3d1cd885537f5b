package io.github.kafkak8s.mirror;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Compares the positions of consumer groups. Offsets differ between the clusters, but a complete copy ends with the same records. So it
 * compares how many records a group has still to read on each side.
 */
final class GroupComparison {
    /**
     * Up to this lag, in offsets, unread records are always counted one by one. A larger lag is counted only if the group might skip
     * records.
     */
    private static final long COUNTED = 100_000;

    private final Cluster source;
    private final Cluster target;
    private final Records records;
    private final Set<TopicPartition> complete;
    private final ComparisonReport report;

    /** @param complete the partitions whose copy is complete */
    GroupComparison(
            Cluster source, Cluster target, Records records, Set<TopicPartition> complete, ComparisonReport report) {
        this.source = source;
        this.target = target;
        this.records = records;
        this.complete = complete;
        this.report = report;
    }

    /** Returns the number of selected groups that have offsets in copied topics. */
    int compare(MirrorFile file) {
        Set<String> known = target.groups();
        int groups = 0;
        for (String group : source.groups()) {
            if (file.leavesOut("groups", group)) {
                report.unselected("groups", group);
            }
            if (!file.selects("groups", group)) {
                continue;
            }
            if (source.hasMembers(group)) {
                report.warn("these groups still have members in the old cluster: %s.", group);
            }
            Map<TopicPartition, Long> before = source.committed(group);
            before.keySet().retainAll(records.old().keySet());
            if (before.isEmpty()) {
                continue;
            }
            groups++;
            if (known.contains(group) && target.hasMembers(group)) {
                report.warn(
                        "these groups already run in the new cluster, so their offsets are not copied or compared: %s.",
                        group);
            } else {
                compare(group, before, known.contains(group) ? target.committed(group) : Map.of());
            }
        }
        return groups;
    }

    private void compare(String group, Map<TopicPartition, Long> before, Map<TopicPartition, Long> now) {
        Map<TopicPartition, Long> unreadCopies = new HashMap<>();
        Map<TopicPartition, Long> unread = new HashMap<>();
        Map<TopicPartition, Span> counted = new HashMap<>();
        Map<String, Set<Integer>> missing = new HashMap<>();
        before.forEach((partition, offset) -> {
            Span old = records.old().get(partition);
            Span copy = records.copies().get(partition);
            if (!now.containsKey(partition)) {
                // An offset before the start counts as no offset, and an empty copy has no record to skip or to read
                // again.
                if (offset >= old.start() && records.copied().containsKey(partition) && copy.start() < copy.end()) {
                    missing.computeIfAbsent(partition.topic(), topic -> new TreeSet<>())
                            .add(partition.partition());
                }
            } else if (complete.contains(partition)) {
                long left = Math.max(0, copy.end() - Math.max(now.get(partition), copy.start()));
                Span rest = new Span(Math.max(offset, old.start()), old.stable(), old.end());
                long lag = rest.stable() - rest.start();
                unreadCopies.put(partition, left);
                if (lag > COUNTED && left >= lag) {
                    unread.put(partition, lag);
                } else {
                    counted.put(partition, rest);
                }
            }
        });
        // Partitions are listed in the notation of kafka-consumer-groups --topic.
        missing.forEach((topic, partitions) -> report.differs(
                "Groups with offsets missing in the new cluster, which would start over or skip records: %s. If this line stays,"
                        + " let these groups catch up, or reset these partitions to the earliest offset in the new cluster.",
                group + " (" + topic + ":"
                        + partitions.stream().map(Object::toString).collect(Collectors.joining(",")) + ")"));
        source.read(counted, (partition, record) -> {
            unread.merge(partition, 1L, Long::sum);
            return true;
        });
        long again = 0;
        for (Map.Entry<TopicPartition, Long> left : unreadCopies.entrySet()) {
            long more = left.getValue() - unread.getOrDefault(left.getKey(), 0L);
            again += Math.max(0, more);
            if (more < 0) {
                report.differs(
                        "Groups that would skip records in the new cluster: %s. If these groups have already switched, ignore this line."
                                + " Otherwise, delete them in the new cluster, so that MirrorMaker copies their offsets again.",
                        group + " (" + left.getKey().topic() + ")");
            }
        }
        if (again > 0) {
            report.readsAgain(group, again);
        }
    }
}
