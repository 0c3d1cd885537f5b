package io.github.kafkak8s.check.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.unit.Size;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whoever leaves must have somewhere to leave its replicas, and somebody who moves them. */
class RebalancingRulesTest {
    private static final KafkaCluster BALANCED = KafkaCluster.named("shop")
            .coordination(KRaft.dedicated(3))
            .provisioning(p -> p.rebalancing(Size.mebibytes(50)));

    private static List<String> problems(KafkaCluster cluster) {
        return Check.problems(cluster).stream().map(Object::toString).toList();
    }

    @Test
    void brokersThatMayLeave() {
        assertThat(problems(BALANCED.coordination(KRaft.combined().voters(3))
                        .brokers(Brokers.of(5).leaving(2))))
                .isEmpty();
        assertThat(problems(BALANCED.brokers(Brokers.of(5).leaving(2)))).isEmpty();
        assertThat(problems(BALANCED.brokerPool(
                        "bulk", Brokers.of(2).firstNodeId(100).leaving(2))))
                .isEmpty();
    }

    @Test
    void brokersThatMustStay() {
        assertThat(problems(BALANCED.brokers(Brokers.of(4).leaving(2))))
                .containsExactly(
                        "brokers.leaving: 2 brokers would remain, which is too few for default.replication.factor,"
                                + " offsets.topic.replication.factor, share.coordinator.state.topic.replication.factor,"
                                + " transaction.state.log.replication.factor. Keep 3 brokers, or first reduce the replication"
                                + " factor of all topics.");
        assertThat(problems(BALANCED.brokers(Brokers.of(4).leaving(4))))
                .containsExactly("brokers.leaving: 4 must be from 0 to 3, because there are 4 brokers.");
        assertThat(problems(BALANCED.coordination(KRaft.combined())
                        .brokers(Brokers.of(5).leaving(2))))
                .containsExactly(
                        "brokers.leaving: these brokers are also controllers (combined mode), so none can leave. Remove leaving(…).");
        assertThat(problems(BALANCED.coordination(KRaft.combined().voters(5))
                        .brokers(Brokers.of(6).leaving(2))))
                .containsExactly("brokers.leaving: 2 includes a broker that is also a controller (combined mode), and"
                        + " controllers cannot leave. Use at most 1.");
    }

    @Test
    void somebodyMustMoveThem() {
        KafkaCluster still = KafkaCluster.named("shop").coordination(KRaft.dedicated(3));

        assertThat(problems(still.brokers(Brokers.of(5).leaving(1))))
                .containsExactly("brokers.leaving: requires rebalancing to move the replicas to other brokers."
                        + " Add provisioning(p -> p.rebalancing(Size.mebibytes(50))).");
        assertThat(problems(still.provisioning(p -> p.rebalancing(Size.of("100Ki")))))
                .containsExactly("provisioning.rebalancing: 100Ki per second is less than 1Mi, so producers would write"
                        + " faster than replicas move. Use e.g. 50Mi.");
    }
}
