package io.github.kafkak8s.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.check.settings.SecurityKeys;
import io.github.kafkak8s.config.LoggingConfig;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.config.ZooKeeperConfig;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.layout.Heap;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Replication;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.LogLevel;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.TlsStep;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.scripts.StartScripts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that pods read say what the description says. */
class ConfigFilesTest {
    private static final Pattern EXPORT = Pattern.compile("(?m)^export ([A-Z0-9_]+)=");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "plain",
                "a=b:c",
                "C:\\kafka",
                " leading and trailing ",
                "é😀",
                "#x",
                "!x",
                "${file:/a:b}",
                "\\u0041"
            })
    void valuesOfAnyPrintableTextReachKafkaUnchanged(String value) throws IOException {
        KafkaCluster cluster = KafkaCluster.named("a").brokers(Brokers.of(3).config(c -> c.plugin("my.key", value)));

        assertThat(serverProperties(cluster)).containsEntry("my.key", value);
    }

    @Test
    void aGivenSettingReplacesTheDerivedOne() throws IOException {
        KafkaCluster cluster =
                KafkaCluster.named("a").brokers(Brokers.of(5).config(c -> c.defaultReplicationFactor(5)));

        assertThat(ServerProperties.of(Layout.of(cluster).brokers())).containsOnlyOnce("default.replication.factor");
        assertThat(serverProperties(cluster))
                .containsEntry("default.replication.factor", "5")
                .containsEntry("min.insync.replicas", "4")
                .containsEntry("offsets.topic.replication.factor", "3");
    }

    @Test
    void noKeyIsWrittenTwice() {
        assertThat(Samples.all().values())
                .allSatisfy(cluster -> assertThat(Layout.of(cluster).podSets())
                        .filteredOn(PodSet::isKafka)
                        .allSatisfy(podSet -> assertThat(ServerProperties.of(podSet)
                                        .lines()
                                        .filter(line -> line.contains("=") && !line.startsWith("#"))
                                        .map(line -> line.substring(0, line.indexOf('=')))
                                        .collect(Collectors.toList()))
                                .doesNotHaveDuplicates()));
    }

    /** Where a line stands does not depend on whose value it has, and what only the user wrote comes last. */
    @Test
    void placedKeysStayInTheirSectionWithTheUsersValues() {
        KafkaCluster cluster = KafkaCluster.named("a")
                .coordination(KRaft.dedicated(3))
                .brokers(Brokers.of(5)
                        .config(c -> c.set("log.dirs", "/var/lib/kafka/data/a")
                                .set("transaction.state.log.replication.factor", "5")
                                .minInsyncReplicas(1)
                                .numPartitions(12)
                                .plugin("my.key", "x")));

        assertThat(ServerProperties.of(Layout.of(cluster).brokers())).endsWith("""

                # Storage
                log.dirs=/var/lib/kafka/data/a

                # Replication
                default.replication.factor=3
                min.insync.replicas=1
                offsets.topic.replication.factor=3
                transaction.state.log.replication.factor=5
                transaction.state.log.min.isr=4
                share.coordinator.state.topic.replication.factor=3
                share.coordinator.state.topic.min.isr=2

                # Settings of plugins
                my.key=x

                # Settings of the description
                num.partitions=12
                """);
    }

    @Test
    void theZooKeeperTimeoutCanBeSetInItsPlace() {
        KafkaCluster cluster = Samples.all()
                .get("zookeeper-production")
                .brokers(Brokers.of(3).config(c -> c.set("zookeeper.connection.timeout.ms", "9000")));

        assertThat(ServerProperties.of(Layout.of(cluster).brokers()))
                .contains(":2181\nzookeeper.connection.timeout.ms=9000\n\n# Listeners\n")
                .doesNotContain("# Settings of");
    }

    @Test
    void placedKeysAreThoseOfAllVersionsTogether() {
        assertThat(ServerProperties.PLACED)
                .containsAll(
                        ServerProperties.replication(KafkaCluster.named("a")).keySet())
                .hasSize(9)
                .doesNotContainAnyElementsOf(ServerProperties.OWNED);
    }

    /** Users must not set a key exactly if the generator writes the key, unless the key is replaceable. */
    @Test
    void everyKeyThatIsWrittenIsOwnedOrReplaceable() {
        for (KafkaCluster cluster : Samples.all().values()) {
            KafkaCluster bare = cluster.brokers(Brokers.of(cluster.brokers().count()));
            for (PodSet podSet : Layout.of(bare).podSets()) {
                if (podSet.isKafka()) {
                    assertThat(ServerProperties.of(podSet).lines().filter(line -> line.contains("=")))
                            .map(line -> line.substring(0, line.indexOf('=')))
                            .allMatch(key -> ServerProperties.OWNED.contains(key)
                                    || ServerProperties.PLACED.contains(key)
                                    || TlsConfig.renewalSwitches(podSet).contains(key)
                                    || SecurityKeys.isRefused(podSet.layout(), key)
                                    || key.endsWith(".connections.max.reauth.ms"));
                }
                assertThat(ServerProperties.OWNED).containsAll(ServerProperties.perPodKeys(podSet));
            }
        }
    }

    /** A variable of the container that the script sets again would be without effect. */
    @Test
    void everyVariableThatAScriptSetsIsOwned() {
        List<KafkaCluster> clusters = new ArrayList<>(Samples.all().values());
        clusters.add(KafkaCluster.named("a").metrics(Metrics.jmxSidecar(Image.of("example.com/jmx:1"))));
        for (KafkaCluster cluster : clusters) {
            for (PodSet podSet : Layout.of(cluster).podSets()) {
                assertThat(EXPORT.matcher(StartScripts.of(podSet)).results().map(export -> export.group(1)))
                        .isNotEmpty()
                        .allMatch(StartScripts.ownedVariables(podSet)::contains);
            }
        }
    }

    @Test
    void brokersMapTheControllerListenerButDoNotServeIt() throws IOException {
        assertThat(serverProperties(KafkaCluster.named("a").coordination(KRaft.dedicated(3))))
                .containsEntry("process.roles", "broker")
                .containsEntry("listeners", "REPLICATION://:9091,CLIENT://:9092")
                .containsEntry(
                        "listener.security.protocol.map", "REPLICATION:PLAINTEXT,CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT")
                .containsEntry(
                        "controller.quorum.voters",
                        "1000@a-controller-0.a-controller-headless.kafka.svc.cluster.local:9093,"
                                + "1001@a-controller-1.a-controller-headless.kafka.svc.cluster.local:9093,"
                                + "1002@a-controller-2.a-controller-headless.kafka.svc.cluster.local:9093");
    }

    /** A controller with Kafka's defaults would give topics that name no replication factor a single copy. */
    @Test
    void controllersGetTheReplicationAndTheSettingsOfTheBrokers() {
        KafkaCluster cluster = KafkaCluster.named("a")
                .coordination(KRaft.dedicated(3))
                .brokers(Brokers.of(3)
                        .config(c ->
                                c.numPartitions(12).set("log.dirs", "/var/lib/kafka/data/a,/var/lib/kafka/data/b")));

        assertThat(ServerProperties.of(Layout.of(cluster).podSets().get(0)))
                .contains("default.replication.factor=3\n", "min.insync.replicas=2\n", "num.partitions=12\n")
                .contains("log.dirs=/var/lib/kafka/data/logs\n")
                .containsOnlyOnce("log.dirs=");
    }

    @Test
    void everyFileEndsInExactlyOneLineBreak() {
        KafkaCluster agent = KafkaCluster.named("a").metrics(Metrics.javaAgent(Image.of("example.com/jmx:1")));
        List<KafkaCluster> clusters = new ArrayList<>(Samples.all().values());
        clusters.add(agent);
        assertThat(clusters)
                .allSatisfy(cluster -> assertThat(Layout.of(cluster).podSets())
                        .allSatisfy(podSet -> assertThat(ConfigFiles.of(podSet).values())
                                .allMatch(text -> text.endsWith("\n") && !text.endsWith("\n\n"))
                                .noneMatch(
                                        text -> text.contains("\t") || text.contains("\r") || text.contains(" \n"))));
    }

    @Test
    void log4jIsOfTheGenerationThatKafkaUses() {
        KafkaCluster old = KafkaCluster.named("a").version(KafkaVersion.V3_9_1);

        assertThat(StartScripts.of(Layout.of(old).brokers()))
                .contains("-Dlog4j.configuration=file:/etc/kafka-k8s/log4j.properties");
        assertThat(StartScripts.of(Layout.of(KafkaCluster.named("a")).brokers()))
                .contains("-Dlog4j2.configurationFile=/etc/kafka-k8s/log4j2.yaml");
    }

    @Test
    void theLogLevelIsTheOneOfTheRootLogger() {
        KafkaCluster cluster = KafkaCluster.named("a").logLevel(LogLevel.WARN);

        assertThat(LoggingConfig.of(cluster)).contains("    Root:\n      level: WARN\n");
        assertThat(LoggingConfig.of(cluster.version(KafkaVersion.V3_9_1))).contains("log4j.rootLogger=WARN, stdout\n");
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "2, 2, 1", "3, 3, 2", "5, 3, 2"})
    void replicationFollowsTheNumberOfBrokers(int brokers, int factor, int minInsync) {
        assertThat(Replication.factor(brokers)).isEqualTo(factor);
        assertThat(Replication.minInsync(factor)).isEqualTo(minInsync);
    }

    @ParameterizedTest
    @CsvSource({"1Gi, 512Mi", "1025Mi, 512Mi", "8Gi, 4Gi", "12Gi, 6Gi", "64Gi, 6Gi", "3G, 1430Mi"})
    void heapIsHalfOfTheMemoryUpToSixGibibytes(String memory, String heap) {
        assertThat(Heap.of(Size.of(memory))).isEqualTo(Size.of(heap));
    }

    @Test
    void clusterIdFollowsFromTheNamesAndIsAUuid() {
        String id = Names.clusterId(KafkaCluster.named("a"));

        assertThat(id).isEqualTo(Names.clusterId(KafkaCluster.named("a"))).hasSize(22);
        assertThat(Base64.getUrlDecoder().decode(id)).hasSize(16);
        assertThat(id).isNotEqualTo(Names.clusterId(KafkaCluster.named("a").namespace("other")));
        assertThat(Names.clusterId(KafkaCluster.named("a").clusterId("AAAAAAAAAAAAAAAAAAAAAA")))
                .startsWith("AAAA");
    }

    /** As Kafka reads it: properties in ISO 8859-1. */
    private static Properties serverProperties(KafkaCluster cluster) throws IOException {
        Properties properties = new Properties();
        String text = ServerProperties.of(Layout.of(cluster).brokers());
        properties.load(new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1)));
        return properties;
    }

    /** Until the last step, brokers without TLS are nameless, and must do what brokers do. */
    @Test
    void brokersMayDoEverythingInEachStep() {
        for (TlsStep step : TlsStep.values()) {
            KafkaCluster cluster = KafkaCluster.named("a")
                    .security(s -> s.certificates(Certificates.issuedBy("ca")).step(step));

            assertThat(ServerProperties.of(Layout.of(cluster).brokers()))
                    .contains("\nsuper.users=User:ANONYMOUS;User:CN=a,OU=kafka\n");
        }
    }

    @Test
    void zooKeeperAsksForCertificates() {
        KafkaCluster cluster = KafkaCluster.named("a")
                .version(KafkaVersion.V3_9_1)
                .coordination(ZooKeeper.ensemble(3).mutualTls())
                .security(s -> s.certificates(Certificates.issuedBy("ca")));

        assertThat(ZooKeeperConfig.of(Layout.of(cluster).zooKeeper().orElseThrow()))
                .contains(
                        "\nssl.clientAuth=need\n", "\nssl.quorum.clientAuth=need\n", "\nclientPortAddress=127.0.0.1\n");
    }
}
