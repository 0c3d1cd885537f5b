package io.github.kafkak8s.e2e;

import static java.time.temporal.ChronoUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.output.ScratchFolder;
import java.io.IOException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** A real cert-manager issues and renews the certificates of the cluster, of a listener and of an application. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CertManagerIT {
    private static final String NAME = "issued";
    private static final String NAMESPACE = "kafka-k8s-e2e-cert-manager";
    private static final String QUICK = "-XX:TieredStopAtLevel=1";
    private static final Certificates ISSUED = Certificates.issuedBy(CertManager.ISSUER);

    private static final Listener USERS = Listener.scram("client", 9092);
    private static final Listener JOBS = Listener.mutualTls("jobs", 9094);
    private static final Listener OUTSIDE = Listener.scram("outside", 9095);
    private static final Listener PARTNERS = Listener.scram("partners", 9096).certificates(ISSUED);

    private static final String OF_CLUSTER = NAME + "-tls";
    private static final String OF_PARTNERS = NAME + "-tls-partners";
    private static final String OF_SHOP = "shop-kafka-credentials";
    private static final String OF_AUDIT = "audit-kafka-credentials";

    /** The host that the certificates lose. */
    private static final String BOOTSTRAP = "kafka.example.com";

    private final KafkaPods cluster = new KafkaPods(NAMESPACE, NAME);
    private final CertManager certManager = new CertManager(NAMESPACE);
    private final Layout layout = Layout.of(description(true));
    private KafkaClient client;

    private static KafkaCluster description(boolean withBootstrap) {
        return KafkaCluster.named(NAME)
                .namespace(NAMESPACE)
                .version(KafkaVersion.V4_3_1)
                .coordination(KRaft.dedicated(1).jvmOption(QUICK))
                .brokers(Brokers.of(2).jvmOption(QUICK).config(c -> c.set("offsets.topic.num.partitions", "4")))
                .security(s -> s.certificates(ISSUED))
                .topics(Topic.named(RunningApplication.TOPIC).partitions(4))
                .applications(
                        Application.named("shop")
                                .produces(RunningApplication.TOPIC)
                                .consumes(RunningApplication.TOPIC)
                                .groups(RunningApplication.TOPIC + "-readers")
                                .listener(USERS.name()),
                        Application.named("audit")
                                .consumes(RunningApplication.TOPIC)
                                .listener(JOBS.name()))
                // The small profile would remove the access from outside.
                .small()
                .listeners(USERS, JOBS, published(OUTSIDE, withBootstrap), published(PARTNERS, withBootstrap));
    }

    private static Listener published(Listener listener, boolean withBootstrap) {
        Access.Addresses brokers = Access.addresses("kafka-{id}.example.com:" + listener.port());
        return listener.access(withBootstrap ? brokers.bootstrap(BOOTSTRAP + ":" + listener.port()) : brokers);
    }

    @BeforeAll
    void prepare() {
        CertManager.assumeInstalled();
        Kubernetes.get().createNamespace(NAMESPACE);
    }

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(NAMESPACE);
    }

    @Test
    @Order(1)
    @DisplayName("the pods wait for the first certificate; clients log in with a password and with a certificate")
    void firstCertificate(Records records) throws IOException {
        Map<String, String> objects = new TreeMap<>(Generator.manifests(description(true)));
        objects.keySet().removeIf(file -> !file.matches("[0-9].*"));
        try (ScratchFolder folder = ScratchFolder.of(objects)) {
            Kubernetes.get().apply(folder.path());
        }
        Waits.await("a pod that waits for its certificate", Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(cluster.warnings(NAME + "-controller-0"))
                        .anyMatch(warning -> warning.contains("secret \"" + OF_CLUSTER + "\" not found")));

        certManager.createIssuer();

        cluster.awaitReady();
        assertThat(new TopicsJob(cluster).log()).contains("1 topic and 2 applications are as described");
        assertLifetime(OF_CLUSTER, Duration.ofDays(365), Duration.ofDays(365).dividedBy(2));
        assertLifetime(OF_PARTNERS, Duration.ofDays(90), Duration.ofDays(60));
        assertLifetime(OF_AUDIT, Duration.ofDays(90), Duration.ofDays(60));
        client = KafkaClient.start(cluster);
        awaitServed();
        try (RunningApplication shop = shop()) {
            assertAuditReads();
            records.check(shop.end());
        }
    }

    @Test
    @Order(2)
    @DisplayName("the pods load renewed certificates without a restart, while records are written")
    void renewal(Records records) {
        Map<String, String> before = processes();
        try (RunningApplication shop = shop()) {
            long started = System.nanoTime();
            List.of(OF_CLUSTER, OF_PARTNERS, OF_AUDIT).forEach(certManager::renew);

            awaitServed();
            records.took(started);
            assertAuditReads();
            records.check(shop.end());
        }
        assertThat(processes()).isEqualTo(before);
    }

    @Test
    @Order(3)
    @DisplayName("the pods load certificates that lack a name without a restart, while records are written")
    void lostName(Records records) throws IOException, CertificateParsingException {
        Map<String, String> before = processes();
        assertThat(hosts(OF_CLUSTER)).contains(BOOTSTRAP);
        assertThat(hosts(OF_PARTNERS)).contains(BOOTSTRAP);
        try (RunningApplication shop = shop()) {
            long started = System.nanoTime();
            cluster.apply(description(false));

            assertThat(hosts(OF_CLUSTER)).doesNotContain(BOOTSTRAP);
            assertThat(hosts(OF_PARTNERS)).doesNotContain(BOOTSTRAP);
            awaitServed();
            records.took(started);
            assertAuditReads();
            records.check(shop.end());
        }
        assertThat(processes()).isEqualTo(before);
    }

    /** The docs state these times, although the manifests leave some of them to cert-manager's defaults. */
    private void assertLifetime(String name, Duration valid, Duration renewedAfter) {
        X509Certificate issued = certManager.issued(name);
        Instant start = issued.getNotBefore().toInstant();
        assertThat(issued.getNotAfter().toInstant()).as(name).isCloseTo(start.plus(valid), within(1, MINUTES));
        assertThat(certManager.nextRenewal(name)).as(name).isCloseTo(start.plus(renewedAfter), within(1, MINUTES));
    }

    private RunningApplication shop() {
        return new RunningApplication(
                client, RunningSample.secret(NAMESPACE, OF_SHOP).get("client.properties"));
    }

    /** Starts a new client with the current content of the Secret, which cert-manager and the Job both write. */
    private void assertAuditReads() {
        String folder = KafkaClient.WORK + "/audit";
        client.run("rm -rf " + folder + " && mkdir " + folder);
        RunningSample.secret(NAMESPACE, OF_AUDIT)
                .forEach((key, text) -> RunningApplication.write(
                        client, folder + "/" + key, text.replace("/etc/kafka-credentials", folder)));
        assertThat(client.run("/opt/kafka/bin/kafka-console-consumer.sh --bootstrap-server $(cat " + folder
                        + "/bootstrap.servers) --command-config " + folder + "/client.properties --topic "
                        + RunningApplication.TOPIC + " --from-beginning --max-messages 1" + KafkaClient.READ_TIMEOUT
                        + " 2>&1"))
                .contains("Processed a total of 1 messages");
    }

    /** Waits until each port with TLS presents the certificate that is in its Secret. */
    private void awaitServed() {
        for (String broker : layout.brokers().hosts()) {
            awaitServed(broker, OF_CLUSTER, Port.REPLICATION_TLS.number(), USERS.port(), JOBS.port(), OUTSIDE.port());
            awaitServed(broker, OF_PARTNERS, PARTNERS.port());
        }
        String controller = layout.controllers().orElseThrow().hosts().get(0);
        awaitServed(controller, OF_CLUSTER, Port.CONTROLLER_TLS.number());
    }

    private void awaitServed(String host, String secret, int... ports) {
        X509Certificate issued = certManager.issued(secret);
        for (int port : ports) {
            String server = host + ":" + port;
            // Each attempt starts a JVM. If a reload times out on a busy machine, the pod repeats it after five
            // minutes.
            Waits.await("the certificate " + secret + " at " + server, Duration.ofMinutes(12))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(10))
                    .untilAsserted(
                            () -> assertThat(served(server).getSerialNumber()).isEqualTo(issued.getSerialNumber()));
        }
        System.out.println(host.replaceFirst("\\..*", "") + " serves " + secret + " with the serial number "
                + issued.getSerialNumber().toString(16));
    }

    private X509Certificate served(String server) {
        return CertManager.parse(client.run("keytool -J" + QUICK + " -printcert -rfc -sslserver " + server));
    }

    private List<String> hosts(String secret) throws CertificateParsingException {
        return certManager.issued(secret).getSubjectAlternativeNames().stream()
                .map(name -> name.get(1).toString())
                .toList();
    }

    /**
     * For each pod, its UID and the number of Kafka's restarts. After a renewal, a pod restarts Kafka on purpose in five fixed minutes of
     * the week. If a case fails for this reason, the log of the previous container contains "restarts Kafka".
     */
    private Map<String, String> processes() {
        Map<String, String> processes = new TreeMap<>();
        cluster.pods()
                .forEach(pod -> processes.put(
                        pod.getMetadata().getName(),
                        pod.getMetadata().getUid() + " "
                                + pod.getStatus().getContainerStatuses().get(0).getRestartCount()));
        return processes;
    }
}
