package io.github.kafkak8s.products;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Listener;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** certificates.sh beside a Kafka that takes renewed certificates, for an hour that passes at once. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class CertificateScriptTest {
    private static final KafkaCluster CLUSTER = KafkaCluster.named("c")
            .brokers(Brokers.of(3))
            .security(s -> s.certificates(Certificates.issuedBy("ca")))
            .listeners(Listener.scram("public", 9094).certificates(Certificates.issuedBy("acme")));
    private static final String TAKEN = "certificates.sh: Kafka has the renewed certificates.\n";
    private static final String REFUSED = "certificates.sh: ERROR: Kafka does not have the renewed certificates.";

    @TempDir
    private Path root;

    private PodShell shell;

    @BeforeEach
    void prepare() throws IOException {
        shell = new PodShell(root);
        Files.createDirectories(root.resolve("run-tls"));
        for (String secret : new String[] {"cluster", "public"}) {
            Path folder = Files.createDirectories(root.resolve("tls").resolve(secret));
            Files.writeString(folder.resolve("tls.key"), "-----BEGIN PRIVATE KEY-----\n");
            Files.writeString(folder.resolve("tls.crt"), certificate("old " + secret));
        }
        Files.writeString(root.resolve("renewed"), certificate("new"));
        Files.writeString(root.resolve("now"), "0");
        shell.program("date", "cat ROOT/now");
        shell.program("sleep", """
                now=$(($(cat ROOT/now) + $1))
                echo $now >ROOT/now
                [ ! -e ROOT/renewed ] || mv ROOT/renewed ROOT/tls/cluster/tls.crt
                [ $now -lt 3600 ] && [ ! -e ROOT/stopped ]""");
        shell.program("kafka-configs.sh", "exit 0");
        // The last question before a restart. The clock runs on while Kafka stops.
        shell.program("kafka-run-class.sh", "cp ROOT/now ROOT/asked");
        shell.program("keytool", """
                case "$*" in
                  *" -file "*) echo "Owner: CN=c, OU=kafka" ;;
                  *:9191) cat ROOT/tls/cluster/tls.crt ;;
                  *:9094) cat ROOT/tls/public/tls.crt ;;
                esac""");
        // As start.sh does; here the parent would be the test, which deletes the folder when all have ended.
        shell.program("start", """
                trap 'trap "" TERM; echo "stopped at $(cat ROOT/asked)"; touch ROOT/stopped; wait; exit' TERM
                sh ROOT/config/certificates.sh watch &
                wait""");
    }

    private static String certificate(String text) {
        return "-----BEGIN CERTIFICATE-----\n" + text + "\n-----END CERTIFICATE-----\n";
    }

    /** The turn of broker 1 begins after ten minutes. */
    @Test
    void afterARenewalEachNodeRestartsInItsTurn() throws IOException, InterruptedException {
        String output = run(CLUSTER, "c-broker-1");

        assertThat(output).startsWith(TAKEN).contains("restarts Kafka").contains("stopped at 6");
        assertThat(root.resolve("run-tls/cluster.pem")).content().contains("PRIVATE KEY", "new");
    }

    @Test
    void noNodeRestartsWhileAnotherIsMissing() throws IOException, InterruptedException {
        shell.program("kafka-run-class.sh", "echo under-replicated; exit 1");

        assertThat(run(CLUSTER, "c-broker-1"))
                .startsWith(TAKEN)
                .contains("ERROR: Kafka cannot restart")
                .doesNotContain("stopped");
    }

    /** Kafka's tools would find no partition that lacks a replica, since they may see none. */
    @Test
    void whoIsNoSuperUserMayNotJoin() throws IOException, InterruptedException {
        shell.program("keytool", "echo 'Owner: CN=stranger, OU=kafka'");

        assertThat(run(CLUSTER, "c-broker-1"))
                .contains(
                        "tls.crt is for CN=stranger,OU=kafka, who may not join the cluster: its super users are User:CN=c,OU=")
                .doesNotContain(TAKEN, REFUSED);
        assertThat(root.resolve("run-tls/cluster.pem")).doesNotExist();
    }

    /** Without KRaft, all connections take the new ones. */
    @Test
    void withZooKeeperNothingRestarts() throws IOException, InterruptedException {
        KafkaCluster older = CLUSTER.version(KafkaVersion.V3_9_1).coordination(ZooKeeper.ensemble(1));

        assertThat(run(older, "c-broker-1")).isEqualTo(TAKEN);
    }

    @Test
    void aListenerThatKeepsItsOldCertificateIsAnError() throws IOException, InterruptedException {
        shell.program("keytool", """
                case "$*" in *" -file "*) ;; *) cat ROOT/tls/cluster/tls.crt ;; esac""");

        assertThat(run(CLUSTER, "c-broker-1")).startsWith(REFUSED).doesNotContain(TAKEN);
    }

    /** In a cluster that was taken over, Kafka's tools ask without TLS, and no controller has certificates. */
    @Test
    void aListenerRenewsWithoutCertificatesOfTheCluster() throws IOException, InterruptedException {
        KafkaCluster taken = KafkaCluster.named("c")
                .security(s -> s.inherited(Inherited.between("INTERNAL", 9092)))
                .listeners(Listener.scram("public", 9094).certificates(Certificates.issuedBy("acme")));
        shell.program("kafka-configs.sh", "echo \"$*\" >>ROOT/configured");

        assertThat(run(taken, "c-broker-1")).isEqualTo(TAKEN);
        assertThat(root.resolve("configured"))
                .content()
                .contains(":9092 --alter", "--add-config listener.name.public.ssl.keystore.type=PEM");
    }

    private String run(KafkaCluster cluster, String pod) throws IOException, InterruptedException {
        Process process = shell.start(cluster, root.resolve("bin/start").toString(), pod);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }
}
