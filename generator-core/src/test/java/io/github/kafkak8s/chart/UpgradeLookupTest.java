package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatusBuilder;
import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code helm upgrade} finds in the cluster: a helper that knows some objects takes the place of {@code lookup}. */
class UpgradeLookupTest {
    private static final String BASE = "minikube-hostpath";
    private static final String RESULT = """
            kind: Result
            problems: {{ include "kafka-k8s.%s.upgrade" $ }}
            """;

    @TempDir
    Path folder;

    @Test
    void setsFilesAndVolumesAreFound() throws IOException {
        KafkaCluster cluster = ChartBases.all().get(BASE);
        KafkaCluster other = cluster.brokers(cluster.brokers()
                        .storage(Storage.hostPath(Size.gibibytes(5), "/data/kafka/kafka-0", "/other"))
                        .firstNodeId(10))
                .brokerPool("bulk", Brokers.of(2).firstNodeId(50));

        assertThat(problems(cluster)).isEmpty();
        assertThat(problems(other))
                .hasSize(4)
                .anyMatch(problem -> problem.contains("add node-ids:kafka to"))
                .anyMatch(problem -> problem.contains("add storage:kafka to"))
                .anyMatch(problem -> problem.contains("does not update the directory of a volume"))
                .anyMatch(problem -> problem.contains("add removed:kafka-broker-bulk to"));
    }

    @Test
    void policiesAndServicesAreFound() throws IOException {
        KafkaCluster cluster = ChartBases.all().get("zookeeper-production");
        Listener everyone = Listener.plaintext("client", 9092).anyPeer();

        assertThat(problems(
                        "zookeeper-production",
                        cluster,
                        ClusterResources.of(cluster).objects()))
                .isEmpty();
        assertThat(problems(
                        "zookeeper-production",
                        cluster,
                        ClusterResources.of(cluster.listeners(everyone)).objects()))
                .singleElement()
                .asString()
                .contains("add clients:orders-broker:client to");
    }

    /** Brokers may go only if the Job that has emptied them is complete, and the last one. */
    @ParameterizedTest
    @CsvSource({"Complete, false, true", "Failed, false, false", ", false, false", "Complete, true, false"})
    void theLastJobSaysWhoMayGo(String condition, boolean isFollowed, boolean mayGo) throws IOException {
        KafkaCluster cluster = ChartBases.all().get(BASE);
        KafkaCluster leaving = cluster.provisioning(p -> p.rebalancing(Size.mebibytes(50)))
                .brokerPool("bulk", Brokers.of(2).firstNodeId(50).leaving(2));
        List<HasMetadata> objects = new ArrayList<>(ClusterResources.of(leaving).objects());
        Job job = objects.stream()
                .filter(Job.class::isInstance)
                .map(Job.class::cast)
                .filter(one -> one.getMetadata().getName().contains("-replicas-"))
                .findFirst()
                .orElseThrow();
        job.getMetadata().setCreationTimestamp("2026-01-01T00:00:00Z");
        if (condition != null) {
            job.setStatus(new JobStatusBuilder()
                    .addNewCondition()
                    .withType(condition)
                    .withStatus("True")
                    .endCondition()
                    .build());
        }
        if (isFollowed) {
            objects.add(new JobBuilder(job)
                    .editMetadata()
                    .withName(cluster.name() + "-replicas-00000000")
                    .withCreationTimestamp("2026-01-02T00:00:00Z")
                    .endMetadata()
                    .build());
        }

        assertThat(problems(leaving, objects).stream()
                        .noneMatch(problem -> problem.contains("add removed:kafka-broker-bulk to")))
                .isEqualTo(mayGo);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            users: [{name: a, owns: [a]}] | This upgrade deletes these users, so their clients can no longer log in: b
            users: [] | Warning: these users can still log in, because no Job runs without topics and users: a, b
            replicaCount: 5 | This upgrade adds brokers. As soon as they hold replicas, do not undo it with helm rollback
            replicaCount: 5 | that broker gets no partitions until you set rebalancing, or delete its setting cordoned.log.dirs
            """)
    @Tag("thorough")
    void theNotesSayWhatTheUpgradeDoesToUsersAndBrokers(String values, String note) throws IOException {
        Combination running = SwitchPositions.set(
                Combination.defaults(ChartBases.all().get("ready-chart")),
                Map.of(
                        "controller.enabled",
                        true,
                        "tls.enabled",
                        true,
                        "tls.issuer",
                        "ca",
                        "users",
                        List.of(Map.of("name", "a", "owns", List.of("a")), Map.of("name", "b", "owns", List.of("b")))));
        Map<String, String> files = KnownObjects.in(
                ChartFolder.files("ready-chart"),
                ClusterResources.of(running.cluster()).objects());
        files.put("templates/checks.yaml", files.get("templates/checks.yaml") + """
                {{- $_ := include "kafka-k8s.kafka.upgrade" . }}
                notes: {{ include (print .Template.BasePath "/NOTES.txt") . | toJson }}
                """);

        HelmRun.Outcome outcome = ChartFolder.of(files, folder)
                .render(
                        "kafka",
                        "kafka",
                        "{controller: {enabled: true}, tls: {enabled: true, issuer: ca}, " + values + "}");

        assertThat(outcome.refusal() + outcome.yaml()).contains(note);
    }

    private List<String> problems(KafkaCluster running) throws IOException {
        return problems(running, ClusterResources.of(running).objects());
    }

    private List<String> problems(KafkaCluster running, List<HasMetadata> objects) throws IOException {
        return problems(BASE, running, objects);
    }

    private List<String> problems(String base, KafkaCluster running, List<HasMetadata> objects) throws IOException {
        objects.forEach(
                object -> object.getMetadata().setAnnotations(Map.of("meta.helm.sh/release-name", running.name())));
        Map<String, String> files = KnownObjects.in(ChartFolder.files(base), objects);
        files.remove("templates/checks.yaml");
        files.put(
                "templates/result.yaml",
                RESULT.formatted(ChartBases.all().get(base).name()));
        HelmRun.Outcome outcome = ChartFolder.of(files, folder)
                .render(running.name(), running.namespace().name(), "{}");
        assertThat(outcome.refusal()).isEmpty();
        return Yaml.readAll(outcome.yaml()).stream()
                .map(Trees::map)
                .filter(object -> object.get("kind").equals("Result"))
                .flatMap(result -> ((List<?>) result.get("problems")).stream())
                .map(String::valueOf)
                .toList();
    }
}
