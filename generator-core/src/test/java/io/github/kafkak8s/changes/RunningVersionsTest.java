package io.github.kafkak8s.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.chart.ChartInfo;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.companion.KafkaPixy;
import io.github.kafkak8s.model.pod.Image;
import java.util.Map;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An update of the generator brings newer versions of Kafka and ZooKeeper, and restarts no pod. */
class RunningVersionsTest {
    private static final KafkaCluster SHOP = KafkaCluster.named("shop");
    private static final KafkaCluster OLDER = SHOP.version(KafkaVersion.V4_1_1);

    private static final KafkaCluster WITH_ZOOKEEPER =
            SHOP.version(KafkaVersion.V3_9_1).coordination(ZooKeeper.ensemble(3));
    private static final KafkaCluster OLDER_ZOOKEEPER = WITH_ZOOKEEPER.coordination(
            ZooKeeper.ensemble(3).image(Image.zooKeeper("docker.io/library/zookeeper:3.9.2")));

    private static final KafkaCluster WITH_PIXY = WITH_ZOOKEEPER.companions(KafkaPixy.standard());
    private static final KafkaCluster OTHER_PIXY =
            WITH_ZOOKEEPER.companions(KafkaPixy.standard().image(Image.of("docker.io/mailgun/kafka-pixy:0.18.0")));

    @Test
    void aClusterKeepsTheKafkaThatItRunsUnlessTheDescriptionNamesOne() {
        SortedMap<String, String> running = Generator.manifests(OLDER);

        assertThat(Generator.manifests(SHOP, running)).isEqualTo(running);
        assertThat(Generator.manifests(SHOP, Map.of())).isEqualTo(Generator.manifests(SHOP));
        KafkaCluster named = SHOP.version(KafkaVersion.V4_2_0);
        assertThat(Generator.manifests(named, running)).isEqualTo(Generator.manifests(named));
    }

    @Test
    void aClusterKeepsTheZooKeeperThatItRunsAlsoFromAMirror() {
        for (String mirror : new String[] {"docker.io", "registry.example.com/mirror"}) {
            SortedMap<String, String> running = Generator.manifests(OLDER_ZOOKEEPER.registryMirror(mirror));

            assertThat(running.toString()).contains(mirror + "/library/zookeeper:3.9.2");
            assertThat(Generator.manifests(WITH_ZOOKEEPER.registryMirror(mirror), running))
                    .isEqualTo(running);
        }
    }

    @Test
    void aClusterKeepsTheKafkaPixyThatItRunsAlsoFromAMirror() {
        for (String mirror : new String[] {"docker.io", "registry.example.com/mirror"}) {
            SortedMap<String, String> running = Generator.manifests(OTHER_PIXY.registryMirror(mirror));

            assertThat(running.toString()).contains(mirror + "/mailgun/kafka-pixy:0.18.0", "version: 2.3.0");
            assertThat(Generator.manifests(WITH_PIXY.registryMirror(mirror), running))
                    .isEqualTo(running);
        }
    }

    /** Kafka-Pixy 0.17.0 knows no Kafka after 2.1.0. */
    @Test
    void newClustersAndThoseThatFollowTheHintGetTheDefaultKafkaPixy() {
        SortedMap<String, String> running = Generator.manifests(OTHER_PIXY);
        String image = "mailgun/kafka-pixy:0.17.0";
        KafkaCluster named = WITH_ZOOKEEPER.companions(KafkaPixy.standard().image(Image.of(image)));

        assertThat(RunningVersions.of(running).newer(WITH_PIXY))
                .containsExactly("stays on Kafka-Pixy 0.18.0. To use the default version, add .image(Image.of(\""
                        + image + "\")) to KafkaPixy.");
        assertThat(Generator.manifests(named, running).toString()).contains(image, "version: 2.1.0");
        assertThat(Generator.manifests(WITH_PIXY, Map.of()).toString()).contains(image, "version: 2.1.0");
    }

    @Test
    @Tag("thorough")
    void aChartThatIsRenderedWithoutManifestsKeepsKafkaPixy() {
        assertThat(RunningVersions.of(Generator.chart(OTHER_PIXY, ChartInfo.of("1.0.0")))
                        .pixy())
                .contains("0.18.0");
    }

    @Test
    void theZooKeeperOfAMigrationStays() {
        KRaft.Dedicated controllers = KRaft.dedicated(3).firstNodeId(100);
        KafkaCluster migrating = WITH_ZOOKEEPER
                .coordination(KRaft.migration(ZooKeeper.ensemble(3), controllers, KRaft.Phase.CONTROLLERS))
                .clusterId("AAAAAAAAAAAAAAAAAAAAAQ");

        assertThat(Generator.manifests(migrating, Generator.manifests(OLDER_ZOOKEEPER))
                        .toString())
                .contains("zookeeper:3.9.2");
    }

    @Test
    @Tag("thorough")
    void aChartThatIsRenderedWithoutManifestsKeepsBoth() {
        RunningVersions running = RunningVersions.of(Generator.chart(OLDER_ZOOKEEPER, ChartInfo.of("1.0.0")));

        assertThat(running.kafka()).contains(KafkaVersion.V3_9_1);
        assertThat(running.zooKeeper()).contains("3.9.2");
    }

    @Test
    void theLineToAddForNewerVersionsIsNamed() {
        RunningVersions running = RunningVersions.of(Generator.manifests(OLDER));
        String newest = "KafkaVersion.V" + SHOP.version().toString().replace('.', '_');

        assertThat(running.newer(SHOP))
                .containsExactly("stays on Kafka 4.1.1. To upgrade, add .version(" + newest + ") to the description.");
        assertThat(running.newer(OLDER)).isEmpty();
        assertThat(RunningVersions.of(Generator.manifests(SHOP)).newer(SHOP)).isEmpty();
        assertThat(RunningVersions.of(Generator.manifests(OLDER_ZOOKEEPER)).newer(WITH_ZOOKEEPER))
                .singleElement()
                .asString()
                .startsWith(
                        "stays on ZooKeeper 3.9.2. To upgrade, add .image(Image.zooKeeper(\"docker.io/library/zookeeper:");
    }
}
