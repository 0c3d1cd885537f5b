package io.github.kafkak8s.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The goals in real builds of real projects. */
class GoalsIT {
    private static final String BROKERS = "60-statefulset-orders-broker.yaml";

    @TempDir
    Path folder;

    static List<Path> mavens() throws IOException {
        List<Path> homes = MavenRun.mavens();
        assertThat(homes).hasSize(3);
        return homes;
    }

    /** The other tests run in their own JVM, with the second Maven. */
    @Test
    void generateRunsBare() throws IOException {
        Path project = SampleProject.copy("kraft-production", folder);

        MavenRun run = MavenRun.of(mavens().get(0), project, "kafka-k8s:generate", "-Dkafka-k8s.chart=false");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.output()).contains("payments (PaymentsKafka): ", " files in ");
        Map<String, String> manifests = golden();
        manifests.keySet().removeIf(file -> file.startsWith("chart"));
        assertThat(rendered(project)).isEqualTo(manifests);
    }

    @ParameterizedTest
    @MethodSource("mavens")
    @Tag("thorough")
    void everyMavenRendersTheGolden(Path home) throws IOException {
        Path project = SampleProject.copy("kraft-production", folder);

        MavenRun run = MavenRun.of(home, project, "kafka-k8s:generate");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(rendered(project)).isEqualTo(golden());
    }

    private static Map<String, String> golden() throws IOException {
        return SampleProject.read(MavenRun.root().resolve("golden/kraft-production/payments"));
    }

    /** Goldens have no inventories. */
    private static Map<String, String> rendered(Path project) throws IOException {
        Map<String, String> files = SampleProject.read(project.resolve("target/kafka-k8s/payments"));
        assertThat(files.keySet().removeIf(file -> file.endsWith("inventory.sha256")))
                .isTrue();
        return files;
    }

    @Test
    void checkAndGenerateGuardWhatIsCommitted() throws IOException {
        Path project = SampleProject.copy("zookeeper-production", folder);
        String deploy = "-Dkafka-k8s.outputDirectory=deploy";
        Path brokers = project.resolve("deploy/orders/manifests").resolve(BROKERS);

        MavenRun missing = MavenRun.withoutCharts(project, "kafka-k8s:check", deploy);
        assertThat(missing.exitCode()).isNotZero();
        assertThat(missing.output())
                .contains("nothing has been generated in ", "mvn kafka-k8s:generate")
                .doesNotContain("+++ b/");

        assertThat(MavenRun.withoutCharts(project, "kafka-k8s:generate", deploy).exitCode())
                .isZero();
        MavenRun same = MavenRun.withoutCharts(project, "kafka-k8s:check", deploy);
        assertThat(same.exitCode()).as(same.output()).isZero();
        assertThat(same.output()).contains("manifests is up to date.");

        Files.writeString(brokers, Files.readString(brokers).replace("replicas: 5", "replicas: 4"));
        MavenRun drift = MavenRun.withoutCharts(project, "kafka-k8s:check", deploy);
        assertThat(drift.exitCode()).isNotZero();
        assertThat(drift.output())
                .contains("--- a/" + BROKERS, "+++ b/" + BROKERS, "-  replicas: 4\n+  replicas: 5\n")
                .contains(BROKERS + " was edited by hand")
                .doesNotContain("inventory.sha256", "Run mvn kafka-k8s:generate and commit");

        MavenRun plan = MavenRun.withoutCharts(project, "kafka-k8s:plan", deploy);
        assertThat(plan.output())
                .containsSubsequence(
                        "  1. generate refuses this: in ", BROKERS + " was edited by hand", "mvn kafka-k8s:generate");

        MavenRun refused = MavenRun.withoutCharts(project, "kafka-k8s:generate", deploy);
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output()).contains(BROKERS + " was edited by hand");
        assertThat(brokers).content().contains("replicas: 4");

        MavenRun overwritten = MavenRun.withoutCharts(project, "kafka-k8s:generate", deploy, "-Dkafka-k8s.overwrite");
        assertThat(overwritten.exitCode()).as(overwritten.output()).isZero();
        assertThat(brokers).content().contains("replicas: 5");
    }

    @Test
    void validateReportsEveryProblemOfEveryClusterAndWritesNothing() throws IOException {
        Path project = SampleProject.copy("dev", folder);
        Path sources = project.resolve("src/main/java/com/example/kafka");
        String source = Files.readString(sources.resolve("DevKafka.java"));
        Files.writeString(sources.resolve("DevKafka.java"), source.replace(".acceptDataLoss()", ""));
        Files.writeString(
                sources.resolve("EvenKafka.java"),
                source.replace("DevKafka", "EvenKafka")
                        .replace("named(\"dev\")", "named(\"even\")")
                        .replace("of(1)", "of(2)"));
        Files.writeString(
                sources.resolve("Throwing.java"),
                source.replace("DevKafka", "Throwing")
                        .replace("named(\"dev\")", "named(\"throwing\")")
                        .replace("Brokers.of(1)", "Brokers.of(1).config(c -> c.numPartitions(-4))"));

        MavenRun run = MavenRun.withoutCharts(project, "kafka-k8s:validate");

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.output()).contains("config.numPartitions: -4 is less than 1", """
                        dev (DevKafka): 1 problem
                        [ERROR]   brokers.storage: emptyDir with a replication factor of 1 loses all of a broker's records when its pod is deleted.""", """
                        even (EvenKafka): 1 problem
                        [ERROR]   brokers.count: 2 is even; a quorum of 2 survives no more failures than one of 1.""");
        assertThat(project.resolve("target/kafka-k8s")).doesNotExist();
    }

    @Test
    void twoClustersOfOneNameAreRefused() throws IOException {
        Path project = SampleProject.copy("dev", folder);
        Path sources = project.resolve("src/main/java/com/example/kafka");
        String source = Files.readString(sources.resolve("DevKafka.java"));
        Files.writeString(sources.resolve("Twin.java"), source.replace("DevKafka", "Twin"));

        MavenRun run = MavenRun.withoutCharts(project, "kafka-k8s:generate");

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.output()).contains("dev (Twin): DevKafka describes a cluster with the same name");
    }

    @Test
    @Tag("thorough")
    void twoClustersWithTheSameObjectsAreRefused() throws IOException {
        Path project = SampleProject.copy("dev", folder);
        Path sources = project.resolve("src/main/java/com/example/kafka");
        String source = Files.readString(sources.resolve("DevKafka.java"))
                .replace("Brokers.of(1)", "Brokers.of(1).name(\"kafka\")");
        Files.writeString(sources.resolve("DevKafka.java"), source);
        Files.writeString(
                sources.resolve("Other.java"),
                source.replace("DevKafka", "Other").replace("named(\"dev\")", "named(\"other\")"));

        MavenRun run = MavenRun.withoutCharts(project, "kafka-k8s:validate");

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.output())
                .contains(
                        "dev (DevKafka) and other (Other) both create the Namespace kafka-dev",
                        "dev (DevKafka) and other (Other) both render StatefulSet kafka-dev/kafka, ");
    }

    @Test
    @Tag("thorough")
    void aFolderFollowsItsClassAndIsNoOtherOnes() throws IOException {
        Path project = SampleProject.copy("dev", folder);
        Path sources = project.resolve("src/main/java/com/example/kafka");
        String deploy = "-Dkafka-k8s.outputDirectory=deploy";
        String source = Files.readString(sources.resolve("DevKafka.java"));
        assertThat(MavenRun.withoutCharts(project, "kafka-k8s:generate", deploy).exitCode())
                .isZero();

        Files.delete(sources.resolve("DevKafka.java"));
        Files.writeString(sources.resolve("Renamed.java"), source.replace("DevKafka", "Renamed"));
        MavenRun check = MavenRun.withoutCharts(project, "kafka-k8s:check", deploy);
        MavenRun renamed = MavenRun.withoutCharts(project, "kafka-k8s:generate", deploy);

        assertThat(check.exitCode()).as(check.output()).isZero();
        assertThat(renamed.exitCode()).as(renamed.output()).isZero();
        assertThat(project.resolve("deploy/dev/manifests/inventory.sha256"))
                .content()
                .contains("# Rendered from com.example.kafka.Renamed in com.example:kafka-dev.\n");

        Files.writeString(sources.resolve("Production.java"), source.replace("DevKafka", "Production"));
        MavenRun other = MavenRun.withoutCharts(
                project, "kafka-k8s:generate", deploy, "-Dkafka-k8s.definitions=com.example.kafka.Production");
        assertThat(other.exitCode()).isNotZero();
        assertThat(other.output())
                .contains(
                        "dev (Production): ",
                        "was generated from com.example.kafka.Renamed in com.example:kafka-dev, but");
    }

    @Test
    void aProjectWithoutDefinitionIsToldWhereItWasLookedFor() throws IOException {
        Path project = SampleProject.copy("dev", folder);
        Files.delete(project.resolve("src/main/java/com/example/kafka/DevKafka.java"));

        MavenRun run = MavenRun.withoutCharts(project, "kafka-k8s:generate");

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.output())
                .contains("no class in " + project.toRealPath().resolve("target/classes")
                        + " implements KafkaClusterDefinition.");
    }

    @Test
    void aClusterThatIsNoLongerDescribedIsWarnedOf() throws IOException {
        Path project = SampleProject.copy("dev", folder);
        assertThat(MavenRun.withoutCharts(project, "kafka-k8s:generate").exitCode())
                .isZero();
        Path source = project.resolve("src/main/java/com/example/kafka/DevKafka.java");
        Files.writeString(source, Files.readString(source).replace("named(\"dev\")", "named(\"renamed\")"));

        MavenRun run = MavenRun.withoutCharts(project, "kafka-k8s:generate", "-Dkafka-k8s.acceptedChanges=removed:dev");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.output())
                .contains("[WARNING] " + project.toRealPath().resolve("target/kafka-k8s/dev")
                        + " is no longer generated");
    }

    @Test
    void versionedFoldersKeepEveryVersion() throws IOException {
        Path project = SampleProject.copy("dev", folder);

        MavenRun run = MavenRun.withoutCharts(project, "kafka-k8s:generate", "-Dkafka-k8s.versionedFolders");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(project.resolve("target/kafka-k8s/dev/1.0.0/manifests/kustomization.yaml"))
                .exists();
    }

    @Test
    void helpListsTheGoals() throws IOException {
        MavenRun run = MavenRun.of(SampleProject.copy("dev", folder), "kafka-k8s:help");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.output())
                .contains("kafka-k8s:generate", "kafka-k8s:check", "kafka-k8s:validate", "kafka-k8s:help")
                .contains("kafka-k8s:package", "kafka-k8s:push", "kafka-k8s:template", "kafka-k8s:lint");
    }
}
