package io.github.kafkak8s.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From what kubectl prints to a description that renders, by the messages of the goal alone. */
class ImportIT {
    private static final String FROM = "-Dkafka-k8s.from=running.yaml";

    @TempDir
    Path folder;

    @Test
    void aRunningKafkaIsDescribedAndRendered() throws IOException {
        Path project = SampleProject.copy("taken-over", folder);
        Path source = project.resolve("src/main/java/com/example/kafka/MineKafka.java");
        String sample = Files.readString(source);
        Files.delete(source);
        Files.copy(
                Path.of(
                        System.getProperty("rootDirectory"),
                        "generator-core/src/test/resources/takeover/bitnami-31.yaml"),
                project.resolve("running.yaml"));

        MavenRun first = MavenRun.of(project, "kafka-k8s:import", FROM);
        assertThat(first.exitCode()).isNotZero();
        assertThat(first.output()).contains("; } >meta.txt");
        assertThat(project.resolve("takeover")).doesNotExist();

        Files.writeString(project.resolve("meta.txt"), """
                pod=mine-kafka-controller-0
                cluster.id=-2nSUDprPkV4mzfWc4CbvP
                node.id=0
                advertised.listeners=CLIENT://mine-kafka-controller-0:9092,EXTERNAL://198.51.100.0:9095
                pod=mine-kafka-controller-1
                cluster.id=-2nSUDprPkV4mzfWc4CbvP
                node.id=1
                advertised.listeners=CLIENT://mine-kafka-controller-1:9092,EXTERNAL://198.51.100.1:9095
                pod=mine-kafka-controller-2
                cluster.id=-2nSUDprPkV4mzfWc4CbvP
                node.id=2
                advertised.listeners=CLIENT://mine-kafka-controller-2:9092,EXTERNAL://198.51.100.2:9095
                """);
        String[] all = {"kafka-k8s:import", FROM, "-Dkafka-k8s.meta=meta.txt", "-Dkafka-k8s.package=com.example.kafka"};
        MavenRun second = MavenRun.of(project, all);
        assertThat(second.exitCode()).as(second.output()).isZero();
        assertThat(Files.readString(source).replaceAll("\\s", "")).isEqualTo(sample.replaceAll("\\s", ""));
        assertThat(project.resolve("takeover/mine/TAKEOVER.md"))
                .content()
                .contains("helm upgrade mine target/kafka-k8s/mine/chart -n kafka");

        Files.writeString(source, "// mine\n", StandardOpenOption.APPEND);
        MavenRun again = MavenRun.of(project, all);
        assertThat(again.exitCode()).isNotZero();
        assertThat(again.output()).contains("exist already", "MineKafka.java");

        MavenRun rendered = MavenRun.withoutCharts(project, "kafka-k8s:generate");
        assertThat(rendered.exitCode()).as(rendered.output()).isZero();
        assertThat(project.resolve("target/kafka-k8s/mine/manifests/kustomization.yaml"))
                .exists();
    }

    @Test
    void anEmptyFolderBecomesAProject() throws IOException {
        Path objects = MavenRun.root().resolve("generator-core/src/test/resources/takeover/cases/good.yaml");
        Files.copy(objects, folder.resolve("running.yaml"));
        String goal = "io.github.kafkak8s:kafka-k8s-maven-plugin:" + System.getProperty("projectVersion") + ":import";

        assertThat(MavenRun.of(folder, goal).output())
                .contains(
                        "-Dkafka-k8s.from=running.yaml", "sh target/kafka-k8s-docs/collect.sh NAMESPACE >running.yaml");
        assertThat(folder.resolve("target/kafka-k8s-docs/collect.sh"))
                .hasSameTextualContentAs(MavenRun.root().resolve("docs/collect.sh"));
        assertThat(MavenRun.of(folder, goal, FROM).output()).contains("; } >meta.txt");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("running.yaml", "target");

        MavenRun run = MavenRun.of(folder, goal, FROM, "-Dkafka-k8s.mirror");
        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(folder.resolve(".gitignore")).content().contains("/running.yaml");
        assertThat(folder.resolve("takeover/kafka-new/TAKEOVER.md")).content().contains(" deploy/kafka-new/manifests");

        MavenRun rendered = MavenRun.withoutCharts(folder, "kafka-k8s:generate");
        assertThat(rendered.exitCode()).as(rendered.output()).isZero();
        assertThat(folder.resolve("deploy/kafka-new/manifests/kustomization.yaml"))
                .exists();
    }

    @Test
    void aRefusalThatLinksAPageIsPrintedOnce() throws IOException {
        Files.copy(
                MavenRun.root().resolve("generator-core/src/test/resources/takeover/compared/unknown-version.yaml"),
                folder.resolve("running.yaml"));
        String pod = "pod=events-%1$d\ncluster.id=Zk3v9QwXRb2mT7aLc0HnYg\nnode.id=%1$d\n";
        Files.writeString(folder.resolve("meta.txt"), pod.formatted(0) + pod.formatted(1) + pod.formatted(2));
        String goal = "io.github.kafkak8s:kafka-k8s-maven-plugin:" + System.getProperty("projectVersion") + ":import";

        assertThat(MavenRun.of(folder, goal, FROM, "-Dkafka-k8s.meta=meta.txt").output())
                .containsOnlyOnce("import does not know which version")
                .contains("kafka-k8s-docs/takeover.md");
    }

    @Test
    void aFileBeyondTheLimitIsRefusedUnread() throws IOException {
        try (RandomAccessFile sparse =
                new RandomAccessFile(folder.resolve("running.yaml").toFile(), "rw")) {
            sparse.setLength(300_000_000);
        }
        String goal = "io.github.kafkak8s:kafka-k8s-maven-plugin:" + System.getProperty("projectVersion") + ":import";

        assertThat(MavenRun.of(folder, goal, FROM).output()).contains("has more than 33554432 characters. Export only");
    }

    @Test
    void aMoveAndItsTopicsAreDescribedFromFilesOfPowerShell() throws IOException {
        Path project = SampleProject.copy("taken-over", folder);
        Files.delete(project.resolve("src/main/java/com/example/kafka/MineKafka.java"));
        String objects = Files.readString(Path.of(
                System.getProperty("rootDirectory"), "generator-core/src/test/resources/takeover/cases/good.yaml"));
        Files.writeString(
                project.resolve("running.yaml"), objects.replace("    namespace: demo\n", ""), StandardCharsets.UTF_16);
        Files.writeString(project.resolve("topics.txt"), """
                Topic: orders\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: retention.ms=-1
                \tTopic: orders\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1,2
                """, StandardCharsets.UTF_16);

        MavenRun run = MavenRun.of(
                project,
                "kafka-k8s:import",
                FROM,
                "-Dkafka-k8s.mirror",
                "-Dkafka-k8s.namespace=shop",
                "-Dkafka-k8s.topics=topics.txt");

        assertThat(run.output()).contains("BUILD SUCCESS", "add .topics(KafkaNewTopics.all()) to the description");
        assertThat(project.resolve("src/main/java/com/example/KafkaNewKafka.java"))
                .content()
                .contains("MirrorMaker.from(\"kafka.shop.svc");
        assertThat(project.resolve("src/main/java/com/example/KafkaNewTopics.java"))
                .content()
                .contains(".config(\"retention.ms\", \"-1\")");
    }
}
