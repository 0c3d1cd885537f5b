package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.output.TextFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A Kustomize overlay copies a cluster and shortens a retention. Neither TLS nor a NetworkPolicy keeps the copy from the original. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OverlayIT {
    private static final String PRODUCTION = "kafka-k8s-e2e-overlay";
    private static final String STAGING = PRODUCTION + "-staging";

    private final KafkaPods cluster = new KafkaPods(PRODUCTION, "shop");
    private Path folder;
    private Shell shell;
    private KafkaClient client;

    @BeforeAll
    void install(@TempDir Path project) {
        folder = project;
        shell = new Shell(folder);
        Kubernetes.get().createNamespace(PRODUCTION);
        Kubernetes.get().createNamespace(STAGING);
        KafkaCluster shop = KafkaCluster.named("shop")
                .namespace(PRODUCTION)
                .brokers(Brokers.of(3))
                .networking(networking -> networking.networkPolicies(false))
                .topics(io.github.kafkak8s.model.provisioning.Topic.named(RunningApplication.TOPIC)
                        .partitions(3)
                        .retention(Duration.ofDays(30)))
                .small();
        Generator.manifests(shop)
                .forEach((name, text) ->
                        TextFiles.replace(folder.resolve("manifests").resolve(name), text));
        shell.run("kubectl apply --server-side -k manifests");
        cluster.awaitReady();
        assertThat(new TopicsJob(cluster).log()).endsWith("1 change\n");
        assertThat(shell.run("kubectl get networkpolicy -o name -n " + PRODUCTION))
                .isEmpty();
        client = KafkaClient.start(cluster);
    }

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(STAGING);
        TestNamespace.cleanUp(PRODUCTION);
    }

    @Test
    @Order(1)
    @DisplayName("an overlay in another namespace")
    void aCopyInAnotherNamespaceStops(Records records) {
        copy(
                "namespace: " + STAGING,
                STAGING,
                "shop-",
                "it has the namespace " + STAGING + " instead of " + PRODUCTION,
                records);
    }

    @Test
    @Order(2)
    @DisplayName("an overlay with another name")
    void aCopyWithAnotherNameStops(Records records) {
        copy("namePrefix: copy-", PRODUCTION, "copy-shop-", "it has the name copy-shop-", records);
    }

    private void copy(String field, String namespace, String prefix, String reason, Records records) {
        String before = original();
        TextFiles.replace(folder.resolve("kustomization.yaml"), """
                resources: [manifests]
                %s
                patches:
                - target: {kind: ConfigMap, name: shop-topics}
                  patch: '[{"op": "replace", "path": "/data/ledger", "value": "retention.ms=1000"}]'
                """.formatted(field));
        try (RunningApplication application =
                new RunningApplication(client, "bootstrap.servers=" + cluster.bootstrap())) {
            shell.run("kubectl apply --server-side -k .");
            for (String pod : List.of("broker-0", "broker-1", "broker-2", "topics-")) {
                Waits.await("the refusal of " + prefix + pod, Duration.ofMinutes(5))
                        .untilAsserted(() -> assertThat(terminationMessages(namespace))
                                .anyMatch(line -> line.startsWith(prefix + pod) && line.contains(reason)));
            }
            records.checkAtLeastOnce(application.end());
        }
        assertThat(original()).isEqualTo(before).contains("retention.ms=2592000000");
    }

    /** Each line begins with the name of a pod. */
    private List<String> terminationMessages(String namespace) {
        return shell.run(
                        "kubectl get pods -n " + namespace
                                + " -o 'jsonpath={range .items[*]}{.metadata.name} {.status..terminated.message}{\"\\n\"}{end}'")
                .lines()
                .toList();
    }

    /** The topic's settings, and the containers of the original brokers. */
    private String original() {
        return client.tool("kafka-configs.sh", "--describe --topic " + RunningApplication.TOPIC)
                + shell.run("kubectl get pods -n " + PRODUCTION + " shop-broker-{0,1,2} -o 'jsonpath={..containerID}'");
    }
}
