package io.github.kafkak8s.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The project of README.md, whose POM is in docs/maven-plugin.md. The archetype creates the same files. */
class ReadmeIT {
    /** The name of a file, a colon, and its text. */
    private static final Pattern FILE = Pattern.compile("`([\\w./]+)`:\n\n```\\w+\n(.+?)```", Pattern.DOTALL);

    @TempDir
    Path folder;

    private static Map<String, String> shown() throws IOException {
        String pages = Files.readString(MavenRun.root().resolve("README.md"))
                + Files.readString(MavenRun.root().resolve("docs/maven-plugin.md"));
        return FILE.matcher(pages).results().collect(Collectors.toMap(file -> file.group(1), file -> file.group(2)));
    }

    private void createProject() throws IOException {
        for (Map.Entry<String, String> file : shown().entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
    }

    @Test
    void theStepsBeforeProductionAreNotRefused() throws IOException, InterruptedException {
        createProject();
        assertThat(MavenRun.withoutCharts(folder, "kafka-k8s:generate").exitCode())
                .isZero();
        String readme = Files.readString(MavenRun.root().resolve("README.md"));
        String steps = readme.substring(readme.indexOf("## Before production"));
        String removal =
                steps.lines().filter(line -> line.startsWith("rm ")).findFirst().orElseThrow();
        String controllers = ".coordination(KRaft.dedicated(3))";
        assertThat(steps).contains("Remove `.small()`", "add `" + controllers + "`");

        Process shell = new ProcessBuilder("bash", "-c", removal)
                .directory(folder.toFile())
                .start();
        assertThat(shell.waitFor()).isZero();
        Path description = folder.resolve("src/main/java/com/example/MyKafka.java");
        Files.writeString(description, Files.readString(description).replace(".small()", controllers));
        MavenRun generate = MavenRun.withoutCharts(folder, "kafka-k8s:generate");

        assertThat(generate.exitCode()).as(generate.output()).isZero();
        assertThat(folder.resolve("deploy/my-kafka/manifests/60-statefulset-my-kafka-controller.yaml"))
                .exists();
    }

    @Test
    void itRenders() throws IOException {
        createProject();

        MavenRun generate = MavenRun.withoutCharts(folder, "kafka-k8s:generate");
        assertThat(generate.exitCode()).as(generate.output()).isZero();
        assertThat(folder.resolve("deploy/my-kafka/manifests/kustomization.yaml"))
                .exists();
        // An image of one's own would end the first try.
        assertThat(folder.resolve("deploy/my-kafka/manifests/images.txt"))
                .content()
                .matches("docker\\.io/apache/kafka:\\S+\n");

        MavenRun verify = MavenRun.withoutCharts(folder, "verify");
        assertThat(verify.exitCode()).as(verify.output()).isZero();
        assertThat(verify.output()).contains("manifests is up to date.");
    }

    @Test
    @Tag("thorough")
    void theArchetypeMakesIt() throws IOException {
        MavenRun archetype = MavenRun.of(
                folder,
                "org.apache.maven.plugins:maven-archetype-plugin:3.4.1:generate",
                "-DarchetypeCatalog=internal",
                "-DarchetypeGroupId=io.github.kafkak8s",
                "-DarchetypeArtifactId=kafka-k8s-archetype",
                "-DarchetypeVersion=" + System.getProperty("projectVersion"));

        assertThat(archetype.exitCode()).as(archetype.output()).isZero();
        assertThat(SampleProject.read(folder.resolve("my-kafka")))
                .containsExactlyInAnyOrderEntriesOf(shown())
                .containsOnlyKeys("src/main/java/com/example/MyKafka.java", "pom.xml");
    }
}
