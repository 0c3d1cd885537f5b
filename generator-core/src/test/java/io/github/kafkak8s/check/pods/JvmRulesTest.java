package io.github.kafkak8s.check.pods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.layout.Heap;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.LogFormat;
import io.github.kafkak8s.model.LogLevel;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.pod.GarbageCollector;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules about JVM options and Kafka's loggers, which reject values that cannot work or that have their own option. */
class JvmRulesTest {

    @Test
    void theHeapIsAShareOfTheMemory() {
        assertThat(heap(b -> b)).isEqualTo(Size.mebibytes(2048));
        assertThat(heap(b -> b.heapPercent(40))).isEqualTo(Size.mebibytes(1638));
        assertThat(heap(b -> b.heapPercent(40).heap(Size.gibibytes(1)))).isEqualTo(Size.gibibytes(1));
        assertThat(heap(b -> b.heapPercent(1).resources(Resources.of(Cpu.cores(1), Size.of("4096Pi")))))
                .isEqualTo(Size.gibibytes(6));
    }

    @Test
    void kafkaGetsAtMostHalfOfTheMemoryAsHeap() {
        assertThat(problems(b -> b.heapPercent(51)))
                .containsExactly(
                        "brokers.heapPercent: 51 leaves less than half of the memory for the page cache. Use at most 50.");
        assertThat(Check.problems(KafkaCluster.named("a")
                        .version(KafkaVersion.V3_9_1)
                        .coordination(ZooKeeper.ensemble(3).heapPercent(90))))
                .isEmpty();
        assertThat(problems(b -> b.heapPercent(1)))
                .containsExactly(
                        "brokers.heap: 40Mi is too little for a broker to start: its log cleaner alone takes 128Mi of the heap"
                                + " (log.cleaner.dedupe.buffer.size). Use at least 192Mi.");
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MIN_VALUE, 0, 91})
    void noShareAtAllThrowsAtOnce(int percent) {
        assertThatThrownBy(() -> Brokers.of(3).heapPercent(percent))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("heapPercent: " + percent
                        + " must be from 1 to 50 for Kafka, or from 1 to 90 for ZooKeeper. The JVM needs memory"
                        + " outside its heap, and Kafka needs half of the memory for the page cache");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-XX:MaxDirectMemorySize=512m",
                "-Xlog:gc*:stdout:time",
                "-Xss512k",
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "-javaagent:/opt/agent.jar=port=1,host=0.0.0.0",
                "-XX:+UseStringDeduplication",
                "-XX:MinHeapFreeRatio=10"
            })
    void anOptionOfTheJvmIsPassedOn(String option) {
        assertThat(problems(b -> b.jvmOption(option))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-Xmx4g | sets the heap. Use heap or heapPercent.",
                "-Xms4g | sets the heap. Use heap or heapPercent.",
                "-XX:MaxRAMPercentage=60 | sets the heap. Use heap or heapPercent.",
                "-XX:+UseZGC | chooses a garbage collector. Use garbageCollector.",
                "-Dx=y | is a system property. Use systemProperty.",
                "-Dlog4j2.configurationFile=/x | is set by the generator, which writes the logging"
                        + " configuration. For JSON, use logFormat(LogFormat.JSON). For your own file, pass its text to logConfiguration(…).",
                "-XX:-ExitOnOutOfMemoryError | controls what happens when a JVM runs out of memory, but"
                        + " every JVM is already set to exit. Remove this option.",
                "-javaagent:/a.jar=apiKey=x | looks like a secret, and would end up in Git."
                        + " Store it in a Kubernetes Secret, and use envFromSecret or mount the Secret as a file."
                        + " JVM options are also visible in the process list.",
                "-cp | would replace or stop the program that the image's scripts start. Remove it.",
                "--class-path=/x | would replace or stop the program that the image's scripts start. Remove it."
            })
    void whatHasAPlaceOfItsOwnIsRefused(String option, String message) {
        assertThat(problems(b -> b.jvmOption(option)))
                .containsExactly("brokers.jvmOption[" + option.replace("apiKey=x", "apiKey=***") + "]: " + message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Xint"})
    void anOptionStartsWithAHyphen(String option) {
        assertThat(problems(b -> b.jvmOption(option)))
                .containsExactly("brokers.jvmOption[" + option + "]: does not start with \"-\"."
                        + " Write the whole option, e.g. \"-XX:MaxDirectMemorySize=512m\".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-", "-Xlog:gc -Xint", "-Xlog:$(id)", "-Xlog:`id`", "-a\"b", "-a\\b", "-a\nb", "-aä"})
    void whatTheShellWouldReadIsRefused(String option) {
        assertThat(problems(b -> b.jvmOption(option)))
                .containsExactly("brokers.jvmOption[" + option.replace("\n", "\\u000a")
                        + "]: would not pass through the shell unchanged."
                        + " An option is one word that starts with \"-\" and contains only letters, digits and ."
                        + " _ , : ; / = + @ % * -. Use e.g. \"-XX:MaxDirectMemorySize=512m\".");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a b | c | is not a valid key. Use only letters, digits, \".\", \"-\" and \"_\".",
                "log4j2.configurationFile | /x | is set by the generator, which writes the logging"
                        + " configuration. For JSON, use logFormat(LogFormat.JSON). For your own file, pass its text to logConfiguration(…).",
                "com.sun.management.jmxremote.port | 1 | opens JMX."
                        + " Use metrics(…) instead, which opens JMX only inside the pod.",
                "javax.net.ssl.trustStorePassword | x | looks like a secret, and would end up in Git."
                        + " Store it in a Kubernetes Secret, and use envFromSecret or mount the Secret as a file."
                        + " JVM options are also visible in the process list.",
                "api.key | x | looks like a secret, and would end up in Git."
                        + " Store it in a Kubernetes Secret, and use envFromSecret or mount the Secret as a file."
                        + " JVM options are also visible in the process list.",
                "x | a b | \"a b\" contains characters that the shell would interpret."
                        + " Use letters, digits and . _ , : ; / = + @ % - without white space.",
                "x | $HOME | \"$HOME\" contains characters that the shell would interpret."
                        + " Use letters, digits and . _ , : ; / = + @ % - without white space.",
                "x | * | \"*\" contains characters that the shell would interpret. Use letters, digits and ."
                        + " _ , : ; / = + @ % - without white space."
            })
    void aPropertyThatCannotBeIsRefused(String key, String value, String message) {
        assertThat(problems(b -> b.systemProperty(key, value)))
                .containsExactly("brokers.systemProperty[" + key + "]: " + message);
        assertThat(problems(b -> b.systemProperty("java.security.manager.tokens", "/a,b:c")))
                .isEmpty();
    }

    @Test
    void aVariableThatTheScriptSetsIsNotTheUsers() {
        String owned = "is set by the generator, in the container or in start.sh. Remove it.";

        assertThat(problems(b -> b.env("KAFKA_OPTS", "-Dx=y").env("KAFKA_JVM_PERFORMANCE_OPTS", "-server")))
                .isEmpty();
        assertThat(problems(b -> b.env("KAFKA_OPTS", "-Dx=y").systemProperty("a", "b")))
                .containsExactly("brokers.env[KAFKA_OPTS]: " + owned);
        assertThat(problems(b -> b.env("KAFKA_OPTS", "-Dx=y").jvmOption("-Xint")))
                .containsExactly("brokers.env[KAFKA_OPTS]: " + owned);
        assertThat(problems(b -> b.env("KAFKA_JVM_PERFORMANCE_OPTS", "-server").garbageCollector(GarbageCollector.Z)))
                .containsExactly("brokers.env[KAFKA_JVM_PERFORMANCE_OPTS]: " + owned);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"kafka", "kafka.network.RequestChannel$", "state.change.logger", "org.apache.kafka_2-13.0x1"})
    void aNameOfALoggerIsTaken(String name) {
        assertThat(Check.problems(KafkaCluster.named("a").logger(name, LogLevel.INFO)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "a=b", ".a", "a..b", "a.", "1a", "a:b", "a\nb", "a\"b", "${a}", "ä"})
    void anyOtherTextIsNone(String name) {
        assertThat(Check.problems(KafkaCluster.named("a").logger(name, LogLevel.INFO)))
                .map(Problem::toString)
                .containsExactly("logger[" + name.replace("\n", "\\u000a")
                        + "]: is not a valid logger name. Start with a letter, and use letters, digits, \"_\", \"$\","
                        + " \"-\" and single dots, e.g. \"kafka.request.logger\".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "Root", "rootLogger"})
    void theRootLoggerHasAMethodOfItsOwn(String name) {
        assertThat(Check.problems(KafkaCluster.named("a").logger(name, LogLevel.INFO)))
                .map(Problem::toString)
                .containsExactly("logger[" + name + "]: is the root logger. Use logLevel.");
    }

    @Test
    void onlyLog4j2WritesJson() {
        KafkaCluster cluster = KafkaCluster.named("a").logFormat(LogFormat.JSON);

        assertThat(Check.problems(cluster.version(KafkaVersion.of("4.0.0")))).isEmpty();
        assertThat(Check.problems(cluster.version(KafkaVersion.V3_9_1)))
                .map(Problem::toString)
                .containsExactly(
                        "logFormat: JSON requires Kafka 4.0 or newer. Kafka 3.9 logs with reload4j, and its image has no JSON layout."
                                + " Upgrade Kafka, or put the jar of a JSON layout on the CLASSPATH, and name the layout in logConfiguration(…).");
    }

    private static Size heap(UnaryOperator<Brokers> change) {
        return Heap.of(change.apply(brokers()).pods());
    }

    private static List<String> problems(UnaryOperator<Brokers> change) {
        return Check.problems(KafkaCluster.named("a").brokers(change.apply(brokers()))).stream()
                .map(Problem::toString)
                .toList();
    }

    private static Brokers brokers() {
        return Brokers.of(3).resources(Resources.of(Cpu.cores(1), Size.gibibytes(4)));
    }
}
