package io.github.kafkak8s.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VotersTest {
    @Test
    void aNewVoterWaitsIfTheRunningQuorumLacksIt() {
        assertThat(voters(5).mismatch(List.of(2, 0, 1), ""))
                .hasValue("corrected settings. They name the controllers 0,1,2,3,4, but the cluster has the controllers"
                        + " 0,1,2. To add brokers, set voters to 3 in the chart's values or the description."
                        + " Until then, do not restart the other pods.");
        assertThat(voters(3).mismatch(List.of(2, 0, 1), "")).isEmpty();
    }

    @Test
    void onlyTheNamedVotersCanBeAccepted() {
        assertThat(voters(5).mismatch(List.of(0, 1, 2), " 4, 3,2,1,0")).isEmpty();
        assertThat(voters(5).mismatch(List.of(0, 1, 2), "0,1,2")).isPresent();
    }

    /** Voters decide, come up, crash and freeze in any order. A voter that has decided is absent until its Kafka answers. */
    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void emptyVotersNeverRunAsAMajorityButCompleteOne(int size) {
        Voters voters = voters(size);
        Random random = new Random(size);
        for (int history = 0; history < 200; history++) {
            int empty = size / 2 + 1 + random.nextInt(size / 2);
            Map<Integer, Integer> attempts = new HashMap<>();
            Set<Integer> started = new HashSet<>();
            Set<Integer> absent = new HashSet<>();
            for (int step = 0; step < 100 + size * size; step++) {
                boolean isCalm = step >= 100;
                int id = isCalm ? step % size : random.nextInt(size);
                if (isCalm) {
                    absent.clear();
                }
                if (!isCalm && random.nextBoolean()) {
                    if (!absent.remove(id)) {
                        absent.add(id);
                        if (random.nextBoolean()) {
                            started.remove(id);
                        }
                    }
                } else if (id < empty && !started.contains(id) && !absent.contains(id)) {
                    Peers.Round round = new Peers.Round(new HashSet<>(), new HashMap<>());
                    for (int other = 0; other < size; other++) {
                        if (absent.contains(other)) {
                            continue;
                        }
                        if (other >= empty || started.contains(other)) {
                            round.running().add("v" + other);
                        } else {
                            round.waiting().put("v" + other, voter(other, false, attempts.getOrDefault(other, 0)));
                        }
                    }
                    if (voters.isNeeded(voter(id, false, attempts.getOrDefault(id, 0)), round)) {
                        attempts.merge(id, 1, Integer::sum);
                        started.add(id);
                        absent.add(id);
                    }
                }
                assertThat(started.size() + size - empty)
                        .as("history %d", history)
                        .isLessThanOrEqualTo(size / 2 + 1);
            }
            assertThat(started.size() + size - empty).as("history %d", history).isEqualTo(size / 2 + 1);
        }
    }

    @Test
    void aVoterThatHasCrashedLetsTheNextOneTry() {
        Peers.Round round = new Peers.Round(List.of("v2"), Map.of("v0", voter(0, false, 1), "v1", voter(1, false, 0)));

        assertThat(voters(3).isNeeded(voter(0, false, 1), round)).isFalse();
        assertThat(voters(3).isNeeded(voter(1, false, 0), round)).isTrue();
    }

    @Test
    void aVoterWithAPartOfTheMetadataComesFirst() {
        Map<Integer, Greeting> all = Map.of(0, voter(0, false, 0), 1, voter(1, false, 0), 2, voter(2, true, 4));
        Peers.Round round = new Peers.Round(List.of(), Map.of("v0", all.get(0), "v1", all.get(1), "v2", all.get(2)));

        assertThat(voters(3).areAllEmpty(all)).isFalse();
        assertThat(all.values().stream()
                        .filter(voter -> voters(3).isNeeded(voter, round))
                        .map(Greeting::id))
                .containsExactlyInAnyOrder(0, 2);
    }

    @Test
    void aClusterIsNewOnlyIfEachBrokerHasNothing() {
        Greeting controller = voter(1000, false, 0);
        Greeting first = new Greeting(0, 2, false, false, 0);

        assertThat(Voters.areAllBrokersEmpty(List.of(controller))).isFalse();
        assertThat(Voters.areAllBrokersEmpty(List.of(controller, first))).isFalse();
        assertThat(Voters.areAllBrokersEmpty(List.of(controller, first, new Greeting(1, 2, false, true, 0))))
                .isFalse();
        assertThat(Voters.areAllBrokersEmpty(List.of(controller, first, new Greeting(1, 2, false, false, 0))))
                .isTrue();
    }

    private static Voters voters(int size) {
        return new Voters(IntStream.range(0, size).boxed().collect(Collectors.toMap(id -> id, id -> "v" + id)));
    }

    private static Greeting voter(int id, boolean hasMetadata, int attempts) {
        return new Greeting(id, 0, hasMetadata, false, attempts);
    }
}
