package io.github.kafkak8s.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.layout.RenderedFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A folder says in which format it is written, so that no older generator replaces what it does not understand. */
class FolderFormatTest extends OutputFolderCase {
    private static final int NEWER = RenderedFormat.CURRENT + 1;
    private static final SortedMap<String, String> CHANGED = new TreeMap<>(Map.of("a.yaml", "new\n"));

    @Test
    void aFolderOfANewerFormatIsReplacedOnlyOnRequest() throws IOException {
        write(Map.of("a.yaml", "a\n"));
        format(RenderedFormat.line(), "# Format " + NEWER + ".\n");

        assertThatThrownBy(() -> output.write(CLUSTER, CHANGED, false))
                .isInstanceOf(OutputException.class)
                .hasMessage(folder
                        + " has format " + NEWER + ", but this version of kafka-k8s supports only formats up to "
                        + RenderedFormat.CURRENT + ". Use the version that wrote"
                        + " the folder, or a newer one. To downgrade to this"
                        + " version, run generate with -Dkafka-k8s.overwrite.");
        assertThat(folder.resolve("a.yaml")).hasContent("a\n");

        output.write(CLUSTER, CHANGED, true);
        assertThat(folder.resolve("inventory.sha256")).content().contains("\n" + RenderedFormat.line());
    }

    @Test
    void thePageSaysHowToUpdateToThisFormat() {
        assertThat(Samples.root().resolve("docs/updating.md"))
                .content()
                .contains(
                        "\n| " + RenderedFormat.CURRENT + " | ",
                        "`" + RenderedFormat.line().strip() + "`");
    }

    /** Formats 0 and 1 did not say their number. */
    @Test
    void aFolderWithoutANumberIsReplaced() throws IOException {
        write(Map.of("a.yaml", "a\n"));
        format(RenderedFormat.line(), "");

        assertThat(output.reserved()).isEmpty();
        assertThat(output.write(CLUSTER, CHANGED, false)).isEqualTo(OutputFolder.Outcome.WRITTEN);
    }

    private void format(String old, String now) throws IOException {
        Path inventory = folder.resolve("inventory.sha256");
        String text = Files.readString(inventory);
        assertThat(text).contains(old);
        Files.writeString(inventory, text.replace(old, now));
    }
}
