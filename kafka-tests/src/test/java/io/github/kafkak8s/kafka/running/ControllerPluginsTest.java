package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.check.settings.PluginRules;
import io.github.kafkak8s.config.ControllerConfig;
import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.broker.BrokerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Dedicated controllers in a cluster whose brokers have plugins that the controllers' jars do not contain. */
class ControllerPluginsTest {
    private static final String MISSING = "com.example.Missing";

    @TempDir
    Path folder;

    @Test
    void startWithoutThePluginsOfBrokers() throws IOException, InterruptedException {
        BrokerConfig config = BrokerConfig.empty().set(RenderedKeys.TIERED_STORAGE, "true");
        for (String key : keys()) {
            config = ControllerConfig.PLUGINS.contains(key) ? config.set(key, MISSING) : config;
        }

        assertThat(complaints(config)).noneMatch(complaint -> complaint.startsWith("a-controller"));
    }

    @Test
    void startWithPluginsThatTheyHave() throws IOException, InterruptedException {
        assertThat(complaints(BrokerConfig.empty().clientQuotaCallback(SlowQuotas.class.getName())))
                .isEmpty();
    }

    /** If controllers started without these plugins, the rules would reject a description that works. */
    @ParameterizedTest
    @MethodSource("neededKeys")
    void doNotStartWithoutTheirOwnPlugins(String key) throws IOException, InterruptedException {
        assertThat(complaints(BrokerConfig.empty().set(key, MISSING)))
                .anyMatch(complaint -> complaint.startsWith("a-controller"));
    }

    static List<String> neededKeys() {
        return keys().stream()
                .filter(key -> !ControllerConfig.PLUGINS.contains(key))
                .toList();
    }

    /** The plugin keys that a cluster without TLS can set. */
    private static List<String> keys() {
        return KafkaJars.keys().keySet().stream()
                .filter(key -> key.matches(PluginRules.KEYS) && !key.matches("(ssl|sasl)[.].*"))
                .toList();
    }

    private List<String> complaints(BrokerConfig config) throws IOException, InterruptedException {
        KafkaCluster cluster = KafkaCluster.named("a")
                .version(KafkaVersion.of(KafkaJars.version()))
                .coordination(KRaft.dedicated(1))
                .brokers(Brokers.of(1).config(c -> config));
        try (LocalCluster running = LocalCluster.tryToStart(
                cluster, Files.createDirectories(folder.resolve("claims")), Map.of(), Patience.EXPECTED)) {
            return running.complaints();
        }
    }
}
