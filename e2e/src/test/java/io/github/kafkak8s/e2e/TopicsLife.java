package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.Coordination;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** A running cluster becomes as described, again and again, and applications may do what is described and nothing else. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class TopicsLife {
    private static final Topic ORDERS = Topic.named("orders").partitions(6).retention(Duration.ofDays(7));
    private static final Application CHECKOUT = Application.named("checkout").produces("orders");
    private static final Application BILLING = Application.named("billing").consumes("orders");

    private final KafkaCluster description;
    private final KafkaPods cluster;
    private final TlsCluster running;
    private final TopicsJob job;
    private KafkaClient client;

    TopicsLife(String name, KafkaVersion version, Coordination coordination) {
        description = KafkaCluster.named(name)
                .namespace("kafka-k8s-e2e-" + name)
                .version(version)
                .coordination(coordination)
                .brokers(Brokers.of(3)
                        .storage(Storage.claim(Size.gibibytes(1)))
                        .jvmOption("-XX:TieredStopAtLevel=1")
                        .config(c -> c.set("offsets.topic.num.partitions", "4")))
                .security(s ->
                        s.certificates(Certificates.secret(TlsCluster.SECRET).subject("CN=" + name)))
                .topics(ORDERS)
                .applications(CHECKOUT, BILLING)
                .small();
        cluster = new KafkaPods(description.namespace().name(), name);
        running = new TlsCluster(cluster);
        job = new TopicsJob(cluster);
    }

    @BeforeAll
    void prepare() {
        Kubernetes.get().createNamespace(cluster.namespace());
        running.renew(description);
    }

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(cluster.namespace());
    }

    private String apply(KafkaCluster changed) throws IOException {
        job.forget();
        running.apply(changed);
        return job.log();
    }

    @Test
    @Order(1)
    @DisplayName("topics, users and Secrets of a cluster that starts at the same time")
    void aNewCluster() throws IOException {
        assertThat(apply(description))
                .contains("topic orders: created with 6 partitions")
                .endsWith("done: 1 topic and 2 applications are as described, 10 changes\n");
        assertThat(job.failed()).isFalse();
    }

    @Test
    @Order(2)
    @DisplayName("applied again, nothing changes")
    void nothingChanges() throws IOException {
        assertThat(apply(description)).endsWith("done: 1 topic and 2 applications are as described, 0 changes\n");
    }

    @Test
    @Order(3)
    @DisplayName("pods with the Secret of an application may do what is described")
    void applicationsMayDoWhatIsDescribed() {
        client = KafkaClient.start(cluster, "checkout-kafka-credentials", "billing-kafka-credentials");

        assertThat(console("producer", "checkout", "--topic orders </etc/hostname"))
                .doesNotContain("ERROR");
        assertThat(read("billing")).contains("Processed a total of 1 messages");
        assertThat(read("checkout")).contains("Not authorized to access group: billing");
        // Who may write nowhere is refused before the producer names a topic.
        assertThat(console("producer", "billing", "--topic orders </etc/hostname"))
                .contains("Cluster authorization failed");
        client.run("sed 's/\\(password[^\"]*\\)\"[^\"]*/\\1\"wrong/' " + properties("billing") + " >" + KafkaClient.WORK
                + "/wrong");
        assertThat(client.run(command("consumer", KafkaClient.WORK + "/wrong", reading())))
                .contains("Authentication failed during authentication due to invalid credentials with SASL mechanism"
                        + " SCRAM-SHA-512");
    }

    @Test
    @Order(4)
    @DisplayName("more partitions, other settings, an application less")
    void changes() throws IOException {
        KafkaCluster changed = description
                .topics(ORDERS.partitions(8).config("retention.ms", "3600000"))
                .applications(CHECKOUT);

        assertThat(apply(changed))
                .contains(
                        "topic orders: partitions 6 -> 8",
                        "topic orders: retention.ms 604800000 -> 3600000",
                        "user billing:")
                .contains("are as described");
        assertThat(admin("kafka-topics", "--describe --topic orders"))
                .contains("PartitionCount: 8", "retention.ms=3600000");
        assertThat(read("billing")).contains("Authentication failed");
        assertThat(console("producer", "checkout", "--topic orders </etc/hostname"))
                .doesNotContain("ERROR");
    }

    @Test
    @Order(5)
    @DisplayName("fewer partitions are refused")
    void fewerPartitionsAreRefused() throws IOException {
        assertThat(apply(description.topics(ORDERS.partitions(3)).applications(CHECKOUT)))
                .contains("problem: topic orders: has 8 partitions");
        assertThat(job.failed()).isTrue();
        assertThat(admin("kafka-topics", "--describe --topic orders")).contains("PartitionCount: 8");
    }

    @Test
    @Order(6)
    @DisplayName("a Job that is killed between topics and users goes on")
    void aKilledJobGoesOn() throws IOException {
        // After the topics, the Job waits for the missing Secret. So it cannot complete before it is killed.
        KafkaCluster many = description
                .applications(
                        CHECKOUT, Application.named("audit").consumes("orders").passwordSecret("audit-password"))
                .topics(IntStream.rangeClosed(0, 300)
                        .mapToObj(i -> i == 0
                                ? ORDERS.partitions(8)
                                : Topic.named("many-" + i).partitions(2))
                        .toArray(Topic[]::new));
        job.forget();
        running.apply(many);
        Waits.await("the first new topic", Duration.ofMinutes(5))
                .until(() -> admin("kafka-topics", "--list").contains("many-"));
        job.kill();
        Kubernetes.get()
                .createSecret(
                        cluster.namespace(),
                        "audit-password",
                        Map.of("password", UUID.randomUUID().toString()));

        assertThat(job.log()).contains("user audit:", "301 topics and 2 applications are as described");
        assertThat(admin("kafka-topics", "--list").lines().filter(name -> name.startsWith("many-")))
                .hasSize(300);
    }

    /** The table at the end has the times. */
    @Test
    @Order(7)
    @DisplayName("500 new topics")
    void manyTopics(Records records) throws IOException {
        long started = System.nanoTime();
        // If Kafka needs longer than the Job's patience, its next pod goes on, and has less to do.
        assertThat(apply(many())).contains("done: 500 topics and 1 application are as described, ");
        records.took(started);
    }

    @Test
    @Order(8)
    @DisplayName("500 topics that are as described")
    void manyTopicsAgain(Records records) throws IOException {

        long started = System.nanoTime();
        assertThat(apply(many())).endsWith("500 topics and 1 application are as described, 0 changes\n");
        records.took(started);
    }

    private KafkaCluster many() {
        return description
                .applications(CHECKOUT.produces("bulk-1"))
                .topics(IntStream.rangeClosed(1, 500)
                        .mapToObj(i -> Topic.named("bulk-" + i).partitions(3).retention(Duration.ofDays(1)))
                        .toArray(Topic[]::new));
    }

    private String read(String application) {
        return console("consumer", application, reading());
    }

    private static String reading() {
        return "--topic orders --group billing --from-beginning --max-messages 1" + KafkaClient.READ_TIMEOUT;
    }

    private static String properties(String application) {
        return KafkaClient.SECRETS + "/" + application + "-kafka-credentials/client.properties";
    }

    private String console(String role, String application, String arguments) {
        return client.run(command(role, properties(application), arguments));
    }

    /** Output of one of Kafka's console clients, errors included, whatever came of it. */
    private String command(String role, String properties, String arguments) {
        return "/opt/kafka/bin/kafka-console-" + role + ".sh --bootstrap-server " + cluster.bootstrap() + " --" + role
                + ".config " + properties + " " + arguments + " 2>&1 || true";
    }

    /** As an administrator does, in the pod of a broker. */
    private String admin(String tool, String arguments) {
        return cluster.run(
                cluster.brokers().getMetadata().getName() + "-0",
                "/opt/kafka/bin/" + tool + ".sh " + AdminConfig.server(Layout.of(description)) + " " + arguments);
    }
}
