package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.companion.MirrorMaker.Mechanism;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kafka's MirrorMaker runs from the rendered files between two brokers, as a user who may only read. Each test continues where the
 * previous test has ended.
 */
@Tag("mirror")
@Tag("thorough")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MirrorMakerTest {
    private static final String USER = "mirror";
    private static final String PASSWORD = " a\"b\\n 'c' ${oldenv:X}1 ü\r\n;\\\n";
    private static final Pattern TIMEOUT = Pattern.compile("does not answer|not all brokers answer|returns no records");

    @TempDir
    private static Path folder;

    private static MirrorClusters clusters;
    private static SecuredBroker source;
    private static MirrorSide old;
    private static MirrorSide copy;
    private static MirrorShell pod;
    private static Process mirrorMaker;

    @BeforeAll
    static void start() throws Exception {
        clusters = new MirrorClusters(folder);
        source = clusters.source;
        old = clusters.old;
        copy = clusters.copy;
        old.user(USER, PASSWORD);
        // The ACLs that the docs list.
        old.allow(USER, "TOPIC", "*", "READ", "DESCRIBE_CONFIGS");
        old.allow(USER, "GROUP", "*", "DESCRIBE");
        old.allow(USER, "CLUSTER", "kafka-cluster", "DESCRIBE");
        old.allow("shop", "TOPIC", "orders", "READ", "WRITE");
        fill();

        MirrorMaker mirror = MirrorMaker.from(source.clients())
                .tls("old-ca")
                .login(Mechanism.SCRAM_SHA_512, USER, "old-login")
                .config("new.offset.flush.interval.ms", "500");
        for (String each : List.of("refresh.topics", "emit.checkpoints", "sync.group.offsets", "sync.topic.acls")) {
            mirror = mirror.config(each + ".interval.seconds", "1");
        }
        pod = clusters.pod(mirror);
        old.topic("filled", Map.of());
        copy.topic("filled", Map.of());
        copy.write("filled", System.currentTimeMillis(), List.of("after the switch"));
        assertThat(clusters.compare("reach", source.admin(), Patience.EXPECTED.duration()))
                .contains("topics that have records already: filled.");
        copy.deleteBefore("filled", 1);
        mirrorMaker = pod.start("run", PASSWORD);
    }

    private static void fill() throws ExecutionException, InterruptedException {
        for (String topic : List.of("orders", "paid", "expired")) {
            old.topic(topic, Map.of());
        }
        old.topic("large.replica", Map.of("max.message.bytes", "9000000"));
        long now = System.currentTimeMillis();
        old.write(
                "orders",
                now,
                IntStream.range(0, 100).mapToObj(i -> "order " + i).toList());
        old.write("expired", now, List.of("gone"));
        old.write("large.replica", now, List.of("x".repeat(5_000_000)));
        for (String value : List.of("first", "aborted", "second", "aborted")) {
            old.begin("paid", value);
            old.end(!value.equals("aborted"));
        }
        old.deleteBefore("expired", 1);
        old.deleteBefore("orders", 10);
        old.commit("connect-sink", "orders", 100);
        old.commit("connect-sink", "paid", 8);
        old.commit("lagging", "orders", 40);
        old.commit("lagging", "paid", 2);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (mirrorMaker != null) {
            mirrorMaker.destroyForcibly().waitFor();
        }
        clusters.close();
    }

    @Test
    @Order(1)
    void copiesCommittedRecordsAndOffsets() throws Exception {
        String equal = until(text -> text.endsWith("exit code 0") && !text.contains("connect-sink"));

        assertThat(copy.records("paid")).containsExactly("first", "second");
        assertThat(copy.records("orders")).hasSize(90).startsWith("order 10");
        assertThat(copy.records("large.replica")).singleElement().asString().hasSize(5_000_000);
        assertThat(copy.committed("connect-sink", "orders")).isEqualTo(90);
        assertThat(copy.committed("connect-sink", "paid")).isEqualTo(2);
        long again = 30 - copy.committed("lagging", "orders") + 1 - copy.committed("lagging", "paid");
        assertThat(equal)
                .matches((again == 0 ? "" : "The group lagging would read " + again + " records? again.\n")
                        + "Equal: 5 topics and 2 consumer groups.\nexit code 0");
        assertThat(old.topics()).hasSize(5);
        assertThat(String.join("\n", copy.records("mm2-configs.old.internal")))
                .contains("task.assigned.partitions", "${oldenv:OLD_QUOTED}")
                .doesNotContain("'c'", "BEGIN");
        assertThat(copy.operations("shop")).containsExactly("READ");
    }

    @Test
    @Order(2)
    void theScriptComparesWithBothKindsOfLogin() throws Exception {
        MirrorShell certified = clusters.pod(
                MirrorMaker.from(source.certified()).tls("ca").clientCertificate("user", "user.crt", "user.key"));
        certified.file("etc/kafka-mirror/old-client/user.crt", source.authority());
        certified.file("etc/kafka-mirror/old-client/user.key", source.key());

        assertThat(pod.run("wait", PASSWORD)).endsWith("Equal: 5 topics and 2 consumer groups.\nexit code 0");
        assertThat(answer(pod, "wait", "wrong"))
                .matches("The old cluster at \\S+ refuses the login, [^\n]* invalid credentials [^\n]*\nexit code 2");
        assertThat(answer(certified, "status", ""))
                .isEqualTo("The old cluster lists no topic to copy. Check topics(...), and the ACLs of the user.\n"
                        + "Not equal.\nexit code 1");
    }

    @Test
    @Order(3)
    void aWrongSourceGetsOneMessage() throws Exception {
        String closed = "localhost:" + new LocalPorts().of("nobody", "9092");

        assertThat(clusters.compare("status", closed, Duration.ofSeconds(1)))
                .isEqualTo("The old cluster at " + closed + " does not answer. Check the address, the NetworkPolicies,"
                        + " and whether the listener requires TLS or a login.\nexit code 2");
        assertThat(clusters.compare("reach", clusters.target.admin(), Patience.EXPECTED.duration()))
                .startsWith("The old cluster is the new cluster itself");
    }

    @Test
    @Order(4)
    void anOpenTransactionAndARewoundGroupDiffer() throws Exception {
        old.begin("paid", "third");
        assertThat(status()).contains("Partitions with an open transaction in the old cluster: paid-0.");
        old.end(true);
        until(text -> text.endsWith("exit code 0"));

        old.commit("connect-sink", "orders", 50);
        assertThat(status()).contains("Groups that would skip records in the new cluster: connect-sink (orders).");
        // Follow the message's advice, once MirrorMaker has seen the new offset.
        while (!status().endsWith("exit code 0")) {
            if (status().contains("would skip records in the new cluster")) {
                copy.deleteGroup("connect-sink");
            }
        }
        assertThat(copy.committed("connect-sink", "orders")).isBetween(0L, 40L);
    }

    @Test
    @Order(5)
    void namesCopiesThatTheNewClusterHasDeletedTooEarly() throws Exception {
        long now = System.currentTimeMillis();
        old.topic("history", Map.of("retention.ms", "3600000"));
        old.write("history", now - 7_200_000, List.of("expired in both clusters"));
        old.write("history", now - 60_000, List.of("kept"));
        old.write("history", now, List.of("newest"));
        until(text -> text.endsWith("exit code 0"));

        copy.deleteBefore("history", 1);
        assertThat(status()).doesNotContain("already deleted");
        for (int start : List.of(2, 3)) {
            copy.deleteBefore("history", start);
            assertThat(status()).contains("already deleted records that the old cluster still keeps in: history.");
        }
        assertThat(clusters.compare("wait", source.admin(), Patience.EXPECTED.duration()))
                .endsWith("exit code 3");
    }

    @Test
    @Order(6)
    void namesWhatMirrorMakerCannotCopy() throws Exception {
        copy.topic("strict", Map.of("message.timestamp.before.max.ms", "1000"));
        // Each new topic restarts MirrorMaker's task and so clears its failure. The failing topic must come last.
        for (String topic : List.of("__own", "device-heartbeats", "strict")) {
            old.topic(topic, Map.of());
        }
        old.write("strict", 1000, List.of("from 1970"));
        until(text -> text.contains("has failed"));

        // A comparison reads failures last. Only the next one shows that a refused record does not count as copied.
        assertThat(status())
                .contains(
                        "Warning: MirrorMaker treats these topics as internal, and does not copy them: __own.",
                        "MirrorMaker adds the prefix \"old.\" to the names of these topics: device-heartbeats.",
                        "Not yet copied: up to 1 record of strict.",
                        "restart the pod: InvalidTimestampException")
                .endsWith("exit code 1");
    }

    @Test
    @Order(7)
    void withoutMirrorMakerEverythingNewDiffers() throws Exception {
        mirrorMaker.destroy();
        mirrorMaker.waitFor();
        old.topic("later", Map.of());
        old.topic("short", Map.of());
        copy.topic(
                "short",
                Map.of("retention.ms", "1000", "retention.bytes", "9", "message.timestamp.type", "LogAppendTime"));
        old.commit("late", "orders", 100);

        assertThat(status())
                .contains(
                        "Warning: the new cluster keeps records for a shorter time (retention.ms, cleanup.policy) in: short.",
                        "Warning: the new cluster keeps fewer bytes (retention.bytes) in: short.",
                        "Warning: the new cluster replaces the timestamps of copied records (LogAppendTime) in: short.",
                        "Topics missing in the new cluster: later.",
                        "which would start over or skip records: late (orders:0).");
    }

    @Test
    @Order(8)
    void anotherSourceIsRefused() throws Exception {
        assertThat(copy.topics())
                .filteredOn(name -> name.startsWith("mm2-source-"))
                .hasSize(1);
        copy.topic("mm2-source-other.old.internal", Map.of());

        assertThat(status())
                .startsWith("MirrorMaker has copied from another cluster before")
                .endsWith("exit code 2");
    }

    /** Repeats a command that timed out, because the script gives a cluster less time than a busy machine may need. */
    private static String answer(MirrorShell shell, String command, String password)
            throws IOException, InterruptedException {
        long end = Patience.EXPECTED.deadline();
        String output;
        do {
            output = shell.run(command, password);
        } while (TIMEOUT.matcher(output).find() && System.nanoTime() < end);
        return output;
    }

    private static String until(Predicate<String> expected) throws IOException, InterruptedException {
        long end = Patience.EXPECTED.deadline();
        while (true) {
            String status = status();
            if (expected.test(status)) {
                return status;
            }
            assertThat(mirrorMaker.isAlive() && System.nanoTime() < end)
                    .as("%s%n%s", status, pod.output("run"))
                    .isTrue();
            Thread.sleep(500);
        }
    }

    private static String status() throws IOException, InterruptedException {
        return clusters.compare("status", source.admin(), Patience.EXPECTED.duration());
    }
}
