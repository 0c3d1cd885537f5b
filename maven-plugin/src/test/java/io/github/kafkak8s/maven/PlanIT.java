package io.github.kafkak8s.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.kafkak8s.golden.InstalledProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a pipeline learns from a change before somebody applies it. */
class PlanIT {
    private static final String DEPLOY = "-Dkafka-k8s.outputDirectory=deploy";

    @TempDir
    Path folder;

    private Path project;

    private static final String AUDIT = """
            package com.example.kafka;

            import io.github.kafkak8s.model.KafkaCluster;
            import io.github.kafkak8s.model.KafkaClusterDefinition;

            public final class AuditKafka implements KafkaClusterDefinition {
                @Override
                public KafkaCluster define() {
                    return KafkaCluster.named("audit").namespace("audit");
                }
            }
            """;

    /** The pull request changes a setting of one cluster, removes another one, and adds a third. All is rendered already. */
    @BeforeEach
    void commit() throws IOException, InterruptedException {
        project = SampleProject.copy("kraft-production", folder);
        assertThat(MavenRun.withoutCharts(project, "kafka-k8s:generate", DEPLOY).exitCode())
                .isZero();
        Path old = Files.createDirectories(project.resolve("deploy/old/manifests"));
        for (File file : project.resolve("deploy/payments/manifests").toFile().listFiles(File::isFile)) {
            Files.writeString(
                    old.resolve(file.getName().replace("payments", "old")),
                    Files.readString(file.toPath()).replace("payments", "old"));
        }
        git("init", "--quiet", "--initial-branch=main");
        git("add", "deploy");
        git("-c", "user.name=a", "-c", "user.email=a@example.com", "commit", "--quiet", "-m", "a");
        git("rm", "-r", "--quiet", "deploy/old");
        Files.writeString(project.resolve("src/main/java/com/example/kafka/AuditKafka.java"), AUDIT);
        Path source = project.resolve("src/main/java/com/example/kafka/PaymentsKafka.java");
        Files.writeString(source, Files.readString(source).replace("Etc/UTC", "Europe/Berlin"));
        assertThat(MavenRun.withoutCharts(project, "kafka-k8s:generate", DEPLOY).exitCode())
                .isZero();
    }

    private void git(String... arguments) throws IOException, InterruptedException {
        assumeTrue(InstalledProgram.onPath("git").isPresent(), "git is not on the PATH");
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        assertThat(new ProcessBuilder(command)
                        .directory(project.toFile())
                        .inheritIO()
                        .start()
                        .waitFor())
                .isZero();
    }

    private MavenRun plan(String... more) {
        List<String> arguments = new ArrayList<>(List.of("kafka-k8s:plan", DEPLOY));
        arguments.addAll(List.of(more));
        return MavenRun.of(project, arguments.toArray(String[]::new));
    }

    @Test
    void aPullRequestIsComparedWithItsTarget() throws IOException {
        MavenRun same = plan("-Dkafka-k8s.failOn=none", "-Dkafka-k8s.planfiles=plan.md");
        assertThat(same.output())
                .contains("kafka-k8s.planfiles is not a parameter, so it has no effect. Did you mean \"planFiles\"?");
        assertThat(same.exitCode()).isZero();
        assertThat(same.output()).contains("payments (PaymentsKafka): nothing changes.");

        MavenRun changed = plan(
                "-Dkafka-k8s.before=main",
                "-Dkafka-k8s.planFiles=plan.md,target/plan.json",
                "-Dkafka-k8s.failOn=rolling-restart");

        assertThat(changed.exitCode()).isNotZero();
        assertThat(changed.output())
                .contains("payments (PaymentsKafka): rolling-restart, 3 pods restart")
                .contains("kubectl apply --server-side -k deploy/payments/manifests")
                .contains("payments (PaymentsKafka): rolling-restart, old: one-way. The build fails because of");
        assertThat(project.resolve("plan.md"))
                .content()
                .contains(
                        "| rolling-restart | payments-broker: its 3 pods restart",
                        "Etc/UTC -> Europe/Berlin",
                        "### Summary")
                .contains(
                        "### audit (AuditKafka)", "No earlier manifests were found, so this plan is for a new cluster.")
                .contains("### old", "tools that prune delete the whole cluster");
        assertThat(project.resolve("target/plan.json")).content().contains("\"effect\": \"rolling-restart\"");
    }

    @Test
    void aFolderThatMovedIsNamed() throws IOException, InterruptedException {
        git("add", "deploy");
        git("mv", "deploy/payments", "deploy/former");
        git("-c", "user.name=a", "-c", "user.email=a@example.com", "commit", "--quiet", "-m", "b");
        git("mv", "deploy/former", "deploy/payments");

        assertThat(plan("-Dkafka-k8s.before=main").output())
                .contains("payments (PaymentsKafka): nothing changes.", "former: moved, another folder replaces");
    }

    @Test
    @Tag("thorough")
    void whatIsNowhereIsSaid() {
        assertThat(plan("-Dkafka-k8s.before=no-such-branch").output())
                .contains("kafka-k8s.before: \"no-such-branch\" is not a file, a folder, a description class");
        assertThat(plan("-Dkafka-k8s.failOn=restart").output())
                .contains("kafka-k8s.failOn: \"restart\" is not an effect. Use one of none, dynamic, rolling-restart");
    }

    @Test
    @Tag("thorough")
    void aFolderIsOfOneClusterOrOfSeveral() throws IOException {
        for (String folder : List.of("deploy", "deploy/payments", "deploy/payments/manifests")) {
            assertThat(plan("-Dkafka-k8s.before=" + folder).output()).as(folder).contains("nothing changes.");
        }
        Files.createDirectories(project.resolve("other/orders/manifests"));
        Files.writeString(project.resolve("other/orders/manifests/a.yaml"), "kind: List\n");

        MavenRun other = plan("-Dkafka-k8s.before=other");

        assertThat(other.exitCode()).isNotZero();
        assertThat(other.output())
                .contains("kafka-k8s.before: other contains nothing to compare with. None of its StatefulSets");
    }
}
