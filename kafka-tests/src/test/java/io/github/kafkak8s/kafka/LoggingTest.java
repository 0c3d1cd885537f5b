package io.github.kafkak8s.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.config.LoggingConfig;
import io.github.kafkak8s.kafka.Log4j.Root;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.LogFormat;
import io.github.kafkak8s.products.PodFiles;
import java.io.IOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** From each sample's file, Kafka's own Log4j configures a root logger that writes to the output. */
class LoggingTest {

    /** The samples that log plain text. JSON has its own test. */
    static List<PodFiles> samples() throws IOException {
        return ServerFiles.ofSamples().stream()
                .filter(files -> !files.text(file(files)).contains("JsonLayout"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("samples")
    void theRootLoggerWritesToTheOutput(PodFiles files) throws IOException {
        check(files);
    }

    @Test
    void aLineIsOneJsonObject() throws IOException {
        KafkaCluster cluster = KafkaCluster.named("a")
                .version(KafkaVersion.of(KafkaJars.version()))
                .logFormat(LogFormat.JSON);
        assumeThat(Check.problems(cluster)).as("formats").isEmpty();
        String message = "\"a\": C:\\data\n\tnext {line} \u2028 ä";
        Exception thrown = new IllegalStateException("first\r\nsecond", new IOException("cause"));

        Instant before = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        String written = Log4j.written(LoggingConfig.of(cluster), "kafka.server", message, thrown);

        assertThat(written).endsWith("}\n").containsOnlyOnce("\n").doesNotContain("\r");
        JsonNode line = new ObjectMapper().readTree(written);
        assertThat(line.path("message").asText()).isEqualTo(message);
        assertThat(line.path("level").asText()).isEqualTo("ERROR");
        assertThat(line.path("loggerName").asText()).isEqualTo("kafka.server");
        assertThat(line.path("thread").asText())
                .isEqualTo(Thread.currentThread().getName());
        assertThat(line.path("thrown").path("extendedStackTrace").asText())
                .contains(
                        "IllegalStateException: first",
                        "aLineIsOneJsonObject",
                        "Caused by: java.io.IOException: cause");
        assertThat(OffsetDateTime.parse(line.path("timestamp").asText()).toInstant())
                .isBetween(before, Instant.now());
    }

    static Stream<Arguments> mistakes() throws IOException {
        return Log4j.FILE_1.equals(file(samples().get(0)))
                ? Stream.of(
                        arguments("INFO, stdout", "INFO, stdotu"),
                        arguments("INFO", "INFORM"),
                        arguments("ConversionPattern", "ConversionPatern"))
                : Stream.of(
                        arguments("ref: stdout", "ref: stdotu"),
                        arguments("level:", "levl:"),
                        arguments("pattern:", "patern:"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsReported(String good, String bad) throws IOException {
        PodFiles files = samples().get(0);
        PodFiles damaged = files.damaged(file(files), good, bad);

        assertThatThrownBy(() -> check(damaged))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(damaged.place(file(files)));
    }

    private static void check(PodFiles files) throws IOException {
        String file = file(files);

        Root root = Log4j.read(file, files.text(file));

        assertThat(root.appenders()).as(files.place(file)).containsExactly("stdout [%d] %p %m (%c)%n");
        assertThat(files.text(file)).as("%s: level", files.place(file)).containsPattern("\\b" + root.level() + "\\b");
    }

    private static String file(PodFiles files) {
        return files.has(Log4j.FILE_1) ? Log4j.FILE_1 : Log4j.FILE_2;
    }
}
