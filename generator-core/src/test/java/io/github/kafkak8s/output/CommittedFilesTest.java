package io.github.kafkak8s.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.output.OutputFolder.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What was generated before is read as it is now, whatever a merge or a crash left of it. */
class CommittedFilesTest extends OutputFolderCase {
    @Test
    void committedIsWhatWasGeneratedAsItIsNow() throws IOException {
        assertThat(output.committed()).isEmpty();
        write(Map.of("a.yaml", "a\n", "b.yaml", "b\n", "templates/c.yaml", "c\n"));
        Files.writeString(folder.resolve("a.yaml"), "edited\r\n");
        Files.delete(folder.resolve("b.yaml"));
        Files.writeString(folder.resolve("mine.yaml"), "mine\n");

        assertThat(output.committed()).isEqualTo(Map.of("a.yaml", "edited\n", "b.yaml", "", "templates/c.yaml", "c\n"));
    }

    @Test
    void aMergeConflictInTheInventoryHidesNoFile() throws IOException {
        write(Map.of("a.yaml", "a\n", "b.yaml", "b\n"));
        Path inventory = folder.resolve("inventory.sha256");
        Files.writeString(inventory, "<<<<<<< HEAD\n" + Files.readString(inventory) + "=======\n>>>>>>> other\n");

        assertThat(output.committed()).containsOnlyKeys("a.yaml", "b.yaml");
    }

    /** With {@code merge=union}, git keeps the lines of both sides. */
    @Test
    void whatOneSideOfAMergeRemovedIsRemoved() throws IOException {
        write(Map.of("a.yaml", "a\n", "b.yaml", "b\n"));
        Path inventory = folder.resolve("inventory.sha256");
        String both = Files.readString(inventory);
        write(Map.of("a.yaml", "new\n"));
        Files.writeString(inventory, both + Files.readString(inventory));

        assertThat(output.committed()).containsOnlyKeys("a.yaml");
    }

    @Test
    void aKilledBuildHidesNoFile() throws IOException {
        write(Map.of("a.yaml", "a\n", "b.yaml", "b\n"));
        killUpdate("c.yaml");

        assertThat(OutputFolder.clustersIn(parent)).containsExactly("deploy");
        assertThat(output.committed()).isEqualTo(Map.of("c.yaml", "new\n"));
        assertThat(names(folder.getParent()))
                .containsExactly("manifests", "manifests/c.yaml", "manifests/inventory.sha256");
    }

    @Test
    void whatIsRestoredFromGitAfterAKilledBuildStays() throws IOException {
        write(Map.of("a.yaml", "a\n"));
        Path inventory = folder.resolve("inventory.sha256");
        String old = Files.readString(inventory);
        killUpdate("c.yaml");
        Files.writeString(inventory, old);

        assertThat(output.committed()).isEqualTo(Map.of("a.yaml", "a\n"));
    }

    /** The killed build had only written what changed. */
    @Test
    void aFolderThatIsDeletedAfterAKilledBuildStaysDeleted() throws IOException {
        write(Map.of("a.yaml", "a\n", "b.yaml", "b\n"));
        killUpdate("c.yaml");
        StagingFolder staging = StagingFolder.of(folder);
        Files.delete(staging.fresh().resolve("c.yaml"));
        FileTree.delete(folder);

        assertThat(output.committed()).isEmpty();
        assertThat(folder).doesNotExist();
        assertThat(write(Map.of("a.yaml", "a\n"))).isEqualTo(Outcome.WRITTEN);
    }

    /** Kills a build that wants to have only this file in the folder, before it is there. */
    private void killUpdate(String name) throws IOException {
        OutputFolder other = new OutputFolder(parent.resolve("other"));
        other.write(CLUSTER, new TreeMap<>(Map.of(name, "new\n")), false);
        StagingFolder staging = StagingFolder.of(folder);
        staging.create();
        Files.move(parent.resolve("other"), staging.fresh());
        Files.createDirectory(staging.old());
        Files.move(folder.resolve("inventory.sha256"), staging.old().resolve("inventory.sha256"));
    }

    @Test
    void aLostInventoryHidesNoManifest() throws IOException {
        String brokers = "60-statefulset-orders-broker.yaml";
        write(Map.of(brokers, "a\n", "kustomization.yaml", "resources:\n- " + brokers + "\n"));
        Files.delete(folder.resolve("inventory.sha256"));
        Files.writeString(folder.resolve("mine.yaml"), "mine\n");

        assertThat(output.committed()).containsExactly(Map.entry(brokers, "a\n"));

        Files.delete(folder.resolve("kustomization.yaml"));
        assertThat(output.committed()).containsExactly(Map.entry(brokers, "a\n"));
    }

    /** Which is what two branches leave that both rendered. */
    @Test
    void afterAMergeAllIsRenderedAgain() throws IOException {
        write(Map.of("a.yaml", "ours\n", "b.yaml", "b\n"));
        Path inventory = folder.resolve("inventory.sha256");
        String ours = Files.readString(inventory);
        write(Map.of("a.yaml", "theirs\n", "b.yaml", "b\n"));
        Files.writeString(
                inventory, "<<<<<<< HEAD\n" + ours + "=======\n" + Files.readString(inventory) + ">>>>>>> other\n");
        Files.writeString(folder.resolve("a.yaml"), "ours and theirs\n");
        Files.writeString(folder.resolve("b.yaml"), "edited\n");

        assertThatThrownBy(() -> write(Map.of("a.yaml", "new\n", "b.yaml", "b\n")))
                .hasMessageContaining(", b.yaml was edited by hand");
        Files.writeString(folder.resolve("b.yaml"), "b\n");
        assertThat(write(Map.of("a.yaml", "new\n", "b.yaml", "b\n"))).isEqualTo(Outcome.MERGED);
        assertThat(inventory).content().doesNotContain("<<<<");
    }

    @Test
    void aDamagedInventoryCanBeOverwritten() throws IOException {
        write(Map.of("a.yaml", "a\n"));
        Files.writeString(folder.resolve("inventory.sha256"), "<<<<<<< HEAD\n");

        output.write(CLUSTER, new TreeMap<>(Map.of("a.yaml", "new\n")), true);

        assertThat(output.diff(CLUSTER, new TreeMap<>(Map.of("a.yaml", "new\n"))))
                .isEmpty();
    }

    @Test
    void aDamagedInventoryIsNamed() throws IOException {
        write(Map.of("a.yaml", "a\n"));
        Files.writeString(folder.resolve("inventory.sha256"), "# x\nx\n");

        assertThatThrownBy(() -> write(Map.of("a.yaml", "new\n")))
                .isInstanceOf(OutputException.class)
                .hasMessage(
                        "in " + folder
                                + ", inventory.sha256, line 2: \"x\" is not a hash followed by a file name. Restore the file from Git.");
    }
}
