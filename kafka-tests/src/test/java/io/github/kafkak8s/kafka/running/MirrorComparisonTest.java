package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.companion.MirrorMaker;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The comparison names the differences between two real clusters. {@code MirrorMakerTest} also runs MirrorMaker, which takes a minute. */
class MirrorComparisonTest {
    @Test
    void namesWhatIsMissingLeftOutOrKeptDifferently(@TempDir Path folder) throws Exception {
        try (MirrorClusters clusters = new MirrorClusters(folder)) {
            for (String topic : List.of("orders", "paid", "events", "later")) {
                clusters.old.topic(topic, Map.of());
            }
            clusters.copy.topic("orders", Map.of());
            clusters.copy.topic("events", Map.of("cleanup.policy", "compact"));
            clusters.old.write("orders", System.currentTimeMillis(), List.of("first", "second"));
            for (String group : List.of("connect-sink", "late", "console-consumer-1")) {
                clusters.old.commit(group, "orders", 2);
            }
            MirrorMaker misspelt = MirrorMaker.from(clusters.source.admin())
                    .topics("(?!paid).*")
                    .groups("conect-sink|late");

            assertThat(clusters.compare("status", misspelt, Patience.EXPECTED.duration()))
                    .contains(
                            "Topics missing in the new cluster: later.",
                            "Not yet copied: up to 2 records of orders.",
                            "Not copied, because topics(...) does not select them: paid.",
                            "Not copied, because groups(...) does not select them: connect-sink.",
                            "Warning: the new cluster keeps only the last record of each key (cleanup.policy) in: events.")
                    .endsWith("Not equal.\nexit code 1");
        }
    }
}
