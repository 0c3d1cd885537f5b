package io.github.kafkak8s.check;

import static io.github.kafkak8s.check.TestClusters.zooKeeper;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.ZooKeeper;
import org.junit.jupiter.api.Test;

/** Problems of all rules come at once, each in one line. */
class CheckTest {
    @Test
    void samplesHaveNoProblem() {
        assertThat(Samples.all())
                .allSatisfy(
                        (sample, cluster) -> assertThat(Check.problems(cluster)).isEmpty());
    }

    @Test
    void allProblemsAreReportedAtOnceInTheOrderOfTheRules() {
        KafkaCluster cluster = zooKeeper(ZooKeeper.ensemble(4))
                .brokers(Brokers.of(5)
                        .config(c -> c.set("num.netwrok.threads", "8").defaultReplicationFactor(6)));

        assertThatThrownBy(() -> Generator.manifests(cluster))
                .isInstanceOf(InvalidClusterException.class)
                .hasMessage("""
                        orders: 3 problems
                          coordination.size: 4 is even; an ensemble of 4 survives no more failures than one of 3. Use 3 or 5.
                          brokers.config[default.replication.factor]: 6 exceeds the 5 brokers. Use at most 5.
                          brokers.config[num.netwrok.threads]: is not a broker setting in Kafka 3.9.1. Did you mean num.network.threads?""");
    }

    /** Whatever somebody pasted, the start and the end of a message can be read. */
    @Test
    void aProblemIsOneLineOfASensibleLength() {
        assertThat(new Problem("a\nb", "\"" + "x".repeat(1_000_000) + "\" is too long. Shorten it."))
                .asString()
                .hasSizeLessThan(1100)
                .startsWith("a\\u000ab: \"xxx")
                .endsWith("xxx\" is too long. Shorten it.");
    }
}
