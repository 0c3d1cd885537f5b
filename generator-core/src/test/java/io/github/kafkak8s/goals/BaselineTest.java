package io.github.kafkak8s.goals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.companion.KafkaPixy;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.output.OutputFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The goals compare with what runs, also after others have changed the output folder. */
class BaselineTest {
    private static final KafkaCluster SHOP = KafkaCluster.named("shop");
    private static final KafkaCluster OLDER = SHOP.version(KafkaVersion.V4_1_1);
    private static final String NOTHING = "shop (Shop): nothing changes.";

    private Workspace project;

    @BeforeEach
    void create(@TempDir Path folder) {
        project = new Workspace(folder);
    }

    private static KafkaCluster brokers(int count, int days) {
        return SHOP.coordination(KRaft.dedicated(3))
                .brokers(Brokers.of(count).config(c -> c.logRetention(Duration.ofDays(days))));
    }

    private void release(String version, KafkaCluster cluster) {
        project.version = version;
        project.generate(cluster);
    }

    @Test
    void aVersionIsComparedWithTheFolderThatItOverwrites() {
        release("1.0.0", brokers(3, 7));
        release("1.1.0", brokers(5, 30));
        project.commit();

        for (String before : new String[] {null, "HEAD"}) {
            assertThat(project.plan(brokers(3, 7), before)).contains("fewer-brokers:shop-broker:3", "30d -> 7d");
        }
        assertThat(project.plan(brokers(5, 30), "HEAD")).contains(NOTHING);
        assertThatThrownBy(() -> project.generate(brokers(3, 7))).hasMessageContaining("fewer-brokers:shop-broker:3");
    }

    @Test
    void thePreviousVersionMayStillRun() {
        release("1.0.0", brokers(3, 30));
        release("1.1.0", brokers(3, 3));

        assertThat(project.generate(brokers(3, 7)))
                .containsPattern(
                        "Warning: .*If the cluster runs from deploy/shop/1.0.0: .*older than 7 days are deleted");
        assertThat(project.plan(brokers(3, 7))).contains("(Shop): one-way", "older than 7 days are deleted");
    }

    @Test
    void versionedFoldersKeepTheKafkaThatRuns() {
        project.generate(OLDER);
        release("1.0.0", SHOP);
        assertThat(project.deployed("shop/1.0.0/manifests/images.txt"))
                .content()
                .contains("kafka:4.1.1");

        release("1.1.0", SHOP.version(KafkaVersion.V4_3_1));
        project.generate(SHOP);
        assertThat(project.deployed("shop/1.1.0/manifests/images.txt"))
                .content()
                .contains("kafka:4.3.1");
    }

    @Test
    void aRemovedClusterWithVersionsIsNamed() throws IOException {
        release("1.0.0", SHOP);
        Workspace other = new Workspace(project.folder.resolve("other"));
        other.version = "1.0.0";
        other.generate(KafkaCluster.named("audit"));
        Files.move(other.deployed("audit"), project.deployed("audit"));
        project.commit();
        Files.move(project.deployed("audit"), other.deployed("audit"));

        assertThat(project.plan(SHOP, "HEAD")).contains("audit: one-way, the cluster is removed");
    }

    @Test
    void aMovedChartDoesNotHideTheOldManifests() {
        project.generate(brokers(5, 7));
        project.environment = "production";
        new OutputFolder(project.deployed("production/shop/chart"))
                .write(SHOP, new TreeMap<>(Map.of("Chart.yaml", "name: shop")), false);

        assertThat(project.plan(brokers(3, 7))).contains("fewer-brokers:shop-broker:3");
    }

    @Test
    void aBotsImageDoesNotBecomeTheVersion() throws IOException {
        project.generate(OLDER);
        project.edit("shop/manifests", "kafka:4.1.1", "kafka:4.4.0");
        project.overwrite = true;

        assertThat(project.plan(SHOP)).contains("compared with edited files").doesNotContain("4.1.1 -> 4.4.0");
        // The edit may have been applied, and then undoing the edit is a downgrade.
        assertThatThrownBy(() -> project.generate(SHOP)).hasMessageContaining("older-kafka:shop");
        project.accepted = List.of("older-kafka:shop");
        project.generate(SHOP);
        assertThat(project.deployed("shop/manifests/images.txt")).content().contains("kafka:4.1.1");
    }

    @Test
    void overwriteUndoesABotsOtherImages() throws IOException {
        KafkaCluster cluster = SHOP.version(KafkaVersion.V3_9_1)
                .coordination(ZooKeeper.ensemble(3))
                .companions(KafkaPixy.standard());
        project.generate(cluster);
        String images = Files.readString(project.deployed("shop/manifests/images.txt"));
        project.edit("shop/manifests", "/zookeeper:3.", "/zookeeper:4.");
        project.edit("shop/manifests", "/kafka-pixy:0.", "/kafka-pixy:1.");
        project.overwrite = true;

        assertThat(project.generate(cluster)).contains("pods restart");
        assertThat(project.deployed("shop/manifests/images.txt")).hasContent(images);
    }

    @Test
    void anEditDoesNotHideTheSameChangeOfTheDescription() throws IOException {
        project.generate(brokers(5, 7));
        project.edit("shop/manifests", "replicas: 5", "replicas: 3");

        assertThat(project.plan(brokers(3, 7)))
                .containsPattern("one-way .* edited files in deploy/shop: 60-statefulset-shop-broker.yaml");
    }

    @Test
    void aFileWithoutAComparableObjectIsNamed() throws IOException {
        project.generate(SHOP);
        project.commit();
        project.edit("shop/manifests", "kind: Kustomization", "kind: Kustomization\nnamePrefix: other-");
        Files.delete(project.deployed("shop/manifests/10-serviceaccount-shop-broker.yaml"));

        for (String before : new String[] {null, "HEAD", "deploy/shop"}) {
            assertThat(project.plan(SHOP, before))
                    .contains("in 10-serviceaccount-shop-broker.yaml, kustomization.yaml");
        }
    }

    @Test
    void aMoveBackNamesTheFolderThatMayRun() {
        project.generate(brokers(3, 7));
        project.environment = "production";
        project.generate(brokers(3, 30));
        project.environment = "";

        assertThat(project.plan(brokers(3, 7)))
                .contains("If the cluster runs from deploy/production/shop, these files change");
    }

    @Test
    void anEditOfAnOlderVersionIsNamed() throws IOException {
        release("1.0.0", SHOP);
        release("1.1.0", SHOP);
        project.commit();
        project.edit("shop/1.0.0/manifests", "replicas: 3", "replicas: 1");

        assertThat(project.plan(SHOP, "HEAD"))
                .contains("(Shop): one-way", "version 1.0.0 change: manifests/60-statefulset-shop-broker.yaml");
    }

    @Test
    void aDeletedOlderVersionIsNamed() throws IOException {
        release("1.0.0", SHOP);
        release("1.1.0", SHOP);
        project.commit();
        Files.move(project.deployed("shop/1.0.0"), project.folder.resolve("trash"));

        assertThat(project.plan(SHOP, "HEAD"))
                .contains("no known effect", "deploy/shop/1.0.0 existed before, and is missing");
    }

    @Test
    void aChangeOfTheOutputThatIsSwitchedOffIsNamed() throws IOException {
        project.withChart = true;
        project.generate(SHOP);
        project.commit();
        project.withChart = false;
        assertThat(project.plan(SHOP, "HEAD")).contains(NOTHING);

        Workspace old = new Workspace(project.folder.resolve("old"));
        old.generate(SHOP);
        new OutputFolder(old.deployed("shop/chart"))
                .write(SHOP, new TreeMap<>(Map.of("Chart.yaml", "name: shop")), false);
        assertThat(project.plan(SHOP, "old/deploy/shop")).contains("no known effect", "kafka-k8s.chart=false");

        project.edit("shop/chart", "apiVersion: v2", "apiVersion: v1");
        assertThat(project.plan(SHOP, "HEAD")).contains("(Shop): one-way", "deploy/shop/chart: Chart.yaml.");

        Path trash = Files.move(project.deployed("shop/chart"), project.folder.resolve("trash"));
        assertThat(project.plan(SHOP, "HEAD")).contains("(Shop): one-way", "kafka-k8s.chart=false", "Chart.yaml");

        Files.move(trash, project.deployed("shop/chart"));
        Files.move(project.deployed("shop/manifests"), trash);
        project.withChart = true;
        project.withManifests = false;
        assertThat(project.plan(SHOP, "HEAD")).contains("(Shop): one-way", "kafka-k8s.manifests=false");
    }

    @Test
    void editedAndAddedManifestsAreOneWayInAPullRequest() throws IOException {
        project.generate(SHOP);
        project.commit();
        Path override = Files.writeString(
                project.deployed("shop/manifests/.argocd-source.yaml"), "kustomize: {namePrefix: b-}");
        assertThat(project.check(SHOP)).containsPattern("Warning: .*manifests/.argocd-source.yaml");
        assertThat(project.plan(SHOP, "HEAD")).contains("(Shop): one-way", ".argocd-source.yaml is new");

        Files.delete(override);
        project.edit("shop/manifests", "replicas: 3", "replicas: 1");
        assertThat(project.plan(SHOP, "HEAD")).contains("(Shop): one-way");
    }

    @Test
    void windowsLineEndsChangeNothing() throws IOException {
        project.generate(OLDER);
        project.edit("shop/manifests", "\n", "\r\n");

        assertThat(project.plan(SHOP)).contains(NOTHING);
    }

    @Test
    void anAddedTemplateIsNamed() throws IOException {
        project.withChart = true;
        project.generate(SHOP);
        project.commit();
        Files.writeString(project.deployed("shop/chart/NOTES.md"), "Helm does not render this file.");
        assertThat(project.plan(SHOP, "HEAD")).contains(NOTHING);

        Path template = project.deployed("shop/chart/templates/extra.yaml");
        Files.writeString(template, "{kind: NetworkPolicy, metadata: {name: allow-all}, spec: {ingress: [{}]}}\n");
        assertThat(project.check(SHOP)).containsPattern("Warning: .*templates/extra.yaml");
        assertThat(project.plan(SHOP)).contains("no known effect", "templates/extra.yaml");
        assertThat(project.plan(SHOP, "HEAD"))
                .contains("(Shop): one-way", "deploy/shop/chart/templates/extra.yaml is new");

        project.commit();
        assertThat(project.plan(SHOP, "HEAD")).contains(NOTHING);
        Files.delete(template);
        assertThat(project.plan(SHOP, "HEAD")).contains("extra.yaml existed before, and is missing");
    }

    @Test
    void aChartWithoutManifestsKeepsItsKafkaAfterAnEditAndAMove() throws IOException {
        project.withChart = true;
        project.withManifests = false;
        project.generate(OLDER);
        assertThat(project.plan(SHOP)).contains(NOTHING);

        project.withManifests = true;
        assertThat(project.plan(SHOP.topics(Topic.named("orders").deleted())))
                .containsPattern("one-way .*These files of the chart change");
        project.withManifests = false;

        project.edit("shop/chart", "4.1.1", "4.4.0");
        project.environment = "production";
        assertThat(project.generate(SHOP)).contains("These files of the chart change: Chart.yaml");
        assertThat(project.deployed("production/shop/chart/Chart.yaml"))
                .content()
                .contains("appVersion: \"4.1.1\"");
    }
}
