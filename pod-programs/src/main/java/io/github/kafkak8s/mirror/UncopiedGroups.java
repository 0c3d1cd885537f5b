package io.github.kafkak8s.mirror;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Reports share groups and Streams groups. MirrorMaker does not copy their offsets, so the user has to set them in the new cluster. */
final class UncopiedGroups {
    private static final String SHARE = "share";
    private static final String STREAMS = "streams";

    private static final String ADVICE =
            " MirrorMaker does not copy their offsets. When all records are copied, set the offsets with ";

    private UncopiedGroups() {}

    /** @param copied the partitions that MirrorMaker copies */
    static void report(
            Cluster source, Cluster target, Set<TopicPartition> copied, MirrorFile file, ComparisonReport report) {
        Map<String, String> known = target.protocols();
        source.protocols().forEach((group, protocol) -> {
            if (!protocol.equals(SHARE) && !protocol.equals(STREAMS)) {
                return;
            }
            if (file.leavesOut("groups", group)) {
                report.unselected("groups", group);
            }
            // Kafka returns the offsets of a Streams group like those of a consumer group, but not those of a share
            // group.
            if (!file.selects("groups", group)
                    || (protocol.equals(STREAMS)
                            && Collections.disjoint(source.committed(group).keySet(), copied))) {
                return;
            }
            if (protocol.equals(SHARE) ? SHARE.equals(known.get(group)) : hasOffsets(target, known, group)) {
                report.warn("the offsets of these share groups and Streams groups are not compared: %s.", group);
            } else if (protocol.equals(SHARE)) {
                report.differs(
                        "Share groups missing in the new cluster, which would skip unread records: %s." + ADVICE
                                + "kafka-share-groups --reset-offsets in the new cluster.",
                        group);
            } else {
                report.differs(
                        "Streams groups missing in the new cluster, which would start over: %s." + ADVICE
                                + "kafka-consumer-groups --reset-offsets in the new cluster.",
                        group);
            }
        });
    }

    private static boolean hasOffsets(Cluster target, Map<String, String> known, String group) {
        return known.containsKey(group) && !target.committed(group).isEmpty();
    }
}
