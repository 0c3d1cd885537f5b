package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the generated settings, a running Kafka serves certificates that have lost a name, and a listener's certificate with another subject. */
@Tag("thorough")
class CertificateReloadTest {
    private static final String MORE_NAMES = "dns:localhost,dns:kafka-3.example.com";
    private static final String INTERNAL = "REPLICATION_TLS";

    @TempDir
    private Path folder;

    @Test
    void kafkaServesTheRenewedCertificates() throws Exception {
        KafkaCluster cluster = KafkaCluster.named("shop")
                .version(KafkaVersion.of(KafkaJars.version()))
                .brokers(Brokers.of(1))
                .security(s -> s.certificates(Certificates.issuedBy("ca")))
                .listeners(Listener.scram("public", 9094).certificates(Certificates.issuedBy("public")));
        String subject = TlsSecret.subject(cluster).orElseThrow();
        LocalCertificate old = LocalCertificate.generate(folder.resolve("old.p12"), subject, MORE_NAMES);
        LocalCertificate fewer = LocalCertificate.generate(folder.resolve("fewer.p12"), subject);
        LocalCertificate other = LocalCertificate.generate(folder.resolve("other.p12"), "CN=localhost");
        Map<String, String> secrets = Map.of(
                "/etc/kafka-tls/cluster/tls.key", old.key(),
                "/etc/kafka-tls/cluster/tls.crt", old.chain(),
                "/etc/kafka-tls/cluster/ca.crt", old.chain() + fewer.chain(),
                "/etc/kafka-tls/public/tls.key", old.key(),
                "/etc/kafka-tls/public/tls.crt", old.chain());

        try (LocalCluster running =
                LocalCluster.start(cluster, Files.createDirectories(folder.resolve("claims")), secrets)) {
            KafkaNode broker = running.brokers().get(0);
            assertThat(serves(broker.address(INTERNAL), old)).isTrue();
            assertThat(serves(broker.address("PUBLIC"), fewer)).isFalse();

            Files.writeString(Path.of(broker.setting("ssl.keystore.location")), fewer.key() + fewer.chain());
            Files.writeString(
                    Path.of(broker.setting("listener.name.public.ssl.keystore.location")), other.key() + other.chain());
            reread(broker);

            await(broker.address(INTERNAL), fewer);
            await(broker.address("PUBLIC"), other);
        }
    }

    /** Changes the dynamic setting that certificates.sh changes. */
    private static void reread(KafkaNode broker) throws InterruptedException, ExecutionException {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.address(INTERNAL),
                "security.protocol",
                "SSL",
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.location",
                broker.setting("ssl.keystore.location"),
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                broker.setting("ssl.truststore.location"));
        ConfigEntry entry = new ConfigEntry("listener.name.replication_tls.ssl.keystore.type", "PEM");
        try (Admin admin = Admin.create(settings)) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker.id())),
                            List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
    }

    static void await(String address, LocalCertificate certificate)
            throws IOException, GeneralSecurityException, InterruptedException {
        long end = Patience.EXPECTED.deadline();
        while (!serves(address, certificate)) {
            assertThat(System.nanoTime())
                    .as("%s keeps the old certificate", address)
                    .isLessThan(end);
            TimeUnit.MILLISECONDS.sleep(200);
        }
    }

    /** Whether a client that trusts only this self-signed certificate accepts the server. */
    private static boolean serves(String address, LocalCertificate expected)
            throws IOException, GeneralSecurityException {
        Certificate certificate = CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(expected.chain().getBytes(StandardCharsets.UTF_8)));
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("expected", certificate);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(null, trust.getTrustManagers(), null);
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("localhost", port)) {
            socket.startHandshake();
            return socket.getSession().getPeerCertificates()[0].equals(certificate);
        } catch (SSLException untrusted) {
            return false;
        }
    }
}
