package io.github.kafkak8s.products;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.TlsStep;
import io.github.kafkak8s.resources.ClusterResources;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** In combined mode, the pods beyond the voters are plain brokers, although all pods share their files. */
class PlainBrokersTest {
    @TempDir
    private Path root;

    static Stream<KafkaCluster> clusters() {
        KafkaCluster plain = KafkaCluster.named("c");
        KafkaCluster tls = plain.security(s -> s.certificates(Certificates.issuedBy("ca")));
        return Stream.concat(
                Stream.of(plain, tls, plain.brokers(Brokers.of(3).firstNodeId(9))),
                Stream.of(TlsStep.values()).map(step -> tls.security(s -> s.step(step))));
    }

    private static KafkaCluster grown(KafkaCluster cluster) {
        return cluster.coordination(KRaft.combined().voters(3))
                .brokers(cluster.brokers().count(12));
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void growingRestartsNoPod(KafkaCluster cluster) {
        assertThat(pods(grown(cluster))).isEqualTo(pods(cluster));
        assertThat(pods(cluster.brokers(cluster.brokers().count(4)))).isEqualTo(pods(cluster));
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void onlyVotersAreControllers(KafkaCluster cluster) throws IOException, InterruptedException {
        Properties voter = start(grown(cluster), "c-broker-2");
        assertThat(voter).containsEntry("process.roles", "broker,controller");
        assertThat(voter.getProperty("controller.quorum.voters").split(",", -1)).hasSize(3);

        // The id 10 ends like the id of a voter.
        for (String pod : new String[] {"c-broker-3", "c-broker-10"}) {
            Properties plain = start(grown(cluster), pod);

            assertThat(plain).containsEntry("process.roles", "broker");
            for (String key : new String[] {"listeners", "advertised.listeners"}) {
                assertThat(plain.getProperty(key).replace(pod, "c-broker-2").split(",", -1))
                        .containsExactly(Stream.of(voter.getProperty(key).split(",", -1))
                                .filter(listener -> !listener.startsWith("CONTROLLER"))
                                .toArray(String[]::new));
            }
            for (String key : new String[] {"controller.quorum.voters", "listener.security.protocol.map"}) {
                assertThat(plain).containsEntry(key, voter.getProperty(key));
            }
        }
    }

    private static PodTemplateSpec pods(KafkaCluster cluster) {
        return ClusterResources.of(cluster).objects().stream()
                .filter(StatefulSet.class::isInstance)
                .map(set -> ((StatefulSet) set).getSpec().getTemplate())
                .findFirst()
                .orElseThrow();
    }

    /** The settings with which start.sh runs Kafka. */
    private Properties start(KafkaCluster cluster, String pod) throws IOException, InterruptedException {
        PodShell shell = new PodShell(root);
        for (String program : new String[] {"kafka-storage.sh", "kafka-run-class.sh", "kafka-server-start.sh"}) {
            shell.program(program, "true");
        }
        // certificates.sh needs a key, and stops watching when sleep fails.
        shell.program("sleep", "false");
        shell.program("keytool", "false");
        Path secret = Files.createDirectories(root.resolve("tls/cluster"));
        Files.writeString(secret.resolve("tls.key"), "BEGIN PRIVATE KEY");
        Files.writeString(secret.resolve("tls.crt"), "");
        Files.createDirectories(root.resolve("run-tls"));
        Process process = shell.start(cluster, "start.sh", pod);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        Properties settings = new Properties();
        try (Reader file = Files.newBufferedReader(root.resolve("run/server.properties"))) {
            settings.load(file);
        }
        return settings;
    }
}
