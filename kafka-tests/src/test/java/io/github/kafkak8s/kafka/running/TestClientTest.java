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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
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
            Properties settings = new Properties();
            settings.put("bootstrap.servers", cluster.brokers().get(0).address());
            try (Running producer = new Running(settings, client -> client.produce(Long.MAX_VALUE))) {
                assertThat(producer.awaitTotal("records", 1))
                        .matches("(wrote [0-9]+ records, 0 failed, the slowest took [0-9]+ ms\\n)+");
            }
            // A second producer starts its own sequence, which must not count as duplicates.
            try (Running producer = new Running(settings, client -> client.produce(Long.MAX_VALUE))) {
                producer.awaitTotal("records", 1);
            }

            try (Running consumer = new Running(settings, client -> client.consume("test", Long.MAX_VALUE))) {
                assertThat(consumer.awaitTotal("records", 1))
                        .matches("(read [0-9]+ records, 0 missing, 0 twice, the longest pause was [0-9]+ ms\\n)+");
                // Records 2 and 3 are missing, and 4 comes twice.
                assertThat(KafkaUser.at(cluster.brokers().get(0).address())
                                .writes("chaos", List.of("other 1", "other 4", "other 4", "other 5")))
                        .isEqualTo("done");

                String reports = consumer.awaitTotal("twice", 1);
                assertThat(total(reports, "missing")).isEqualTo(2);
                assertThat(total(reports, "twice")).isEqualTo(1);
            }
        }
    }

    /** The sum of the numbers before a word, in all reports. */
    private static long total(String reports, String word) {
        return Pattern.compile("([0-9]+) " + word)
                .matcher(reports)
                .results()
                .mapToLong(number -> Long.parseLong(number.group(1)))
                .sum();
    }

    private interface Role {
        void run(TestClient client) throws InterruptedException;
    }

    /** A client that prints reports until the test closes it. */
    private static final class Running implements AutoCloseable {
        private final ByteArrayOutputStream output = new ByteArrayOutputStream();
        private final ExecutorService thread = Executors.newSingleThreadExecutor();
        private final Future<?> running;

        Running(Properties settings, Role role) {
            PrintStream reports = new PrintStream(output, true, StandardCharsets.UTF_8);
            running = thread.submit(() -> {
                role.run(new TestClient((Properties) settings.clone(), "chaos", reports, REPORT));
                return null;
            });
        }

        /** Returns the complete lines so far, once their {@link #total} is large enough. */
        String awaitTotal(String word, long least) throws InterruptedException {
            while (true) {
                String text = output.toString(StandardCharsets.UTF_8);
                String reports = text.substring(0, text.lastIndexOf('\n') + 1);
                if (total(reports, word) >= least) {
                    return reports;
                }
                assertThat(running).as(reports).isNotDone();
                Thread.sleep(100);
            }
        }

        @Override
        public void close() {
            thread.shutdownNow();
        }
    }
}
