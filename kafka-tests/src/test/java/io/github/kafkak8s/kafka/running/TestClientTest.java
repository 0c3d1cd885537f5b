package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.changes.catalogue.Catalogue;
import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.provisioner.TestClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The clients with which end-to-end tests count records while brokers stop and start. Only those tests use the clients, so it is enough to
 * run this test before the end-to-end tests.
 */
@Tag("thorough")
class TestClientTest {
    private static final Duration REPORT = Duration.ofSeconds(2);

    @Test
    void theConsumerMissesWhatNobodyWrote(@TempDir Path folder) throws IOException, InterruptedException {
        try (LocalCluster cluster = LocalCluster.start(
                Catalogue.SMALL.version(KafkaVersion.of(KafkaJars.version())),
                Files.createDirectories(folder.resolve("claims")))) {
            assertThat(cluster.complaints()).isEmpty();
            Properties settings = new Properties();
            settings.put("bootstrap.servers", cluster.brokers().get(0).address());
            ByteArrayOutputStream written = new ByteArrayOutputStream();
            client(settings, written).produce(1);
            client(settings, written).produce(1);
            ByteArrayOutputStream read = new ByteArrayOutputStream();
            client(settings, read).consume("test", 3);
            // Records 2 and 3 are missing, and 4 comes twice.
            assertThat(KafkaUser.at(cluster.brokers().get(0).address())
                            .writes("chaos", List.of("other 1", "other 4", "other 4", "other 5")))
                    .isEqualTo("done");
            ByteArrayOutputStream bad = new ByteArrayOutputStream();
            client(settings, bad).consume("test", 3);

            assertThat(text(written))
                    .matches("(wrote [1-9][0-9]* records, 0 failed, the slowest took [0-9]+ ms\\n){2}");
            assertThat(text(read))
                    .containsPattern(
                            "read [1-9][0-9]* records, 0 missing, 0 twice, the longest pause was [0-9]+ ms\\n");
            assertThat(text(bad)).contains(" 2 missing, 1 twice, ");
        }
    }

    private static TestClient client(Properties settings, ByteArrayOutputStream output) {
        return new TestClient(settings, "chaos", new PrintStream(output, true, StandardCharsets.UTF_8), REPORT);
    }

    private static String text(ByteArrayOutputStream output) {
        return output.toString(StandardCharsets.UTF_8);
    }
}
