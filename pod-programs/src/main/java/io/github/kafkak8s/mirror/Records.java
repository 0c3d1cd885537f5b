package io.github.kafkak8s.mirror;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds out whether each committed record is copied. The ends of both clusters cannot tell, because transaction markers, aborted records,
 * compaction and retention shift the offsets. So it looks for a record behind the last record that MirrorMaker has copied.
 *
 * @param old the partitions in the old cluster
 * @param copied the offsets in the old cluster of the last copied records
 * @param copies the partitions in the new cluster
 */
record Records(Map<TopicPartition, Span> old, Map<TopicPartition, Long> copied, Map<TopicPartition, Span> copies) {
    /** Reads the offsets in this order, so that each answer is at least as new as the answer that it is compared with. */
    static Records of(Cluster source, Cluster target, Progress progress, List<TopicPartition> partitions) {
        Map<TopicPartition, Long> copied = progress.copied();
        return new Records(source.spans(partitions), copied, target.spans(partitions));
    }

    /** Returns the partitions whose copy is complete. */
    Set<TopicPartition> compare(Cluster source, ComparisonReport report) {
        Set<TopicPartition> complete = new HashSet<>(old.keySet());
        Map<TopicPartition, Span> rests = new HashMap<>();
        old.forEach((partition, span) -> {
            long next = copied.getOrDefault(partition, -1L) + 1;
            rests.put(partition, new Span(Math.max(next, span.start()), span.stable(), span.end()));
            if (next > span.end() || (next > 0 && copies.get(partition).end() == 0)) {
                complete.remove(partition);
                report.differs(
                        "Topics that were deleted and created again after MirrorMaker had copied records: %s. Start the copy again.",
                        partition.topic());
            } else if (span.stable() < span.end()) {
                complete.remove(partition);
                report.differs("Partitions with an open transaction in the old cluster: %s.", partition);
            }
        });
        Map<TopicPartition, Long> behind = new HashMap<>();
        source.read(rests, (partition, record) -> {
            behind.put(partition, old.get(partition).stable() - record.offset());
            return false;
        });
        long sum = behind.values().stream().mapToLong(Long::longValue).sum();
        for (TopicPartition partition : behind.keySet()) {
            complete.remove(partition);
            report.differs(
                    "Not yet copied: up to " + ComparisonReport.count(sum, "record") + " of %s.", partition.topic());
        }
        return complete;
    }
}
