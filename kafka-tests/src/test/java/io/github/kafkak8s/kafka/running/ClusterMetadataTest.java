package io.github.kafkak8s.kafka.running;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.github.kafkak8s.admin.ClusterMetadata;
import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.node.NodeTool;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two brokers with ZooKeeper. One has just registered, and has no metadata, because the controller cannot reach it. */
@Tag("zookeeper")
class ClusterMetadataTest {
    private static final int INFORMED = 0;
    private static final int UNINFORMED = 100;

    @TempDir
    private static Path folder;

    private static LocalCluster cluster;
    private static String bootstrap;

    @BeforeAll
    static void start() throws Exception {
        KafkaVersion version = KafkaVersion.of(KafkaJars.version());
        assumeThat(version.supportsZooKeeper()).isTrue();
        cluster = LocalCluster.start(
                KafkaCluster.named("shop")
                        .version(version)
                        .coordination(ZooKeeper.ensemble(1))
                        .brokers(Brokers.of(1))
                        .brokerPool("more", Brokers.of(1).firstNodeId(UNINFORMED)),
                Files.createDirectory(folder.resolve("claims")));
        bootstrap = cluster.brokers().get(0).address();
        KafkaNode restarted = cluster.brokers().get(1);
        try (Admin admin = askingOnly(INFORMED);
                PlacedReplicas replicas = new PlacedReplicas(bootstrap)) {
            replicas.await(() -> admin.describeCluster().nodes().get().size() == 2);
            replicas.create("orders", 1, 2);
            restarted.stop();
            replicas.await(() -> replicas.firstPartition("orders").isr().size() == 1);

            String replication = restarted.address(restarted.setting("inter.broker.listener.name"));
            restarted.set(
                    "advertised.listeners",
                    restarted.setting("advertised.listeners").replace(replication, "localhost:1"));
            restarted.startAgain();
            replicas.await(() -> admin.describeCluster().nodes().get().size() == 2);
        }
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** The client chooses one of the two brokers by chance. */
    @RepeatedTest(10)
    void theOnlyReplicaInSyncIsNeverReplaceable() throws Exception {
        List<String> command = List.of("replaceable", "--bootstrap-server", bootstrap, "--id", "" + INFORMED);
        ByteArrayOutputStream output = new ByteArrayOutputStream();

        assertThat(NodeTool.run(command, new PrintStream(output, true, UTF_8))).isOne();
        assertThat(output.toString(UTF_8))
                .containsAnyOf("still needed for the partition orders-0", "a broker has no metadata yet");
    }

    @Test
    void aBrokerWithoutMetadataIsNoEmptyCluster() throws Exception {
        try (Admin admin = askingOnly(UNINFORMED)) {
            assertThat(admin.listTopics().names().get())
                    .as("Kafka's own answer")
                    .isEmpty();

            assertThatThrownBy(new ClusterMetadata(admin, Duration.ZERO)::topics)
                    .hasMessage("a broker has no metadata yet");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"listTopics", "describeTopics"})
    void oneAnswerOfThatBrokerHidesNoTopic(String request) throws Exception {
        assertThatThrownBy(() -> topicsAfterWrongAnswer(request, Duration.ZERO))
                .hasMessageMatching(
                        "a broker (lists no topics, but broker \\d+ has a log of|does not know the topic) .+");
        assertThat(topicsAfterWrongAnswer(request, Patience.EXPECTED.duration()))
                .containsExactly("orders");
    }

    @Test
    void anEmptyListIsNotBelievedWhileABrokerDoesNotAnswer() throws Exception {
        try (Admin informed = askingOnly(INFORMED);
                Admin uninformed = askingOnly(UNINFORMED)) {
            Admin mixed = admin((method, arguments) -> switch (method.getName()) {
                case "listTopics" -> method.invoke(uninformed, arguments);
                case "describeLogDirs" -> throw new TimeoutException();
                default -> method.invoke(informed, arguments);
            });

            assertThatThrownBy(new ClusterMetadata(mixed, Duration.ZERO)::topics)
                    .hasMessage("a broker lists no topics, and not all brokers answer");
        }
    }

    @Test
    void aTopicThatIsDeletedMeanwhileIsLeftOut() throws Exception {
        try (Admin admin = askingOnly(INFORMED);
                PlacedReplicas replicas = new PlacedReplicas(bootstrap)) {
            admin.createTopics(List.of(new NewTopic("old", Map.of(0, List.of(INFORMED)))))
                    .all()
                    .get();
            replicas.await(() -> admin.listTopics().names().get().contains("old"));
            ListTopicsResult outdated = admin.listTopics();
            assertThat(outdated.names().get()).contains("old");
            admin.deleteTopics(List.of("old")).all().get();
            replicas.await(() -> !admin.listTopics().names().get().contains("old"));

            assertThat(topics("listTopics", (method, arguments) -> outdated, Duration.ZERO))
                    .containsExactly("orders");
        }
    }

    /** Reads the topics, while the broker without metadata answers the first request of one kind. */
    private static List<String> topicsAfterWrongAnswer(String request, Duration patience) throws Exception {
        try (Admin uninformed = askingOnly(UNINFORMED)) {
            return topics(request, (method, arguments) -> method.invoke(uninformed, arguments), patience);
        }
    }

    /** Reads the topics from the broker that has metadata, except for the first request of one kind. */
    private static List<String> topics(String request, Answer first, Duration patience) throws Exception {
        try (Admin informed = askingOnly(INFORMED);
                Admin directed = askingOnly(INFORMED)) {
            AtomicInteger asked = new AtomicInteger();
            Admin mixed = admin((method, arguments) -> {
                if (method.getName().equals(request) && asked.getAndIncrement() == 0) {
                    return first.to(method, arguments);
                }
                return method.invoke(method.getName().equals("describeLogDirs") ? directed : informed, arguments);
            });
            List<String> topics = new ArrayList<>();
            new ClusterMetadata(mixed, patience).forEachTopic(topic -> topics.add(topic.name()));
            return topics;
        }
    }

    private static Admin admin(Answer answer) {
        return (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, arguments) -> answer.to(method, arguments));
    }

    private interface Answer {
        Object to(Method method, Object[] arguments) throws ReflectiveOperationException;
    }

    /** A client keeps asking the only broker to which it has a connection. */
    private static Admin askingOnly(int broker) throws Exception {
        Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
        admin.describeLogDirs(List.of(broker)).allDescriptions().get();
        return admin;
    }
}
