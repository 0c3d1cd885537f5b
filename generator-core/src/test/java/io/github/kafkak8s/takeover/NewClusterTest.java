package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.companion.MirrorMaker;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Who cannot be taken over gets a new cluster with MirrorMaker, and never a command that replaces the old pods. */
class NewClusterTest {
    private static final Attempt GOOD = Attempt.ofCase("good");

    static Stream<Arguments> obstacles() {
        return Stream.of(
                arguments(
                        Attempt.ofCase("records-on-no-claim"),
                        "the records in /tmp/kafka-logs are not on a volume claim"),
                arguments(
                        Attempt.ofCase("owned-by-operator"),
                        "belongs to the Kafka kafka of platform.confluent.io/v1beta1"),
                arguments(Attempt.ofCase("two-nodes"), "has 2 controllers"),
                arguments(
                        Attempt.ofCase("generated-ids").replace("zookeeper:2181", "localhost:2181"),
                        "ZooKeeper runs in Kafka's own pod"),
                arguments(
                        GOOD.replace("kind: StatefulSet", "kind: Deployment"),
                        "the pods of a Deployment have no fixed names"),
                arguments(
                        GOOD.replace("    replicas: 3\n", "    replicas: 3\n    ordinals: {start: 1}\n"),
                        "does not number its pods from 0"),
                arguments(GOOD.replace("kafka:4.1.1", "kafka:3.2.0"), "older than Kafka 3.3"),
                arguments(
                        GOOD.replace(
                                "        - env:\n",
                                "        - env:\n          - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '0@kafka-0:9093,1@kafka-1:9093'}\n"),
                        "lists 2 controllers, but the StatefulSet has 3 pods"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("obstacles")
    void anObstacleLeadsToANewCluster(Attempt attempt, String obstacle) {
        assertThat(attempt.meta("").refusal()).contains(obstacle).endsWith("-Dkafka-k8s.mirror=true");

        Import.Result result = attempt.meta("").mirror().run();

        assertThat(result.cluster().name()).isEqualTo("kafka-new");
        assertThat(result.cluster().companions()).singleElement().isInstanceOf(MirrorMaker.class);
        assertThat(Generator.manifests(result.cluster())).isNotEmpty();
        assertThat(result.page())
                .contains("mirror.sh wait")
                .doesNotContain("delete statefulset", "helm upgrade", "kubectl label");
    }

    @Test
    void acceptingRecordsOnNoClaimAsksForANewCluster() {
        Attempt attempt = Attempt.ofCase("records-on-no-claim");
        Import.Result result = attempt.accept("records:kafka").run();

        assertThat(result).isEqualTo(attempt.mirror().run());
        assertThat(result.page()).contains("**Do not restart the old pods until you have moved.**");
        assertThat(GOOD.mirror().run().page()).doesNotContain("Do not restart");
    }

    @Test
    void controllersInSeveralStatefulSetsAreOneClusterThatCannotBeTakenOver() {
        Attempt first = GOOD.replace("replicas: 3", "replicas: 1")
                .replace(
                        "        - env:\n",
                        "        - env:\n          - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '0@kafka-0.x:9093,1@other-0.x:9093'}\n");
        Attempt both = first.plus(first.objects().replaceAll("(name|app|serviceName): kafka", "$1: other"));

        assertThat(both.refusal()).contains("kafka, other: each contains controllers");
    }

    @Test
    void aNewClusterSharesNoMetadataWithTheOldOne() {
        assertThat(Attempt.of("bitnami-18").mirror().accept("listener:EXTERNAL").source())
                .contains("Storage.claim(Size.gibibytes(20))", ".onNodes(\"disk\", \"ssd\")")
                .doesNotContain("ZooKeeper", "inter.broker.protocol.version", "inherited", ".name(", "existingClaim");
        assertThat(Attempt.of("kafkacluster").source())
                .contains("named(\"test-cluster-1-new\")", ":2181/test-cluster-1-new\")");
    }

    @Test
    void brokersBeforeKafka21AreReadByAnOlderMirrorMaker() {
        assertThat(Attempt.of("incubator").mirror().source())
                .contains(".image(Image.kafka(\"docker.io/apache/kafka:3.9.1\"))");
        assertThat(GOOD.mirror().source()).contains("MirrorMaker.from(\"kafka.demo.svc.cluster.local:9092\"))");
    }

    @Test
    void strimziIsReadAtThePortOfItsListener() {
        assertThat(Attempt.of("cases/strimzi-other-port").source())
                .contains("MirrorMaker.from(\"orders-kafka-bootstrap.demo.svc:9094\")");
    }

    @Test
    void strimzisPodsKeepTheirMemoryAndHeap() {
        assertThat(Attempt.of("cases/strimzi-memory").source())
                .contains("Resources.of(Cpu.of(\"1\"), Size.gibibytes(16))", ".heap(Size.gibibytes(6))");
    }

    @Test
    void strimzisUserOperatorMakesTheLoginOfMirrorMaker() {
        Attempt certificates = Attempt.of("cases/strimzi-other-port")
                .replace("tls: false", "tls: true\n        authentication: {type: tls}");

        assertThat(certificates.source())
                .contains(
                        ".tls(\"orders-cluster-ca-cert\").clientCertificate(\"mirror-maker\", \"user.crt\", \"user.key\")",
                        "Listener.mutualTls(");
        assertThat(certificates.run().page()).contains("kind: KafkaUser", "authentication: {type: tls}\nEND");
        assertThat(Attempt.of("public/strimzi-logins-only")
                        .accept("listener:external")
                        .run()
                        .page())
                .contains(
                        "authentication: {type: scram-sha-512}\n  authorization:\n    type: simple\n",
                        "copies no ACLs for writing");
    }

    @Test
    void copiedRecordsKeepTheirTimestamps() {
        Attempt stamping = GOOD.replace(
                "        - env:\n",
                "        - env:\n          - {name: KAFKA_LOG_MESSAGE_TIMESTAMP_TYPE, value: LogAppendTime}\n");

        assertThat(stamping.source()).contains("LogAppendTime");
        for (Attempt move : List.of(
                stamping.mirror(), Attempt.of("public/strimzi-logins-only").accept("listener:external"))) {
            assertThat(move.source()).doesNotContain("LogAppendTime");
            assertThat(move.run().page()).contains("Add this setting after the switch");
        }
    }

    @Test
    void copiedRecordsKeepTheirTimestampsInDescribedTopics() {
        Attempt move = Attempt.of("cases/strimzi-other-port").plus("""
                apiVersion: kafka.strimzi.io/v1
                kind: KafkaTopic
                metadata: {name: audit, labels: {strimzi.io/cluster: orders}}
                spec:
                  config: {message.timestamp.type: LogAppendTime, message.timestamp.before.max.ms: 1000, retention.ms: -1}
                """);

        assertThat(move.source()).contains("retention.ms").doesNotContain("message.timestamp");
        assertThat(move.run().page()).contains("Add this setting after the switch");
    }

    @Test
    void aQuorumAcrossPoolsKeepsThreeControllers() {
        Attempt one = Attempt.of("cases/strimzi-other-port").replace("replicas: 3", "replicas: 1");
        String pool = """
                apiVersion: kafka.strimzi.io/v1
                kind: KafkaNodePool
                metadata: {name: NAME, labels: {strimzi.io/cluster: orders}}
                spec: {replicas: 1, roles: [controller, broker]}
                """;

        assertThat(one.plus(pool.replace("NAME", "b"))
                        .plus(pool.replace("NAME", "c"))
                        .source())
                .contains("KRaft.dedicated(3)");
    }

    @Test
    void internalTopicsOfStrimziAreNotDescribed() {
        Attempt internal =
                Attempt.of("strimzi").replace("  partitions: 12", "  topicName: __consumer_offsets\n  partitions: 12");

        assertThat(internal.accept("listener:tls")
                        .run()
                        .cluster()
                        .provisioning()
                        .topics())
                .isEmpty();
    }

    @Test
    void clientsOfALoadBalancerAreNamed() {
        assertThat(Attempt.of("bitnami-22")
                        .replace("type: ClusterIP", "type: LoadBalancer")
                        .mirror()
                        .refusal())
                .contains("accept=service:mine-kafka");
    }

    @Test
    void strimziLosesNoRetentionOrDiskWithoutAWord() {
        Attempt strimzi = Attempt.of("strimzi").accept("listener:tls");

        assertThat(strimzi.replace("log.retention.hours: 72", "log.retention.ms: 3.1536e+10")
                        .refusal())
                .contains("accept=setting:log.retention.ms");
        assertThat(strimzi.replace("100Gi", "1e12").refusal()).contains("only 10Gi", "accept=storage:shop");
        assertThat(strimzi.replace("4.1.1", "9.5.0").run().cluster().version())
                .isEqualTo(KafkaVersion.NEWEST.get(KafkaVersion.NEWEST.size() - 1));
    }

    @Test
    void noOldServiceSelectsTheNewBrokers() {
        assertThat(GOOD.replace("app: kafka", "app.kubernetes.io/name: kafka")
                        .mirror()
                        .refusal())
                .contains("also selects the new brokers", "accept=selector:kafka-headless,selector:kafka");
    }

    @Test
    void aListenerThatIsLeftHasOneRow() {
        assertThat(Attempt.of("strimzi")
                        .accept("listener:tls")
                        .run()
                        .page()
                        .lines()
                        .filter(line -> line.contains("listeners[tls]` |")))
                .singleElement()
                .asString()
                .contains("not carried over");
    }
}
