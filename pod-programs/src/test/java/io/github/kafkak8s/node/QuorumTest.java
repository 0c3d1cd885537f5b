package io.github.kafkak8s.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReplicationTest {
    @Test
    void aVoterHasCaughtUpIfItLacksFewerThanAHundredRecords() {
        assertThat(Replication.lag(1000, 1002)).isEmpty();
        assertThat(Replication.lag(1000, 901)).isEmpty();
        assertThat(Replication.lag(1000, 900)).hasValue("not yet in the quorum: 100 records behind");
    }

    @Test
    void aVoterThatHasNotFetchedIsBehindAlsoInANewQuorum() {
        assertThat(Replication.lag(5, -1)).hasValue("not yet in the quorum: 5 records behind");
    }
}
