package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.DEDICATED;
import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.storage.ClaimRetention.Policy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Users find what they must keep by the names of the description. */
class FactChangesTest {
    @Test
    void whatMustStayIsNamedAsInTheDescription() {
        KafkaCluster listed = with(Brokers.of(3).nodeIds(12, 11, 13));
        KafkaCluster tiered = with(Brokers.of(3)
                .config(c -> c.set("remote.log.storage.system.enable", "true")
                        .set("remote.log.storage.manager.class.name", "com.example.Manager")));

        assertThat(List.of(
                        refusal(listed, with(Brokers.of(3).nodeIds(12, 11, 14))),
                        refusal(DEDICATED, with(Brokers.of(3).firstNodeId(100))),
                        refusal(DEDICATED.clusterId("AAAAAAAAAAAAAAAAAAAAAA"), DEDICATED),
                        refusal(DEDICATED, with(Brokers.of(3).claimRetention(Policy.RETAIN, Policy.DELETE))),
                        refusal(tiered, with(tiered.brokers().config(c -> c.plugin("rsm.config.prefix", "a"))))))
                .satisfiesExactly(
                        text -> assertThat(text).startsWith("brokers.nodeIds (").endsWith(" Keep nodeIds(12, 11, 13)."),
                        text -> assertThat(text)
                                .startsWith("brokers.firstNodeId (")
                                .endsWith(" Keep firstNodeId(0)."),
                        text -> assertThat(text)
                                .startsWith("clusterId (")
                                .endsWith(" Keep clusterId(\"AAAAAAAAAAAAAAAAAAAAAA\")."),
                        text -> assertThat(text).startsWith("brokers.claimRetention ("),
                        text -> assertThat(text)
                                .startsWith("brokers.config (")
                                .contains(": changes from none to rsm.config.prefix=a. "));
    }

    private static String refusal(KafkaCluster before, KafkaCluster after) {
        return changes(before, after).refusals().get(0).toString();
    }

    private static KafkaCluster with(Brokers brokers) {
        return DEDICATED.brokers(brokers);
    }
}
