package io.github.kafkak8s.products;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.scripts.SyncScripts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ready.sh and stop.sh, run with answers that node.jar gives. The clock goes on by a second at each look. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SyncScriptsTest {
    private static final KafkaCluster CLUSTER = KafkaCluster.named("c").brokers(Brokers.of(12));
    private static final KafkaCluster POOLS =
            CLUSTER.brokerPool("far", Brokers.of(3).firstNodeId(100));
    private static final KafkaCluster ENCRYPTED = CLUSTER.security(s -> s.certificates(Certificates.issuedBy("ca")));
    private static final String BEHIND = "not yet in sync: the partition orders-7";
    private static final String NEEDED = "still needed for the partition orders-8";

    @TempDir
    private Path root;

    private PodShell shell;

    @BeforeEach
    void prepare() throws IOException {
        shell = new PodShell(root);
        Files.createDirectories(root.resolve("run"));
        Files.writeString(root.resolve("run/server.properties"), "log.dirs=" + root + "\n");
        shell.program("kafka-run-class.sh", """
                shift; echo "$@" >>ROOT/calls
                n=$(wc -l <ROOT/calls)
                ! { cat "ROOT/answer$n" 2>/dev/null || cat ROOT/answer; } | grep .
                """);
        // The scripts run on the clock of date and sleep below, not on the machine's clock.
        shell.program("timeout", "shift; exec \"$@\"");
        shell.program("date", "now=$(($(cat ROOT/now) + 1)); echo $now | tee ROOT/now");
        shell.program("bash", """
                # With a host, a script asks for an answer; without, it only connects.
                if [ $# -eq 4 ]; then [ ! -e "ROOT/hangs-${4%%.*}" ] && [ ! -e ROOT/hangs-all ]
                else case "$2" in *-headless.*-headless.*) [ ! -e ROOT/uninstalled ] ;; esac; fi""");
        shell.program("sleep", "echo $(($(cat ROOT/now) + $1)) >ROOT/now");
        Files.writeString(root.resolve("now"), "0");
        Files.writeString(root.resolve("answer"), "");
    }

    @Test
    void aBrokerIsReadyOnceItWasInSyncEverywhere() throws IOException, InterruptedException {
        answer("", BEHIND);
        assertThat(run(CLUSTER, SyncScripts.READY, "c-broker-1")).isEqualTo(new Outcome(1, BEHIND));

        answer("", "");
        assertThat(run(CLUSTER, SyncScripts.READY, "c-broker-1")).isEqualTo(new Outcome(0, ""));

        answer("", BEHIND);
        assertThat(run(CLUSTER, SyncScripts.READY, "c-broker-1"))
                .as("later it stays ready, and asks nobody")
                .isEqualTo(new Outcome(0, ""));
        assertThat(calls())
                .hasSize(2)
                .allMatch(call ->
                        call.matches("in-sync --bootstrap-server c-broker-1.c-broker-headless.\\S+:9091 --id 1"));
    }

    @Test
    void aBrokerThatDoesNotAnswerIsNotReady() throws IOException, InterruptedException {
        hangs("localhost");

        assertThat(run(CLUSTER, SyncScripts.READY, "c-broker-1"))
                .isEqualTo(new Outcome(1, "Kafka does not answer yet"));
        assertThat(root.resolve("calls"))
                .as("no JVM starts while Kafka recovers its logs")
                .doesNotExist();
    }

    @Test
    void aControllerAsksTheQuorum() throws IOException, InterruptedException {
        KafkaCluster dedicated = KafkaCluster.named("c").coordination(KRaft.dedicated(3));

        assertThat(run(dedicated, SyncScripts.READY, "c-controller-1").exitCode())
                .isZero();
        assertThat(String.join(" ", calls()))
                .matches(
                        "in-sync --bootstrap-controller c-controller-1\\S+:9093 --id 1001 --peers( c-controller-[012]\\S+){3} --config \\S+/server.properties");
    }

    @Test
    void aPodThatWaitsSaysWhy() throws IOException, InterruptedException {
        Files.writeString(root.resolve("run/waiting"), "This pod has an empty disk.\n");

        assertThat(run(CLUSTER, SyncScripts.READY, "c-broker-1"))
                .isEqualTo(new Outcome(1, "This pod has an empty disk."));
    }

    @Test
    void withTlsARequestIsSentOnceAMinuteAndThenUntilKafkaAnswers() throws IOException, InterruptedException {
        Files.createFile(root.resolve("run/in-sync"));
        assertThat(run(ENCRYPTED, SyncScripts.READY, "c-broker-1").exitCode()).isZero();
        shell.program("kafka-run-class.sh", "exit 10");
        assertThat(run(ENCRYPTED, SyncScripts.READY, "c-broker-1").exitCode()).isZero();

        Files.writeString(root.resolve("now"), "70");
        assertThat(run(ENCRYPTED, SyncScripts.READY, "c-broker-1").output()).startsWith("Kafka has not answered");
        assertThat(run(ENCRYPTED, SyncScripts.READY, "c-broker-1").exitCode()).isEqualTo(1);

        shell.program("kafka-run-class.sh", "exit 137");
        assertThat(run(ENCRYPTED, SyncScripts.READY, "c-broker-1").exitCode())
                .as("a probe that fails is no hang")
                .isZero();
    }

    @Test
    void aBrokerThatHangsIsNotReadyUntilItAnswersAgain() throws IOException, InterruptedException {
        Files.createFile(root.resolve("run/in-sync"));
        hangs("localhost");

        assertThat(run(CLUSTER, SyncScripts.READY, "c-broker-1"))
                .isEqualTo(new Outcome(1, "Kafka has not answered for 1 seconds"));

        answersAgain("localhost");
        assertThat(run(CLUSTER, SyncScripts.READY, "c-broker-1")).isEqualTo(new Outcome(0, ""));
        assertThat(root.resolve("run/silent")).doesNotExist();
    }

    /** Else a cluster under heavy load would lose all its bootstrap addresses. */
    @Test
    void aBrokerStaysReadyWhileNoOtherAnswers() throws IOException, InterruptedException {
        Files.createFile(root.resolve("run/in-sync"));
        hangs("all");

        assertThat(run(CLUSTER, SyncScripts.READY, "c-broker-1")).isEqualTo(new Outcome(0, ""));
    }

    @Test
    void aServerThatHangsForFiveMinutesIsKilled() throws IOException, InterruptedException {
        Files.createFile(root.resolve("run/in-sync"));
        hangs("localhost");
        Process server = server();

        assertThat(run(CLUSTER, SyncScripts.READY, "c-broker-1").exitCode()).isEqualTo(1);
        Files.writeString(root.resolve("now"), "290");
        assertThat(run(CLUSTER, SyncScripts.READY, "c-broker-1").exitCode()).isEqualTo(1);
        assertThat(server.isAlive()).isTrue();

        Files.writeString(root.resolve("now"), "310");
        assertThat(run(CLUSTER, SyncScripts.READY, "c-broker-1").exitCode()).isEqualTo(1);
        server.waitFor();
    }

    /** Its port is closed long before it has written its logs. */
    @Test
    void aServerThatStopsIsNotKilled() throws IOException, InterruptedException {
        Files.createFile(root.resolve("run/in-sync"));
        Process server = server();
        assertThat(run(CLUSTER, SyncScripts.STOP, "c-broker-1").exitCode()).isZero();
        hangs("localhost");

        assertThat(run(CLUSTER, SyncScripts.READY, "c-broker-1").exitCode()).isEqualTo(1);
        Files.writeString(root.resolve("now"), "1000");
        assertThat(run(CLUSTER, SyncScripts.READY, "c-broker-1").exitCode()).isEqualTo(1);

        assertThat(server.isAlive()).isTrue();
        server.destroyForcibly();
    }

    @Test
    void whoDeletesAPodThatHangsNeedNotWait() throws IOException, InterruptedException {
        Files.createFile(root.resolve("run/in-sync"));
        hangs("localhost");
        Process server = server();
        assertThat(run(CLUSTER, SyncScripts.READY, "c-broker-1").exitCode()).isEqualTo(1);

        assertThat(run(CLUSTER, SyncScripts.STOP, "c-broker-1").exitCode()).isZero();

        server.waitFor();
        assertThat(now()).isLessThan(10);
    }

    /** A broker that starts again after it was killed has no port yet. */
    @Test
    void aBrokerThatRecoversItsLogsIsNotKilled() throws IOException, InterruptedException {
        Files.writeString(root.resolve("run/silent"), "0");
        Files.writeString(root.resolve("now"), "1000");
        hangs("localhost");
        Process server = server();

        assertThat(run(CLUSTER, SyncScripts.STOP, "c-broker-1").exitCode()).isZero();

        assertThat(server.isAlive()).isTrue();
        server.destroyForcibly();
    }

    @ParameterizedTest
    @ValueSource(strings = {"c-controller", "z-zookeeper", "both-broker", "grown-broker"})
    void aMemberOfAQuorumStopsOnceTheOthersAreAMajority(String set) throws IOException, InterruptedException {
        KafkaCluster cluster = switch (set) {
            case "c-controller" -> KafkaCluster.named("c").coordination(KRaft.dedicated(3));
            case "z-zookeeper" ->
                KafkaCluster.named("z").version(KafkaVersion.V3_9_1).coordination(ZooKeeper.ensemble(3));
            // The plain brokers answer too, but have no vote.
            case "grown-broker" ->
                KafkaCluster.named("grown")
                        .coordination(KRaft.combined().voters(3))
                        .brokers(Brokers.of(5));
            default -> KafkaCluster.named("both");
        };
        Files.createFile(root.resolve("run/in-sync"));
        hangs(set + "-0");
        shell.program("sleep", """
                echo $(($(cat ROOT/now) + $1)) >ROOT/now
                [ "$(cat ROOT/now)" -lt 100 ] || rm -f ROOT/hangs-*""");

        assertThat(run(cluster, SyncScripts.STOP, set + "-2").exitCode()).isZero();
        assertThat(now()).as("seconds until the other one was back").isBetween(100, 130);

        hangs(set + "-0");
        Files.writeString(root.resolve("now"), "0");
        Files.createFile(root.resolve("uninstalled"));
        assertThat(run(cluster, SyncScripts.STOP, set + "-2").exitCode()).isZero();
        assertThat(now()).as("seconds after an uninstall").isLessThan(30);
    }

    @Test
    void aBrokerStopsWhenItsPartitionsLackNoOther() throws IOException, InterruptedException {
        Files.createFile(root.resolve("run/in-sync"));
        answer("1", NEEDED);
        answer("2", NEEDED);

        assertThat(run(CLUSTER, SyncScripts.STOP, "c-broker-1")).isEqualTo(new Outcome(0, ""));
        assertThat(calls()).hasSize(3);
    }

    @Test
    @Tag("thorough")
    void itWaitsForThreeMinutesAtMost() throws IOException, InterruptedException {
        Files.createFile(root.resolve("run/in-sync"));
        answer("", NEEDED);

        assertThat(run(CLUSTER, SyncScripts.STOP, "c-broker-1").exitCode()).isZero();
        assertThat(now()).isBetween(160, 180);
    }

    /** On a busy node a tool may fail; after an uninstall the Service's name is gone, but the pod still finds its own. */
    @Test
    void itWaitsNoMoreAfterAnUninstall() throws IOException, InterruptedException {
        Files.createFile(root.resolve("run/in-sync"));
        shell.program("kafka-run-class.sh", """
                echo >>ROOT/calls
                [ $(wc -l <ROOT/calls) -lt 5 ] || touch ROOT/uninstalled
                exit 1""");

        assertThat(run(CLUSTER, SyncScripts.STOP, "c-broker-1").exitCode()).isZero();
        assertThat(calls()).hasSize(5);
    }

    @Test
    void aPersonCanEndTheWait() throws IOException, InterruptedException {
        Files.createFile(root.resolve("run/in-sync"));
        shell.program("kafka-run-class.sh", "echo >>ROOT/calls; rm ROOT/run/in-sync; exit 1");

        assertThat(run(CLUSTER, SyncScripts.STOP, "c-broker-1").exitCode()).isZero();
        assertThat(calls()).hasSize(1);
    }

    @Test
    void aScriptThatARollbackTookAwayFailsNothing() throws IOException, InterruptedException {
        Process process = new ProcessBuilder(SyncScripts.command(SyncScripts.READY)).start();

        assertThat(process.waitFor()).isZero();
    }

    /** All of them find the partitions whole when a change reaches them at the same time. */
    @Test
    @Tag("thorough")
    void poolsStopBrokersInTurn() throws IOException, InterruptedException {
        Files.createFile(root.resolve("run/in-sync"));
        for (int start = 0; start < 60; start += 25) {
            for (String pod : new String[] {"c-broker-1", "c-broker-far-1"}) {
                Files.writeString(root.resolve("now"), Integer.toString(start));

                assertThat(run(POOLS, SyncScripts.STOP, pod).exitCode()).isZero();

                assertThat(now() % 60)
                        .as("second in which %s stops", pod)
                        .isBetween(pod.contains("far") ? 30 : 0, pod.contains("far") ? 50 : 20);
            }
        }
    }

    private void hangs(String host) throws IOException {
        Files.createFile(root.resolve("hangs-" + host));
    }

    private void answersAgain(String host) throws IOException {
        Files.delete(root.resolve("hangs-" + host));
    }

    /** A process, and what the kernel of a container would say about it. */
    private Process server() throws IOException {
        Process server = new ProcessBuilder("sleep", "60").start();
        Path stat =
                Files.createDirectories(root.resolve("proc/" + server.pid())).resolve("stat");
        Files.writeString(stat, server.pid() + " (java) T 7 1 1\n");
        // With a shared process namespace, start.sh is not process 1.
        Files.writeString(
                Files.createDirectories(root.resolve("proc/7")).resolve("cmdline"),
                "/bin/sh\0/etc/kafka-k8s/start.sh\0");
        return server;
    }

    private void answer(String call, String text) throws IOException {
        Files.writeString(root.resolve("answer" + call), text);
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(root.resolve("calls"));
    }

    private int now() throws IOException {
        return Integer.parseInt(Files.readString(root.resolve("now")).strip());
    }

    private Outcome run(KafkaCluster cluster, String script, String pod) throws IOException, InterruptedException {
        Process process = shell.start(cluster, script, pod);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return new Outcome(process.exitValue(), output.strip());
    }

    private record Outcome(int exitCode, String output) {}
}
