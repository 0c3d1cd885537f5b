package io.github.kafkak8s.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every folder in {@code samples/} generates with Maven, which also checks the descriptions of a sample against each other. */
class SamplesIT {
    @TempDir
    Path folder;

    static List<String> samples() throws IOException {
        try (Stream<Path> entries = Files.list(MavenRun.root().resolve("samples"))) {
            return entries.filter(Files::isDirectory)
                    .map(sample -> sample.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    void generatesManifests(String sample) throws IOException {
        MavenRun run = MavenRun.withoutCharts(SampleProject.copy(sample, folder), "kafka-k8s:generate");

        assertGenerated(run, "kustomization.yaml");
    }

    @ParameterizedTest
    @MethodSource("samples")
    @Tag("thorough")
    void generatesCharts(String sample) throws IOException {
        MavenRun run = MavenRun.of(SampleProject.copy(sample, folder), "kafka-k8s:generate");

        assertGenerated(run, "Chart.yaml");
    }

    private void assertGenerated(MavenRun run, String file) {
        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(folder).isDirectoryRecursivelyContaining(path -> path.endsWith(file));
    }
}
