package io.github.kafkak8s.check.pods;

import static io.github.kafkak8s.check.TestClusters.brokers;
import static io.github.kafkak8s.check.TestClusters.kraft;
import static io.github.kafkak8s.check.TestClusters.problems;
import static io.github.kafkak8s.check.TestClusters.zooKeeper;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.pod.Image;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules about environment variables, with the exact message that users see. */
class EnvironmentRulesTest {
    @ParameterizedTest
    @MethodSource("environment")
    void eachRuleNamesPlaceValueAndFix(KafkaCluster cluster, String expected) {
        assertThat(problems(cluster)).isEqualTo(expected);
    }

    static Stream<Arguments> environment() {
        String owned = "is set by the generator, in the container or in start.sh. Remove it.";
        String secret = "looks like a secret, and would end up in Git. Store it in a Kubernetes Secret, and use"
                + " envFromSecret.";
        KafkaCluster options = brokers(b -> b.env("KAFKA_OPTS", "-Dx=y"));
        return Stream.of(
                arguments(
                        brokers(b -> b.env("TZ", "Etc/UTC")
                                .env("_a1", "")
                                .envFromSecret("b")
                                .envFromSecret("a.b")),
                        ""),
                arguments(
                        brokers(b -> b.env("1st", "x").env("a-b", "x")),
                        "brokers.env[1st]: is not a valid environment variable name."
                                + " Use letters, digits and \"_\", and do not start with a digit, e.g."
                                + " \"TZ\".\nbrokers.env[a-b]: is not a valid environment variable name."
                                + " Use letters, digits and \"_\", and do not start with a digit, e.g. \"TZ\"."),
                arguments(
                        kraft().coordination(KRaft.dedicated(3).env("KAFKA_HEAP_OPTS", "-Xmx1g")),
                        "coordination.env[KAFKA_HEAP_OPTS]: " + owned),
                arguments(
                        zooKeeper(ZooKeeper.ensemble(3).env("ZOO_LOG_DIR", "/logs")),
                        "coordination.env[ZOO_LOG_DIR]: " + owned),
                arguments(
                        brokers(b -> b.env("KAFKA_LOG4J_OPTS", "-Dlog4j2.configurationFile=/x")),
                        "brokers.env[KAFKA_LOG4J_OPTS]: is set by the generator, which writes the logging"
                                + " configuration. For JSON, use logFormat(LogFormat.JSON). For your own file, pass its text to logConfiguration(…)."),
                arguments(options, ""),
                arguments(options.metrics(Metrics.jmxSidecar(Image.of("jmx:1"))), ""),
                arguments(options.metrics(Metrics.javaAgent(Image.of("jmx:1"))), "brokers.env[KAFKA_OPTS]: " + owned),
                arguments(
                        brokers(b -> b.env("KAFKA_OPTS", "-Da=b -javaagent:/agent.jar=7071:/a.yaml")),
                        "brokers.env[KAFKA_OPTS]: starts an agent in every JVM in the pod, which makes the probes"
                                + " fail. Use jvmOption."),
                // Kafka's scripts put KAFKA_OPTS after their own options, and with this PATH the shell would not find
                // rm.
                arguments(
                        brokers(b -> b.env("KAFKA_OPTS", "-Da=b -Xmx8g").env("PATH", "$PATH:/opt/x")),
                        "brokers.env[PATH]: " + owned
                                + "\nbrokers.env[KAFKA_OPTS]: sets the heap of every JVM in the pod, regardless of the pod's"
                                + " memory. Use heap or heapPercent."),
                arguments(
                        brokers(b -> b.env("KAFKA_NUM_PARTITIONS", "3")),
                        "brokers.env[KAFKA_NUM_PARTITIONS]: has no effect, because the pods do not run the image's"
                                + " entrypoint, which reads it. Use Brokers.of(…).config(c -> c.set(\"num.partitions\","
                                + " \"3\")) instead."),
                arguments(
                        brokers(b -> b.env("JMX_PORT", "9999")),
                        "brokers.env[JMX_PORT]: would break every kafka-*.sh tool that you run with kubectl exec,"
                                + " because each tool would try to open the same port. Use metrics(…)."),
                arguments(
                        brokers(b -> b.env("JAVA_TOOL_OPTIONS", "-javaagent:/a.jar=9000")),
                        "brokers.env[JAVA_TOOL_OPTIONS]: starts an agent in every JVM in the pod, which makes the"
                                + " probes fail. Use jvmOption."),
                arguments(
                        brokers(b -> b.env("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC")),
                        "brokers.env[JAVA_TOOL_OPTIONS]: selects a garbage collector for every JVM in the pod."
                                + " The probes already use a different collector, so they would fail. Use garbageCollector."),
                arguments(
                        brokers(b ->
                                b.env("DB_PASSWORD", "x").env("myToken", "x").env("SECRETS_DIR", "x")),
                        "brokers.env[DB_PASSWORD]: " + secret + "\nbrokers.env[myToken]: " + secret),
                arguments(
                        brokers(b -> b.env("A", "\ud800")),
                        "brokers.env[A]: the value contains half of a Unicode surrogate pair, which is not a valid"
                                + " character. Remove it."),
                arguments(
                        brokers(b -> b.envFromSecret("Store_Keys")),
                        "brokers.envFromSecret: \"Store_Keys\" is not a valid Secret name. Use at most 253"
                                + " lower-case letters, digits, \"-\" and \".\", starting and ending with a letter or digit."),
                arguments(
                        brokers(b -> b.envFromSecret("store").envFromSecret("store")),
                        "brokers.envFromSecret: \"store\" is listed twice. Remove one."));
    }
}
