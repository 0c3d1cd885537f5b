package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Brokers with a plugin for remote storage, and with no further setup of Kafka's topic for the metadata of remote segments. */
@Tag("thorough")
class TieredStorageTest {
    private static final String SECRET = "/etc/kafka-tls/" + TlsSecret.CLUSTER + "/";

    @TempDir
    Path folder;

    @Test
    void movesSegmentsOfOneBroker() throws IOException, InterruptedException {
        movesSegments(cluster(), "", Map.of());
    }

    /** With TLS, Kafka needs half a minute to stop. */
    @Test
    void movesSegmentsWithTls() throws IOException, InterruptedException, GeneralSecurityException {
        KafkaCluster cluster = cluster()
                .security(s -> s.certificates(Certificates.issuedBy("kafka-ca")))
                .listeners(Listener.mutualTls("client", 9092));
        Path store = folder.resolve("store.p12");
        LocalCertificate certificate =
                LocalCertificate.generate(store, TlsSecret.subject(cluster).orElseThrow());

        movesSegments(
                cluster,
                """
                security.protocol=SSL
                ssl.keystore.location=%1$s
                ssl.keystore.password=%2$s
                ssl.truststore.location=%1$s
                ssl.truststore.password=%2$s
                """.formatted(store, LocalCertificate.PASSWORD),
                Map.of(
                        SECRET + "tls.key", certificate.key(),
                        SECRET + "tls.crt", certificate.chain(),
                        SECRET + "ca.crt", certificate.chain()));
    }

    private void movesSegments(KafkaCluster cluster, String login, Map<String, String> secret)
            throws IOException, InterruptedException {
        Path claims = Files.createDirectories(folder.resolve("claims"));
        try (LocalCluster running = LocalCluster.start(cluster, claims, secret)) {
            KafkaUser user = new KafkaUser(
                    login + "bootstrap.servers=" + running.brokers().get(0).address());
            user.createTopic("tiered", Map.of("remote.storage.enable", "true", "segment.bytes", "1048576"));
            assertThat(user.writes("tiered", Collections.nCopies(5, "x".repeat(500_000))))
                    .isEqualTo("done");

            long end = Patience.EXPECTED.deadline();
            while (isEmpty(remote()) && System.nanoTime() < end) {
                Thread.sleep(100);
            }
            assertThat(remote()).isNotEmptyDirectory();
        }
    }

    private KafkaCluster cluster() throws IOException {
        // The prefix "/." keeps these paths from being mapped to the pod's own /tmp.
        String classes = "/." + RemoteFolder.compile(Files.createDirectories(folder.resolve("plugin")));
        String remote = "/." + Files.createDirectories(remote());
        return KafkaCluster.named("tiered")
                .version(KafkaVersion.of(KafkaJars.version()))
                .brokers(Brokers.of(1)
                        .config(c -> c.set("remote.log.storage.system.enable", "true")
                                .set("remote.log.storage.manager.class.name", RemoteFolder.NAME)
                                .set("remote.log.storage.manager.class.path", classes)
                                .set("remote.log.manager.task.interval.ms", "500")
                                .plugin("rsm.config.folder", remote)
                                .plugin("rlmm.config.remote.log.metadata.topic.num.partitions", "1")));
    }

    private Path remote() {
        return folder.resolve("remote");
    }

    private static boolean isEmpty(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.findAny().isEmpty();
        }
    }
}
