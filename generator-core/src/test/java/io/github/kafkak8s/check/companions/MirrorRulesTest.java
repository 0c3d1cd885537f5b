package io.github.kafkak8s.check.companions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.companion.MirrorMaker.Mechanism;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MirrorRulesTest {
    private static final MirrorMaker OLD = MirrorMaker.from("old:9092");
    private static final String NO_ADDRESS =
            "\" is not a host with a port. Use e.g. \"kafka.old.svc:9092\", and commas between several addresses.";
    private static final String OWN =
            "\" is an address of the described cluster, which MirrorMaker copies into. Use the address of the old cluster.";
    private static final String NO_SECRET = ": \"Old\" is not a valid Secret name. " + NameRules.OBJECT_RULE;
    private static final String NO_REGEX =
            "\" is not a valid regular expression. Use e.g. \"orders|shop[.].*\", or \".*\" to match all names.";

    static Stream<Arguments> wrong() {
        return Stream.of(
                from("old", NO_ADDRESS),
                from("", NO_ADDRESS),
                from("old:65536", NO_ADDRESS),
                from("SSL://old:9093", NO_ADDRESS),
                from("orders-bootstrap:9092", OWN),
                from("orders-bootstrap.kafka.svc:9092", OWN),
                from("orders-broker-0.orders-broker-headless.kafka.svc.cluster.local:9092", OWN),
                arguments(OLD.tls("Old"), "tls" + NO_SECRET),
                arguments(OLD.login(Mechanism.PLAIN, "me", "Old"), "login" + NO_SECRET),
                arguments(OLD.tls().clientCertificate("Old"), "clientCertificate" + NO_SECRET),
                arguments(
                        OLD.login(Mechanism.PLAIN, " ", "old"),
                        "login: the user name is empty, or contains a quote, a backslash, \"${\" or a control character. Use the name of a user in the old cluster."),
                arguments(
                        OLD.clientCertificate("old"),
                        "clientCertificate: requires TLS. Add tls(\"SECRET\") with the CA of the old cluster, or tls() for a public CA."),
                arguments(
                        OLD.tls().clientCertificate("old", "../a", "b"),
                        "clientCertificate: \"../a\" is not a valid key of a Secret. Use letters, digits, \".\", \"_\" and \"-\"."),
                arguments(OLD.topics("*"), "topics: \"*" + NO_REGEX),
                arguments(OLD.groups(""), "groups: \"" + NO_REGEX),
                arguments(
                        OLD.topics("a,b"),
                        "topics: \"a,b\" contains a comma, at which MirrorMaker splits the expression."
                                + " Use \"|\" between alternatives, and no {MIN,MAX}."),
                from("a..b:9092", NO_ADDRESS),
                arguments(
                        OLD.topics("a | b"),
                        "topics: contains a blank or \";\", which no name of a topic has. Use only \"|\" between alternatives."),
                config(
                        "tasks.max",
                        "four",
                        "]: \"four\" is not a valid value. Use a whole number from 1, without a unit."),
                config("sync.topic.configs.enabled", "no", "]: \"no\" is not a valid value. Use true or false."),
                config(
                        "replication.factor",
                        "4",
                        "]: 4 exceeds the number of brokers, 3. Remove the key, to use the brokers' default."),
                arguments(
                        OLD.resources(Resources.of(Cpu.millis(100), Size.mebibytes(512))),
                        "resources: has too little memory for MirrorMaker and the comparison, which are two JVMs. Use at least 768Mi."));
    }

    @ParameterizedTest
    @MethodSource
    void wrong(MirrorMaker mirror, String message) {
        assertThat(problems(KafkaCluster.named("orders").companions(mirror)))
                .containsExactly("companions[mirror-maker]." + message);
    }

    /** With the first three keys, MirrorMaker loses or destroys records, and the comparison still reports that the clusters are equal. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "old.consumer.auto.offset.reset",
                "errors.tolerance",
                "old->new.value.converter",
                "task.max",
                "old.ssl.key.password",
                "topics"
            })
    void otherKeysAreRefused(String key) {
        assertThat(problems(KafkaCluster.named("orders").companions(OLD.config(key, "hunter2"))))
                .singleElement()
                .asString()
                .contains("cannot be set", "tasks.max")
                .doesNotContain("hunter2");
    }

    static Stream<MirrorMaker> right() {
        return Stream.of(
                MirrorMaker.from("10.0.0.1:9092, [fd00::1]:9092,orders-bootstrap.other.svc:9092"),
                OLD.login(Mechanism.PLAIN, "$ConnectionString", "old").tls().clientCertificate("old"),
                OLD.image(Image.confluentKafka("docker.io/confluentinc/cp-kafka:7.9.0")),
                OLD.topics("(?!logs-).*")
                        .config("sync.topic.acls.enabled", "false")
                        .config("old.ssl.endpoint.identification.algorithm", ""));
    }

    @ParameterizedTest
    @MethodSource
    void right(MirrorMaker mirror) {
        KafkaCluster cluster = KafkaCluster.named("orders").companions(mirror);

        assertThat(problems(cluster)).isEmpty();
        assertThat(problems(cluster.small())).isEmpty();
    }

    private static Arguments from(String address, String message) {
        return arguments(MirrorMaker.from(address), "from: \"" + address + message);
    }

    private static Arguments config(String key, String value, String message) {
        return arguments(OLD.config(key, value), "config[" + key + message);
    }

    private static List<String> problems(KafkaCluster cluster) {
        return Check.problems(cluster).stream().map(Problem::toString).toList();
    }
}
