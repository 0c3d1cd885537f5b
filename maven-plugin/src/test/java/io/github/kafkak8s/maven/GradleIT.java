package io.github.kafkak8s.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.kafkak8s.golden.InstalledProgram;
import io.github.kafkak8s.output.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Gradle runs the files of docs/gradle.md. */
@Tag("thorough")
class GradleIT {
    @TempDir
    Path folder;

    private Path gradle;
    private Path project;

    @BeforeEach
    void createProject() throws IOException {
        Optional<Path> installed = InstalledProgram.onPath("gradle");
        assumeTrue(installed.isPresent(), "gradle is not on the PATH. See https://gradle.org/install");
        gradle = installed.orElseThrow();
        project = folder.resolve("gradle");
        TextFiles.write(project, ReadmeIT.shown("README.md", "docs/gradle.md"));
    }

    @Test
    void itWritesTheBytesOfMavenAndRefusesTheSame() throws IOException, InterruptedException {
        Path maven = folder.resolve("maven");
        ReadmeIT.createProject(maven);
        assertThat(MavenRun.of(maven, "kafka-k8s:generate").exitCode()).isZero();

        assertThat(run(0, "generateKafka", "check"))
                .contains("Apply    kubectl apply", "chart is up to date.")
                .doesNotContain("SLF4J");
        assertThat(SampleProject.read(project.resolve("deploy")))
                .containsKeys("my-kafka/chart/Chart.yaml", "my-kafka/manifests/options.txt")
                .isEqualTo(SampleProject.read(maven.resolve("deploy")));
        assertThat(Files.readAllLines(project.resolve("src/main/java/com/example/Render.java")))
                .hasSizeLessThanOrEqualTo(10);

        Path description = project.resolve("src/main/java/com/example/MyKafka.java");
        Files.writeString(description, Files.readString(description).replace("Brokers.of(3)", "Brokers.of(5)"));
        String accept = "-Dkafka-k8s.acceptedChanges=voters:my-kafka-broker:5";
        assertThat(run(1, "generateKafka")).contains("gradle generateKafka " + accept);
        assertThat(run(0, "planKafka", accept)).contains("brokers.count  3 -> 5", "Accepted: ");
    }

    private String run(int exitCode, String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(gradle.toString(), "--no-daemon", "-Dmaven.repo.local=" + MavenRun.REPOSITORY));
        command.addAll(List.of(arguments));
        Process build = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(build.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
