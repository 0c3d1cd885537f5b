package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.github.kafkak8s.e2e.pod.OpenPort;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** The ready-made chart runs in a namespace that denies all connections, even to DNS. The network plugin must enforce NetworkPolicies. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EgressIT {
    private static final String NAMESPACE = "kafka-k8s-e2e-egress";
    private static final String OTHER = NAMESPACE + "-other";
    private static final String CREDENTIALS = "shop-kafka-credentials";
    private static final String BROKER = "kafka-broker-0";
    private static final int SERVER_PORT = 8099;
    private static final int COUNT = 1000;
    private static final Duration POLICY_CHANGE = Duration.ofMinutes(2);
    private static final Map<String, Object> OTHER_NAMESPACE =
            Map.of("namespaceSelector", Map.of("matchLabels", Map.of("kubernetes.io/metadata.name", OTHER)));
    private static final Map<String, Object> OWN_NAMESPACE = Map.of("podSelector", Map.of());

    private final KafkaPods cluster = new KafkaPods(NAMESPACE, ReadyChart.RELEASE);
    private final Helm helm = ReadyChart.release(NAMESPACE);
    private KafkaClient client;
    private KafkaClient stranger;

    private static Map<String, Object> values(List<?> peers, List<?> destinations) {
        Map<String, Object> egress =
                Map.of("enabled", true, "apiServer", List.of(apiServer()), "destinations", destinations);
        return ReadyChart.values(Map.of(
                "replicaCount", 2,
                "controller", Map.of("enabled", true, "replicaCount", 1),
                "rebalancing", "10Mi",
                "tls", Map.of("enabled", true, "generated", true),
                "topics", List.of(Map.of("name", "orders", "partitions", 3)),
                "users", List.of(Map.of("name", "shop", "produces", List.of("orders"), "consumes", List.of("orders"))),
                "listeners", Map.of("client", Map.of("peers", peers)),
                "networkPolicy", Map.of("egress", egress)));
    }

    /** The rule that docs/reference/chart-values.md derives from the EndpointSlice. */
    private static Map<String, Object> apiServer() {
        EndpointSlice slice = kubernetes()
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace("default")
                .withName("kubernetes")
                .require();
        String prefix = slice.getAddressType().equals("IPv6") ? "/128" : "/32";
        return rule(
                slice.getEndpoints().stream()
                        .flatMap(endpoint -> endpoint.getAddresses().stream())
                        .map(address -> Map.of("ipBlock", Map.of("cidr", address + prefix)))
                        .toList(),
                slice.getPorts().get(0).getPort());
    }

    private static Map<String, Object> rule(List<?> peers, int port) {
        return Map.of("to", peers, "ports", List.of(Map.of("port", port)));
    }

    @BeforeAll
    void prepare() {
        Kubernetes.get().createNamespace(NAMESPACE);
        Kubernetes.get().createNamespace(OTHER);
        kubernetes()
                .resource(new NetworkPolicyBuilder()
                        .withNewMetadata()
                        .withName("deny-all")
                        .withNamespace(NAMESPACE)
                        .endMetadata()
                        .withNewSpec()
                        .withNewPodSelector()
                        .endPodSelector()
                        .withPolicyTypes("Ingress", "Egress")
                        .endSpec()
                        .build())
                .create();
    }

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(OTHER);
        TestNamespace.cleanUp(NAMESPACE);
    }

    @Test
    @Order(1)
    @DisplayName("install; the Jobs for certificates, topics and replicas complete, and a user writes and reads")
    void install(Records records) {
        helm.install(values(List.of(OWN_NAMESPACE), List.of()));
        cluster.awaitReady();

        Waits.await("three complete Jobs", Duration.ofMinutes(10))
                .untilAsserted(() -> assertThat(jobs())
                        .filteredOn(job -> job.getStatus().getCompletionTime() != null)
                        .extracting(job -> job.getMetadata().getName().split("-", -1)[1])
                        .contains("certs", "topics", "replicas"));
        client = KafkaClient.start(cluster, CREDENTIALS);
        records.check(writeAndRead(1));
    }

    @Test
    @Order(2)
    @DisplayName("a restarted broker becomes ready, and helm test passes")
    void restart(Records records) {
        cluster.replace(List.of(BROKER));

        helm.test();
        records.check(writeAndRead(COUNT + 1));
    }

    @Test
    @Order(3)
    @DisplayName("a pod of another namespace reaches no port of Kafka, until peers names it")
    void ingress() {
        stranger = KafkaClient.startIn(OTHER, cluster);
        List<String> all =
                cluster.pods().stream().flatMap(pod -> addresses(pod).stream()).toList();
        assertThat(client.run(probe(all)).lines())
                .as("open to the cluster's own pods")
                .containsExactlyElementsOf(all);
        assertThat(stranger.run(probe(all))).as("open to another namespace").isEmpty();

        helm.upgrade(values(List.of(OWN_NAMESPACE, OTHER_NAMESPACE), List.of()));

        List<String> ofClients =
                all.stream().filter(address -> address.endsWith("/9092")).toList();
        assertThat(ofClients).hasSize(2);
        Waits.await("the client ports, and no other port", POLICY_CHANGE)
                .untilAsserted(
                        () -> assertThat(stranger.run(probe(all)).lines()).containsExactlyElementsOf(ofClients));
    }

    @Test
    @Order(4)
    @DisplayName("a broker reaches no pod of another namespace, until a destination names it")
    void egress() {
        Map<String, String> pods = cluster.uids();
        Pod other = kubernetes().pods().inNamespace(OTHER).list().getItems().get(0);
        String address = other.getStatus().getPodIP() + "/" + SERVER_PORT;
        String probe = probe(List.of(address));
        PodProgram server = PodProgram.start(stranger, OpenPort.class, Integer.toString(SERVER_PORT), "");
        Waits.await("a server at " + address, Duration.ofMinutes(2))
                .until(() -> stranger.run(probe).contains(address));
        assertThat(cluster.run(BROKER, probe)).as("open to a broker").isEmpty();

        helm.upgrade(
                values(List.of(OWN_NAMESPACE, OTHER_NAMESPACE), List.of(rule(List.of(OTHER_NAMESPACE), SERVER_PORT))));

        Waits.await("a connection from the broker", POLICY_CHANGE)
                .until(() -> cluster.run(BROKER, probe).contains(address));
        assertThat(cluster.uids()).isEqualTo(pods);
        server.close();
    }

    /** The ports of a pod, in the notation of Bash's {@code /dev/tcp}. */
    private static List<String> addresses(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .flatMap(container -> container.getPorts().stream())
                .map(ContainerPort::getContainerPort)
                .map(port -> pod.getStatus().getPodIP() + "/" + port)
                .toList();
    }

    /** A script that prints each address that accepts a connection. */
    private static String probe(List<String> addresses) {
        return "for address in " + String.join(" ", addresses)
                + "; do if timeout 5 bash -c \": </dev/tcp/$address\" 2>/dev/null; then echo \"$address\"; fi; done";
    }

    private Tally writeAndRead(int first) {
        return client.as(client.cluster().bootstrap(), KafkaClient.SECRETS + "/" + CREDENTIALS + "/client.properties")
                .writeAndRead("orders", first, COUNT);
    }

    private static List<Job> jobs() {
        return kubernetes().batch().v1().jobs().inNamespace(NAMESPACE).list().getItems();
    }

    private static KubernetesClient kubernetes() {
        return Kubernetes.get().client();
    }
}
