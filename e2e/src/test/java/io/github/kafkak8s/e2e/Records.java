package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;

/** What a case found, for the table and to be judged: in its topics, and while it changed something. */
final class Records {
    private Optional<Tally> sum = Optional.empty();
    private Optional<Duration> change = Optional.empty();
    private Optional<Availability> availability = Optional.empty();

    /** Reads all, notes what was found, and fails if a record is lost or doubled. */
    void check(Topic topic) {
        check(topic.read());
    }

    /** Notes what another client found, and fails if a record is lost or doubled. */
    void check(Tally tally) {
        checkAtLeastOnce(tally);
        assertThat(tally.doubled()).as("doubled records of " + tally.read()).isZero();
    }

    /** The same for a consumer group, which reads records again if it could not commit its offsets. */
    void checkAtLeastOnce(Tally tally) {
        sum = Optional.of(sum.map(tally::plus).orElse(tally));
        assertThat(tally.lost()).as("lost records of " + tally.written()).isZero();
    }

    /** Notes how long the cluster took, from the change until all of its pods were ready. */
    void took(long startedNanos) {
        change = Optional.of(Duration.ofNanos(System.nanoTime() - startedNanos));
    }

    /** Notes what became of partitions meanwhile. */
    void watched(Availability found) {
        availability = Optional.of(found);
    }

    Optional<Tally> tally() {
        return sum;
    }

    Optional<Duration> change() {
        return change;
    }

    Optional<Availability> availability() {
        return availability;
    }
}
