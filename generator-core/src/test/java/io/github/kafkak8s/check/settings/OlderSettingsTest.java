package io.github.kafkak8s.check.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.check.TestClusters;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Settings that clusters have used since the first version still render, with advice where a setting may be a mistake. */
class OlderSettingsTest {
    private static final KafkaCluster KRAFT = TestClusters.kraft().coordination(KRaft.dedicated(3));
    private static final KafkaCluster ZOOKEEPER =
            KafkaCluster.named("a").version(KafkaVersion.V3_9_1).coordination(ZooKeeper.ensemble(3));

    static Stream<Arguments> accepted() {
        return Stream.of(
                arguments(set(KRAFT, "controller.quorum.auto.join.enable", "false"), ""),
                arguments(set(KRAFT, "process.roles", "broker"), ""),
                arguments(set(ZOOKEEPER, "zookeeper.metadata.migration.enable", "false"), ""),
                arguments(set(ZOOKEEPER, "broker.heartbeat.interval.ms", "20000"), ""),
                arguments(set(ZOOKEEPER, "broker.session.timeout.ms", "900"), ""),
                arguments(KRAFT.brokers(Brokers.of(3).env("JAVA_TOOL_OPTIONS", "-Dx=y")), ""),
                arguments(KRAFT.brokers(Brokers.of(3).shutdownGrace(Duration.ofSeconds(10))), ""),
                arguments(KRAFT.brokers(Brokers.of(3).resources(memory(448))), ""),
                arguments(KRAFT.coordination(KRaft.dedicated(3).resources(memory(384))), ""),
                arguments(ZOOKEEPER.coordination(ZooKeeper.ensemble(3).storage(Storage.claim(Size.mebibytes(50)))), ""),
                arguments(
                        KRAFT.brokers(Brokers.of(3).rack(Rack.of("a"))),
                        "brokers.rack: \"a\" is a single rack, but the brokers are spread over zones"),
                arguments(
                        KRAFT.brokers(Brokers.of(3).image(Image.kafka("apache/kafka:4.2.0"))),
                        "brokers.image: \"apache/kafka:4.2.0\" contains a different Kafka version than the"
                                + " description's 4.4.0. Kafka ignores settings"),
                arguments(
                        KRAFT.brokers(Brokers.of(3)
                                .storage(Storage.claim(Size.gibibytes(1)))
                                .config(c -> c.logRetention(Size.mebibytes(500)))),
                        "brokers.storage: 1Gi is less than a single partition may use (log.retention.bytes=524288000"
                                + " plus one segment"));
    }

    @ParameterizedTest
    @MethodSource("accepted")
    void whatRanIsRendered(KafkaCluster cluster, String advice) {
        assertThat(Generator.manifests(cluster)).isNotEmpty();
        if (advice.isEmpty()) {
            assertThat(Generator.advice(cluster)).isEmpty();
        } else {
            assertThat(Generator.advice(cluster)).singleElement().asString().startsWith(advice);
        }
    }

    static Stream<Arguments> refused() {
        return Stream.of(
                arguments(
                        set(KRAFT, "broker.session.timeout.ms", "900"),
                        "900 must be more than broker.heartbeat.interval.ms, which is 2000 by default. Use at least 4000, or set"
                                + " broker.heartbeat.interval.ms=450."),
                arguments(
                        set(KRAFT, "group.share.heartbeat.interval.ms", "2500"),
                        "2500 must be at least group.share.min.heartbeat.interval.ms, which is 5000 by default. Use at least 5000,"
                                + " or set group.share.min.heartbeat.interval.ms=2500."),
                arguments(
                        set(KRAFT, "process.roles", "controller"),
                        "is set by the generator, which derives it from the description or sets it for each pod. Remove it."),
                arguments(
                        set(KRAFT, "remote.log.storage.system.enable", "true"),
                        "requires remote.log.storage.manager.class.name, the class that stores remote segments."
                                + " Add that setting."));
    }

    @ParameterizedTest
    @MethodSource("refused")
    void whatNeverStartedIsRefusedWithTheLineToWrite(KafkaCluster cluster, String message) {
        assertThat(Check.problems(cluster))
                .singleElement()
                .extracting(Problem::message)
                .isEqualTo(message);
    }

    private static KafkaCluster set(KafkaCluster cluster, String key, String value) {
        return cluster.brokers(Brokers.of(3).config(c -> c.set(key, value)));
    }

    private static Resources memory(long mebibytes) {
        return Resources.of(Cpu.cores(1), Size.mebibytes(mebibytes));
    }
}
