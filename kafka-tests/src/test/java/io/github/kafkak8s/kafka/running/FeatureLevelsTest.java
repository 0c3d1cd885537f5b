package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.github.kafkak8s.changes.catalogue.Catalogue;
import io.github.kafkak8s.config.provisioning.FeaturesFile;
import io.github.kafkak8s.config.versions.FeatureLevels;
import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.model.KafkaVersion;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The feature levels that users are told to set after an upgrade match Kafka's own levels, and setting them twice does no harm. */
class FeatureLevelsTest {
    @TempDir
    private Path folder;

    @Test
    @Tag("thorough")
    void aNewClusterHasThemAndTakesThemAgain() throws IOException, InterruptedException, ExecutionException {
        KafkaVersion version = KafkaVersion.of(KafkaJars.version());
        assumeThat(version.line())
                .as("with ZooKeeper there are no such features")
                .startsWith("4.");
        Map<String, Integer> levels = FeatureLevels.of(version.line());
        try (LocalCluster cluster = LocalCluster.start(
                        Catalogue.SMALL.version(version), Files.createDirectories(folder.resolve("claims")));
                Admin admin = Admin.create(
                        Map.of("bootstrap.servers", cluster.brokers().get(0).address()))) {
            Map<String, FeatureUpdate> updates = new HashMap<>();
            levels.forEach((feature, level) ->
                    updates.put(feature, new FeatureUpdate(level.shortValue(), FeatureUpdate.UpgradeType.UPGRADE)));
            admin.updateFeatures(updates, new UpdateFeaturesOptions()).all().get();

            Map<String, Integer> found = new TreeMap<>();
            for (var feature : admin.describeFeatures()
                    .featureMetadata()
                    .get()
                    .finalizedFeatures()
                    .entrySet()) {
                if (feature.getValue().maxVersionLevel() > 0) {
                    found.put(feature.getKey(), (int) feature.getValue().maxVersionLevel());
                }
            }
            assertThat(found).isEqualTo(levels);
        }
    }

    @Test
    void theJobNeverLowersALevelAndWaitsForSupport() throws IOException, InterruptedException {
        KafkaVersion version = KafkaVersion.of(KafkaJars.version());
        try (LocalCluster cluster = LocalCluster.start(
                Catalogue.SMALL.version(version), Files.createDirectories(folder.resolve("claims")))) {
            Provisioning described =
                    new Provisioning(folder, cluster.brokers().get(0).address(), URI.create("http://localhost:1"));
            for (String line : List.of("3.9", version.line())) {
                described.with(
                        "FEATURES",
                        described
                                .file("features", "levels=" + FeaturesFile.levels(line))
                                .toString());
                assertThat(described.run("apply")).endsWith("0 changes\nexit code 0");
            }

            described.file("features", "version=9.9.0\nlevels=metadata.version=99");
            assertThat(described.run("verify"))
                    .startsWith("would change: feature metadata.version: level "
                            + FeatureLevels.of(version.line()).get("metadata.version") + " -> 99\n")
                    .endsWith("exit code 1");
            assertThat(described.firstLine("apply")).startsWith("waiting: ");
            assertThat(described.patience(0).run("apply"))
                    .contains("problem: Kafka 9.9.0 cannot be finalized: ", "only supports versions")
                    .endsWith(". Upgrade all brokers and controllers, and unregister removed brokers with"
                            + " kafka-cluster.sh. If a removed controller is too old, see docs/scaling.md."
                            + " Then run this Job again\nexit code 1");
        }
    }
}
