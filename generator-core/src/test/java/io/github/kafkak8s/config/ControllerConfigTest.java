package io.github.kafkak8s.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.check.settings.PluginRules;
import io.github.kafkak8s.config.versions.VersionTable;
import io.github.kafkak8s.containers.ConfigFiles;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What restarts dedicated controllers, and what does not. */
class ControllerConfigTest {

    @Test
    void aSettingOfBrokersChangesNoFileOfControllers() {
        for (String key : ControllerConfig.leftOut(with("num.partitions", "6"))) {
            KafkaCluster changed = with(key, "1");

            assertThat(files(changed, 0)).as(key).isEqualTo(files(with("num.partitions", "6"), 0));
            assertThat(files(changed, 1)).as(key).contains("\n" + key + "=1\n");
        }
    }

    /** Controllers create topics, choose leaders and check the settings of topics and groups. */
    @Test
    void controllersHaveWhatTheyRead() {
        for (String key : List.of(
                "num.partitions",
                "num.io.threads",
                "delete.topic.enable",
                "unclean.leader.election.enable",
                "log.cleaner.min.compaction.lag.ms",
                "group.consumer.max.session.timeout.ms",
                "metadata.log.segment.bytes",
                "create.topic.policy.class.name")) {
            assertThat(files(with(key, "1"), 0)).contains("\n" + key + "=1\n");
        }
    }

    @Test
    void withTieredStorageControllersHaveAllButPlugins() {
        KafkaCluster cluster = with("log.retention.ms", "1");

        assertThat(files(
                        cluster.brokers(cluster.brokers()
                                .config(c -> c.set(RenderedKeys.TIERED_STORAGE, "true")
                                        .set("remote.log.storage.manager.class.name", "com.example.Storage"))),
                        0))
                .contains("\nlog.retention.ms=1\n")
                .doesNotContain("com.example.Storage", "rlmm.config", "remote.log.metadata");
    }

    /** A new line of Kafka may have further plugins: find out whether controllers load them. */
    @Test
    void itIsKnownWhoLoadsEachPlugin() {
        Set<String> known = new TreeSet<>(ControllerConfig.PLUGINS);
        known.addAll(Set.of(
                "alter.config.policy.class.name",
                "authorizer.class.name",
                "client.quota.callback.class",
                "create.topic.policy.class.name",
                "principal.builder.class",
                "ssl.engine.factory.class"));

        for (String line : KafkaVersion.LINES) {
            assertThat(VersionTable.rows("broker-config.tsv", line))
                    .extracting(row -> row[0])
                    .filteredOn(key -> key.matches(PluginRules.KEYS))
                    .as("plugins of Kafka " + line)
                    .isNotEmpty()
                    .isSubsetOf(known);
        }
    }

    @Test
    void everyKeyIsOneOfKafka() {
        assertThat(ControllerConfig.leftOut(with("num.partitions", "6")))
                .allMatch(key -> KafkaVersion.NEWEST.stream()
                        .anyMatch(version -> BrokerKeys.of(version).find(key).isPresent()))
                .doesNotContainAnyElementsOf(ServerProperties.PLACED)
                .doesNotContainAnyElementsOf(ServerProperties.OWNED);
    }

    private static KafkaCluster with(String key, String value) {
        return KafkaCluster.named("a")
                .coordination(KRaft.dedicated(3))
                .brokers(Brokers.of(3).config(c -> c.set("num.partitions", "6").set(key, value)));
    }

    private static String files(KafkaCluster cluster, int index) {
        return String.join(
                "\n", ConfigFiles.of(Layout.of(cluster).podSets().get(index)).values());
    }
}
