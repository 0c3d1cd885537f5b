package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.node.NodeTool;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The questions of the readiness probe and the stop hook, answered by Kafka. */
class NodeToolTest {
    private static final String FINE = "exit code 0";

    @TempDir
    private Path folder;

    @Test
    void aBrokerIsBehindOrNeededWhileAReplicaIsMissing() throws Exception {
        KafkaCluster description = KafkaCluster.named("shop")
                .version(KafkaVersion.of(KafkaJars.version()))
                .brokers(Brokers.of(1))
                .brokerPool("more", Brokers.of(1).firstNodeId(100));
        try (LocalCluster cluster = LocalCluster.start(description, Files.createDirectory(folder.resolve("claims")))) {
            String broker = cluster.brokers().get(0).address();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker))) {
                admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(0, 100), 1, List.of(0, 100)))))
                        .all()
                        .get();
            }
            until(FINE, "in-sync", broker, 100);
            until(FINE, "replaceable", broker, 0);
            until(FINE, "whole", broker, 0);
            String controller =
                    cluster.brokers().get(0).setting("controller.quorum.voters").substring("0@".length());
            assertThat(run("in-sync", "--bootstrap-controller", controller, "--id", "0"))
                    .isEqualTo(FINE);
            assertThat(run("in-sync", "--bootstrap-controller", controller, "--id", "100"))
                    .isEqualTo("not yet in the quorum: its voters do not include 100\nexit code 1");

            cluster.brokers().get(1).stop();

            until("not yet in sync: 2 partitions, such as orders-0\nexit code 1", "in-sync", broker, 100);
            until("still needed for 2 partitions, such as orders-0\nexit code 1", "replaceable", broker, 0);
            until("under-replicated: 2 partitions, such as orders-0\nexit code 1", "whole", broker, 0);
            until(FINE, "in-sync", broker, 0);
            until(FINE, "replaceable", broker, 100);
        }
    }

    @Test
    @Tag("thorough")
    void onlyABrokerThatIsSilentWhileAnotherAnswersHangs() throws Exception {
        try (SecuredBroker broker = new SecuredBroker(folder);
                ServerSocket silent =
                        new ServerSocket(port(broker.certified()), 5, InetAddress.getByName("127.0.0.2"))) {
            Path pem = Files.writeString(folder.resolve("own.pem"), broker.key() + broker.authority());
            Path ca = Files.writeString(folder.resolve("ca.pem"), broker.authority());
            String login = Files.writeString(folder.resolve("admin.properties"), """
                    security.protocol=SSL
                    ssl.keystore.type=PEM
                    ssl.keystore.location=%s
                    ssl.truststore.type=PEM
                    ssl.truststore.location=%s
                    """.formatted(pem, ca))
                    .toString();
            String hanging = "127.0.0.2:" + silent.getLocalPort();

            assertThat(hangs(broker.certified(), "127.0.0.2", login)).isEqualTo(FINE);
            assertThat(hangs(hanging, "localhost", login)).isEqualTo("exit code 10");
            assertThat(hangs(hanging, "127.0.0.3", login)).isEqualTo(FINE);
        }
    }

    private static String hangs(String address, String peer, String login) throws IOException, InterruptedException {
        return run("hangs", "--bootstrap-server", address, "--command-config", login, "--id", "0", "--peers", peer);
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.indexOf(':') + 1));
    }

    private static void until(String expected, String command, String broker, int id)
            throws IOException, InterruptedException {
        long end = Patience.EXPECTED.deadline();
        while (true) {
            String answer = run(command, "--bootstrap-server", broker, "--id", Integer.toString(id));
            if (answer.equals(expected)) {
                return;
            }
            assertThat(System.nanoTime() < end).as(answer).isTrue();
            Thread.sleep(500);
        }
    }

    static String run(String... arguments) throws IOException, InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int exitCode = NodeTool.run(List.of(arguments), new PrintStream(output, true, StandardCharsets.UTF_8));
        return output.toString(StandardCharsets.UTF_8) + "exit code " + exitCode;
    }
}
