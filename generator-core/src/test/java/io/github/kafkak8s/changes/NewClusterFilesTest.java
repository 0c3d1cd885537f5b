package io.github.kafkak8s.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Programs that render without the running files write what they have compared. */
class NewClusterFilesTest {
    private static final KafkaCluster SHOP = KafkaCluster.named("shop");
    private static final String BROKERS = "60-statefulset-shop-broker.yaml";
    private static final Map<String, String> RUNNING = Generator.manifests(SHOP.version(KafkaVersion.V4_3_1));

    @Test
    void comparedFilesKeepTheRunningVersionAndWhatWasAdded() {
        Map<String, String> files = Generator.manifests(SHOP);
        files.put("own.txt", "mine");

        assertThat(Changes.between(RUNNING, files)).isEqualTo(Changes.none());
        assertThat(files).containsAllEntriesOf(RUNNING).containsEntry("own.txt", "mine");
    }

    @Test
    void editedFilesStayAndTheirUpgradeIsReported() {
        Map<String, String> files = Generator.manifests(SHOP);
        files.merge(BROKERS, "# mine\n", String::concat);

        assertThat(Changes.between(RUNNING, files).notes()).anyMatch(note -> note.contains("3 pods restart"));
        assertThat(files.get(BROKERS)).endsWith("# mine\n").contains("kafka:" + SHOP.version());
    }
}
