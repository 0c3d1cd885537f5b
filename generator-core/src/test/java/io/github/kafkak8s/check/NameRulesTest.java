package io.github.kafkak8s.check;

import static io.github.kafkak8s.check.TestClusters.brokers;
import static io.github.kafkak8s.check.TestClusters.kraft;
import static io.github.kafkak8s.check.TestClusters.problems;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.model.provisioning.Topic;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules about names, labels and annotations, with the exact message that users see. */
class NameRulesTest {
    @ParameterizedTest
    @MethodSource({"names", "labels"})
    void eachRuleNamesPlaceValueAndFix(KafkaCluster cluster, String expected) {
        assertThat(problems(cluster)).isEqualTo(expected);
    }

    static Stream<Arguments> names() {
        String label = "is not a valid DNS label: lower-case letters, digits and \"-\", starting with a letter, and no"
                + " \"-\" at the end. Use e.g. \"orders\".";
        String longName = "a".repeat(46);
        return Stream.of(
                arguments(KafkaCluster.named("Orders"), "name: \"Orders\" " + label),
                arguments(KafkaCluster.named("1st"), "name: \"1st\" " + label),
                arguments(
                        kraft().namespace("kafka-"),
                        "namespace: \"kafka-\" is not a valid namespace name."
                                + " Use at most 63 lower-case letters, digits and \"-\", with no \"-\" at either end, e.g. \"kafka\"."),
                arguments(kraft().namespace("3scale"), ""),
                arguments(
                        kraft().namespace("a".repeat(64)),
                        "namespace: \"" + "a".repeat(64)
                                + "\" is not a valid namespace name. Use at most 63 lower-case letters, digits and \"-\", with"
                                + " no \"-\" at either end, e.g. \"kafka\"."),
                arguments(
                        kraft().networking(n -> n.clusterDomain("Cluster.local")),
                        "networking.clusterDomain: \"Cluster.local\" is not a valid DNS name. Use e.g."
                                + " \"cluster.local\"."),
                arguments(
                        KafkaCluster.named(longName),
                        "name: results in the StatefulSet name \"" + longName
                                + "-broker\", which has 53 characters. With more than 52, the label controller-revision-hash"
                                + " is too long and pods cannot start. Shorten the name by 1."),
                arguments(
                        KafkaCluster.named("a".repeat(64))
                                .brokers(Brokers.of(3).name("a"))
                                .networking(n -> n.bootstrapService("b")),
                        "name: \"" + "a".repeat(64)
                                + "\" has 64 characters; a DNS label has at most 63. Shorten it by 1."),
                arguments(brokers(b -> b.name("Kafka")), "brokers.name: \"Kafka\" " + label),
                arguments(
                        brokers(b -> b.name("b".repeat(60))),
                        "brokers.name: results in the StatefulSet name \"" + "b".repeat(60)
                                + "\", which has 60 characters. With more than 52, the label controller-revision-hash is too"
                                + " long and pods cannot start. Shorten the name by 8."),
                arguments(brokers(b -> b.serviceName("a_b")), "brokers.serviceName: \"a_b\" " + label),
                arguments(
                        brokers(b -> b.serviceName("s".repeat(64))),
                        "brokers.serviceName: \"" + "s".repeat(64)
                                + "\" has 64 characters; a DNS label has at most 63. Shorten it by 1."),
                arguments(
                        kraft().namespace(Namespace.created("kube-system")),
                        "namespace: \"kube-system\" is reserved by Kubernetes and must not be generated."
                                + " Use Namespace.existing, or choose a different name."),
                arguments(
                        kraft().networking(n -> n.clusterDomain(("d".repeat(60) + ".").repeat(4) + "local")),
                        "brokers.serviceName: results in DNS names of up to 298 characters, but DNS allows at most"
                                + " 253. Use shorter names, or a shorter networking.clusterDomain."),
                arguments(
                        brokers(b -> b.serviceName("orders-bootstrap")),
                        "networking.bootstrapService: \"orders-bootstrap\" is already used by brokers.serviceName."
                                + " Use a different name."),
                arguments(
                        brokers(b -> b.name("orders-controller")).coordination(KRaft.dedicated(3)),
                        "brokers.name: \"orders-controller\" is already used by coordination.name."
                                + " Use a different name.\nbrokers.serviceName: \"orders-controller-headless\" is already used"
                                + " by coordination.serviceName. Use a different name."),
                arguments(
                        kraft().networking(n -> n.clusterDomain("svc.cluster.local")),
                        "networking.clusterDomain: begins with \"svc.\", which is already part of each Service's DNS"
                                + " name. Pods would not find each other. Remove \"svc.\"."),
                arguments(
                        brokers(b -> b.name("orders-kafbat-ui")).companions(KafbatUi.login("people")),
                        "companions[kafbat-ui]: \"orders-kafbat-ui\" is already used by brokers.name. Use a different name."),
                arguments(
                        brokers(b -> b.name("orders-topics")).topics(Topic.named("bills")),
                        "the Job for topics: \"orders-topics\" is already used by brokers.name. Use a different name."),
                arguments(
                        brokers(b -> b.name("orders-test-clients"))
                                .topics(Topic.named("bills"))
                                .provisioning(p -> p.testClients("bills")),
                        "provisioning.testClients: \"orders-test-clients\" is already used by brokers.name."
                                + " Use a different name."),
                arguments(
                        kraft().version(KafkaVersion.V3_9_1)
                                .clusterId("a")
                                .coordination(KRaft.migration(
                                        ZooKeeper.ensemble(3).name("quorum").serviceName("a"),
                                        KRaft.dedicated(3).name("quorum"),
                                        KRaft.Phase.CONTROLLERS)),
                        "coordination.name: \"quorum\" is already used by ZooKeeper.name. Use a different name."),
                arguments(kraft().name("a_b"), "name: \"a_b\" " + label),
                arguments(kraft().imagePullSecrets("registry.example.com", "registry-2"), ""),
                arguments(
                        kraft().imagePullSecrets("registry", "Registry"),
                        "imagePullSecrets: \"Registry\" is not a valid Secret name. Use at most 253 lower-case"
                                + " letters, digits, \"-\" and \".\", starting and ending with a letter or digit."),
                arguments(
                        kraft().imagePullSecrets("registry", "other", "registry"),
                        "imagePullSecrets: \"registry\" is listed twice. Remove one."));
    }

    static Stream<Arguments> labels() {
        String key = "the key is not a valid label key. Use at most 63 letters, digits, \"-\", \"_\" and \".\","
                + " starting and ending with a letter or digit. A DNS prefix is optional, e.g."
                + " \"example.com/tier\".";
        String owned = "is set by the generator, or is meant only for individual objects. Use a different key.";
        return Stream.of(
                arguments(brokers(b -> b.label("my tier", "data")), "brokers.label[my tier]: " + key),
                arguments(
                        brokers(b -> b.annotation("Example.com/a/b", "x")),
                        "brokers.annotation[Example.com/a/b]: " + key),
                arguments(
                        brokers(b -> b.label("app.kubernetes.io/name", "x")),
                        "brokers.label[app.kubernetes.io/name]: " + owned),
                arguments(
                        kraft().label("batch.kubernetes.io/job-name", "x"),
                        "label[batch.kubernetes.io/job-name]: " + owned),
                arguments(
                        brokers(b -> b.annotation("a", "\ud800")),
                        "brokers.annotation[a]: the value contains half of a Unicode surrogate pair, which is not a"
                                + " valid character. Remove it."),
                arguments(
                        brokers(b -> b.annotation("checksum/start.sh", "x")),
                        "brokers.annotation[checksum/start.sh]: " + owned));
    }

    @Test
    void aServiceAccountHasOneOwner() {
        assertThat(TestClusters.problems(TestClusters.brokers(b -> b.existingServiceAccount("default"))))
                .isEmpty();
        assertThat(TestClusters.problems(TestClusters.brokers(b -> b.serviceAccountName("orders-topics"))))
                .contains("brokers.serviceAccountName: \"orders-topics\" is the name of another ServiceAccount.");
        assertThat(TestClusters.problems(
                        TestClusters.brokers(b -> b.existingServiceAccount("a").serviceAccountAnnotation("a", "b"))))
                .contains("serviceAccountAnnotation(…) has no effect");
    }
}
