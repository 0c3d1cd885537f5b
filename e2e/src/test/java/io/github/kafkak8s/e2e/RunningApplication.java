package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.e2e.pod.Traffic;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A producer and a consumer that log in with PLAIN, and run in the client's pod while something happens to their cluster. */
final class RunningApplication implements AutoCloseable {
    static final String TOPIC = "ledger";

    private static final String SETTINGS = KafkaClient.WORK + "/application.properties";
    private static final Pattern SUMMARY =
            Pattern.compile("written=(\\d+) read=(\\d+) lost=(\\d+) doubled=(\\d+) refused=0 ");

    private final KafkaClient client;
    private final PodProgram program;

    /** Starts it, and waits until records flow. */
    RunningApplication(KafkaClient client, String settings) {
        this(client, settings, "");
    }

    /** The same with two records per second, which leaves the CPU to the brokers in a long test. */
    static RunningApplication slow(KafkaClient client, String settings) {
        return new RunningApplication(client, settings, " 500");
    }

    private RunningApplication(KafkaClient client, String settings, String pace) {
        this.client = client;
        write(client, SETTINGS, settings);
        program = PodProgram.start(client, Traffic.class, "-", SETTINGS + " " + TOPIC + pace);
        await("flowing");
    }

    /** Client settings for a user of the old installations. */
    static String login(String servers, String protocol, String user, String password) {
        return """
                bootstrap.servers=%s
                security.protocol=%s
                sasl.mechanism=PLAIN
                sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="%s" password="%s";
                """.formatted(servers, protocol, user, password);
    }

    /** Replaces a file in the client's pod at once. */
    static void write(KafkaClient client, String file, String text) {
        client.run("printf %s " + io.github.kafkak8s.takeover.input.Shell.word(text) + " >" + file + ".new && mv "
                + file + ".new " + file);
    }

    void stop() {
        write(client, SETTINGS, "");
        await("stopped");
    }

    void restart(String settings) {
        write(client, SETTINGS, settings);
        await("flowing");
    }

    /** The application's output, with the producer's warning about each write that it had to repeat. */
    String log() {
        return program.output();
    }

    /** Ends it once the consumer has caught up. Fails if Kafka has refused a record. */
    Tally end() {
        String output = program.end();
        Matcher summary = SUMMARY.matcher(output);
        assertThat(summary.find()).as(output).isTrue();
        int[] numbers = IntStream.rangeClosed(1, 4)
                .map(group -> Integer.parseInt(summary.group(group)))
                .toArray();
        return new Tally(numbers[0], numbers[1], numbers[2], numbers[3]);
    }

    @Override
    public void close() {
        program.close();
    }

    private void await(String state) {
        Waits.await("an application that says " + state, Duration.ofMinutes(3))
                .untilAsserted(
                        () -> assertThat(program.output().lines().filter(line -> line.matches("flowing|stopped")))
                                .last()
                                .isEqualTo(state));
    }
}
