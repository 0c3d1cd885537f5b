package io.github.kafkak8s.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.chart.ChartInfo;
import io.github.kafkak8s.chart.Thorough;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.broker.BrokerConfig;
import io.github.kafkak8s.output.OutputFolder.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What git makes of rendered folders, and what the next rendering makes of that. */
class GitTest {
    private static final Brokers BROKERS = Brokers.of(3);
    private static final KafkaCluster CLUSTER = KafkaCluster.named("orders").coordination(KRaft.dedicated(3));

    private static final Brokers MORE = Brokers.of(4);
    /** Charts take seconds, and are merged like manifests. */
    private static final List<String> FOLDERS = Thorough.some(List.of("manifests", "chart"));

    private static final Map<KafkaCluster, SortedMap<String, String>> CHARTS = new HashMap<>();

    @TempDir
    Path repository;

    /** The description as both branches want it. */
    private static final KafkaCluster MERGED = CLUSTER.brokers(MORE.config(GitTest::retention));

    @BeforeEach
    void init() throws IOException {
        git("init", "--quiet", "--initial-branch=main");
    }

    @Test
    void onlyTheInventoryIsInConflictAndTheNextRenderingHealsIt() throws IOException {
        merge(CLUSTER, CLUSTER.brokers(BROKERS.config(GitTest::retention)), CLUSTER.brokers(MORE));
        assertThat(git("diff", "--name-only", "--diff-filter=U").lines())
                .containsExactlyInAnyOrderElementsOf(FOLDERS.stream()
                        .map(folder -> folder + "/inventory.sha256")
                        .toList());
        Path brokers = repository.resolve("manifests/60-statefulset-orders-controller.yaml");
        String text = Files.readString(brokers);
        Files.writeString(brokers, text + "# mine\n");
        assertThatThrownBy(() -> render(MERGED)).hasMessageContaining("controller.yaml was edited by hand");
        Files.writeString(brokers, text);

        assertThat(render(MERGED)).containsOnly(Outcome.MERGED);

        assertThat(render(MERGED)).containsOnly(Outcome.UNCHANGED);
    }

    /** Each changes the checksum of the settings in the StatefulSet, which no text of both can have. */
    @Test
    @Tag("thorough")
    void twoChangesOfSettingsAreHealedToo() throws IOException {
        KafkaCluster other = CLUSTER.brokers(BROKERS.config(c -> c.autoCreateTopics(false)));
        merge(CLUSTER, CLUSTER.brokers(BROKERS.config(GitTest::retention)), other);
        assertThat(git("diff", "--name-only", "--diff-filter=U")).contains("statefulset-orders-broker.yaml");

        assertThat(render(CLUSTER.brokers(BROKERS.config(c -> retention(c).autoCreateTopics(false)))))
                .containsOnly(Outcome.MERGED);
    }

    /** As docs/repository.md proposes. */
    @Test
    void withAttributesThereIsNoConflictAndNothingToRender() throws IOException {
        Files.writeString(repository.resolve(".gitattributes"), "inventory.sha256 merge=union\n");

        merge(CLUSTER, CLUSTER.brokers(BROKERS.config(GitTest::retention)), CLUSTER.brokers(MORE));

        assertThat(git("status", "--porcelain")).isEmpty();
        var manifests = Generator.manifests(MERGED);
        OutputFolder folder = new OutputFolder(repository.resolve("manifests"));
        assertThat(folder.diff(MERGED, manifests)).isEmpty();
        Files.writeString(repository.resolve("manifests/README.md"), "edited\n");
        assertThat(folder.diff(MERGED, manifests)).contains("--- a/README.md").doesNotContain("inventory");
    }

    private static BrokerConfig retention(BrokerConfig config) {
        return config.logRetention(Duration.ofDays(1));
    }

    private void merge(KafkaCluster base, KafkaCluster theirs, KafkaCluster ours) throws IOException {
        commit(base);
        git("checkout", "--quiet", "-b", "theirs");
        commit(theirs);
        git("checkout", "--quiet", "main");
        commit(ours);
        git("merge", "--quiet", "theirs");
    }

    private List<Outcome> render(KafkaCluster cluster) {
        return FOLDERS.stream().map(folder -> render(folder, cluster)).toList();
    }

    private static SortedMap<String, String> chart(KafkaCluster cluster) {
        return Generator.chart(cluster, ChartInfo.of("1.0.0"));
    }

    private Outcome render(String folder, KafkaCluster cluster) {
        SortedMap<String, String> files =
                folder.equals("chart") ? CHARTS.computeIfAbsent(cluster, GitTest::chart) : Generator.manifests(cluster);
        return new OutputFolder(repository.resolve(folder)).write(cluster, files, false);
    }

    private void commit(KafkaCluster cluster) throws IOException {
        render(cluster);
        git("add", "--all");
        git("commit", "--quiet", "--message=rendered");
    }

    private String git(String... arguments) {
        return new Git(repository).run(arguments);
    }
}
