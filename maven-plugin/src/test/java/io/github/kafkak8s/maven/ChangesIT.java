package io.github.kafkak8s.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What builds say when the description of a cluster that may run is changed. */
class ChangesIT {
    private static final String DEPLOY = "-Dkafka-k8s.outputDirectory=deploy";
    private static final String VOTERS = "voters:payments-controller:7";

    @TempDir
    Path folder;

    private Path project;

    @BeforeEach
    void renderOnce() throws IOException {
        project = SampleProject.copy("kraft-production", folder);
        MavenRun first = MavenRun.withoutCharts(project, "kafka-k8s:generate", DEPLOY);
        assertThat(first.exitCode()).as(first.output()).isZero();
        assertThat(first.output()).doesNotContain("restart", "WARNING] payments");
    }

    private MavenRun run(String goal, String... more) {
        List<String> arguments = new ArrayList<>(List.of("kafka-k8s:" + goal, DEPLOY));
        arguments.addAll(List.of(more));
        return MavenRun.withoutCharts(project, arguments.toArray(String[]::new));
    }

    private void edit(String before, String after) throws IOException {
        Path source = project.resolve("src/main/java/com/example/kafka/PaymentsKafka.java");
        assertThat(source).content().contains(before);
        Files.writeString(source, Files.readString(source).replace(before, after));
    }

    @Test
    void whatPutsTheClusterAtRiskIsWrittenOnlyIfItIsMeant() throws IOException {
        var committed = SampleProject.read(project.resolve("deploy"));
        edit("KRaft.dedicated(3)", "KRaft.dedicated(7)");

        MavenRun refused = run("generate");
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output())
                .contains("payments (PaymentsKafka): 1 change is refused, because it could harm a cluster", VOTERS)
                .contains("  mvn kafka-k8s:generate -Dkafka-k8s.chart=false " + DEPLOY + " -Dkafka-k8s.acceptedChanges="
                        + VOTERS);
        assertThat(SampleProject.read(project.resolve("deploy"))).isEqualTo(committed);

        MavenRun checked = run("check");
        assertThat(checked.exitCode()).isNotZero();
        assertThat(checked.output()).contains("+  replicas: 7", VOTERS);

        MavenRun accepted = run("generate", "-Dkafka-k8s.acceptedChanges=" + VOTERS);
        assertThat(accepted.exitCode()).as(accepted.output()).isZero();
        assertThat(accepted.output()).contains("payments-controller: its 3 pods restart");

        MavenRun again = run("generate", "-Dkafka-k8s.acceptedChanges=" + VOTERS);
        assertThat(again.exitCode()).as(again.output()).isZero();
        assertThat(again.output()).contains("[WARNING] kafka-k8s.acceptedChanges contains " + VOTERS);
    }

    /** A new user generates once, applies nothing, and then changes the description. */
    @Test
    void theFirstLineOfARefusalTellsHowToStartAgain() throws IOException {
        edit("KRaft.dedicated(3)", "KRaft.dedicated(7)");

        MavenRun refused = run("generate");
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output().lines().filter(line -> line.startsWith("[ERROR]")))
                .first()
                .asString()
                .endsWith(
                        "payments (PaymentsKafka): 1 change is refused, because it could harm a cluster that runs from"
                                + " deploy/payments. If no cluster runs from this folder, delete the folder and run generate again.");

        delete(project.resolve("deploy/payments"));

        MavenRun again = run("generate");
        assertThat(again.exitCode()).as(again.output()).isZero();
        assertThat(project.resolve("deploy/payments/manifests/60-statefulset-payments-controller.yaml"))
                .content()
                .contains("  replicas: 7\n");
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    /** Kubernetes refuses them, and they matter only for new claims. */
    @Test
    @Tag("thorough")
    void annotationsOfClaimTemplatesStayAsTheyRun() throws IOException {
        Path brokers = Path.of("payments/manifests/60-statefulset-payments-broker.yaml");
        Path deploy = project.resolve("deploy");
        String committed = Files.readString(deploy.resolve(brokers));
        SampleProject.copy(deploy, Files.createDirectories(folder.resolve("running")));
        edit("Size.gibibytes(100))", "Size.gibibytes(100)).annotation(\"example.com/backup\", \"daily\")");

        assertThat(run("generate").exitCode()).isZero();
        assertThat(deploy.resolve(brokers)).hasContent(committed);
        assertThat(run("check").exitCode()).isZero();
        assertThat(run("plan", "-Dkafka-k8s.before=running").output())
                .contains("payments (PaymentsKafka): no effect on running pods")
                .doesNotContain("--cascade=orphan");

        // Another folder takes the place of the old one, and keeps them, too.
        edit("implements KafkaClusterDefinition {", """
                implements KafkaClusterDefinition {
                    @Override
                    public String environment() {
                        return "production";
                    }
                """);
        MavenRun moved = run("generate");
        assertThat(moved.exitCode()).as(moved.output()).isZero();
        assertThat(deploy.resolve("production").resolve(brokers)).hasContent(committed);
        assertThat(run("check").exitCode()).isZero();
    }

    /** An update of the plugin brings a newer Kafka, and must not restart pods. */
    @Test
    @Tag("thorough")
    void aClusterKeepsTheKafkaThatItRunsUntilItsDescriptionNamesAnother() throws IOException {
        edit(".version(KafkaVersion.V4_3_1)", ".version(KafkaVersion.V4_2_0)");
        assertThat(run("generate", "-Dkafka-k8s.acceptedChanges=older-kafka:payments")
                        .exitCode())
                .isZero();
        Path brokers = Path.of("payments/manifests/60-statefulset-payments-broker.yaml");
        Path deploy = project.resolve("deploy");
        String committed = Files.readString(deploy.resolve(brokers));
        assertThat(committed).contains("app.kubernetes.io/version: 4.2.0");
        edit(".version(KafkaVersion.V4_2_0)", "");

        assertThat(run("check").exitCode()).isZero();
        assertThat(run("generate").output())
                .contains("payments (PaymentsKafka): unchanged in ")
                .contains("payments (PaymentsKafka): stays on Kafka 4.2.0. To upgrade, add .version(");

        edit("implements KafkaClusterDefinition {", """
                implements KafkaClusterDefinition {
                    @Override
                    public String environment() {
                        return "production";
                    }
                """);
        assertThat(run("generate").exitCode()).isZero();
        assertThat(deploy.resolve("production").resolve(brokers)).hasContent(committed);
    }

    /** The folder of the new name is empty, but the same definition wrote another one. */
    @Test
    void aRenamedClusterIsNoNewOne() throws IOException {
        edit("named(\"payments\")", "named(\"billing\")");

        MavenRun refused = run("generate");

        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output()).contains("name (removed:payments): changes from payments to billing.");
        assertThat(refused.output()).contains("a cluster that runs from deploy/payments. If no cluster runs");
        assertThat(project.resolve("deploy/billing")).doesNotExist();
    }
}
