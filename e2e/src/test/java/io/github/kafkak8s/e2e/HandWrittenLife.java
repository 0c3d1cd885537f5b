package io.github.kafkak8s.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** An installation of hand-written manifests, whose clients log in with PLAIN. Only its JAAS file knows their passwords. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class HandWrittenLife {
    /** With what ends an entry, and what begins a comment. */
    final String password = UUID.randomUUID() + ";// $x";

    final String namespace;
    Path folder;
    Shell shell;
    KafkaClient client;
    ImportedProject project;

    private final String installation;
    private final int brokers;

    HandWrittenLife(String installation, int brokers) {
        this.installation = installation;
        this.brokers = brokers;
        namespace = "kafka-k8s-e2e-takeover-" + installation;
    }

    @BeforeAll
    void install(@TempDir Path own) throws IOException {
        folder = own;
        shell = new Shell(folder);
        Kubernetes.get().createNamespace(namespace);
        Files.writeString(folder.resolve("jaas.conf"), """
                KafkaServer {
                  org.apache.kafka.common.security.plain.PlainLoginModule required
                    username="admin" password="%1$s" user_admin="%1$s"
                    // user_gone="%2$s"
                    user_shop="%2$s" user_mirror-maker="%2$s";
                };
                """.formatted(UUID.randomUUID(), password));
        prepare();
        String manifests = HandWrittenLife.class
                .getResource("/installations/manifests/" + installation + ".yaml")
                .getPath();
        shell.run("""
                kubectl create secret generic -n %1$s logins --from-file=jaas.conf
                kubectl apply -n %1$s -f %2$s
                kubectl rollout status -n %1$s %3$s/mine --timeout=5m
                """.formatted(namespace, manifests, brokers == 1 ? "deployment" : "statefulset"));
        client = KafkaClient.startWith("docker.io/apache/kafka:4.4.0", new KafkaPods(namespace, "application"));
        topics(
                login("shop"),
                "--create --topic " + RunningApplication.TOPIC + " --partitions 6 --replication-factor "
                        + replicationFactor() + " --config retention.ms=-1");
    }

    /** Creates what the manifests need beside the Secret. */
    void prepare() {}

    int replicationFactor() {
        return brokers;
    }

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(namespace);
    }

    /** Client settings for the old address. */
    String login(String user) {
        return RunningApplication.login("mine:9092", "SASL_PLAINTEXT", user, password);
    }

    /** Runs {@code kafka-topics.sh} with client settings. */
    String topics(String settings, String arguments) {
        return tool("kafka-topics", settings, arguments);
    }

    /** Runs the commands of a section of the page, while an application writes and reads. */
    void follow(int section, Records records) {
        try (RunningApplication application = new RunningApplication(client, login("shop"))) {
            long started = System.nanoTime();
            shell.run(project.section(section));
            records.took(started);
            records.checkAtLeastOnce(application.end());
        }
    }

    String tool(String name, String settings, String arguments) {
        String file = KafkaClient.WORK + "/tool.properties";
        RunningApplication.write(client, file, settings);
        return client.run("/opt/kafka/bin/" + name + ".sh --bootstrap-server "
                + settings.lines().findFirst().orElseThrow().split("=", 2)[1] + " --command-config " + file + " "
                + arguments + " 2>&1");
    }
}
