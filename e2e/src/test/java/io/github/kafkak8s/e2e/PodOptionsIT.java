package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.LogFormat;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.plan.Delivery;
import io.github.kafkak8s.plan.Plan;
import io.github.kafkak8s.yaml.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.junit.jupiter.api.io.TempDir;

/** Logs in the format that a company prescribes, a labelled Namespace, and another class of volumes. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PodOptionsIT {
    private static final String NAMESPACE = "kafka-k8s-e2e-pods";
    private static final String BROKER = "pods-broker-0";
    private static final KafkaCluster SMALL = KafkaCluster.named("pods")
            .namespace(
                    Namespace.created(NAMESPACE).label("team", "data").annotation("example.com/owner", "Data Platform"))
            .brokers(Brokers.of(1).jvmOption("-XX:TieredStopAtLevel=1"))
            .small();

    private final KafkaPods cluster = new KafkaPods(NAMESPACE, SMALL.name());
    private Shell shell;
    private KafkaCluster now;

    @BeforeAll
    void prepare(@TempDir Path folder) {
        shell = new Shell(folder);
        Kubernetes.get().deleteNamespace(NAMESPACE);
    }

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(NAMESPACE);
    }

    @Test
    @Order(1)
    @DisplayName("Kafka 4 logs JSON, with stack traces")
    void kafkaLogsJson() throws IOException {
        install(SMALL.logFormat(LogFormat.JSON));

        assertThat(shell.run("kubectl get namespace " + NAMESPACE + " -o yaml"))
                .contains("team: data", "owner: Data Platform");
        awaitStackTrace(BROKER, 9092, "thrown", "extendedStackTrace");
    }

    @Test
    @Order(2)
    @DisplayName("claims get another VolumeAttributesClass without a restart")
    void claimsGetAnotherClass() throws IOException {
        Map<String, String> pods = cluster.uids();

        for (String name : List.of("silver", "gold")) {
            change(now.brokers(now.brokers().storage(((Claim) now.brokers().storage()).attributesClass(name))));

            assertThat(shell.run("kubectl get pvc,statefulset -n " + NAMESPACE
                                    + " -o jsonpath='{.items[*]..spec.volumeAttributesClassName}'")
                            .strip())
                    .isEqualTo(name + " " + name);
        }
        assertThat(cluster.uids()).isEqualTo(pods);
    }

    @Test
    @Order(3)
    @DisplayName("Kafka 4 reads the own logging configuration")
    void kafkaReadsTheOwnFile() throws IOException {
        change(now.logFormat(LogFormat.TEXT).logConfiguration("""
                Configuration:
                  Appenders:
                    Console: {name: out, PatternLayout: {pattern: "own ${env:POD_NAME} %p %m%n"}}
                  Loggers:
                    Root: {level: INFO, AppenderRef: {ref: out}}
                """));

        assertThat(cluster.log(BROKER)).contains("own " + BROKER + " INFO Kafka version");
    }

    @Test
    @Order(4)
    @DisplayName("Kafka 3.9 reads the own logging configuration, and ZooKeeper logs JSON")
    void zooKeeperLogsJson() throws IOException {
        Kubernetes.get().deleteNamespace(NAMESPACE);
        install(SMALL.version(KafkaVersion.V3_9_1)
                // The oldest version that has the encoder.
                .coordination(ZooKeeper.ensemble(1).image(Image.zooKeeper("docker.io/library/zookeeper:3.9.4")))
                .zooKeeperLogFormat(LogFormat.JSON)
                .logConfiguration("""
                        log4j.rootLogger=INFO, out
                        log4j.appender.out=org.apache.log4j.ConsoleAppender
                        log4j.appender.out.layout=org.apache.log4j.PatternLayout
                        log4j.appender.out.layout.ConversionPattern=own %p %m%n
                        """)
                .small());

        assertThat(cluster.log(BROKER)).contains("own INFO Kafka version");
        awaitStackTrace("pods-zookeeper-0", 2181, "throwable", "className");
    }

    /** A server logs an exception if a client announces a request that is too large. All lines after the first in JSON must be JSON. */
    private void awaitStackTrace(String pod, int port, String... field) {
        cluster.run(pod, "bash -c 'printf zzzzzzzz >/dev/tcp/127.0.0.1/" + port + "'");
        Waits.await("a stack trace in JSON", Waits.SHORT_STEP)
                .untilAsserted(() -> assertThat(shell.run("kubectl logs -n " + NAMESPACE + " " + pod)
                                .lines()
                                .dropWhile(line -> !line.startsWith("{"))
                                .map(line -> new Part(Kubernetes.get()
                                        .client()
                                        .getKubernetesSerialization()
                                        .unmarshal(line, Map.class))))
                        .allMatch(line -> !line.at("level").isEmpty())
                        .anyMatch(line -> line.at(field).text().contains("Exception")));
    }

    private void install(KafkaCluster first) throws IOException {
        write(first);
        shell.run("kubectl apply --server-side -k deploy");
        cluster.awaitReady();
    }

    /** Runs the commands of the plan. */
    private void change(KafkaCluster next) throws IOException {
        Map<String, String> old = Generator.manifests(now);
        Map<String, String> rendered = write(next);
        Plan plan = Plan.of(next.name(), Delivery.ofManifests("deploy"), old, rendered, Changes.between(old, rendered));
        assertThat(plan.changes().refusals()).isEmpty();
        plan.steps().forEach(step -> {
            System.out.println(step);
            step.commands().forEach(shell::run);
        });
        cluster.awaitReady();
    }

    private Map<String, String> write(KafkaCluster description) throws IOException {
        now = description;
        Map<String, String> files = Generator.manifests(description);
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = shell.folder().resolve("deploy").resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        return files;
    }
}
