package io.github.kafkak8s.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.github.kafkak8s.config.ControllerConfig;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.broker.BrokerConfig;
import io.github.kafkak8s.products.Complaint;
import io.github.kafkak8s.products.PropertiesFile;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests Kafka's controller with the settings that {@link ControllerConfig} passes on to it. */
@Tag("settings")
class ControllerConfigReadTest {
    /** In each row, the topic or group setting contradicts the broker setting in the first column. */
    @ParameterizedTest
    @CsvSource({
        "log.cleaner.min.compaction.lag.ms=1000, TOPIC, max.compaction.lag.ms, 500",
        "group.consumer.max.session.timeout.ms=50000, GROUP, consumer.session.timeout.ms, 55000",
    })
    void itRefusesWhatContradictsTheBrokers(String ofBrokers, String type, String key, String value) {
        assumeThat(type.equals("GROUP") && KafkaJars.version().startsWith("3."))
                .as("settings of groups, which came with 4.0")
                .isFalse();
        assertThat(complaint(BrokerConfig.empty(), type, Map.of(key, value))).isEmpty();
        assertThat(complaint(BrokerConfig.empty().properties(ofBrokers), type, Map.of(key, value)))
                .isNotEmpty();
    }

    @Test
    void withTieredStorageItKnowsTheRetention() {
        BrokerConfig tiered = BrokerConfig.empty().set(RenderedKeys.TIERED_STORAGE, "true");
        Map<String, String> tenDays = Map.of("remote.storage.enable", "true", "local.retention.ms", "864000000");

        assertThat(complaint(tiered, "TOPIC", tenDays)).contains("retention.ms");
        assertThat(complaint(tiered.set("log.retention.ms", "2592000000"), "TOPIC", tenDays))
                .isEmpty();
    }

    /** If a controller gets only one setting of a pair, that setting must not contradict the default of the other. */
    @Test
    void itStartsWithHalfOfAPair() {
        BrokerConfig config = BrokerConfig.empty().properties("""
                        replica.fetch.wait.max.ms=40000
                        replica.socket.timeout.ms=50000
                        replica.lag.time.max.ms=60000
                        log.cleaner.threads=200
                        log.cleaner.dedupe.buffer.size=1000000000
                        group.min.session.timeout.ms=2000000
                        group.max.session.timeout.ms=3000000
                        """);

        assertThat(complaint(config, "TOPIC", Map.of("retention.ms", "1"))).isEmpty();
    }

    private static String complaint(BrokerConfig config, String type, Map<String, String> settings) {
        KafkaCluster cluster = KafkaCluster.named("a")
                .version(KafkaVersion.of(KafkaJars.version()))
                .coordination(KRaft.dedicated(1))
                .brokers(Brokers.of(3).config(none -> config));
        PodSet controllers = Layout.of(cluster).coordination().orElseThrow();
        Properties properties = new Properties();
        properties.putAll(PropertiesFile.parse(ServerProperties.of(controllers)));
        properties.put("node.id", Integer.toString(controllers.nodeIds().first()));
        return Complaint.of(() -> Reflection.call(
                Reflection.construct(
                        "kafka.server.ControllerConfigurationValidator",
                        Reflection.callStatic("kafka.server.KafkaConfig", "fromProps", properties)),
                "validate",
                Reflection.construct(
                        "org.apache.kafka.common.config.ConfigResource",
                        Reflection.constant("org.apache.kafka.common.config.ConfigResource$Type", type),
                        "a"),
                settings,
                Map.of()));
    }
}
