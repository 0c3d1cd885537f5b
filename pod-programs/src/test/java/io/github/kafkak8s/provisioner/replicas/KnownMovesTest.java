package io.github.kafkak8s.provisioner.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.provisioner.replicas.ReplicaPlan.Partition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A broker whose metadata lags must not make the Job plan with one replica too many. */
class KnownMovesTest {
    private final KnownMoves known = new KnownMoves();

    private static Partition orders(int number, Integer... replicas) {
        return new Partition("orders", number, List.of(replicas));
    }

    @Test
    void oldAndNewReplicasTogetherAreOutdated() {
        known.add(orders(0, 3, 0, 1));

        assertThat(known.outdated(List.of(orders(0, 3, 0, 1, 2), orders(1, 3, 0, 1, 2)), Map.of()))
                .containsExactly(orders(0, 3, 0, 1, 2));
        assertThat(known.outdated(List.of(orders(0, 3, 0, 1)), Map.of())).isEmpty();
    }

    @Test
    void aLaterMoveMayRaiseTheReplicationFactor() {
        known.add(orders(0, 3, 0, 1));
        known.add(orders(0, 3, 0, 1, 2));

        assertThat(known.outdated(List.of(orders(0, 3, 0, 1, 2)), Map.of())).isEmpty();
    }

    @Test
    void anotherJobMayHaveRaisedItToTheDescribedFactor() {
        known.add(orders(0, 3, 0));

        assertThat(known.outdated(List.of(orders(0, 3, 0, 1)), Map.of("orders", new Factor(3, null, false))))
                .isEmpty();
    }
}
