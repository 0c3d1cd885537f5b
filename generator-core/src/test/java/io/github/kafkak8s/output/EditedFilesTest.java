package io.github.kafkak8s.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.output.OutputFolder.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What somebody wrote or edited by hand is never lost. */
class EditedFilesTest extends OutputFolderCase {
    @Test
    void aFileOfOthersInThePlaceOfAGeneratedFolderIsKept() throws IOException {
        write(Map.of("a.yaml", "a\n"));
        Files.writeString(folder.resolve("templates"), "mine\n");

        assertThatThrownBy(() -> write(Map.of("a.yaml", "new\n", "templates/b.yaml", "b\n")))
                .isInstanceOf(OutputException.class)
                .hasMessage(
                        "cannot write " + folder + ": " + folder.resolve("templates") + " is a file and not a folder.");
        assertThat(folder.resolve("templates")).hasContent("mine\n");
        assertThat(folder.resolve("a.yaml")).hasContent("a\n");
    }

    /** Else, each later goal would fail to finish the update. */
    @Test
    void aFileOfOthersInThePlaceOfAnObsoleteFolderIsKept() throws IOException {
        write(Map.of("a.yaml", "a\n", "templates/b.yaml", "b\n"));
        Files.delete(folder.resolve("templates/b.yaml"));
        Files.delete(folder.resolve("templates"));
        Files.writeString(folder.resolve("templates"), "mine\n");

        assertThat(write(Map.of("a.yaml", "new\n"))).isEqualTo(Outcome.WRITTEN);
        assertThat(folder.resolve("templates")).hasContent("mine\n");
        assertThat(folder.resolve("a.yaml")).hasContent("new\n");
    }

    /** As the shell of Windows writes it. */
    @Test
    void anInventoryInAnotherEncodingCanBeOverwritten() throws IOException {
        write(Map.of("a.yaml", "a\n"));
        Path inventory = folder.resolve(Inventory.FILE);
        Files.write(inventory, ("\ufeff" + Files.readString(inventory)).getBytes(StandardCharsets.UTF_16LE));
        SortedMap<String, String> files = new TreeMap<>(Map.of("a.yaml", "new\n"));

        assertThatThrownBy(() -> write(files)).hasMessageEndingWith("Restore the file from Git.");
        assertThat(output.write(CLUSTER, files, true)).isEqualTo(Outcome.WRITTEN);
        assertThat(write(files)).isEqualTo(Outcome.UNCHANGED);
    }

    /** As {@code find . -type f -exec sha256sum} writes them. */
    @Test
    void namesWithADotInFrontAreTheSameFiles() throws IOException {
        Map<String, String> files = Map.of("a.yaml", "a\n", "templates/b.yaml", "b\n");
        write(files);
        Path inventory = folder.resolve(Inventory.FILE);
        Files.writeString(inventory, Files.readString(inventory).replaceAll("(?m)^([0-9a-f]{64}  )", "$1./"));

        write(files);

        assertThat(folder.resolve("a.yaml")).hasContent("a\n");
        assertThat(folder.resolve("templates/b.yaml")).hasContent("b\n");
    }

    @Test
    void aFileEditedByHandIsNamedAndKept() throws IOException {
        write(Map.of("a.yaml", "a\n", "b.yaml", "b\n"));
        Files.writeString(folder.resolve("a.yaml"), "edited\n");

        assertThatThrownBy(() -> write(Map.of("a.yaml", "new\n", "b.yaml", "new\n")))
                .isInstanceOf(OutputException.class)
                .hasMessage("in " + folder + ", a.yaml was edited by hand or not generated. Move the change into the"
                        + " description and restore the file, or overwrite with -Dkafka-k8s.overwrite.");
        assertThat(folder.resolve("a.yaml")).hasContent("edited\n");
        assertThat(folder.resolve("b.yaml")).hasContent("b\n");

        output.write(CLUSTER, new TreeMap<>(Map.of("a.yaml", "new\n")), true);
        assertThat(folder.resolve("a.yaml")).hasContent("new\n");
    }

    @Test
    void anEditedFileThatIsObsoleteIsKeptToo() throws IOException {
        write(Map.of("a.yaml", "a\n", "b.yaml", "b\n"));
        Files.writeString(folder.resolve("b.yaml"), "edited\n");

        assertThatThrownBy(() -> write(Map.of("a.yaml", "a\n"))).hasMessageContaining(", b.yaml was edited");
    }

    @Test
    void aFileThatWasThereBeforeIsInTheWay() throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("a.yaml"), "somebody's\n");

        assertThatThrownBy(() -> write(Map.of("a.yaml", "a\n")))
                .hasMessageContaining(
                        ", inventory.sha256 is missing, so generate cannot tell whether it wrote a.yaml.");
        assertThat(names(folder)).containsExactly("a.yaml");
    }

    @Test
    void windowsLineEndsAreNoEdit() throws IOException {
        write(Map.of("a.yaml", "a\nb\n"));
        Files.writeString(folder.resolve("a.yaml"), "a\r\nb\r\n");

        assertThat(output.diff(CLUSTER, new TreeMap<>(Map.of("a.yaml", "a\nb\n"))))
                .isEmpty();
        assertThat(write(Map.of("a.yaml", "a\nb\n"))).isEqualTo(Outcome.UNCHANGED);
    }

    @Test
    void aFileInThePlaceOfTheFolderIsOneLine() throws IOException {
        Files.createDirectories(folder.getParent());
        Files.writeString(folder, "a file\n");

        assertThatThrownBy(() -> write(Map.of("a.yaml", "a\n")))
                .isInstanceOf(OutputException.class)
                .hasMessage("cannot write " + folder + ": " + folder + " is a file and not a folder.");
        assertThat(folder).hasContent("a file\n");
    }

    @Test
    void aFileInThePlaceOfAParentIsOneLine() throws IOException {
        Files.writeString(folder.getParent(), "a file\n");

        assertThatThrownBy(() -> write(Map.of("a.yaml", "a\n")))
                .isInstanceOf(OutputException.class)
                .hasMessageStartingWith("cannot write " + folder + ": ")
                .message()
                .doesNotContain("\n");
        assertThat(names(parent)).containsExactly("deploy");
    }
}
