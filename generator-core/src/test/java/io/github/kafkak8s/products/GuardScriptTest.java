package io.github.kafkak8s.products;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.config.NoRestart;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Listener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** start.sh and ready.sh with guard.sh, and with programs in place of Kafka and node.jar. The end-to-end tests use the real ones. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class GuardScriptTest {
    private static final KafkaCluster GOOD = KafkaCluster.named("c");
    private static final KafkaCluster BAD =
            GOOD.brokers(Brokers.of(3).config(c -> c.set("metric.reporters", "a.Missing")));
    private static final KafkaCluster DEDICATED = GOOD.coordination(KRaft.dedicated(3));
    private static final String FELL_BACK =
            "Kafka has failed with new values of metric.reporters, and runs with its last good settings.";

    private static final String FAILS_AFTER_A_MINUTE = "now=$(date); echo $((now + 60)) >ROOT/clock; exit 1";

    /** As Kafka 4.4 writes the file. */
    private static final String QUORUM_STATE = """
            {"clusterId":"","leaderId":1,"leaderEpoch":3,"votedId":-1,"appliedOffset":0,\
            "currentVoters":[{"voterId":2},{"voterId":0},{"voterId":1}],"data_version":0}""";

    @TempDir
    private Path root;

    private PodShell shell;
    private Path logs;

    private record Outcome(int exitCode, String output) {}

    @BeforeEach
    void prepare() throws IOException {
        shell = new PodShell(root);
        logs = root.resolve("disk/data/logs");
        shell.program("kafka-storage.sh", "echo format >>ROOT/calls");
        shell.program("kafka-run-class.sh", "echo $2 >>ROOT/calls");
        shell.program("kafka-server-start.sh", "echo kafka >>ROOT/calls; ! grep -q Missing \"$1\"");
        shell.program("bash", "[ ! -e ROOT/no-quorum ]");
        shell.program("date", "cat ROOT/clock");
        Files.writeString(root.resolve("clock"), "0");
        shell.program("timeout", "shift; exec \"$@\"");
    }

    @Test
    void anEmptyDiskWaitsAtEachStartUntilThePodWasReady() throws IOException, InterruptedException {
        start(GOOD);
        use();
        start(GOOD);
        assertThat(calls()).containsExactly("format", "await", "kafka", "format", "await", "kafka");

        ready(GOOD);
        Files.delete(root.resolve("calls"));
        start(GOOD);
        assertThat(calls()).containsExactly("format", "kafka");
    }

    @Test
    void aDiskOfAnOlderVersionDoesNotWait() throws IOException, InterruptedException {
        use();

        assertThat(start(GOOD)).isEqualTo(new Outcome(0, ""));
        assertThat(calls()).containsExactly("format", "kafka");
    }

    @Test
    void kafkaDoesNotStartIfTheWaitFails() throws IOException, InterruptedException {
        shell.program("kafka-run-class.sh", "exit 137");

        assertThat(start(GOOD).exitCode()).isEqualTo(1);
        assertThat(calls()).containsExactly("format");
    }

    @Test
    void aVoterThatIsNeededRunsWithoutItsBrokerFirst() throws IOException, InterruptedException {
        shell.program("kafka-run-class.sh", """
                case "$*" in *--controller-pid*) until [ -e ROOT/votes ]; do sleep 0.01; done ;; *) exit 10 ;; esac""");
        shell.program("kafka-server-start.sh", """
                echo "${1##*/}" >>ROOT/calls
                case $1 in */controller.properties)
                  trap 'echo stopped >>ROOT/calls; exit' TERM; touch ROOT/votes; while :; do sleep 0.01; done ;;
                esac""");

        assertThat(start(GOOD).exitCode()).isZero();
        assertThat(calls()).containsExactly("format", "controller.properties", "stopped", "server.properties");
    }

    @Test
    void otherVotersAreRefusedBeforeKafkaTouchesTheDisk() throws IOException, InterruptedException {
        use();
        Files.createFile(root.resolve("termination-log"));

        Outcome refused = start(DEDICATED);

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.output())
                .startsWith(
                        "The data of c-broker-1 belongs to the controllers 0,1,2, but its settings name the controllers 1000,1001,1002.")
                .endsWith("ACCEPTED_VOTERS=1000,1001,1002.");
        assertThat(root.resolve("termination-log")).hasContent(refused.output());
        assertThat(root.resolve("calls")).doesNotExist();
        assertThat(start(GOOD).exitCode()).as("after a revert").isZero();
    }

    @Test
    void moreVotersAreRefusedWithTheOptionThatKeepsThem() throws IOException, InterruptedException {
        KafkaCluster five = GOOD.brokers(Brokers.of(5));
        use();

        assertThat(start(five).output()).contains("To add brokers, set voters to 3 in");
        assertThat(start(five.coordination(KRaft.combined().voters(3))).exitCode())
                .isZero();
    }

    @Test
    void aVolumeWithMoreVotersDoesNotAdviseThem() throws IOException, InterruptedException {
        use();

        assertThat(start(GOOD.coordination(KRaft.combined().voters(1))).output())
                .contains("belongs to the controllers 0,1,2,")
                .doesNotContain("set voters");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1000,1001,1002", "1002, 1000, 1001 "})
    void onlyTheNamedVotersCanBeAccepted(String named) throws IOException, InterruptedException {
        use();

        assertThat(outcome(shell.start(DEDICATED, "start.sh", "c-broker-1", "ACCEPTED_VOTERS", "0,1,2"))
                        .exitCode())
                .isEqualTo(1);
        assertThat(outcome(shell.start(DEDICATED, "start.sh", "c-broker-1", "ACCEPTED_VOTERS", named))
                        .exitCode())
                .isZero();
    }

    @Test
    void aDynamicQuorumMayGetMoreVotersButNotAllNewOnes() throws IOException, InterruptedException {
        KafkaCluster dynamic = GOOD.coordination(KRaft.dedicated(5).dynamicQuorum());
        use();
        assertThat(start(dynamic).output()).contains("belongs to the controllers 0,1,2,");

        Files.writeString(
                logs.resolve("__cluster_metadata-0/quorum-state"), QUORUM_STATE.replace("voterId\":", "voterId\":100"));
        assertThat(start(dynamic).exitCode()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"__cluster_metadata-0/0.log", "recovery-point-offset-checkpoint"})
    void aCombinedNodeThatLostItsMetadataOrItsPartitionsWaits(String lost) throws IOException, InterruptedException {
        use();
        Files.delete(logs.resolve(lost));

        start(GOOD);

        assertThat(calls()).containsExactly("format", "await", "kafka");
    }

    @Test
    void aDedicatedControllerNeedsNoPartitions() throws IOException, InterruptedException {
        Files.createFile(
                Files.createDirectories(logs.resolve("__cluster_metadata-0")).resolve("0.log"));

        outcome(shell.start(DEDICATED, "start.sh", "c-controller-0"));

        assertThat(calls()).containsExactly("format", "kafka");
    }

    @Test
    void theProbeNamesItsReasonInItsFirstLine() throws IOException, InterruptedException {
        start(GOOD);
        shell.program("kafka-run-class.sh", "echo 'Picked up JAVA_TOOL_OPTIONS: -Da=b' >&2; echo behind; exit 1");

        assertThat(run(GOOD, "ready.sh")).isEqualTo(new Outcome(1, "behind"));
    }

    @Test
    void aPodFallsBackStaysUnreadyAndIsReadyAfterARevert() throws IOException, InterruptedException {
        runWell();
        assertThat(start(BAD).exitCode()).isEqualTo(1);

        Outcome second = start(BAD);
        assertThat(second.exitCode()).isZero();
        assertThat(second.output()).startsWith(FELL_BACK);
        assertThat(root.resolve("run/server.properties")).content().contains("\nnode.id=1\n");
        assertThat(run(BAD, "ready.sh")).isEqualTo(new Outcome(1, second.output()));
        ready(GOOD);
    }

    @Test
    void settingsThatFormattingRejectsFallBackWithoutAQuorum() throws IOException, InterruptedException {
        runWell();
        Files.createFile(root.resolve("no-quorum"));
        shell.program("kafka-storage.sh", "! grep -q Missing ROOT/run/server.properties");
        assertThat(start(BAD).exitCode()).isEqualTo(1);

        assertThat(start(BAD).output()).startsWith(FELL_BACK);
    }

    @Test
    void aKillOrAMissingQuorumIsNotBlamedOnTheSettings() throws IOException, InterruptedException {
        runWell();
        shell.program("kafka-server-start.sh", "exit 137");
        start(BAD);
        shell.program("kafka-server-start.sh", FAILS_AFTER_A_MINUTE);
        Files.createFile(root.resolve("no-quorum"));

        assertThat(List.of(start(BAD), start(BAD))).containsOnly(new Outcome(1, ""));
    }

    @Test
    void votersThatAllFailEarlyFallBack() throws IOException, InterruptedException {
        runWell();
        Files.createFile(root.resolve("no-quorum"));
        start(BAD);

        assertThat(start(BAD).output()).startsWith(FELL_BACK);
    }

    @Test
    void aProxyThatClosesTheConnectionIsNoQuorum() throws IOException, InterruptedException {
        runWell();
        shell.program("kafka-server-start.sh", FAILS_AFTER_A_MINUTE);
        try (ServerSocket port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            // Only the question about the quorum has an address as its argument. It gets the real bash, and a long time
            // to see the end.
            shell.program(
                    "bash",
                    "[ $# -eq 4 ] && PATH=${PATH#*:} exec bash -c \"$(echo \"$2\" | sed 's/-t 2/-t 600/')\" - 127.0.0.1/"
                            + port.getLocalPort());
            Thread proxy = new Thread(() -> closeConnections(port));
            proxy.start();

            assertThat(List.of(start(BAD), start(BAD))).containsOnly(new Outcome(1, ""));
        }
    }

    @Test
    void linesThatCameWithoutARestartDoNotPreventTheFallback() throws IOException, InterruptedException {
        runWell();
        Files.writeString(
                logs.resolve("last-good.properties"),
                NoRestart.MARK + "\nlistener.name.client.ssl.allow.dn.changes=true\n",
                StandardOpenOption.APPEND);
        start(BAD);

        assertThat(start(BAD).output()).startsWith(FELL_BACK);
    }

    @Test
    void settingsThatCannotBeKeptStillReplaceOlderOnes() throws IOException, InterruptedException {
        runWell();
        Files.createDirectory(logs.resolve("last-good.properties.new"));
        KafkaCluster newer = GOOD.brokers(Brokers.of(3).config(c -> c.set("num.io.threads", "9")));
        start(newer);

        ready(newer);

        assertThat(logs.resolve("last-good.properties")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"log.retention.hours,720", "log.cleanup.policy,compact", "min.insync.replicas,3"})
    void settingsThatDecideAboutRecordsAreNeverUndone(String key, String value)
            throws IOException, InterruptedException {
        runWell();
        KafkaCluster safer = BAD.brokers(BAD.brokers().config(c -> c.set(key, value)));
        start(safer);

        assertThat(start(safer).output()).contains(key, "never goes back over such settings");
    }

    @Test
    void aClosedListenerIsNeverOpenedAgain() throws IOException, InterruptedException {
        runWell();
        KafkaCluster closed = BAD.listeners(Listener.plaintext("other", 9096));
        start(closed);

        Outcome second = start(closed);

        assertThat(second.exitCode()).isEqualTo(1);
        assertThat(second.output()).contains("listeners", "never goes back over such settings");
    }

    @Test
    void anotherBucketIsNeverUndone() throws IOException, InterruptedException {
        runWell();
        KafkaCluster moved =
                BAD.brokers(BAD.brokers().config(c -> c.plugin("rsm.config.storage.s3.bucket.name", "new")));
        start(moved);

        assertThat(start(moved).output()).contains("never goes back over such settings");
    }

    private static void closeConnections(ServerSocket port) {
        try {
            while (true) {
                port.accept().close();
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void runWell() throws IOException, InterruptedException {
        use();
        start(GOOD);
        ready(GOOD);
    }

    /** Leaves the files of a Kafka that has run. */
    private void use() throws IOException {
        Files.writeString(
                Files.createDirectories(logs.resolve("__cluster_metadata-0")).resolve("quorum-state"), QUORUM_STATE);
        Files.writeString(logs.resolve("__cluster_metadata-0/0.log"), "");
        Files.writeString(logs.resolve("recovery-point-offset-checkpoint"), "");
    }

    private void ready(KafkaCluster cluster) throws IOException, InterruptedException {
        assertThat(run(cluster, "ready.sh")).isEqualTo(new Outcome(0, ""));
    }

    private Outcome start(KafkaCluster cluster) throws IOException, InterruptedException {
        return run(cluster, "start.sh");
    }

    private Outcome run(KafkaCluster cluster, String script) throws IOException, InterruptedException {
        return outcome(shell.start(cluster, script, "c-broker-1"));
    }

    private static Outcome outcome(Process process) throws IOException, InterruptedException {
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), output.strip());
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(root.resolve("calls"));
    }
}
