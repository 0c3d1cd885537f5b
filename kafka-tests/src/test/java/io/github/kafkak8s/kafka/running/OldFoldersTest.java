package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.changes.catalogue.Catalogue;
import io.github.kafkak8s.changes.catalogue.Change;
import io.github.kafkak8s.changes.catalogue.Fate;
import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kafka reacts to each change in the catalogue as the catalogue predicts. Trying all changes takes minutes. {@code mvn verify
 * -Pthorough} tries all changes of a single broker without dedicated controllers. With that profile, {@code
 * -Dchanges=.*} selects other changes by a pattern of their names. {@code ChangeSafetyTest} judges more changes in each build, without
 * Kafka.
 */
class OldFoldersTest {
    private static final KafkaVersion VERSION = KafkaVersion.of(KafkaJars.version());

    private static final int MORE_TRIES = 4;

    @TempDir
    private static Path folder;

    private static Restart restart;

    @BeforeAll
    static void prepare() {
        restart = new Restart(folder);
    }

    /** The changes to try. They use the version on the class path, unless the version itself changes. */
    static List<Change> changes() {
        List<Change> changes = new ArrayList<>();
        for (Change change : Catalogue.all()) {
            boolean same = change.before().version().equals(change.after().version());
            boolean possible = same
                    ? VERSION.supportsZooKeeper() || !(change.before().coordination() instanceof ZooKeeper)
                    : change.after().version().line().equals(VERSION.line());
            if (possible && isAskedFor(change)) {
                KafkaCluster before = same ? change.before().version(VERSION) : change.before();
                changes.add(new Change(
                        change.name(),
                        light(before, change.after()),
                        light(change.after().version(VERSION), before),
                        change.refused(),
                        change.fate(),
                        change.advice()));
            }
        }
        // The changes are sorted by outcome, because Kafka takes long to report a failed start.
        changes.sort(Comparator.comparing(Change::fate));
        return changes;
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @Tag("thorough")
    @MethodSource("changes")
    void kafkaStartsOnTheOldFolders(Change change) throws Exception {
        List<String> said = new ArrayList<>();
        Fate fate = restart.fate(change, said);
        // Chance decides which of two majorities wins. Records that can be lost are lost within a few tries.
        for (int more = 0; more < MORE_TRIES && fate == Fate.KEPT && change.fate() == Fate.LOST; more++) {
            fate = restart.fate(change, said);
        }

        assertThat(fate).as("%s: %s", change, said).isEqualTo(change.fate());
    }

    /** With {@code -Dchanges.refresh}, archives the folders of this version for the tests of other versions. */
    @Test
    void thereAreFoldersOfEachVersionThatChanges() throws Exception {
        if (System.getProperty("changes.refresh") != null) {
            ForeignFolders.write(VERSION.toString(), restart.left(Catalogue.SMALL.version(VERSION)));
        }

        assertThat(Catalogue.all())
                .map(change -> ForeignFolders.archive(change.before().version().toString()))
                .allSatisfy(archive -> assertThat(archive).exists());
    }

    private static boolean isAskedFor(Change change) {
        String names = System.getProperty("changes");
        return names == null
                ? Layout.of(change.before()).brokerCount() == 1
                        && Layout.of(change.after()).podSets().size() == 1
                : change.name().matches(names);
    }

    /** Reduces dedicated controllers to one if the change does not affect them. */
    private static KafkaCluster light(KafkaCluster cluster, KafkaCluster other) {
        return cluster.coordination() instanceof KRaft.Dedicated
                        && cluster.coordination().equals(other.coordination())
                ? cluster.coordination(KRaft.dedicated(1))
                : cluster;
    }
}
