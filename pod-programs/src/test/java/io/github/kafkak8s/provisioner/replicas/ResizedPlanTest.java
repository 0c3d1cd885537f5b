package io.github.kafkak8s.provisioner.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.provisioner.replicas.ReplicaPlan.Partition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which replicas a partition gets or loses when its topic has another replication factor. */
class ResizedPlanTest {
    private static final Map<Integer, String> RACKS = new TreeMap<>(Map.of(0, "a", 1, "a", 2, "b", 3, "c"));

    private static List<List<Integer>> resized(Factor factor, Partition... partitions) {
        return ReplicaPlan.resized(RACKS, Map.of("orders", factor), List.of(partitions), 100).stream()
                .map(Partition::replicas)
                .toList();
    }

    private static Factor factor(int replicas) {
        return new Factor(replicas, null, false);
    }

    private static Partition orders(List<Integer> replicas, Integer... inSync) {
        return new Partition("orders", 0, replicas, List.of(inSync));
    }

    @Test
    void newReplicasGoToOtherRacks() {
        assertThat(resized(factor(3), orders(List.of(0), 0))).containsExactly(List.of(0, 2, 3));
    }

    @Test
    void newReplicasAreSpreadEvenlyAndInBatches() {
        List<Partition> before = IntStream.range(0, 20)
                .mapToObj(number -> new Partition("orders", number, List.of(0), List.of(0)))
                .toList();
        Map<Integer, String> brokers = new TreeMap<>(Map.of(0, "", 1, "", 2, "", 3, ""));

        assertThat(ReplicaPlan.resized(brokers, Map.of("orders", factor(2)), before, 12).stream()
                        .collect(Collectors.groupingBy(
                                partition -> partition.replicas().get(1), Collectors.counting())))
                .isEqualTo(Map.of(1, 4L, 2, 4L, 3, 4L));
    }

    @Test
    void theLeaderStaysEvenIfAnotherReplicaIsPreferred() {
        assertThat(resized(factor(1), orders(List.of(0, 1, 2), 1, 0, 2))).containsExactly(List.of(1));
    }

    @Test
    void aLaggingReplicaGoesBeforeOneInASharedRackOrOnALeavingBroker() {
        assertThat(resized(factor(2), orders(List.of(0, 1, 2), 0, 1))).containsExactly(List.of(0, 1));
        assertThat(resized(factor(2), orders(List.of(0, 9, 2), 0, 9))).containsExactly(List.of(0, 9));
    }

    @Test
    void ofReplicasInSyncThoseOnLeavingBrokersAndInSharedRacksGo() {
        assertThat(resized(factor(2), orders(List.of(0, 1, 9), 0, 1, 9))).containsExactly(List.of(0, 1));
        assertThat(resized(factor(2), orders(List.of(0, 2, 1), 0, 1, 2))).containsExactly(List.of(0, 2));
    }

    @Test
    void partitionsWithoutALeaderInternalTopicsAndOtherTopicsLoseNothing() {
        assertThat(resized(factor(1), orders(List.of(0, 1, 2)))).isEmpty();
        assertThat(resized(new Factor(1, null, true), orders(List.of(0, 1, 2), 0)))
                .isEmpty();
        assertThat(resized(factor(1), new Partition("other", 0, List.of(0, 1), List.of(0, 1))))
                .isEmpty();
    }

    @Test
    void tooFewBrokers() {
        assertThatThrownBy(() -> resized(factor(5), orders(List.of(0), 0)))
                .hasMessage("topic orders: needs 5 replicas, but only 4 of the brokers can hold them."
                        + " Add brokers, or lower the replication factor");
    }
}
