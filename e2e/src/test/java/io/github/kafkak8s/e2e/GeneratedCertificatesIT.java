package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** The ready-made chart gets TLS from one value, and nobody provides a certificate. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GeneratedCertificatesIT {
    private static final String NAMESPACE = "kafka-k8s-e2e-generated-tls";
    private static final String CREDENTIALS = "shop-kafka-credentials";
    private static final String TLS = "kafka-generated-tls";
    private static final String CA = "kafka-generated-ca";
    private static final int COUNT = 1000;

    private final KafkaPods cluster = new KafkaPods(NAMESPACE, ReadyChart.RELEASE);
    private final Helm helm = ReadyChart.release(NAMESPACE);
    private KafkaClient client;

    private static Map<String, Object> values() {
        Map<String, Object> shop = Map.of(
                "name",
                "shop",
                "produces",
                List.of("orders"),
                "consumes",
                List.of("orders"),
                "passwordSecret",
                "password");
        return ReadyChart.values(Map.of(
                "tls", Map.of("enabled", true, "generated", true),
                "topics", List.of(Map.of("name", "orders", "partitions", 3)),
                "users", List.of(shop)));
    }

    @BeforeAll
    void prepare() {
        Kubernetes.get().createNamespace(NAMESPACE);
        Kubernetes.get()
                .createSecret(
                        NAMESPACE,
                        "password",
                        Map.of("password", UUID.randomUUID().toString()));
    }

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(NAMESPACE);
    }

    @Test
    @Order(1)
    @DisplayName("install; the pods wait for their certificate, and a user writes and reads")
    void install(Records records) {
        helm.install(values());
        cluster.awaitReady();

        assertThat(new TopicsJob(cluster).log()).contains("1 topic and 1 application are as described");
        assertThat(cluster.pods())
                .allMatch(pod -> pod.getStatus().getContainerStatuses().get(0).getRestartCount() == 0);
        client = KafkaClient.start(cluster, CREDENTIALS);
        // The client never gets a newer Secret.
        client.run("cp " + KafkaClient.SECRETS + "/" + CREDENTIALS + "/* " + KafkaClient.WORK);
        records.check(writeAndRead(1));
    }

    @Test
    @Order(2)
    @DisplayName("the CronJob renews the certificate, and the running brokers load it")
    void renew(Records records) {
        Map<String, String> pods = cluster.uids();
        String before = secret(TLS).getData().get("tls.crt");

        // Half a year cannot pass here, but a missing host also makes the certificate due.
        var batch = Kubernetes.get().client().batch().v1();
        var job = new JobBuilder()
                .withNewMetadata()
                .withName("renew")
                .endMetadata()
                .withSpec(batch.cronjobs()
                        .inNamespace(NAMESPACE)
                        .withName("kafka-certs")
                        .get()
                        .getSpec()
                        .getJobTemplate()
                        .getSpec())
                .build();
        job.getSpec().getTemplate().getSpec().getContainers().get(0).getEnv().stream()
                .filter(variable -> variable.getName().equals("OTHER_HOSTS"))
                .forEach(variable -> variable.setValue(variable.getValue() + " 192.0.2.21"));
        batch.jobs().inNamespace(NAMESPACE).resource(job).create();

        Waits.await("brokers with the renewed certificate", Duration.ofMinutes(10))
                .until(() -> pods.keySet().stream()
                        .allMatch(pod -> cluster.log(pod).contains("Kafka has the renewed certificates")));
        assertThat(secret(TLS).getData().get("tls.crt")).isNotEqualTo(before);
        assertThat(cluster.uids()).isEqualTo(pods);
        records.check(writeAndRead(COUNT + 1));
    }

    @Test
    @Order(3)
    @DisplayName("after a reinstallation, clients trust the same CA")
    void reinstall(Records records) {
        Map<String, String> authority = new HashMap<>(secret(CA).getData());

        helm.uninstall();
        Waits.await("the end of all pods", Duration.ofMinutes(10))
                .until(() -> Kubernetes.get()
                        .client()
                        .pods()
                        .inNamespace(NAMESPACE)
                        .withLabel("app.kubernetes.io/component", "broker")
                        .list()
                        .getItems()
                        .isEmpty());
        helm.install(values());
        cluster.awaitReady();

        assertThat(secret(CA).getData().equals(authority)).as("the same CA").isTrue();
        records.check(writeAndRead(2 * COUNT + 1));
    }

    private static Secret secret(String name) {
        return Kubernetes.get()
                .client()
                .secrets()
                .inNamespace(NAMESPACE)
                .withName(name)
                .get();
    }

    private Tally writeAndRead(int first) {
        return client.as(client.cluster().bootstrap(), KafkaClient.WORK + "/client.properties")
                .writeAndRead("orders", first, COUNT);
    }
}
