package io.github.kafkak8s.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people edit afterwards is written once, and as a whole. */
class TextFilesTest {
    @TempDir
    Path folder;

    @Test
    void nothingIsWrittenWhereOneFileExists() throws IOException {
        Files.writeString(folder.resolve("b.txt"), "mine");

        assertThatThrownBy(() ->
                        TextFiles.write(folder, new TreeMap<>(Map.of("a/a.txt", "1", "b.txt", "2", "c.txt", "3"))))
                .isInstanceOf(OutputException.class)
                .hasMessageEndingWith("exist already. Delete or move them first: b.txt");

        assertThat(folder.resolve("b.txt")).hasContent("mine");
        assertThat(folder.resolve("a/a.txt")).doesNotExist();
        assertThat(folder.resolve("c.txt")).doesNotExist();
    }

    @Test
    void aMissingFileIsNamed() {
        assertThatThrownBy(() -> TextFiles.read(folder.resolve("running.yaml")))
                .hasMessage("the file " + folder.resolve("running.yaml") + " does not exist.");
    }
}
