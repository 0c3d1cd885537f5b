package io.github.kafkak8s.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The project of README.md, whose POM is in docs/reference/maven-goals.md. The goal init and the archetype create the same files. */
class ReadmeIT {
    /** The name of a file, a colon, and its text. */
    private static final Pattern FILE = Pattern.compile("`([\\w./]+)`:\n\n```\\w+\n(.+?)```", Pattern.DOTALL);

    @TempDir
    Path folder;

    /** The files that pages show, text by path. */
    static Map<String, String> shown(String... pages) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String page : pages) {
            text.append(Files.readString(MavenRun.root().resolve(page)));
        }
        return FILE.matcher(text).results().collect(Collectors.toMap(file -> file.group(1), file -> file.group(2)));
    }

    /** Runs the command of README.md that creates a project. */
    static void createProject(Path folder) throws IOException {
        String goal = "io.github.kafkak8s:kafka-k8s-maven-plugin:" + System.getProperty("projectVersion") + ":init";
        assertThat(MavenRun.root().resolve("README.md")).content().contains("mvn -ntp " + goal + "\n");
        MavenRun init = MavenRun.of(Files.createDirectories(folder), goal);
        assertThat(init.exitCode()).as(init.output()).isZero();
        assertThat(init.output()).doesNotContain("[WARNING]");
    }

    @Test
    void theNewProjectIsWhatThePagesShow() throws IOException {
        createProject(folder);

        assertThat(SampleProject.read(folder))
                .containsAllEntriesOf(shown("README.md", "docs/reference/maven-goals.md"))
                .containsOnlyKeys(
                        ".gitattributes",
                        ".gitignore",
                        ".mvn/jvm.config",
                        "pom.xml",
                        "src/main/java/com/example/MyKafka.java");
        assertThat(MavenRun.root().resolve("docs/repository.md"))
                .content()
                .contains(Files.readString(folder.resolve(".gitattributes")));
    }

    @Test
    void thePlanAndTheRefusalAreReal() throws IOException {
        String source = generateFirstCluster();
        List<String> shown = blocks("README.md", "## See what a change does", "text");
        assertThat(shown).hasSize(2);

        Files.writeString(description(), source.replace("ofDays(7)", "ofDays(3)"));
        assertThat(MavenRun.withoutCharts(folder, "kafka-k8s:plan").output()).containsIgnoringWhitespaces(shown.get(0));

        Files.writeString(description(), source.replace("named(\"my-kafka\")", "named(\"shop\")"));
        MavenRun generate = MavenRun.withoutCharts(folder, "kafka-k8s:generate");
        assertThat(generate.exitCode()).isNotZero();
        assertThat(generate.output()).containsIgnoringWhitespaces(shown.get(1));
        assertThat(folder.resolve("deploy/shop")).doesNotExist();
    }

    @Test
    void theWayToProductionIsNotRefused() throws IOException, InterruptedException {
        generateFirstCluster();
        String[] java =
                blocks("docs/production.md", "## Install", "java").get(0).split("\n\n", -1);
        String removal = blocks("docs/production.md", "## Install", "sh")
                .get(0)
                .lines()
                .filter(line -> line.startsWith("rm "))
                .findFirst()
                .orElseThrow();

        Process shell = new ProcessBuilder("bash", "-c", removal)
                .directory(folder.toFile())
                .start();
        assertThat(shell.waitFor()).isZero();
        Files.writeString(description(), """
                package com.example;
                %s
                public final class MyKafka implements KafkaClusterDefinition {
                    public KafkaCluster define() { return %s; }
                }
                """.formatted(java[0], java[1]));
        MavenRun generate = MavenRun.withoutCharts(folder, "kafka-k8s:generate");

        assertThat(generate.exitCode()).as(generate.output()).isZero();
        assertThat(generate.output()).doesNotContain("[WARNING]");
        assertThat(folder.resolve("deploy/my-kafka/manifests/60-statefulset-my-kafka-controller.yaml"))
                .content()
                .contains("requiredDuringSchedulingIgnoredDuringExecution");
    }

    /** Returns the source of the description. */
    private String generateFirstCluster() throws IOException {
        createProject(folder);
        assertThat(MavenRun.withoutCharts(folder, "kafka-k8s:generate").exitCode())
                .isZero();
        return Files.readString(description());
    }

    private Path description() {
        return folder.resolve("src/main/java/com/example/MyKafka.java");
    }

    /** The code blocks of one language, from a heading to the end of its page. */
    private static List<String> blocks(String page, String heading, String language) throws IOException {
        String text = Files.readString(MavenRun.root().resolve(page));
        return Pattern.compile("```" + language + "\n(.+?)```", Pattern.DOTALL)
                .matcher(text.substring(text.indexOf(heading)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    @Test
    void itRenders() throws IOException {
        createProject(folder);

        MavenRun generate = MavenRun.withoutCharts(folder, "kafka-k8s:generate");
        assertThat(generate.exitCode()).as(generate.output()).isZero();
        assertThat(generate.output())
                .doesNotContain("[WARNING]")
                .contains("Apply    kubectl apply --server-side -k deploy/my-kafka/manifests");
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
        createProject(folder.resolve("by-init"));
        assertThat(SampleProject.read(folder.resolve("my-kafka")))
                .isEqualTo(SampleProject.read(folder.resolve("by-init")));
    }
}
