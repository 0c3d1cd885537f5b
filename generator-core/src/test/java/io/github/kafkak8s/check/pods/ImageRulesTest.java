package io.github.kafkak8s.check.pods;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.check.TestClusters;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.KafkaScripts;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules about registry mirrors and image names. */
class ImageRulesTest {
    private static final KafkaCluster ORDERS = TestClusters.kraft();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://registry.example.com",
                "registry.example.com/",
                "registry.example.com/Mirror",
                "registry.example.com//mirror",
                "mirror",
                "registry.example.com/mirror:1",
                "registry_1.example.com",
                ""
            })
    void whatIsNoRegistryIsRefused(String mirror) {
        assertThat(problems(ORDERS.registryMirror(mirror)))
                .containsExactly("registryMirror: \"" + mirror
                        + "\" must be a registry with an optional lower-case path, without a scheme or trailing slash."
                        + " Use e.g. \"registry.example.com/mirror\".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"registry.example.com", "localhost/a", "harbor:5000/a/b-c", "[::1]:5000", "10.0.0.1/x"})
    void registriesMayHaveAPath(String mirror) {
        assertThat(problems(ORDERS.registryMirror(mirror))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "zookeeper:3.9.4, false, 'does not contain a JVM-based Kafka with its scripts. Use another image.'",
        "apache/kafka-native:4.3.1, false, 'does not contain a JVM-based Kafka with its scripts. Use another image.'",
        "apache/kafka:4.3.1, true, 'has the folder layout of Apache''s image, not Confluent''s. Use Image.kafka.'"
    })
    void whatRunsNoBrokerIsNone(String reference, boolean confluent, String why) {
        Image image = confluent ? Image.confluentKafka(reference) : Image.of(reference);

        assertThat(problems(ORDERS.brokers(Brokers.of(3).image(image))))
                .containsExactly("brokers.image: \"" + reference + "\" " + why);
    }

    @Test
    void kafkaIsNoZooKeeper() {
        assertThat(problems(ORDERS.version(KafkaVersion.V3_9_1)
                        .coordination(ZooKeeper.ensemble(3).image(Image.kafka("apache/kafka:3.9.1")))))
                .containsExactly(
                        "coordination.image: \"apache/kafka:3.9.1\" contains Kafka, not ZooKeeper. Use another image.");
    }

    @Test
    void imagesOfSeveralRegistriesNeedSeveralNames() {
        Metrics metrics = Metrics.jmxSidecar(Image.of("quay.io/apache/kafka:4.4.0"));

        assertThat(problems(ORDERS.metrics(metrics))).isEmpty();
        assertThat(problems(ORDERS.metrics(metrics).registryMirror("m.example.com")))
                .containsExactly(
                        "registryMirror: maps docker.io/apache/kafka:4.4.0 and quay.io/apache/kafka:4.4.0 to the"
                                + " same image, m.example.com/apache/kafka:4.4.0."
                                + " Give one of these images a different name in the mirror, and use that name in the description.");
        assertThat(problems(ORDERS.metrics(Metrics.jmxSidecar(Image.of("m.example.com/apache/kafka:4.4.0")))
                        .registryMirror("m.example.com")))
                .isEmpty();
    }

    @Test
    void onlyKafkaHasItsCommands() {
        Image image = Image.of("example.com/a:1").scripts(KafkaScripts.CONFLUENT);
        KafkaCluster cluster = ORDERS.version(KafkaVersion.V3_9_1)
                .coordination(ZooKeeper.ensemble(3).image(image))
                .brokers(Brokers.of(3).image(image).rack(Rack.ofZone(image)))
                .metrics(Metrics.javaAgent(image));

        assertThat(problems(cluster))
                .filteredOn(problem -> problem.contains("scripts"))
                .hasSize(3)
                .allMatch(problem -> problem.endsWith(
                        ": specifies the location of Kafka's scripts, but this container does not run Kafka."
                                + " Use Image.of, without scripts(…)."))
                .extracting(problem -> problem.substring(0, problem.indexOf(':')))
                .containsExactly("coordination.image", "brokers.rack.kubectl", "metrics.image");
    }

    @Test
    void recordsAreNotKeptAmongTheCommands() {
        Image image = Image.of("example.com/a:1").scripts(new KafkaScripts("/srv/kafka/bin", ""));

        assertThat(problems(ORDERS.brokers(Brokers.of(3).image(image).mountPath("/srv/kafka"))))
                .containsExactly(
                        "brokers.mountPath: \"/srv/kafka\" collides with /srv/kafka/bin, which the pods need. Use"
                                + " e.g. \"/var/lib/kafka/data\".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"docker.io/apache/kafka:3.9.1", "confluentinc/cp-kafka:7.9.2"})
    void anImageOfAnotherGenerationIsRefused(String image) {
        assertThat(problems(ORDERS.version(KafkaVersion.V4_3_1)
                        .brokers(Brokers.of(3).image(image(image)))))
                .containsExactly("brokers.image: \"" + image
                        + "\" contains a different Kafka version than the description's 4.3.1, and cannot read the"
                        + " generated configuration files. Change the image or the version.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "apache/kafka:4.3.0",
                "confluentinc/cp-kafka:8.3.0",
                "team/kafka:1.7.2",
                "team/orders-kafka:3.9.1"
            })
    void tagsOfTheSameLineOrOfOneSOwnAreAccepted(String image) {
        assertThat(problems(ORDERS.version(KafkaVersion.V4_3_1)
                        .brokers(Brokers.of(3).image(image(image)))))
                .isEmpty();
    }

    private static List<String> problems(KafkaCluster cluster) {
        return Check.problems(cluster).stream().map(Problem::toString).toList();
    }

    @Test
    void imagesWithOtherFoldersAreRefused() {
        assertThat(problems(ORDERS.brokers(Brokers.of(3).image(Image.kafka("bitnamilegacy/kafka:4.3.1")))))
                .singleElement(as(InstanceOfAssertFactories.STRING))
                .contains("keeps Kafka in different folders than Apache's image."
                        + " For Confluent's image, use Image.confluentKafka");
    }

    private static Image image(String reference) {
        return reference.contains("cp-kafka") ? Image.confluentKafka(reference) : Image.kafka(reference);
    }

    @ParameterizedTest
    @CsvSource({
        "broker:build-17, true",
        "broker:3.9.1, true",
        "kafka:2.4.4, true",
        "broker:4.4.0, false",
        "kafka:1.2.0-kafka-4.4.0, false"
    })
    void aTagWithoutTheKafkaVersionGetsAdvice(String image, boolean isAdvised) {
        KafkaCluster cluster = TestClusters.brokers(b -> b.image(Image.kafka("registry.example.com/" + image)));

        assertThat(Check.advice(cluster).toString().contains("does not name the description's Kafka version, 4.4.0"))
                .isEqualTo(isAdvised);
    }
}
