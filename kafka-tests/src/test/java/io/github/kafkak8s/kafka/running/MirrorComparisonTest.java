package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.model.companion.MirrorMaker;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The comparison names the differences between two real clusters. {@code MirrorMakerTest} also runs MirrorMaker, which takes a minute. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MirrorComparisonTest {
    private static MirrorClusters clusters;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        clusters = new MirrorClusters(folder);
    }

    @AfterAll
    static void stop() {
        clusters.close();
    }

    /** Runs first, because it expects no other topics and groups. */
    @Test
    @Order(1)
    void namesWhatIsMissingLeftOutOrKeptDifferently() throws Exception {
        for (String topic : List.of("orders", "paid", "events", "later")) {
            clusters.old.topic(topic, Map.of());
        }
        clusters.copy.topic("orders", Map.of());
        clusters.copy.topic("events", Map.of("cleanup.policy", "compact"));
        clusters.old.write("orders", System.currentTimeMillis(), List.of("first", "second"));
        for (String group : List.of("connect-sink", "late", "console-consumer-1")) {
            clusters.old.commit(group, "orders", 2);
        }
        MirrorMaker misspelt =
                MirrorMaker.from(clusters.source.admin()).topics("(?!paid).*").groups("conect-sink|late");

        assertThat(clusters.compare("status", misspelt, Patience.EXPECTED.duration()))
                .contains(
                        "Topics missing in the new cluster: later.",
                        "Not yet copied: up to 2 records of orders.",
                        "Not copied, because topics(...) does not select them: paid.",
                        "Not copied, because groups(...) does not select them: connect-sink.",
                        "Warning: the new cluster keeps only the last record of each key (cleanup.policy) in: events.")
                .endsWith("Not equal.\nexit code 1");
    }

    @Test
    @Order(2)
    void shareAndStreamsGroupsDifferUntilTheUserSetsTheirOffsets() throws Exception {
        assumeThat(KafkaJars.version()).as("has both kinds of groups").doesNotMatch("3[.].*|4[.][01][.].*");
        String old = clusters.source.admin();
        clusters.old.topic("jobs", Map.of());
        clusters.old.topic("private", Map.of());
        clusters.copy.topic("jobs", Map.of());
        Map<String, String> topics = Map.of("totals", "jobs", "elsewhere", "private");
        for (var group : topics.entrySet()) {
            clusters.old.commit(group.getKey(), group.getValue(), 0);
            NewerGroups.streams(old, group.getKey(), group.getValue());
        }
        for (String group : List.of("workers", "ignored")) {
            NewerGroups.share(old, group, "jobs", 0);
        }
        MirrorMaker mirror = MirrorMaker.from(old).topics("jobs").groups("(?!ignored).*");

        assertThat(clusters.compare("status", mirror, Patience.EXPECTED.duration()))
                .contains(
                        "Streams groups missing in the new cluster, which would start over: totals. MirrorMaker",
                        "Share groups missing in the new cluster, which would skip unread records: workers. MirrorMaker",
                        "Not copied, because groups(...) does not select them: ignored.")
                .endsWith("Not equal.\nexit code 1");

        clusters.copy.commit("totals", "jobs", 0);
        NewerGroups.share(clusters.target.admin(), "workers", "jobs", 0);

        assertThat(clusters.compare("status", mirror, Patience.EXPECTED.duration()))
                .contains(
                        "Warning: the offsets of these share groups and Streams groups are not compared: totals, workers.")
                .endsWith("exit code 0");
    }
}
