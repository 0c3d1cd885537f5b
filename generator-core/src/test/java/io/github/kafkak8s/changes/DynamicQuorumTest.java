package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.DEDICATED;
import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static io.github.kafkak8s.changes.ChangesFixture.tokens;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import org.junit.jupiter.api.Test;

/** The number of controllers changes only where they decide who votes, and never by so many that new ones could agree without the old. */
class DynamicQuorumTest {
    private static final String DESCRIBE = "kubectl exec -n kafka shop-broker-0 -c kafka --"
            + " /opt/kafka/bin/kafka-metadata-quorum.sh --bootstrap-server localhost:9091 ";

    private static KafkaCluster dynamic(int size) {
        return DEDICATED.coordination(KRaft.dedicated(size).dynamicQuorum());
    }

    @Test
    void aStaticQuorumBecomesDynamicByACommand() {
        Changes changes = changes(DEDICATED, dynamic(3));

        assertThat(changes.refusals()).isEmpty();
        assertThat(changes.notes())
                .anyMatch(note -> note.endsWith(
                        "kafka-features.sh --bootstrap-server localhost:9091 upgrade --feature" + " kraft.version=1"));
        assertThat(tokens(DEDICATED, dynamic(5))).containsExactly("voters:shop-controller:5");
    }

    @Test
    void controllersComeWhereTheOthersStayAMajority() {
        Changes changes = changes(dynamic(3), dynamic(5));

        assertThat(changes.refusals())
                .singleElement()
                .asString()
                .startsWith("coordination.size (voters:shop-controller:5): changes from 3 to 5.")
                .endsWith(" describe | grep 'kraft.version.*FinalizedVersionLevel: 1'");
        assertThat(tokens(dynamic(3), dynamic(7))).containsExactly("voters:shop-controller:7");
        assertThat(tokens(dynamic(1), dynamic(3))).containsExactly("voters:shop-controller:3");
    }

    @Test
    void controllersThatGoLoseTheirVotes() {
        Changes changes = changes(dynamic(5), dynamic(3));

        assertThat(tokens(dynamic(5), dynamic(3))).containsExactly("voters:shop-controller:3");
        assertThat(changes.remedies()).singleElement().asString().endsWith("{\"partition\":5}}}}'");
        assertThat(changes.notes())
                .anyMatch(note -> note.startsWith("shop-controller: resume the rolling update.\n    kubectl patch")
                        && note.contains("{\"partition\":0}"));
        assertThat(changes.notes())
                .contains("shop-controller: once shop-controller-4 has stopped, remove it from the quorum.\n"
                        + "    kubectl wait -n kafka pod/shop-controller-4 --for=delete --timeout=10m\n"
                        + "    " + DESCRIBE + "remove-controller --controller-id 1004 --controller-directory-id \"$("
                        + DESCRIBE + "describe --replication | awk '$1 == 1004 { print $2 }')\"")
                .anyMatch(note -> note.startsWith("shop-controller: once shop-controller-3 has stopped"));
    }

    @Test
    void removedControllersAreUnregisteredAfterTheRollingUpdate() {
        String command = "\n    kubectl exec -n kafka shop-broker-0 -c kafka -- /opt/kafka/bin/kafka-cluster.sh"
                + " unregister-controller --bootstrap-server localhost:9091 --id ";
        String step = "shop-controller: unregister the removed controllers, or you cannot finalize a later Kafka.";
        String commands = command + "1003" + command + "1004";

        assertThat(changes(dynamic(5), dynamic(3)).notes())
                .filteredOn(note -> note.contains("resume the rolling update") || note.contains("unregister"))
                .hasSize(2)
                .last()
                .isEqualTo(step + " If the cluster does not support that yet, finalize Kafka 4.4,"
                        + " and repeat this step." + commands);
        assertThat(changes(finalized(dynamic(5)), finalized(dynamic(3))).notes())
                .contains(step + commands);
    }

    private static KafkaCluster finalized(KafkaCluster cluster) {
        return cluster.provisioning(p -> p.finalizedVersion(KafkaVersion.V4_4_0));
    }

    @Test
    void controllersOfAnOlderKafkaWouldStayRegistered() {
        KafkaCluster five = dynamic(5).version(KafkaVersion.V4_3_2);
        KafkaCluster three = dynamic(3).version(KafkaVersion.V4_3_2);

        assertThat(changes(five, three).refusals())
                .last()
                .hasToString("coordination.size (fewer-controllers:shop-controller:3): changes from 5 to 3. Kafka 4.3.2"
                        + " cannot unregister the removed controllers, so you could not finalize any later Kafka."
                        + " Upgrade to Kafka 4.4 or newer first, and remove the controllers in a later change.");
        assertThat(changes(five, three).notes()).noneMatch(note -> note.contains("unregister-controller"));
        assertThat(tokens(five, dynamic(3)))
                .as("with an upgrade in the same change")
                .containsExactly("voters:shop-controller:3", "fewer-controllers:shop-controller:3");
        assertThat(tokens(three, five)).containsExactly("voters:shop-controller:5");
    }

    /** Nothing would hold the restarts of a set that is made anew. */
    @Test
    void controllersGoAlone() {
        assertThat(tokens(
                        dynamic(5),
                        DEDICATED.coordination(
                                KRaft.dedicated(3).dynamicQuorum().serviceName("quorum"))))
                .contains("voters:shop-controller");
    }

    @Test
    void thereIsNoWayBack() {
        assertThat(changes(dynamic(5), DEDICATED).refusals())
                .singleElement()
                .asString()
                .endsWith("Keep KRaft.dedicated(5).dynamicQuorum().");
        assertThat(changes(dynamic(3), DEDICATED).remedies())
                .singleElement()
                .asString()
                .endsWith("Keep dynamicQuorum().");
    }
}
