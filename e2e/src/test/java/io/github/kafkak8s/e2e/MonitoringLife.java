package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.github.kafkak8s.Generator;
import io.github.kafkak8s.e2e.clusters.JmxExporterImage;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.Coordination;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.companion.Monitoring.Detail;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.provisioning.Topic;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** Metrics and alerts of a running cluster with TLS, in which clients write and read. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class MonitoringLife {
    private static final Pattern METRIC = Pattern.compile("[a-z0-9_]+(?=\\{)");
    private static final Pattern COOKIE = Pattern.compile("(?im)^set-cookie: *([^;\r]*)");
    private static final String LOGIN = "people";
    private static final String MISSING = "KafkaBrokersMissing";

    /** Long enough for some scrapes on a busy machine. */
    private static final Duration SOON = Duration.ofMinutes(3);

    private final KafkaCluster description;
    private final KafkaPods cluster;
    private final TlsCluster running;
    private Prometheus prometheus;

    MonitoringLife(String name, KafkaVersion version, Coordination coordination) {
        description = KafkaCluster.named(name)
                .namespace("kafka-k8s-e2e-" + name)
                .version(version)
                .coordination(coordination)
                .brokers(Brokers.of(3).jvmOption("-XX:TieredStopAtLevel=1"))
                .security(s ->
                        s.certificates(Certificates.secret(TlsCluster.SECRET).subject("CN=" + name)))
                .topics(Topic.named("watched").partitions(3))
                .provisioning(p -> p.testClients("watched"))
                .metrics(Metrics.javaAgent(JmxExporterImage.image()))
                .monitoring(m -> m.annotations().alerts().dashboard().detail(Detail.PARTITION))
                .companions(KafkaExporter.standard(), KafbatUi.login(LOGIN).peers(NetworkPeer.ownNamespace()));
        cluster = new KafkaPods(description.namespace().name(), name);
        running = new TlsCluster(cluster);
    }

    @BeforeAll
    void start() throws IOException {
        Kubernetes.get().createNamespace(cluster.namespace());
        running.renew(description);
        Kubernetes.get().createSecret(cluster.namespace(), LOGIN, Map.of("username", "me", "password", "right"));
        // A test cluster has no Prometheus operator.
        running.apply(description.small());
        for (Companion<?> companion : description.companions()) {
            Kubernetes.get()
                    .client()
                    .apps()
                    .deployments()
                    .inNamespace(cluster.namespace())
                    .withName(cluster.cluster() + "-" + companion.name())
                    .waitUntilReady(5, TimeUnit.MINUTES);
        }
        prometheus = Prometheus.start(cluster.namespace(), rules());
    }

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(cluster.namespace());
    }

    /** The rules for the operator, as a file, with alerts that do not wait. */
    private String rules() {
        Map<?, ?> rule =
                Serialization.unmarshal(manifest("85-prometheusrule-" + cluster.cluster() + ".yaml"), Map.class);
        return Serialization.asYaml(rule.get("spec")).replaceAll("for: .*", "for: 10s");
    }

    private String manifest(String name) {
        return Generator.manifests(description).get(name);
    }

    @Test
    @Order(1)
    @DisplayName("every series that panels and alerts use is there")
    void everySeriesIsThere() {
        String expressions = manifest("20-configmap-" + cluster.cluster() + "-dashboard.yaml")
                        .replace("\\\"", "\"")
                + rules();
        Set<String> metrics = METRIC.matcher(expressions)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));

        Set<String> missing = new TreeSet<>(metrics);
        // Only a Blackbox exporter has this series, and this Prometheus has none.
        missing.remove("probe_ssl_earliest_cert_expiry");
        Waits.await("series of " + cluster.cluster(), SOON).untilAsserted(() -> {
            missing.removeIf(prometheus::has);
            assertThat(missing).isEmpty();
        });
        System.out.println(cluster.cluster() + ": " + metrics.size() + " metrics of panels and alerts have series");
        assertThat(metrics).hasSizeGreaterThan(30);
    }

    @Test
    @Order(2)
    @DisplayName("people who log in see topics")
    void peopleWhoLogInSeeTopics() {
        KafkaClient client = KafkaClient.start(cluster);

        Waits.await("topics on the page", SOON)
                .untilAsserted(() -> assertThat(topics(client, "right")).contains("\"watched\""));
        assertThat(topics(client, "wrong")).doesNotContain("watched");
    }

    /** What the page answers to somebody with this password. */
    private String topics(KafkaClient client, String password) {
        String login = "username=me&password=" + password;
        String answer = request(
                client,
                "POST /login",
                "Content-Type: application/x-www-form-urlencoded\r\nContent-Length: " + login.length(),
                login);
        String cookies =
                COOKIE.matcher(answer).results().map(found -> found.group(1)).collect(Collectors.joining("; "));
        return request(
                client, "GET /api/clusters/" + cluster.cluster() + "/topics?perPage=25", "Cookie: " + cookies, "");
    }

    /** The web UI's answer with its headers, which BusyBox' wget would not show. */
    private String request(KafkaClient client, String line, String headers, String body) {
        String host = cluster.cluster() + "-kafbat-ui";
        String request = String.join("\r\n", line + " HTTP/1.0", "Host: " + host, headers, "", body);
        return client.http(host, 8080, request);
    }

    @Test
    @Order(3)
    @DisplayName("a broker is missing: an alert says so, and ends with it")
    void anAlertSaysThatABrokerIsMissing() {
        Waits.await("no alert", SOON)
                .untilAsserted(() -> assertThat(prometheus.firing()).doesNotContain(MISSING));
        String broker = cluster.brokers().getMetadata().getName() + "-2";
        cluster.hold(broker);
        cluster.resource(broker).delete();

        Waits.await("alert", Duration.ofMinutes(10))
                .untilAsserted(() -> assertThat(prometheus.firing()).contains(MISSING, "KafkaUnderReplicated"));

        cluster.release(broker);
        cluster.awaitReady();
        Waits.await("end of the alert", SOON)
                .untilAsserted(() -> assertThat(prometheus.firing()).isEmpty());
    }
}
