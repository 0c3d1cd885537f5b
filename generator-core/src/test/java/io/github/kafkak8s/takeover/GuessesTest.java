package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Without the output of {@code collect.sh}, an import claims no more than the manifests prove. */
class GuessesTest {
    private static final Attempt APACHE = of("bitnami-variable-on-apache");
    private static final String DEAD = "{name: KAFKA_CFG_LOG_RETENTION_HOURS, value: \"2\"}";
    private static final String IMAGE = "image: apache/kafka:4.1.1\n";
    private static final String OWN_COMMAND =
            IMAGE + "        command: [kafka-server-start.sh, /own/server.properties]\n";

    private static Attempt of(String name) {
        return Attempt.of("guesses/" + name).ids("orders", 0, 1, 2);
    }

    @ParameterizedTest
    @CsvSource({
        "bitnami-variable-on-apache, KAFKA_CFG_LOG_RETENTION_HOURS",
        "apache-variable-on-bitnami, KAFKA_LOG_RETENTION_MINUTES"
    })
    void aVariableThatTheImageIgnoresIsLeftOutAndNamed(String name, String variable) {
        assertThat(of(name).source()).doesNotContain("log.retention");
        assertThat(of(name).run().page())
                .contains(variable + "]` | not carried over: it had no effect")
                .containsPattern("(?m)^- StatefulSet orders.*" + variable + ".*had no effect");
    }

    @Test
    void anOlderNameOfBitnamiWins() {
        assertThat(of("apache-variable-on-bitnami")
                        .replace(
                                "{name: KAFKA_LOG_RETENTION_MINUTES, value: \"5\"}",
                                "{name: KAFKA_LOG_RETENTION_HOURS, value: \"720\"}\n        - " + DEAD)
                        .source())
                .contains("\"log.retention.hours\", \"720\"");
    }

    @Test
    void aFileThatTheImageIgnoresIsLeftOut() {
        Attempt mounted = APACHE.replace(IMAGE, "image: confluentinc/cp-kafka:7.9.0\n")
                .replace(
                        "  volumeClaimTemplates:",
                        "      volumes: [{name: own, configMap: {name: own}}]\n  volumeClaimTemplates:")
                .plus("""
                        {apiVersion: v1, kind: ConfigMap, metadata: {name: own, namespace: shop}, data: {server.properties: log.retention.ms=60000}}
                        """);

        assertThat(mounted.source()).doesNotContain("log.retention");
        assertThat(mounted.replace("confluentinc/cp-kafka:7.9.0", "apache/kafka:4.1.1")
                        .replace(
                                "volumeMounts:\n",
                                "volumeMounts:\n        - {name: own, mountPath: /mnt/shared/config}\n")
                        .source())
                .contains("\"log.retention.ms\", \"60000\"");
    }

    @ParameterizedTest
    @CsvSource({
        "LOG_RETENTION_MINUTES, 5, log.retention.minutes",
        "LOG_RETENTION_BYTES, 1073741824, log.retention.bytes",
        "LOG_CLEANUP_POLICY, compact, log.cleanup.policy"
    })
    void aSettingThatDeletesRecordsIsAskedForIfItMayBeDead(String variable, String value, String key) {
        Attempt unsure = APACHE.replace(DEAD, "{name: KAFKA_" + variable + ", value: \"" + value + "\"}");

        assertThat(unsure.source()).as("with the entrypoint").contains(key);
        for (Attempt other : new Attempt[] {
            unsure.replace(IMAGE, OWN_COMMAND),
            unsure.replace("apache/kafka", "platform/kafka").mirror()
        }) {
            assertThat(other.refusal()).contains("cannot tell whether the old brokers read", "accept=setting:" + key);
            assertThat(other.accept("setting:" + key).source()).doesNotContain(key);
        }
    }

    @Test
    void theLongestRetentionThatMayApplyIsKept() {
        Attempt both = APACHE.replace(IMAGE, OWN_COMMAND.replace("]", ", --override, log.retention.hours=-1]"))
                .replace(DEAD, "{name: KAFKA_LOG_RETENTION_MINUTES, value: \"20000\"}");

        assertThat(both.refusal()).contains("accept=setting:log.retention.minutes");
        assertThat(both.accept("setting:log.retention.minutes").source()).contains("\"log.retention.hours\", \"-1\"");
        assertThat(both.replace(", --override, log.retention.hours=-1", "").source())
                .contains("\"log.retention.minutes\", \"20000\"");
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                arguments(
                        of("records-in-a-bucket"), "cannot read them. In that case, move with -Dkafka-k8s.mirror=true"),
                arguments(
                        of("records-in-a-bucket"),
                        "accept=setting:confluent.tier.backend,setting:confluent.tier.enable"),
                arguments(of("own-image-hides-the-claim").version("4.1.1"), "accept=mount:orders"),
                arguments(of("tag-is-another-version"), "does not know which version of Kafka this image contains"),
                arguments(of("script-fills-a-template"), "a script fills in process.roles and listeners"),
                arguments(of("script-fills-a-template").mirror(), "a script fills in process.roles and listeners"),
                arguments(of("script-sets-the-rack"), "accept=setting:broker.rack"),
                arguments(of("script-sets-the-rack").mirror(), "accept=setting:broker.rack"),
                arguments(APACHE.replace(DEAD, "{name: RACK_COMMAND, value: hostname}"), "accept=setting:broker.rack"),
                arguments(
                        APACHE.replace(DEAD, "{name: KAFKA_NUM_PARTITIONS, value: $(UNKNOWN)}"),
                        "only the running pod knows this value"),
                arguments(of("class-of-strimzis-image"), "the new image does not contain this class"),
                arguments(
                        APACHE.replace(
                                        DEAD,
                                        "{name: KAFKA_METRIC_REPORTERS, value: 'org.apache.kafka.common.metrics.JmxReporter,com.example.Own'}")
                                .mirror(),
                        "accept=setting:metric.reporters"),
                arguments(
                        APACHE.replace("0@orders-0.orders-pods.shop.svc.cluster.local", "0@first")
                                .plus(
                                        "{apiVersion: v1, kind: Service, metadata: {name: first, namespace: shop},"
                                                + " spec: {selector: {app: orders, statefulset.kubernetes.io/pod-name: orders-0}}}"),
                        "find a controller through this Service, which would not select the new pod"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("refusals")
    void whatOnlyThePodKnowsStopsTheImport(Attempt attempt, String message) {
        assertThat(attempt.refusal()).contains(message);
    }

    static Stream<Arguments> lines() {
        Attempt unknown = of("tag-is-another-version");
        return Stream.of(
                arguments(of("records-in-a-bucket").mirror(), "MirrorMaker.from("),
                arguments(unknown.version("4.0.0").accept("mount:orders"), "KafkaVersion.V4_0_2"),
                arguments(of("tag-has-two-versions"), "KafkaVersion.V4_0_2"),
                arguments(Attempt.ofCase("older-patch"), "KafkaVersion.V4_1_2"),
                arguments(
                        of("class-of-strimzis-image").accept("setting:principal.builder.class"), "KafkaVersion.V4_2_2"),
                // Kafka 4 could not read from a broker before 2.1.
                arguments(
                        Attempt.of("plain")
                                .replace("kafka:3.9.1", "kubernetes-kafka:1.0-10.2.1")
                                .mirror(),
                        "Image.kafka(\"docker.io/apache/kafka:3.9.1\")"),
                arguments(of("external-means-other-pods"), "Listener.plaintext(\"external\", 9092).anyPeer()"),
                arguments(APACHE.replace(DEAD, "{name: KAFKA_BROKER_RACK, value: east}"), ".rack(Rack.of(\"east\"))"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("lines")
    void whatIsKnownIsDescribed(Attempt attempt, String line) {
        assertThat(attempt.source()).contains(line);
    }

    @Test
    void theQuorumKeepsItsNames() {
        Attempt attempt = of("pod-names-in-a-normal-service");

        assertThat(attempt.source()).contains(".serviceName(\"orders\")").doesNotContain("bootstrapService");
        assertThat(attempt.run().page())
                .contains("The Service `orders` loses its cluster IP")
                .containsSubsequence(
                        "## 2.",
                        "kubectl delete service -n shop orders\nkubectl apply",
                        "## 3.",
                        "kubectl delete service -n shop orders --ignore-not-found",
                        "before.yaml");
    }

    @Test
    void aListenerIsOutsideByItsAddressAndServices() {
        Attempt inside = of("external-means-other-pods").replace("EXTERNAL", "CLIENT");
        String address = "CLIENT://$(POD).orders-pods.shop.svc.cluster.local:9092";
        Attempt computed = inside.replace(address, "CLIENT://${HOST}:9092");
        String outside = "clients outside Kubernetes use the listener CLIENT";

        assertThat(computed.source()).contains("Listener.plaintext(\"client\", 9092).anyPeer()");
        assertThat(computed.replace("clusterIP: 10.96.0.40", "type: NodePort").refusal())
                .contains(outside);
        assertThat(computed.replace("{name: POD, ", "{name: HOST, ")
                        .replace("metadata.name", "status.hostIP")
                        .refusal())
                .contains(outside);
        assertThat(inside.replace(address, "CLIENT://orders.example.com:9092").refusal())
                .contains(outside);
        assertThat(inside.replace(address, "CLIENT://localhost:9092").run().page())
                .contains("kubectl port-forward");
    }

    @Test
    void statefulSetsWithOneClusterIdAreOneInstallation() {
        Attempt one = Attempt.of("plain");
        Attempt both = one.plus(one.objects().replace("orders", "more").replace("zk-0.zk", "zookeeper"))
                .ids("orders", 7);

        assertThat(both.ids("more", 8).version("3.9.1").source()).contains(".brokerPool(\"more\"");
        assertThat(both.ids("more", 7).refusal()).contains("these installations: more, orders");
    }

    @Test
    void aPoolKeepsItsOwnRetention() {
        Attempt one = Attempt.of("plain");
        String hour = "log.retention.hours=1";
        Attempt both = one.replace("auto.create.topics.enable=false", hour)
                .plus(one.objects().replace("orders", "more"))
                .ids("orders", 7)
                .ids("more", 8)
                .version("3.9.1");

        assertThat(ImportedManifests.of(both.run()).settings("more")).containsEntry("log.retention.hours", "168");
        assertThat(both.replace("auto.create.topics.enable=false", hour + "68").source())
                .containsSubsequence(".brokerPool(", "\"log.retention.hours\", \"168\"");
    }

    @Test
    void anAnchorIsRead() {
        Import.Result plain = Attempt.ofCase("older-patch").run();
        Import.Result anchored = Attempt.ofCase("anchor").run();

        assertThat(anchored.source()).isEqualTo(plain.source()).contains("class Kafka ");
        assertThat(anchored.files().get("takeover/kafka/before.yaml"))
                .isEqualTo(plain.files().get("takeover/kafka/before.yaml"));
    }
}
