package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.DEDICATED;
import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static io.github.kafkak8s.changes.ChangesFixture.tokens;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.unit.Size;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Brokers may go once a Job has moved their replicas. */
class LeavingBrokersTest {
    private static final KafkaCluster BALANCED = DEDICATED.provisioning(p -> p.rebalancing(Size.mebibytes(50)));
    private static final KafkaCluster FIVE = BALANCED.brokers(Brokers.of(5));
    private static final KafkaCluster LEAVING = BALANCED.brokers(Brokers.of(5).leaving(2));

    @Test
    void whoeverLeavesIsSaidWithTheWayToWaitForIt() {
        Changes announced = changes(FIVE, LEAVING);

        assertThat(announced.refusals()).isEmpty();
        assertThat(announced.notes())
                .singleElement()
                .asString()
                .startsWith("A Job moves all replicas away from brokers 3 and 4. When"
                        + " the Job has completed, reduce the number of brokers.")
                .containsPattern("job/shop-replicas-[0-9a-f]{8} --for=condition=complete --timeout=1m ");
    }

    @Test
    void onlyThoseThatWereEmptiedMayGo() {
        Changes gone = changes(LEAVING, BALANCED);

        assertThat(gone.refusals()).isEmpty();
        assertThat(gone.remedies())
                .satisfiesExactly(
                        only -> assertThat(only)
                                .startsWith(
                                        "shop-broker: brokers 3 and 4 will be removed. Before you apply this change, wait for the Job"),
                        job -> assertThat(job)
                                .startsWith(
                                        "If you applied this same description before, delete its old Job so that it runs again."
                                                + " This Job moves replicas."));
        assertThat(tokens(FIVE, BALANCED)).containsExactly("fewer-brokers:shop-broker:3");
        assertThat(tokens(BALANCED.brokers(Brokers.of(5).leaving(1)), BALANCED))
                .containsExactly("fewer-brokers:shop-broker:3");
    }

    @Test
    void aPoolThatWasEmptiedMayGo() {
        Brokers bulk = Brokers.of(2).firstNodeId(100);

        assertThat(tokens(BALANCED.brokerPool("bulk", bulk.leaving(2)), BALANCED))
                .isEmpty();
        assertThat(tokens(BALANCED.brokerPool("bulk", bulk.leaving(1)), BALANCED))
                .containsExactly("removed:shop-broker-bulk");
    }

    @Test
    void newBrokersGetReplicasByTheSameJob() {
        assertThat(changes(BALANCED, FIVE).notes())
                .contains("shop-broker: a Job moves replicas to brokers 3 and 4.")
                .noneMatch(note -> note.contains("kafka-reassign-partitions"));
    }

    @Test
    void withoutAJobNewBrokersNameTheOption() {
        assertThat(changes(DEDICATED, DEDICATED.brokers(Brokers.of(5))).notes())
                .singleElement()
                .asString()
                .startsWith("shop-broker: brokers 3 and 4 will receive only new topics. To move"
                        + " existing replicas there, add provisioning(p ->"
                        + " p.rebalancing(Size.mebibytes(50))) or use kafka-reassign-partitions.sh;"
                        + " see docs/scaling.md.");
    }

    /** A rack does not change the name of the Job, so it does not run by itself. */
    @Test
    void aRackNeedsAJobAfterTheRestart() {
        Brokers racked = Brokers.of(3).rack(Rack.ofZone(Image.of("registry.example.com/kubectl:1.34.0")));
        Changes balanced = changes(BALANCED, BALANCED.brokers(racked));

        assertThat(changes(DEDICATED, DEDICATED.brokers(racked)).notes())
                .anyMatch(note -> note.contains("p.rebalancing(Size.mebibytes(50))) once all brokers have restarted"));
        assertThat(balanced.remedies()).isEmpty();
        assertThat(balanced.notes())
                .anyMatch(note ->
                        note.matches(".*delete the Job shop-replicas-[0-9a-f]{8} and apply the manifests again."));
    }

    /** Without it, nobody removes the limits for replicas that it was moving. */
    @Test
    void theJobEndsBeforeItsDescriptionGoes() {
        assertThat(changes(BALANCED, DEDICATED).remedies())
                .singleElement()
                .asString()
                .startsWith("Wait for the Job that moves replicas to finish")
                .containsPattern("job/shop-replicas-[0-9a-f]{8} --for=condition=complete --timeout=1m ");
        assertThat(changes(LEAVING, DEDICATED.brokers(Brokers.of(5))).remedies())
                .singleElement()
                .asString()
                .startsWith("Keep rebalancing(…)");
    }

    @Test
    void idsThatAreNotInARowAreNamed() {
        Brokers bulk = Brokers.of(2).firstNodeId(100);

        assertThat(changes(
                                BALANCED.brokers(Brokers.of(5)).brokerPool("bulk", bulk),
                                BALANCED.brokers(Brokers.of(5).leaving(1)).brokerPool("bulk", bulk.leaving(2)))
                        .notes())
                .anyMatch(note -> note.contains("away from brokers 4, 100 and 101."));
    }

    @Test
    void theJobTellsTheControllersWhoIsGone() {
        Brokers two = Brokers.of(2).firstNodeId(100);
        Changes gone = changes(BALANCED.brokerPool("hot", two.leaving(2)), BALANCED);

        assertThat(gone.refusals()).isEmpty();
        // The Job waits for their pods to stop, so that they go first.
        assertThat(gone.remedies())
                .anyMatch(remedy -> remedy.startsWith("shop-broker-hot: brokers 100 and 101 will be removed."))
                .anyMatch(remedy -> remedy.endsWith("instance=shop,app.kubernetes.io/component=broker-hot"));
        assertThat(gone.notes()).noneMatch(note -> note.contains("unregister"));
    }

    @Test
    void claimsAreDeletedLastAndOnlyAfterTheNewJob() {
        KafkaCluster pool =
                BALANCED.brokerPool("hot", Brokers.of(2).firstNodeId(100).leaving(2));
        for (KafkaCluster before : List.of(LEAVING, pool)) {
            assertThat(String.join("\n", changes(before, BALANCED).notes()))
                    .containsSubsequence(
                            "Wait for the new Job", awaited(BALANCED), "only if the new Job succeeded", "delete pvc");
            KafkaCluster older = BALANCED.version(KafkaVersion.V3_9_1);
            assertThat(String.join(
                            "\n",
                            changes(before.version(KafkaVersion.V3_9_1), older).notes()))
                    .containsSubsequence(
                            awaited(older), "--for=delete", "--id ", "only if the new Job succeeded", "delete pvc");
        }
        assertThat(String.join("\n", changes(LEAVING, DEDICATED).notes()))
                .contains("delete pvc")
                .doesNotContain("new Job");
    }

    @Test
    void aStepWaitsForTheMovesToNewBrokers() {
        assertThat(changes(BALANCED, FIVE).notes())
                .anyMatch(note -> note.startsWith("Wait for the Job that moves replicas to the new brokers.")
                        && note.contains(awaited(FIVE)));
    }

    private static String awaited(KafkaCluster cluster) {
        return "job/" + RunningCluster.of(Generator.manifests(cluster)).mover().orElseThrow()
                + " --for=condition=complete";
    }
}
