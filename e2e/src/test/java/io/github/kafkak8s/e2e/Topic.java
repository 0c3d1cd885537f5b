package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A topic whose records are numbered, so that each that is lost or doubled is found. */
final class Topic {
    private static final Duration IN_SYNC = Duration.ofMinutes(3);
    private static final Pattern PARTITION = Pattern.compile("Replicas: (\\S+)\\s+Isr: (\\S+)");
    private static final Pattern OFFSET = Pattern.compile("(?m)^.*:(\\d+)$");

    private final KafkaClient client;
    private final String name;
    private final int partitions;
    private final List<String> written = new ArrayList<>();

    private Topic(KafkaClient client, String name, int partitions) {
        this.client = client;
        this.name = name;
        this.partitions = partitions;
    }

    /** Creates it with two partitions for each broker, and the replication that brokers must choose for it. */
    static Topic create(KafkaClient client, String name) {
        return create(client, name, Math.min(3, client.cluster().brokerCount()));
    }

    /** Creates it where the description asks for another replication. */
    static Topic create(KafkaClient client, String name, int replication) {
        return create(client, name, "", replication);
    }

    /** Creates it with further options of {@code kafka-topics.sh}, and the replication that follows from them. */
    static Topic create(KafkaClient client, String name, String options, int replication) {
        Topic topic = new Topic(client, name, 2 * client.cluster().brokerCount());
        client.tool(
                "kafka-topics.sh", "--create --topic " + name + " --partitions " + topic.partitions + " " + options);
        assertThat(topic.describe()).as("topic " + name).contains("ReplicationFactor: " + replication);
        return topic;
    }

    /** Creates it on chosen brokers. Each entry lists the replicas of one partition, such as {@code 3:4}. */
    static Topic assign(KafkaClient client, String name, List<String> replicas) {
        client.tool(
                "kafka-topics.sh", "--create --topic " + name + " --replica-assignment " + String.join(",", replicas));
        return new Topic(client, name, replicas.size());
    }

    /** Writes {@code count} records {@code round-1}, {@code round-2} …, each acknowledged by all replicas in sync. */
    void produce(String round, int count) {
        client.run("awk 'BEGIN { for (i = 1; i <= " + count + "; i++) print \"" + round + "-\" i }' >"
                + KafkaClient.WORK + "/batch");
        client.tool("kafka-console-producer.sh", "--topic " + name + " <" + KafkaClient.WORK + "/batch");
        for (int i = 1; i <= count; i++) {
            written.add(round + "-" + i);
        }
    }

    /** Adds records that were written elsewhere. */
    void written(List<String> records) {
        written.addAll(records);
    }

    /** Reads every record from the first to the last, and compares. */
    Tally read() {
        return read(arguments -> client.tool("kafka-console-consumer.sh", arguments));
    }

    /**
     * Reads every record with another client, and compares.
     *
     * @param consumer runs {@code kafka-console-consumer.sh} with these arguments, and returns its output
     */
    Tally read(UnaryOperator<String> consumer) {
        int size = size();
        List<String> read = consumer.apply(
                        "--topic " + name + " --from-beginning --max-messages " + size + KafkaClient.READ_TIMEOUT)
                .lines()
                .toList();
        // On a busy machine it may give up without an error, and nothing is lost.
        assertThat(read).as("records that came in time").hasSize(size);
        return Tally.of(written, read);
    }

    /** Waits until every replica is in sync. */
    void awaitInSync() {
        Waits.await("replicas of " + name + " in sync", IN_SYNC)
                .untilAsserted(() -> assertThat(
                                PARTITION.matcher(describe()).results().toList())
                        .hasSize(partitions)
                        .allSatisfy(partition -> assertThat(partition.group(2).split(","))
                                .containsExactlyInAnyOrder(partition.group(1).split(","))));
    }

    /** What {@code kafka-topics.sh} says of it. */
    String describe() {
        return client.tool("kafka-topics.sh", "--describe --topic " + name);
    }

    String name() {
        return name;
    }

    private int size() {
        List<MatchResult> ends = OFFSET.matcher(client.tool("kafka-get-offsets.sh", "--topic " + name + " --time -1"))
                .results()
                .toList();
        assertThat(ends).as("partitions of " + name + " that have an end").hasSize(partitions);
        return ends.stream().mapToInt(end -> Integer.parseInt(end.group(1))).sum();
    }
}
