package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;

/** A producer with {@code acks=all} and idempotence that keeps writing until it is stopped. */
final class Load implements AutoCloseable {
    private static final Duration PROGRESS = Duration.ofMinutes(2);
    private static final String ACKNOWLEDGED = "producer_send_success";
    private static final String REFUSED = "producer_send_error";
    private static final String CONFIG = KafkaClient.WORK + "/load.properties";

    private final KafkaClient client;
    private final Topic topic;
    private final Background producer;

    private Load(KafkaClient client, Topic topic, Background producer) {
        this.client = client;
        this.topic = topic;
        this.producer = producer;
    }

    /**
     * Starts it.
     *
     * @param number tells its records from those of others
     */
    static Load start(KafkaClient client, Topic topic, int number) {
        // Without linger.ms, each record is a request, and the brokers of a small machine have little CPU left to
        // restart. With several requests in flight, a new leader can accept a partition's second batch before its
        // first, and then refuses the first until it expires (KAFKA-14359).
        client.run("printf '%s\\n' acks=all enable.idempotence=true retries=2147483647 request.timeout.ms=15000"
                + " delivery.timeout.ms=300000 max.block.ms=120000 linger.ms=100"
                + " max.in.flight.requests.per.connection=1 >" + CONFIG);
        client.login().ifPresent(file -> client.run("cat " + file + " >>" + CONFIG));
        // The tool of Kafka's own system tests: it says which records were acknowledged.
        Background producer = Background.start(
                client,
                "load",
                client.commandWithoutLogin(
                        "kafka-run-class.sh org.apache.kafka.tools.VerifiableProducer",
                        "--topic " + topic.name() + " --throughput 100 --acks -1 --producer.config " + CONFIG
                                + " --value-prefix " + number));
        Load load = new Load(client, topic, producer);
        load.awaitProgress();
        return load;
    }

    /**
     * Fails unless it still writes; then stops it after its last record is acknowledged or given up, and adds the
     * acknowledged ones to the topic's.
     */
    void stop() {
        awaitProgress();
        producer.stop();
        assertThat(events(REFUSED))
                .as(() -> "records that were refused, first: "
                        + client.run("grep -m 1 " + REFUSED + " " + producer.log() + " || true"))
                .isEmpty();
        topic.written(events(ACKNOWLEDGED));
    }

    /** For a case that failed before. */
    @Override
    public void close() {
        producer.end();
    }

    private void awaitProgress() {
        int before = count();
        Waits.await("records that are acknowledged", PROGRESS).until(() -> count() > before);
    }

    private int count() {
        return Integer.parseInt(client.run("grep -c '\"" + ACKNOWLEDGED + "\"' " + producer.log() + " || true")
                .strip());
    }

    private List<String> events(String name) {
        return client.run(
                        "grep '\"" + name + "\"' " + producer.log() + " | sed 's/.*\"value\":\"\\([^\"]*\\)\".*/\\1/'")
                .lines()
                .toList();
    }
}
