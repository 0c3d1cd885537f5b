package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.ZOOKEEPER;
import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static io.github.kafkak8s.changes.ChangesFixture.tokens;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KRaft.Phase;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** From ZooKeeper to KRaft, one phase after another. */
class MigrationChangeTest {
    private static final KafkaCluster END =
            ZOOKEEPER.clusterId("MkU3OEVBNTcwNTJENDM2Qg").coordination(KRaft.dedicated(3));

    private static KafkaCluster in(Phase phase) {
        return END.coordination(KRaft.migration(ZooKeeper.ensemble(3), KRaft.dedicated(3), phase));
    }

    private static List<KafkaCluster> all() {
        List<KafkaCluster> all = new ArrayList<>(List.of(ZOOKEEPER));
        for (Phase phase : Phase.values()) {
            all.add(in(phase));
        }
        all.add(END);
        return all;
    }

    @Test
    void eachPhaseFollowsTheOneBefore() {
        List<KafkaCluster> all = all();
        for (int i = 1; i < all.size(); i++) {
            assertThat(changes(all.get(i - 1), all.get(i)).refusals())
                    .as("step " + i)
                    .isEmpty();
        }
        assertThat(tokens(END, END.version(KafkaVersion.V4_3_1))).isEmpty();
    }

    @Test
    void onlyWhatTheStepIsAboutRestarts() {
        assertThat(changes(ZOOKEEPER, in(Phase.CONTROLLERS)).notes())
                .noneMatch(note -> note.contains("because of changes to"));
        assertThat(changes(in(Phase.CONTROLLERS), in(Phase.DUAL_WRITE)).notes())
                .anyMatch(note -> note.startsWith("shop-broker: its 3 pods restart"))
                .noneMatch(note -> note.startsWith("shop-controller: its"));
        assertThat(changes(in(Phase.DUAL_WRITE), in(Phase.KRAFT_BROKERS)).notes())
                .anyMatch(note -> note.startsWith("shop-broker: its 3 pods restart"))
                .noneMatch(note -> note.startsWith("shop-controller: its"));
        assertThat(changes(in(Phase.KRAFT_BROKERS), in(Phase.KRAFT)).notes())
                .anyMatch(note -> note.startsWith("shop-controller: its 3 pods restart"))
                .noneMatch(note -> note.startsWith("shop-broker: its"));
        assertThat(changes(in(Phase.KRAFT), END).notes())
                .noneMatch(note -> note.contains("pods restart"))
                .anyMatch(note -> note.endsWith("instance=shop,app.kubernetes.io/component=zookeeper"));
    }

    /** Otherwise brokers take their partitions for those of another cluster, and hide them. */
    @Test
    void noPhaseIsLeftOut() {
        assertThat(tokens(ZOOKEEPER, in(Phase.KRAFT_BROKERS))).containsExactly("coordination:shop");
        assertThat(tokens(in(Phase.CONTROLLERS), in(Phase.KRAFT_BROKERS))).containsExactly("coordination:shop");
        assertThat(tokens(in(Phase.DUAL_WRITE), in(Phase.KRAFT))).containsExactly("coordination:shop");
        assertThat(tokens(in(Phase.DUAL_WRITE), END)).containsExactly("coordination:shop");
        assertThat(tokens(in(Phase.KRAFT_BROKERS), END)).containsExactly("coordination:shop");
        assertThat(tokens(ZOOKEEPER, END)).contains("coordination:shop");
    }

    /** Only the controllers have it at first. */
    @Test
    void theIdStays() {
        KafkaCluster started = in(Phase.DUAL_WRITE);

        assertThat(tokens(started, started.clusterId("AAAAAAAAAAAAAAAAAAAAAA"))).containsExactly("cluster-id:shop");
    }

    @Test
    void theWayBackEndsWithTheLastPhase() {
        assertThat(tokens(in(Phase.KRAFT_BROKERS), in(Phase.DUAL_WRITE))).isEmpty();
        assertThat(changes(in(Phase.DUAL_WRITE), ZOOKEEPER).refusals()).isEmpty();
        assertThat(changes(in(Phase.DUAL_WRITE), ZOOKEEPER).remedies())
                .anyMatch(step ->
                        step.contains("zookeeper-shell.sh shop-zookeeper-0") && step.endsWith(" delete /migration"));
        assertThat(tokens(in(Phase.KRAFT), in(Phase.KRAFT_BROKERS))).containsExactly("coordination:shop");
    }
}
