package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.takeover.input.ImportException;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What an import does not do without a word: leave data or clients behind, read Secrets, or guess. */
class ImportRefusalsTest {
    static Stream<Arguments> refusals() {
        return Stream.of(
                arguments(
                        Source.BITNAMI_31,
                        change("log.dir=", "metadata.log.dir=/bitnami/kafka/meta\n      log.dir="),
                        "keeps the metadata log in /bitnami/kafka/meta"),
                arguments(
                        Source.PLAIN,
                        change("subPath: kafka", "subPathExpr: $(POD_NAME)"),
                        "in a different folder for each pod"),
                arguments(
                        Source.BITNAMI_22,
                        change(
                                "        image: docker",
                                "        envFrom:\n        - secretRef: {name: more}\n        image: docker"),
                        "kafka-k8s.accept=variables:more"),
                arguments(
                        Source.BITNAMI_22,
                        change("value: \"168\"", "valueFrom: {secretKeyRef: {name: a, key: b}}"),
                        "kafka-k8s.accept=setting:log.retention.hours"),
                arguments(
                        Source.BITNAMI_22,
                        change("value: \"168\"", "value: forever"),
                        "kafka-k8s.accept=setting:log.retention.hours"),
                arguments(
                        Source.BITNAMI_31,
                        change("log.retention.hours=72", "authorizer.class.name=com.example.Opa"),
                        "kafka-k8s.accept=setting:authorizer.class.name"),
                arguments(
                        Source.BITNAMI_22,
                        change(
                                "KAFKA_CFG_DELETE_TOPIC_ENABLE\n          value: \"false\"",
                                "KAFKA_CFG_METRIC_REPORTERS\n          value: com.example.Reporter"),
                        "kafka-k8s.accept=setting:metric.reporters"),
                arguments(
                        Source.BITNAMI_31,
                        change(
                                "- emptyDir: {}\n          name: kafka-config",
                                "- secret: {secretName: more}\n          name: kafka-secret-config"),
                        "kafka-k8s.accept=settings:more"),
                arguments(
                        Source.BITNAMI_31,
                        change(
                                "- configMap:\n            name: mine-kafka-controller-configuration",
                                "- configMap:\n            name: own"),
                        "its settings are in a ConfigMap that is missing from the input."),
                arguments(
                        Source.BITNAMI_17,
                        change(
                                "KAFKA_CFG_LOG_RETENTION_CHECK_INTERVALS_MS, value: \"300000\"",
                                "KAFKA_CFG_ZOOKEEPER_METADATA_MIGRATION_ENABLE, value: \"true\""),
                        "is migrating from ZooKeeper to KRaft"),
                arguments(
                        Source.BITNAMI_17,
                        change("KAFKA_CFG_LOG_RETENTION_CHECK_INTERVALS_MS", "KAFKA_ZOOKEEPER_PASSWORD"),
                        "kafka-k8s.accept=zookeeper:security"),
                arguments(
                        Source.BITNAMI_17,
                        change("/bitnami/kafka/data", "\"/bitnami/kafka/data,/tmp/data\""),
                        "has only some of its log directories on volume claims"),
                arguments(
                        Source.BITNAMI_17,
                        change("replicas: 1", "replicas: 3"),
                        "on a volume claim that several pods share"),
                arguments(
                        Source.BITNAMI_31,
                        change(
                                "sasl.mechanism.inter.broker.protocol=PLAIN",
                                "sasl.mechanism.inter.broker.protocol=OAUTHBEARER"),
                        "the old pods authenticate to each other with OAUTHBEARER"),
                arguments(
                        Source.BITNAMI_32,
                        (UnaryOperator<String>)
                                text -> text.replace("CONTROLLER:", "CTRL:").replace("names=CONTROLLER", "names=CTRL"),
                        "the controller listener is named CTRL, but the new pods name it CONTROLLER"),
                arguments(
                        Source.BITNAMI_31,
                        change("CLIENT://advertised-address-placeholder:9092", "CLIENT://kafka.example.com:9092"),
                        "kafka-k8s.accept=listener:CLIENT"),
                arguments(
                        Source.BITNAMI_31,
                        change("CLIENT://advertised-address-placeholder:9092", "CLIENT://[2001:db8::21]:9092"),
                        "kafka-k8s.accept=listener:CLIENT"),
                arguments(Source.BITNAMI_22, change("replicas: 3", "replicas: 0"), "has no pods"),
                arguments(
                        Source.BITNAMI_22,
                        change("broker,controller", "broker"),
                        "contains brokers but no controllers"),
                arguments(
                        Source.BITNAMI_22,
                        change("broker,controller", "controller"),
                        "contains controllers but no brokers"),
                arguments(
                        Source.BITNAMI_18,
                        UnaryOperator.identity(),
                        "Service mine-kafka-0-external.spec.ports[tcp-kafka] (line 111): clients outside Kubernetes use the"
                                + " listener EXTERNAL"),
                arguments(
                        Source.BITNAMI_31,
                        change("pod-name: mine-kafka-controller-2", "pod-name: mine-kafka-controller-1"),
                        "the listener EXTERNAL, but not every broker has its own Service for this listener"),
                arguments(
                        Source.BITNAMI_31,
                        change("type: ClusterIP", "type: LoadBalancer"),
                        "kafka-k8s.accept=service:mine-kafka"),
                arguments(
                        Source.CLOUD_PIRATES,
                        UnaryOperator.identity(),
                        "the records in /var/lib/kafka/data are not on a volume claim"),
                arguments(
                        Source.BITNAMI_22,
                        change("INTERNAL:PLAINTEXT", "INTERNAL:SSL"),
                        "the old pods connect to each other with TLS (INTERNAL is SSL)."),
                arguments(
                        Source.BITNAMI_22,
                        change(
                                "CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                                "CLIENT:SSL,CONTROLLER:PLAINTEXT\n        - {name: KAFKA_TLS_CLIENT_AUTH, value: none}"),
                        "kafka-k8s.accept=listener:CLIENT"),
                arguments(
                        Source.BITNAMI_22,
                        change("kafka:3.5.1-debian-11-r7", "kafka:latest"),
                        "does not know which version of Kafka this image contains"),
                arguments(
                        Source.BITNAMI_22, change("kafka:3.5.1-debian", "kafka:3.2.0-debian"), "older than Kafka 3.3"),
                arguments(Source.BITNAMI_22, change("kafka:3.5.1-debian", "kafka:9.1.0-debian"), "is newer than Kafka"),
                arguments(
                        Source.BITNAMI_22,
                        change("kind: StatefulSet", "kind: Secret"),
                        "The input contains a Secret at line 1, and import needs no Secrets"),
                arguments(
                        Source.BITNAMI_22,
                        change("replicas: 3", "replicas: 3\n  replicas: 4"),
                        "The input line 14 repeats the key replicas"),
                arguments(
                        Source.BITNAMI_22,
                        change("replicas: 3", "3: replicas"),
                        "The input line 13 has a key that is not a string"),
                arguments(
                        Source.BITNAMI_22,
                        change("replicas: 3", "replicas: *three"),
                        "line 13 has an alias, but no complete node above it has that anchor"),
                arguments(Source.BITNAMI_22, change("replicas: 3", "replicas: !!int 3"), "has a tag"),
                arguments(
                        Source.BITNAMI_31,
                        change(
                                "    server.properties: |",
                                "    init.sh: export BROKER_RACK=$(curl zone)\n    server.properties: |"),
                        "kafka-k8s.accept=setting:broker.rack"),
                arguments(
                        Source.BITNAMI_22,
                        change("replicas: 3", "<<: 3"),
                        "has the key <<, but its value is not a map"),
                arguments(
                        Source.BITNAMI_22,
                        change("  name: mine-kafka\n  namespace", "  name: $(reboot)\n  namespace"),
                        "has an invalid kind or name"));
    }

    private static UnaryOperator<String> change(String before, String after) {
        return text -> text.replaceFirst(Pattern.quote(before), Matcher.quoteReplacement(after));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void eachRefusalNamesPlaceAndFix(Source source, UnaryOperator<String> change, String message) {
        assertThatThrownBy(() -> Import.of(Source.request(change.apply(source.objects()), source.nodeFiles())))
                .isInstanceOf(ImportException.class)
                .hasMessageContaining(message);
    }

    @Test
    void theFirstTryNamesTheCommandForTheRest() {
        assertThatThrownBy(() -> Import.of(Source.request(Source.BITNAMI_22.objects(), Optional.empty())))
                .isInstanceOf(ImportException.class)
                .hasMessageEndingWith(
                        "{ for pod in mine-kafka-0 mine-kafka-1 mine-kafka-2; do echo \"pod=$pod\"; kubectl exec -n"
                                + " kafka \"$pod\" -c kafka -- cat /bitnami/kafka/data/meta.properties; done; } >meta.txt");
    }

    /** Scripts find out some addresses, which only the file of the running Kafka has. */
    @Test
    void addressesForClientsOutsideAreAskedForAsWell() {
        assertThatThrownBy(() -> Import.of(Source.request(Source.BITNAMI_31.objects(), Optional.empty())))
                .hasMessageContaining("sed -n \"/^advertised.listeners=/p\"' /bitnami/kafka/data; done");
        assertThatThrownBy(() -> Import.of(Source.request(
                        Source.BITNAMI_31.objects(),
                        Source.BITNAMI_31.nodeFiles().map(files -> files.replaceAll("(?m)^advertised.*$", "")))))
                .hasMessageContaining("its addresses are missing from the kafka-k8s.meta file. Run import without");
    }

    @Test
    void podsWithDataOfTwoClustersAreRefused() {
        String files = Source.BITNAMI_22.nodeFiles().orElseThrow().replaceFirst("id=-2nS", "id=other");

        assertThatThrownBy(() -> Import.of(Source.request(Source.BITNAMI_22.objects(), Optional.of(files))))
                .hasMessageContaining("The pods hold data from different Kafka clusters");
    }

    @Test
    void oneOfSeveralInstallationsMustBeChosen() {
        String two = Source.BITNAMI_22.objects() + "---\n" + Source.YOLEAN.objects();
        Import.Request all = Source.request(two, Source.BITNAMI_22.nodeFiles());

        assertThatThrownBy(() -> Import.of(all)).hasMessageContaining("these installations: kafka, mine");
        assertThat(Import.of(new Import.Request(
                                two, all.nodeFiles(), Optional.of("mine"), Set.of(), "com.example", "", "deploy"))
                        .cluster()
                        .name())
                .isEqualTo("mine");
    }

    /** Else a password could be in the description, or in its page. */
    @Test
    void noValueOfASettingWithAPasswordIsWritten() {
        Import.Result result = Source.BITNAMI_31.read();

        assertThat(result.source() + result.files()).doesNotContain("interbroker-password-placeholder");
    }

    @Test
    void aFileWithoutThePodsIsNamed() {
        for (String file : new String[] {"", Source.files("other", "node.id", 0)}) {
            assertThatThrownBy(() -> Import.of(Source.request(Source.BITNAMI_22.objects(), Optional.of(file))))
                    .hasMessageStartingWith(
                            "The kafka-k8s.meta file does not contain the node IDs and the cluster ID of mine-kafka-0,");
        }
    }

    @Test
    void anUnknownInstallationIsNamed() {
        Import.Request request = new Import.Request(
                Source.BITNAMI_22.objects(),
                Optional.empty(),
                Optional.of("nope"),
                Set.of(),
                "com.example",
                "",
                "deploy");
        assertThatThrownBy(() -> Import.of(request))
                .hasMessageStartingWith(
                        "There is no installation \"nope\". The input contains these installations: mine.");
    }

    @Test
    void aSyntaxErrorDoesNotQuoteTheInput() {
        for (String yaml : new String[] {"a: b\npassword: hunter2: c\n", "a: b\npassword: \"hunter2"}) {
            assertThatThrownBy(() -> Import.of(Source.request(yaml, Optional.empty())))
                    .hasMessageContaining("line 2")
                    .hasMessageNotContaining("hunter2");
        }
    }
}
