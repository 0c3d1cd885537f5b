package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** Values alone give the ready-made chart TLS, two users, and own rules for metrics. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReadyChartTlsIT {
    private static final String NAMESPACE = "kafka-k8s-e2e-ready-tls";
    private static final String SUBJECT = "CN=kafka";
    private static final String RULES = "rules";
    private static final Map<String, Object> SHOP = Map.of("name", "shop", "produces", List.of("orders"));
    private static final Map<String, Object> BILLING = Map.of("name", "billing", "consumes", List.of("orders"));
    private static final int COUNT = 1000;

    private final KafkaPods cluster = new KafkaPods(NAMESPACE, ReadyChart.RELEASE);
    private final Helm helm = ReadyChart.release(NAMESPACE);
    private final TopicsJob job = new TopicsJob(cluster);
    private Map<String, String> certificate;
    private KafkaClient client;

    private static Map<String, Object> values(List<Map<String, Object>> users) {
        return ReadyChart.values(Map.of(
                "tls", Map.of("enabled", true, "existingSecret", TlsCluster.SECRET, "subject", SUBJECT),
                "topics", List.of(Map.of("name", "orders", "partitions", 6)),
                "users", users,
                "metrics", Map.of("enabled", true, "image", ReadyChart.metricsImage(), "existingConfigMap", RULES)));
    }

    @BeforeAll
    void prepare() throws IOException {
        Kubernetes.get().createNamespace(NAMESPACE);
        certificate = TestCertificates.create().issue(SUBJECT, ReadyChart.certificateNames(NAMESPACE));
        Kubernetes.get().createSecret(NAMESPACE, TlsCluster.SECRET, certificate);
        Kubernetes.get()
                .client()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName(RULES)
                        .withNamespace(NAMESPACE)
                        .endMetadata()
                        .addToData("jmx-exporter.yaml", """
                                includeObjectNames: ["kafka.server:type=ReplicaManager,name=LeaderCount"]
                                rules:
                                  - {pattern: ".*LeaderCount.*Value", name: own_leaders, type: GAUGE}
                                """)
                        .build())
                .create();
    }

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(NAMESPACE);
    }

    @Test
    @Order(1)
    @DisplayName("install with TLS; one user writes, and the other reads")
    void install(Records records) {
        helm.install(values(List.of(SHOP, BILLING)));
        cluster.awaitReady();
        assertThat(job.log()).contains("1 topic and 2 applications are as described");
        client = KafkaClient.start(cluster, "shop-kafka-credentials", "billing-kafka-credentials");
        // An upgrade deletes the Secret of a removed user, but a client can keep a copy.
        client.run("for user in shop billing; do mkdir " + KafkaClient.WORK + "/$user && cp " + KafkaClient.SECRETS
                + "/$user-kafka-credentials/* " + KafkaClient.WORK + "/$user; done");

        assertThat(write("shop", "seq " + COUNT)).doesNotContain("ERROR");
        records.check(readNext(1, COUNT));
    }

    @Test
    @Order(2)
    @DisplayName("the consumer may not write, and a client without a login is rejected")
    void othersAreRejected() {
        assertThat(write("billing", "echo forbidden")).containsPattern("(Topic|Cluster)AuthorizationException");

        TlsClient tls = new TlsClient(client::run, certificate.get("ca.crt"));
        assertThat(tls.console(
                        "kafka-console-consumer.sh",
                        cluster.bootstrap(),
                        tls.withoutLogin(),
                        "--topic orders --from-beginning --max-messages 1 --timeout-ms 20000"))
                .contains("Processed a total of 0 messages");
        // A client that is only slow would also read nothing.
        assertThat(cluster.pods())
                .as("a broker that logs the missing login")
                .anyMatch(pod -> cluster.log(pod.getMetadata().getName()).contains("during SASL handshake"));
    }

    @Test
    @Order(3)
    @DisplayName("helm test")
    void helmTest() {
        helm.test();
    }

    @Test
    @Order(4)
    @DisplayName("own rules replace the chart's metrics")
    void ownRules() {
        assertThat(new Scrape(client, cluster.brokers()).names(0))
                .contains("own_leaders")
                .noneMatch(name -> name.startsWith("kafka_"));
    }

    @Test
    @Order(5)
    @DisplayName("a removed user is rejected, and the other user continues")
    void removeUser(Records records) {
        Map<String, String> before = cluster.uids();
        assertThat(write("shop", "seq " + (COUNT + 1) + " " + 2 * COUNT)).doesNotContain("ERROR");

        helm.upgrade(values(List.of(BILLING)));

        assertThat(job.log()).contains("1 topic and 1 application are as described");
        assertThat(write("shop", "echo removed")).contains("Authentication failed", "invalid credentials");
        records.check(readNext(COUNT + 1, 2 * COUNT));
        assertThat(cluster.uids()).as("no pod restarts").isEqualTo(before);
    }

    /** What the producer prints, including its errors. */
    private String write(String user, String lines) {
        return client.run(lines + " | " + console("producer", user) + " 2>&1 || true");
    }

    /** The consumer continues at the offsets of its group, which {@code client.properties} names. */
    private Tally readNext(int first, int last) {
        List<String> written =
                IntStream.rangeClosed(first, last).mapToObj(Integer::toString).toList();
        String read = client.run(console("consumer", "billing") + " --from-beginning" + KafkaClient.READ_TIMEOUT
                + " --max-messages " + written.size());
        return Tally.of(written, read.lines().toList());
    }

    /** All that the client knows comes from the user's Secret. */
    private static String console(String role, String user) {
        String secret = KafkaClient.WORK + "/" + user;
        return "/opt/kafka/bin/kafka-console-" + role + ".sh --bootstrap-server $(cat " + secret
                + "/bootstrap.servers) --command-config " + secret + "/client.properties --topic orders";
    }
}
