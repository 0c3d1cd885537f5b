package io.github.kafkak8s.goals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that people pass to {@code plan} instead of the output of {@code helm get manifest}. */
class RunningManifestsTest {
    @TempDir
    Path folder;

    /** An umbrella chart can render a List next to Kafka's objects. */
    @Test
    void aListAmongObjectsIsAccepted() throws Exception {
        Files.writeString(folder.resolve("release.yaml"), "kind: StatefulSet\n---\n{kind: List, items: []}\n");

        assertThat(new RunningManifests(folder, "release.yaml").ofOneCluster()).isPresent();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''|is empty",
                "{kind: List, items: [{kind: StatefulSet}]}|contains a list",
                "[{kind: StatefulSet}]|contains a list",
                "password: hidden: here|line 1, column 17"
            })
    void theCauseIsNamed(String text, String cause) throws IOException {
        Files.writeString(folder.resolve("release.yaml"), text);

        assertThatThrownBy(() -> new RunningManifests(folder, "release.yaml").ofOneCluster())
                .hasMessageContaining(cause)
                .hasMessageNotContaining("hidden")
                .hasMessageEndingWith("Use the output of helm get manifest RELEASE -n NAMESPACE.");
    }
}
