package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.takeover.input.ImportException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What the pods told overrides what the manifests suggest. {@link CollectScriptTest} checks the script that asks them. */
class CollectedTest {
    private static final String POD = """
            apiVersion: kafka-k8s/v1
            kind: RunningPod
            metadata: {name: orders-#, namespace: shop}
            settings: |
              advertised.listeners=PLAINTEXT://10.1.0.#:9092
              controller.listener.names=CONTROLLER
              controller.quorum.bootstrap.servers=orders-pods:9093
              listeners=PLAINTEXT://:9092,CONTROLLER://:9093
              log.dirs=/kafka/data/log
              num.partitions=4
              process.roles=broker,controller
            facts: |
              container=kafka
              address=10.1.0.#
              zone=zone-#
              jar=kafka_2.13-4.0.0.jar
              heap=-Xmx3g
              cluster.id=q1Sh0cZfTQ6hXw7bN2kLpA
              node.id=#
              paths=/kafka/data/log
              mounts=/kafka/data
            """;

    /** Its image is unknown, and its tag is no version of Kafka. */
    static final Attempt COLLECTED = Attempt.of("guesses/tag-is-another-version")
            .replace(
                    "        volumeMounts:",
                    "        - {name: KAFKA_LOG_RETENTION_MINUTES, value: \"5\"}\n        volumeMounts:")
            .plus(
                    "{apiVersion: kafka-k8s/v1, kind: Collection, metadata: {name: collect.sh, namespace: shop}, kubernetes: \"1.34\"}\n")
            .plus(IntStream.range(0, 3)
                    .mapToObj(id -> POD.replace("#", Integer.toString(id)))
                    .collect(Collectors.joining("---\n")));

    private static final String BROKERS = IntStream.range(0, 3)
            .mapToObj(id -> """
                    All configs for broker # are:
                      num.partitions=1 sensitive=false synonyms={DEFAULT_CONFIG:num.partitions=1}
                      log.retention.hours=72 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:log.retention.ms=-1, STATIC_BROKER_CONFIG:log.retention.hours=72}
                      log.retention.ms=-1 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:log.retention.ms=-1, STATIC_BROKER_CONFIG:log.retention.hours=72}
                      num.io.threads=1# sensitive=false synonyms={DYNAMIC_BROKER_CONFIG:num.io.threads=1#, DEFAULT_CONFIG:num.io.threads=8}
                    """.replace("#", Integer.toString(id)))
            .collect(Collectors.joining("", "", """
                    Default configs for brokers in the cluster are:
                      num.io.threads=9 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:num.io.threads=9}
                    """));

    /** With one more setting in each pod, in which # is the pod's number. */
    static Attempt with(String setting) {
        return COLLECTED.text(COLLECTED
                .objects()
                .replaceAll(
                        "(?s)(RunningPod\nmetadata: [{]name: orders-(.).*?settings: [|]\n)",
                        "$1  " + setting.replace("#", "$2") + "\n"));
    }

    /** With one more section in the last pod. */
    private static Attempt told(String section, String text) {
        return COLLECTED.text(COLLECTED.objects() + section + ": |\n" + text.indent(2));
    }

    @Test
    void theDescriptionHasWhatRuns(@TempDir Path folder) throws IOException, ReflectiveOperationException {
        Import.Result result = COLLECTED.run();

        assertThat(COLLECTED.source())
                .contains(
                        "V4_0_2",
                        "\"num.partitions\", \"4\"",
                        "heap(Size.gibibytes(3))",
                        "plaintext\", 9092).anyPeer()")
                .doesNotContain("retention");
        assertThat(result.page())
                .containsPattern("KAFKA_LOG_RETENTION_MINUTES.*the pods run without log.retention.minutes")
                .contains("| orders | `default.replication.factor` | `1 (default)` | `3` |")
                .doesNotContain("| `num.partitions` |", "RunningPod orders-1");
        assertThat(CompiledSource.define(folder, result.className(), result.source()))
                .isEqualTo(result.cluster());
        assertThat(Generator.manifests(result.cluster())).isNotEmpty();
    }

    @Test
    void thePageListsAnotherValue() {
        assertThat(with("log.retention.minutes=50").run().page())
                .contains("it says 5, but the pods run with log.retention.minutes=50");
        assertThat(with("log.retention.minutes=5").run().page()).contains("KAFKA_LOG_RETENTION_MINUTES]` | kept");
    }

    /** The objects in the input lack their commands. */
    @Test
    void theWayBackSavesTheObjectsFromKubernetes() {
        Import.Result result = COLLECTED.run();

        assertThat(result.files()).doesNotContainKey("takeover/orders/before.yaml");
        assertThat(result.page())
                .containsSubsequence(
                        "[ -s takeover/orders/before.json ] || kubectl get -n shop statefulset/orders service/orders-pods",
                        "## 3.",
                        "-f takeover/orders/before.json");
    }

    @Test
    void theAnswerOfKafkaOverridesItsFile() {
        Attempt answered = told("brokers", BROKERS);

        assertThat(answered.source())
                .as("a takeover leaves dynamic settings where they are")
                .contains("\"log.retention.hours\", \"72\"")
                .doesNotContain("num.partitions", "num.io.threads", "log.retention.ms");
        assertThat(answered.run().page())
                .contains("- all brokers: log.retention.ms=-1", "- orders-2: num.io.threads=12");
    }

    @Test
    void aMoveTakesDynamicSettingsAlong() {
        for (String source : new String[] {"DYNAMIC_DEFAULT_BROKER_CONFIG", "DYNAMIC_BROKER_CONFIG"}) {
            assertThat(told("brokers", BROKERS.replace("DYNAMIC_DEFAULT_BROKER_CONFIG", source))
                            .mirror()
                            .source())
                    .contains("\"log.retention.ms\", \"-1\"")
                    .doesNotContain("log.retention.hours", "num.io.threads");
        }
        assertThat(COLLECTED.mirror().refusal()).contains("accept=dynamic:orders");
    }

    @Test
    void thePodsOfStrimziCountToo() {
        Attempt strimzi = Attempt.of("guesses/class-of-strimzis-image")
                .plus(POD.replace("orders-#", "orders-all-0").replace("#", "0") + "unread: the voters\nbrokers: |\n"
                        + BROKERS.indent(2));

        assertThat(strimzi.refusal()).contains("log.retention.ms=-1", "Strimzi's resource does not");
        assertThat(strimzi.accept("setting:principal.builder.class", "setting:log.retention.ms")
                        .run()
                        .warnings())
                .containsExactly("orders-all-0: collect.sh could not read the voters.");
    }

    @Test
    void aMoveFromStrimziStopsWithoutTheDynamicSettings() {
        Attempt strimzi = Attempt.of("guesses/class-of-strimzis-image")
                .accept("setting:principal.builder.class")
                .plus("{apiVersion: kafka-k8s/v1, kind: Collection, metadata: {name: collect.sh, namespace: shop}}\n");

        assertThat(strimzi.refusal()).endsWith("accept=dynamic:orders");
        assertThat(strimzi.plus(POD.replace("orders-#", "orders-all-0").replace("#", "0"))
                        .refusal())
                .endsWith("accept=dynamic:orders");
    }

    @Test
    void withZooKeeperTheDisksNeedNoClusterId() {
        assertThat(Attempt.of("plain")
                        .meta("pod=orders-0\nbroker.id=7\n")
                        .version("2.0.1")
                        .accept("version:orders")
                        .source())
                .contains(".firstNodeId(7)");
    }

    @Test
    void racksThatAreZonesFollowTheNodes(@TempDir Path folder) throws IOException, ReflectiveOperationException {
        Attempt zones = with("broker.rack=zone-#");
        Import.Result newer = zones.replace("\"1.34\"", "\"1.36\"").run();

        assertThat(zones.refusal()).contains("The old racks are the zones", "-Dkafka-k8s.kubectlImage=IMAGE");
        assertThat(newer.source()).contains(".kubernetes(KubernetesVersion.V1_35)", ".rack(Rack.ofZone())");
        assertThat(CompiledSource.define(folder, newer.className(), newer.source()))
                .isEqualTo(newer.cluster());
        assertThat(with("broker.rack=east").source()).contains(".rack(Rack.of(\"east\"))");
    }

    @Test
    void anOlderKubernetesNeedsKubectlForZones(@TempDir Path folder) throws IOException, ReflectiveOperationException {
        Import.Result result = withZones("registry.example.com/kubectl:1.34.0");

        assertThat(result.source()).contains("Rack.ofZone(Image.of(\"registry.example.com/kubectl:1.34.0\"))");
        assertThat(result.page())
                .contains("can-i create clusterroles", "`broker.rack` | `zone-0` | `computed when the pod starts`");
        assertThat(CompiledSource.define(folder, result.className(), result.source()))
                .isEqualTo(result.cluster());
        assertThatThrownBy(() -> withZones("no image"))
                .isInstanceOf(ImportException.class)
                .hasMessageContaining("no image");
    }

    static Import.Result withZones(String kubectlImage) {
        Optional<String> none = Optional.empty();
        String objects = with("broker.rack=zone-#").objects();
        return Import.of(new Import.Request(
                objects, none, none, Set.of(), "com.example", "", "deploy", none, false, Optional.of(kubectlImage)));
    }

    @Test
    void theTopicsBecomeAClass() {
        Import.Result result = told("topics", """
                Topic: bills\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: retention.ms=-1
                \tTopic: bills\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1,2
                """).run();

        assertThat(result.topics().orElseThrow().source()).contains("Topic.named(\"bills\")");
        assertThat(result.page()).contains(".topics(OrdersTopics.all())");
        assertThat(COLLECTED.run().topics()).isEmpty();
    }

    @Test
    void whatTheScriptCouldNotReadIsAWarning() {
        Import.Result result = told("unread", "the topics").run();

        assertThat(result.warnings()).containsExactly("orders-2: collect.sh could not read the topics.");
        assertThat(result.page()).contains("- orders-2: collect.sh could not read the topics.");
    }

    @Test
    void settingsOfStartScriptsNeedNoConsent() {
        assertThat(with("port.9092.tcp.addr=(hidden)\n  heap.opts=(hidden)\n  cfg.log.retention.hours=(hidden)")
                        .source())
                .isEqualTo(COLLECTED.source());
    }

    @Test
    void aStatefulSetWithoutKafkaIsNoInstallation() {
        String lookalike = Source.objects("guesses/tag-is-another-version").replace("orders", "idle");

        assertThat(COLLECTED.plus(lookalike).source()).isEqualTo(COLLECTED.source());
    }

    @Test
    void theVotersAreTheControllers() {
        assertThat(told("voters", "[0,1,2]").source()).isEqualTo(COLLECTED.source());
        assertThat(told(
                                "voters",
                                "[{\"id\": 0, \"directoryId\": \"a7\", \"endpoints\": [\"CONTROLLER://a:9093\"]}, {\"id\": 2, \"endpoints\": []}]")
                        .refusal())
                .contains("the quorum has the voters [0, 2], but the controller pods have the node IDs [0, 1, 2]");
    }

    static Stream<Arguments> refusals() {
        String objects = COLLECTED.objects();
        return Stream.of(
                arguments(
                        COLLECTED.replace("mounts=/kafka/data\n", "mounts=/kafka/data/log\n"),
                        "the records in /kafka/data/log are not on a volume claim"),
                arguments(
                        COLLECTED
                                .replace("paths=/kafka/data/log", "paths=/elsewhere/log")
                                .replace("mounts=/kafka/data", "mounts=/"),
                        "are not on a volume claim"),
                arguments(
                        COLLECTED.text(objects.replaceFirst("log.dirs=/kafka/data/log", "$0-0")),
                        "has a different name in each pod"),
                arguments(with("broker.rack=shelf-#"), "The old racks are shelf-0, shelf-1, shelf-2"),
                arguments(with("num.io.threads=1#"), "the pods run with different values, [10, 11, 12]"),
                arguments(
                        COLLECTED.text(objects.replaceFirst("(?s)(.*)num.partitions=4", "$1log.retention.ms=-1")),
                        "setting:log.retention.ms"),
                arguments(
                        with("listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT"),
                        "authenticate to each other with GSSAPI"),
                arguments(
                        with("listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
                                .mirror(),
                        "accepts GSSAPI"),
                arguments(
                        COLLECTED.text(objects.replaceFirst("4.0.0.jar", "4.1.1.jar")),
                        "run different versions of Kafka"),
                arguments(COLLECTED.replace("://10.1.0.0:9092", "://worker0:9092"), "accept=listener:PLAINTEXT"),
                arguments(with("super.users=(hidden)"), "the value is secret"),
                arguments(with("elasticstream.enable=true"), "accept=setting:elasticstream.enable"),
                arguments(COLLECTED.replace("://10.1.0.0:9092", "://203.0.113.1:9092"), "accept=listener:PLAINTEXT"),
                arguments(
                        COLLECTED.text(
                                objects.substring(0, objects.lastIndexOf("settings:")) + "unread: the container kafka"),
                        "and the cluster ID of orders-2. Wait until Kafka runs in all pods, and run collect.sh again.\n"
                                + "orders-2: collect.sh could not read the container kafka."),
                arguments(
                        COLLECTED.replace("settings: |", "other: |").mirror(),
                        "collect.sh could not read the settings of any of its pods"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("refusals")
    void eachRefusalNamesTheFact(Attempt attempt, String message) {
        assertThat(attempt.refusal()).contains(message);
    }
}
