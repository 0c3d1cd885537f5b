package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.e2e.pod.LedgerReader;
import io.github.kafkak8s.e2e.pod.LedgerWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A topic on three brokers, and a client that keeps writing to all its partitions. Its methods start no JVM to look at the topic. */
final class Ledger {
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private final KafkaClient client;
    private final String brokers;
    private final String settings;
    private final PodProgram writer;

    /**
     * Creates the topic, and starts to write.
     *
     * @param brokers the addresses of all brokers, since the bootstrap Service omits pods that are not ready
     * @param settings the file with the client's settings
     */
    Ledger(KafkaClient client, String brokers, String settings) {
        this.client = client;
        this.brokers = brokers;
        this.settings = settings;
        writer = PodProgram.start(client, LedgerWriter.class, brokers, settings);
    }

    /** Waits until each partition has acknowledged a record that was sent after this call. */
    void awaitWrites() {
        int next = await("the writer", partition -> true).next();
        await("acknowledged records from number " + next, partition -> partition.acknowledged() >= next);
    }

    /** Waits until each partition has exactly these brokers in its ISR, and one of them as its leader. */
    void awaitIsr(Integer... ids) {
        Set<Integer> isr = Set.of(ids);
        await("the ISR " + List.of(ids), partition -> partition.isr().equals(isr) && isr.contains(partition.leader()));
    }

    /** Ends the writer, and looks for each acknowledged record. Records that were never acknowledged do not count. */
    Tally read() {
        writer.close();
        Set<String> acknowledged = new HashSet<>(lines(LedgerWriter.ACKNOWLEDGED));
        assertThat(acknowledged).as("acknowledged records").isNotEmpty();
        PodProgram.start(client, LedgerReader.class, brokers, settings).end();
        return Tally.of(
                acknowledged,
                lines(LedgerReader.READ).stream().filter(acknowledged::contains).toList());
    }

    private State await(String what, Predicate<Partition> wanted) {
        State[] last = new State[1];
        Waits.await(what + " in " + client.cluster().namespace(), PATIENCE).untilAsserted(() -> {
            last[0] = State.of(lines(LedgerWriter.STATE));
            assertThat(last[0].partitions()).isNotEmpty().allMatch(wanted);
        });
        return last[0];
    }

    private List<String> lines(String file) {
        return client.run("cat " + KafkaClient.WORK + "/" + file + " || { tail -n 10 " + KafkaClient.WORK
                        + "/Ledger*.log; exit 1; }")
                .lines()
                .toList();
    }

    /** The content of {@link LedgerWriter#STATE}. */
    private record State(int next, List<Partition> partitions) {
        static State of(List<String> lines) {
            assertThat(lines).as("the writer's state").isNotEmpty();
            return new State(
                    Integer.parseInt(lines.get(0)),
                    lines.stream().skip(1).map(Partition::of).toList());
        }
    }

    private record Partition(int acknowledged, int leader, Set<Integer> isr) {
        static Partition of(String line) {
            String[] words = line.split(" ", -1);
            return new Partition(
                    Integer.parseInt(words[0]),
                    Integer.parseInt(words[1]),
                    Stream.of(words[2].split(",", -1)).map(Integer::valueOf).collect(Collectors.toSet()));
        }
    }
}
