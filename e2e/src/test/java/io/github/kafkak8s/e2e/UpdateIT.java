package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.chart.ChartInfo;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.older.OlderCluster;
import io.github.kafkak8s.output.OutputFolder;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that an older version of kafka-k8s rendered is updated to today's rendering, while pods of another namespace write. */
@ExtendWith(Cases.class)
class UpdateIT {
    private static final Path OLD =
            Path.of(System.getProperty("rootDirectory"), "generator-core/src/test/resources/old-renderings/2026-12");
    private static final KafkaCluster DESCRIPTION = new OlderCluster().define();

    private final KafkaPods cluster = new KafkaPods(DESCRIPTION.namespace().name(), DESCRIPTION.name());

    @TempDir
    Path folder;

    @BeforeEach
    void prepare() {
        Kubernetes.get().createNamespace(cluster.namespace());
        Kubernetes.get().createNamespace(OlderCluster.CLIENTS);
    }

    @AfterEach
    void cleanUp() {
        TestNamespace.cleanUp(OlderCluster.CLIENTS);
        TestNamespace.cleanUp(cluster.namespace());
    }

    @Test
    @DisplayName("manifests of format 1")
    void manifests(Records records) {
        new OutputFolder(folder).write(DESCRIPTION, Generator.manifests(DESCRIPTION), false);

        update(records, "kubectl apply --server-side -k " + OLD.resolve("older"), "kubectl apply --server-side -k .");
    }

    /** With the switch that keeps the defaults of the older chart. */
    @Test
    @DisplayName("a release of format 1")
    void release(Records records) {
        new OutputFolder(folder).write(DESCRIPTION, Generator.chart(DESCRIPTION, ChartInfo.of("2.0.0")), false);
        String release = DESCRIPTION.name() + " %s -n " + cluster.namespace();

        update(
                records,
                "helm install " + release.formatted(OLD.resolve("older-chart.tgz")),
                "helm upgrade --reuse-values " + release.formatted("."));
    }

    private void update(Records records, String install, String update) {
        Shell shell = new Shell(folder);
        shell.run(install);
        cluster.awaitReady();
        KafkaClient client = KafkaClient.startIn(OlderCluster.CLIENTS, cluster);
        Topic topic = Topic.create(client, "records");
        topic.produce("first", 1000);
        Map<String, String> pods = cluster.uids();
        try (Load load = Load.start(client, topic, 1)) {
            long started = System.nanoTime();
            System.out.println(shell.run(update));
            cluster.awaitReady();
            // docs/updating.md announces a restart of the controllers, and of no broker.
            assertThat(cluster.uids())
                    .allSatisfy((pod, uid) -> assertThat(uid.equals(pods.get(pod)))
                            .as(pod + " still runs")
                            .isEqualTo(pod.contains("-broker-")));

            // Brokers start with the new files only now.
            cluster.brokerPools().forEach(cluster::restart);
            cluster.awaitReady();
            records.took(started);
            load.stop();
        }
        assertThat(cluster.uids().values()).doesNotContainAnyElementsOf(pods.values());
        topic.awaitInSync();
        records.check(topic);
    }
}
