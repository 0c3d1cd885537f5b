package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.e2e.pod.PartitionWatch;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.Coordination;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.TlsStep;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.io.IOException;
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

/** A cluster without TLS gets it while it is written to; then everybody may do what they should, and nobody else. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class SecurityLife {
    private static final String PASSWORD = "correct horse";
    private static final String HOST = "nodes.example.com";
    private static final Listener OPEN = Listener.plaintext("client", 9092);
    private static final Listener USERS = Listener.scram("users", 9094);
    private static final Listener JOBS = Listener.mutualTls("jobs", 9095);

    private final KafkaCluster plain;
    private final KafkaCluster secured;
    private final int firstNodePort;
    private final KafkaPods cluster;
    private final TlsCluster running;
    private KafkaClient client;
    private TlsClient tls;
    private Topic topic;

    SecurityLife(String name, KafkaVersion version, Coordination coordination, int firstNodePort) {
        this.firstNodePort = firstNodePort;
        plain = KafkaCluster.named(name)
                .namespace("kafka-k8s-e2e-" + name)
                .version(version)
                .coordination(coordination)
                .brokers(Brokers.of(3)
                        .storage(Storage.claim(Size.gibibytes(1)))
                        .jvmOption("-XX:TieredStopAtLevel=1")
                        .config(c -> c.set("offsets.topic.num.partitions", "4")))
                .small();
        secured = plain.security(s ->
                        s.certificates(Certificates.secret(TlsCluster.SECRET).subject("CN=" + name)))
                .listeners(
                        OPEN, USERS, JOBS, Listener.scram("nodes", 9096).access(Access.nodePorts(HOST, firstNodePort)));
        cluster = new KafkaPods(plain.namespace().name(), name);
        running = new TlsCluster(cluster);
    }

    @BeforeAll
    void prepare() {
        Kubernetes.get().createNamespace(cluster.namespace());
        running.renew(secured);
    }

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(cluster.namespace());
    }

    @Test
    @Order(1)
    @DisplayName("without TLS")
    void withoutTls(Records records) throws IOException {
        running.apply(plain);
        client = KafkaClient.start(cluster);
        tls = new TlsClient(client::run, running.file("ca.crt"));
        topic = Topic.create(client, "ledger");
        topic.produce("first", 500);
        records.check(topic);
    }

    @Test
    @Order(2)
    @DisplayName("TLS in three steps, while records are written")
    void threeSteps(Records records) throws IOException {
        try (Load load = Load.start(client, topic, 1);
                PodProgram watch = PodProgram.start(client, PartitionWatch.class, "")) {
            long started = System.nanoTime();
            running.apply(secured.security(s -> s.step(TlsStep.OFFERED)).listeners(OPEN));
            running.apply(secured.security(s -> s.step(TlsStep.USED)));
            // Clients without a login are no super users any more after the last step.
            admin("kafka-acls", "--add --allow-principal User:ANONYMOUS --producer --consumer --topic '*' --group '*'");
            running.apply(secured);
            records.took(started);
            load.stop();
            records.watched(Availability.last(watch.end()));
        }
        records.check(topic);
    }

    @Test
    @Order(3)
    @DisplayName("users and jobs may do what ACLs allow")
    void usersMayDoWhatAclsAllow() {
        admin(
                "kafka-configs",
                "--alter --entity-type users --entity-name bob --add-config-file /dev/stdin"
                        + " <<'END'\nSCRAM-SHA-512=iterations=8192,password=" + PASSWORD + "\nEND");
        admin(
                "kafka-acls",
                "--add --allow-principal User:bob --producer --consumer --topic orders --group orders"
                        + " --resource-pattern-type prefixed");
        admin("kafka-acls", "--add --allow-principal User:CN=job,O=shop --consumer --topic orders-1 --group jobs");
        admin("kafka-topics", "--create --topic orders-1 --partitions 6");
        String bob = tls.user("bob", PASSWORD);
        String job = tls.certificate(running.certificates().issue("CN=job,O=shop", List.of("job")));

        assertThat(tls.console("kafka-console-producer.sh", at(USERS), bob, "--topic orders-1 </etc/hostname"))
                .doesNotContain("ERROR");
        assertThat(read(JOBS, job, "orders-1")).contains("Processed a total of 1 messages");
        assertThat(read(USERS, bob, "ledger")).contains("Not authorized to access topics: [ledger]");
        assertThat(read(USERS, tls.user("bob", "wrong"), "orders-1"))
                .contains("Authentication failed during authentication due to invalid credentials with SASL mechanism"
                        + " SCRAM-SHA-512");
        assertThat(read(JOBS, tls.certificate(running.certificates().issueExpired("CN=job,O=shop")), "orders-1"))
                .contains("certificate_unknown");
        TestCertificates others = TestCertificates.create();
        Map<String, String> stranger = others.issue("CN=ops", List.of("ops"));
        assertThat(read(JOBS, tls.certificate(stranger), "orders-1")).contains("certificate");
        assertThat(read(USERS, new TlsClient(client::run, stranger.get("ca.crt")).user("bob", PASSWORD), "orders-1"))
                .contains("PKIX path");
    }

    @Test
    @Order(4)
    @DisplayName("a client outside of the pods' network reaches every broker")
    void aClientOutside() {
        OutsidePod outside = OutsidePod.start(cluster, HOST);
        try {
            TlsClient client = new TlsClient(outside::run, tls.ca());
            String bob = client.user("bob", PASSWORD);
            String server = HOST + ":" + firstNodePort;
            outside.run("seq 1000 >" + KafkaClient.WORK + "/numbers");

            assertThat(client.console(
                            "kafka-console-producer.sh",
                            server,
                            bob,
                            "--topic orders-1 --batch-size 100 <" + KafkaClient.WORK + "/numbers"))
                    .doesNotContain("ERROR");
            assertThat(client.console(
                            "kafka-console-consumer.sh",
                            server,
                            bob,
                            "--topic orders-1 --group orders-out --from-beginning --max-messages 1001"))
                    .contains("Processed a total of 1001 messages");
        } finally {
            outside.delete();
        }
    }

    @Test
    @Order(5)
    @DisplayName("a renewed certificate is served without a restart")
    void aRenewedCertificateIsServed() {
        Map<String, String> pods = cluster.uids();
        running.renew(secured);

        String leaf = running.file("tls.crt").replaceAll("(?s)-----END.*", "").replaceAll("\\s", "");
        for (String host : Layout.of(secured).brokers().hosts()) {
            Waits.await("the new certificate of " + host, Duration.ofMinutes(6))
                    .until(() -> client.run("keytool -printcert -rfc -sslserver " + host + ":" + USERS.port())
                            .replaceAll("\\s", "")
                            .contains(leaf));
        }
        assertThat(cluster.uids()).isEqualTo(pods);
    }

    private String read(Listener listener, String properties, String topic) {
        String group = listener.equals(JOBS) ? "jobs" : "orders-readers";
        return tls.console(
                "kafka-console-consumer.sh",
                at(listener),
                properties,
                "--topic " + topic + " --group " + group + " --from-beginning --max-messages 1"
                        + KafkaClient.READ_TIMEOUT);
    }

    private String at(Listener listener) {
        return cluster.bootstrap().replaceFirst(":.*", ":" + listener.port());
    }

    /** As an administrator does, in the pod of a broker. */
    private void admin(String tool, String arguments) {
        cluster.run(
                cluster.brokers().getMetadata().getName() + "-0",
                "/opt/kafka/bin/" + tool + ".sh " + AdminConfig.server(Layout.of(secured)) + " " + arguments);
    }
}
