package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.output.OutputException;
import io.github.kafkak8s.output.TextFiles;
import io.github.kafkak8s.yaml.ForeignYaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as people have them: with several clusters, from other tools and shells, or damaged on the way. */
class InputTest {
    private static final Attempt GOOD = Attempt.ofCase("good");
    private static final Attempt TWO =
            Attempt.of("cases/two-namespaces").ids("kafka-prod", 0, 1, 2).ids("kafka-dev", 0, 1, 2);

    @TempDir
    Path folder;

    @Test
    void objectsOfAnotherNamespaceDoNotCount() {
        assertThat(TWO.refusal())
                .contains("kafka-dev (namespace dev), kafka-prod (namespace prod)", "-Dkafka-k8s.namespace=");
        assertThat(TWO.instance("kafka-prod").source()).contains(".set(\"log.retention.ms\", \"2592000000\")");
        assertThat(TWO.namespace("dev").source()).contains(".set(\"log.retention.ms\", \"3600000\")");
        assertThat(TWO.namespace("test").refusal()).startsWith("There is no installation in the namespace \"test\".");
    }

    @Test
    void theWayBackHasNoObjectOfAnotherNamespace() {
        Attempt sameNames = TWO.replace("kafka-dev", "kafka-prod");

        assertThat(sameNames.instance("kafka-prod").refusal()).contains("(namespace dev)", "(namespace prod)");
        assertThat(sameNames
                        .meta("")
                        .ids("kafka-prod", 0, 1, 2)
                        .namespace("prod")
                        .run()
                        .files()
                        .get("takeover/kafka-prod/before.yaml"))
                .contains("2592000000")
                .doesNotContain("3600000", "namespace: dev");
    }

    @Test
    void theWayBackHasTheObjectsOfAListInAList() {
        String before = "takeover/kafka/before.yaml";
        Attempt nested = GOOD.text("kind: List\nitems:\n-\n" + GOOD.objects().indent(2));

        assertThat(nested.run().files().get(before))
                .isEqualTo(GOOD.run().files().get(before));
    }

    @Test
    void anObjectOfAnotherApiGroupDoesNotCount() {
        String knative = """
                apiVersion: serving.knative.dev/v1
                kind: Service
                metadata: {name: kafka-headless, namespace: demo}
                spec: {clusterIP: 10.0.0.1}
                """;
        Import.Result result = GOOD.text(knative).plus(GOOD.objects()).run();

        assertThat(result.cluster()).isEqualTo(GOOD.run().cluster());
        assertThat(result.files().get("takeover/kafka/before.yaml")).doesNotContain("knative");
    }

    @Test
    void kindsThatAreNotReadMayHaveAnyName() {
        assertThat(Attempt.ofCase("name-with-colon").run().cluster())
                .isEqualTo(GOOD.run().cluster());
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                arguments(
                        GOOD.text("apiVersion: v1\nitems: []\nkind: List\n"),
                        "contains no objects. Check the namespace"),
                arguments(Attempt.ofCase("cut-off"), "The input is cut off"),
                arguments(GOOD.replace("replicas: 3", "replicas: 3.0"), "(line 3): spec.replicas is \"3.0\""),
                arguments(GOOD.replace("replicas: 3", "replicas: ${BROKERS}"), "must be a whole number"),
                arguments(
                        GOOD.text("{\"apiVersion\": \"v1\", \"items\": [{\"kind\": \"Stateful"), "seems to be cut off"),
                arguments(Attempt.ofCase("appended-twice"), "contains StatefulSet kafka twice, at lines 3 and 75"),
                arguments(GOOD.text(GOOD.objects().repeat(2)), "the output of a second command from line 72 on"),
                arguments(GOOD.text("$ kubectl get sts -o yaml\n" + GOOD.objects()), "Delete line 1."),
                arguments(
                        GOOD.text("PS C:\\work> kubectl -n demo get sts -o yaml\n" + GOOD.objects()), "Delete line 1."),
                arguments(
                        GOOD.text(" ".repeat(ForeignYaml.MOST_CHARACTERS + 1)),
                        "Export only Kafka's namespace, without -A."),
                arguments(
                        GOOD.meta("pod=kafka-0\npod=kafka-1\npod=kafka-2\n"),
                        "but not their node IDs and cluster ID. Probably kubectl exec failed"),
                arguments(
                        Attempt.ofCase("confluent-operator"),
                        "does not read the kind Kafka of platform.confluent.io/v1beta1"),
                arguments(
                        Attempt.ofCase("koperator"),
                        "does not read the kind KafkaCluster of kafka.banzaicloud.io/v1beta1"),
                arguments(
                        Attempt.ofCase("strimzi-first-command"),
                        "kubectl get kafka,kafkanodepool,kafkatopic,networkpolicy -o yaml -n demo"),
                arguments(Attempt.ofCase("strimzi-without-pool"), "lacks the KafkaNodePool of its brokers"),
                arguments(
                        Attempt.ofCase("strimzi-memory")
                                .replace(
                                        "      version: 4.1.1\n",
                                        "      version: 4.1.1\n  status: {kafkaNodePools: [{name: orders-pool}, {name: bulk}]}\n"),
                        "lacks the KafkaNodePool bulk"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("refusals")
    void eachRefusalNamesItsCause(Attempt attempt, String cause) {
        assertThat(attempt.refusal()).contains(cause);
    }

    @Test
    void oneOfTwoClustersOfStrimziIsChosenWithItsOwnPools() {
        Attempt orders = Attempt.of("cases/strimzi-memory");
        Attempt both = orders.plus(
                orders.replace("orders", "bills").replace("500Gi", "7Gi").objects());

        assertThat(both.refusal()).contains("these installations: bills, orders");
        assertThat(both.instance("bills").source())
                .contains("bills-new", "gibibytes(7)")
                .doesNotContain("brokerPool");
    }

    @Test
    void booleansHaveManySpellings() {
        Attempt strimzi = Attempt.of("strimzi");

        assertThat(strimzi.replace("tls: true", "tls: True").refusal()).isEqualTo(strimzi.refusal());
    }

    @Test
    void connectIsNoBroker() {
        assertThat(Attempt.ofCase("connect-in-release").run().cluster().brokerPools())
                .isEmpty();
    }

    @Test
    void aReleaseWithConnectIsNotReplacedByOurChart() {
        Attempt release = Attempt.ofCase("connect-in-release")
                .replace(
                        "    namespace: demo\n",
                        "    namespace: demo\n    annotations: {meta.helm.sh/release-name: platform}\n");

        assertThat(release.run().page())
                .contains("Never uninstall this release")
                .doesNotContain("helm upgrade");
    }

    @Test
    void controllersAndBrokersWithoutLabelsAreOneCluster() {
        Attempt separate = Attempt.of("public/separate-controller")
                .replace("{name: CLUSTER_ID,", "{name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data}, {name: CLUSTER_ID,")
                .ids("feed-quorum", 1)
                .ids("feed-1", 2)
                .ids("feed-2", 3);

        assertThat(separate.refusal())
                .contains("StatefulSet feed-2 (line 41): has other listeners or ports than feed-1");
        assertThat(separate.replace("9094", "9092").source())
                .contains(
                        "KRaft.dedicated(1).name(\"feed-quorum\")",
                        "Brokers.of(1).name(\"feed-1\")",
                        ".brokerPool(\"feed-2\"");
    }

    @Test
    void twoClustersOfOneReleaseStayApart() {
        Attempt one = GOOD.replace("          app: kafka\n", "          app: kafka\n          release: shop\n");
        Attempt both = one.plus(one.objects().replaceAll("(name|app|serviceName): kafka", "$1: other"));

        assertThat(both.refusal()).contains("these installations: kafka, other");
        assertThat(both.instance("kafka").run().cluster()).isEqualTo(GOOD.run().cluster());
    }

    @Test
    void whatHelmPrintsHasNoNamespace() {
        Attempt manifest = GOOD.replace("    namespace: demo\n", "    labels: {app.kubernetes.io/managed-by: Helm}\n");

        assertThat(manifest.meta("").refusal())
                .contains("import assumes \"default\"", "-Dkafka-k8s.namespace=NAMESPACE");
        assertThat(manifest.run().warnings()).singleElement().asString().contains("names no namespace");
        Import.Result result = manifest.namespace("demo").run();
        assertThat(result.warnings()).isEmpty();
        assertThat(result.cluster()).isEqualTo(GOOD.run().cluster());
        assertThat(result.page()).contains("Never uninstall this release");
        assertThat(result.files().get("takeover/kafka/before.yaml")).contains("kind: StatefulSet");
    }

    @Test
    void settingsInASecretAreAskedFor() {
        Attempt hidden = GOOD.text(GOOD.objects()
                .replaceFirst("(?s)- env:.*?(?=image:)", "- envFrom: [{secretRef: {name: all}}]\n          "));

        assertThat(hidden.refusal())
                .contains("its settings are in the Secret all", "kubectl get secret -n demo all -o go-template=");
        assertThat(hidden.mirror().refusal()).isEqualTo(hidden.refusal());
        Import.Result result =
                hidden.plus("""
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: all-without-passwords, namespace: demo}
                data: {KAFKA_ZOOKEEPER_CONNECT: zk, KAFKA_LOG_DIRS: /var/lib/kafka/data, KAFKA_LOG_RETENTION_MS: "-1"}
                """).replace("kafka:4.1.1", "kafka:3.9.1").run();
        assertThat(result.source()).contains(".set(\"log.retention.ms\", \"-1\")");
        assertThat(result.files().get("takeover/kafka/before.yaml")).doesNotContain("without-passwords");
    }

    @Test
    void oneNeededSettingInASecretIsAskedFor() {
        assertThat(GOOD.replace("value: /var/lib/kafka/data", "valueFrom: {secretKeyRef: {name: paths, key: data}}")
                        .refusal())
                .contains("its settings are in the Secret paths");
    }

    @Test
    void anImageWithAWayOfItsOwnIsNamed() {
        Attempt unknown = GOOD.replace("KAFKA_", "CHES_").replace("apache/kafka:4.1.1", "ches/kafka");

        assertThat(unknown.refusal()).contains("the image ches/kafka writes its settings in a way of its own");
        assertThat(unknown.mirror().refusal()).contains("a retention of seven days", "accept=settings:kafka");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileWithAByteOrderMarkSaysTheSame(String encoding) {
        UnaryOperator<String> saved =
                text -> read(("\uFEFF" + text.replace("\n", "\r\n")).getBytes(Charset.forName(encoding)));

        assertThat(GOOD.text(saved.apply(GOOD.objects()))
                        .meta(saved.apply(GOOD.meta()))
                        .source())
                .isEqualTo(GOOD.source());
    }

    @ParameterizedTest
    @CsvSource({"ISO-8859-1, 2", "UTF-16LE, 1"})
    void anotherEncodingIsNamed(String encoding, int line) {
        assertThatThrownBy(() -> read("a: b\n# Gr\u00fc\u00dfe\n".getBytes(Charset.forName(encoding))))
                .isInstanceOf(OutputException.class)
                .hasMessageContaining("line " + line + " is not valid UTF-8 text")
                .hasMessageEndingWith("Save it as UTF-8.");
    }

    private String read(byte[] bytes) {
        try {
            return TextFiles.read(Files.write(folder.resolve("file"), bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
