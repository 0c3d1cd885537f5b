package io.github.kafkak8s.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class QuorumTest {
    @Test
    void aVoterHasCaughtUpIfItLacksFewerThanAHundredRecords() {
        assertThat(new Quorum(1000, Map.of(0, 1002L)).behind(0)).isEmpty();
        assertThat(new Quorum(1000, Map.of(0, 901L)).behind(0)).isEmpty();
        assertThat(new Quorum(1000, Map.of(0, 900L)).behind(0)).hasValue("not yet in the quorum: 100 records behind");
    }

    @Test
    void aVoterThatHasNotFetchedIsBehindAlsoInANewQuorum() {
        assertThat(new Quorum(5, Map.of(0, -1L)).behind(0)).hasValue("not yet in the quorum: 5 records behind");
    }

    @Test
    void anEmptyVoterIsHarmlessOnlyIfAMajorityOfOthersHasTheCommittedLog() {
        Quorum quorum = new Quorum(1000, Map.of(0, 1000L, 1, 1000L, 2, 999L));

        assertThat(quorum.isSafeWithout(2)).isTrue();
        assertThat(quorum.isSafeWithout(1)).isFalse();
    }

    @Test
    void aQuorumIsWholeOnlyWithAllVoters() {
        assertThat(new Quorum(1000, Map.of(0, 1000L, 1, 999L)).anyBehind()).isEmpty();
        assertThat(new Quorum(1000, Map.of(0, 1000L, 1, -1L)).anyBehind())
                .hasValue("controller 1 is missing or behind");
    }
}
