package io.github.kafkak8s.check.storage;

import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.config.RetentionTime;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.provisioning.Topic;
import java.util.List;

/** Advises to choose a retention, since the disks of a new cluster may fill up. */
public final class FillingDisks {
    private FillingDisks() {}

    public static List<Problem> advice(Layout layout) {
        List<Topic> topics = layout.cluster().provisioning().topics();
        if (RetentionTime.isChosen(layout)
                || (!topics.isEmpty() && topics.stream().allMatch(FillingDisks::isLimited))) {
            return List.of();
        }
        return RetentionTime.of(layout).stream()
                .map(kept -> new Problem(
                        "brokers.storage",
                        "has room for " + kept.timeText() + " of records if producers write less than "
                                + kept.rateText()
                                + " in total. For more traffic, use larger disks or a shorter retention, because a broker"
                                + " stops when its disk is full. Set the retention with Brokers.of(…).config(c ->"
                                + " c.logRetention(Duration.ofDays(2))), or limit a topic with diskShare(…)."))
                .toList();
    }

    private static boolean isLimited(Topic topic) {
        return topic.isDeleted()
                || topic.diskShare().isPresent()
                || topic.config().getOrDefault("cleanup.policy", "delete").isEmpty()
                || topic.config().containsKey("retention.ms")
                || topic.config().containsKey("retention.bytes")
                // Compaction keeps the newest record of each key for ever.
                || "compact".equals(topic.config().get("cleanup.policy"));
    }
}
