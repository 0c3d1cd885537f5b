package io.github.kafkak8s.products;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** start.sh as process 1 of its pod: how Kafka is told to stop, and what becomes of one that does not. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ServerProcessTest {
    private static final KafkaCluster CLUSTER = KafkaCluster.named("c");
    private static final String SERVER = "kafka-server-start.sh";
    /** Kubernetes shows what ended a container: 128 and the signal. */
    private static final int TERMINATED = 143;

    /** Reports the start only when start.sh sleeps in its {@code wait}, and so has set its trap. */
    private static final String STARTS = """
            until { cat /proc/$PPID/stat || ps -o stat= -p $PPID; } 2>/dev/null | grep -qE '(^|[)] )S'; do /bin/sleep 0.01; done
            echo started
            while :; do /bin/sleep 0.01; done""";

    @TempDir
    private Path root;

    private PodShell shell;

    @BeforeEach
    void prepare() throws IOException {
        shell = new PodShell(root);
        shell.program("kafka-storage.sh", "");
        shell.program("kafka-run-class.sh", "");
        shell.program("bash", "for name in $(cat ROOT/gone); do case \"$2\" in *$name*) exit 1 ;; esac; done");
        shell.program("date", "echo 0");
        shell.program("timeout", "shift; exec \"$@\"");
        shell.program("sleep", "echo >>ROOT/looks; exec /bin/sleep 0.01");
        Files.writeString(root.resolve("gone"), "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"c-broker-1", "c-controller-1", "c-zookeeper-1"})
    void theServerHearsTheOrderToStopAndEndsInPeace(String pod) throws IOException, InterruptedException {
        boolean ofZooKeeper = pod.contains("zookeeper");
        shell.program(
                ofZooKeeper ? "zkServer.sh" : SERVER,
                "trap '/bin/sleep 0.3; touch ROOT/flushed; exit' TERM\n" + STARTS);
        KafkaCluster cluster = ofZooKeeper
                ? CLUSTER.version(KafkaVersion.V3_9_1).coordination(ZooKeeper.ensemble(3))
                : CLUSTER.coordination(KRaft.dedicated(3));
        Process process = shell.start(cluster, "start.sh", pod);
        awaitLine(process, "started");

        process.destroy();

        assertThat(process.waitFor()).isEqualTo(TERMINATED);
        assertThat(root.resolve("flushed")).exists();
    }

    @Test
    void anOrderBeforeKafkaStartsIsHeard() throws IOException, InterruptedException {
        shell.program("kafka-storage.sh", "echo formatting; until [ -e ROOT/ordered ]; do /bin/sleep 0.01; done");
        shell.program(SERVER, "touch ROOT/started");
        Process process = shell.start(CLUSTER, "start.sh", "c-broker-1");
        awaitLine(process, "formatting");

        process.destroy();
        Files.createFile(root.resolve("ordered"));

        assertThat(process.waitFor()).isEqualTo(TERMINATED);
        assertThat(root.resolve("started")).doesNotExist();
    }

    @Test
    void aCrashEndsTheContainerWithItsCode() throws IOException, InterruptedException {
        shell.program(SERVER, "exit 3");

        assertThat(shell.start(CLUSTER, "start.sh", "c-broker-1").waitFor()).isEqualTo(3);
    }

    /** One neighbour restarts, and Kafka waits as long as it likes; then the other leaves, too, as in an uninstall. */
    @Test
    void aBrokerWithoutAQuorumIsKilled() throws IOException, InterruptedException {
        shell.program(SERVER, "trap '' TERM\n" + STARTS);
        Files.writeString(root.resolve("gone"), "c-broker-2");

        assertKilledOnlyAfter("echo c-broker-0 c-broker-2 >ROOT/gone", CLUSTER);
    }

    /** The broker has closed its port. It writes its logs, and then waits for ZooKeeper. */
    @Test
    void aBrokerWithoutZooKeeperIsKilledUnlessItClosesItsLogs() throws IOException, InterruptedException {
        shell.program(SERVER, """
                trap '' TERM
                mkdir -p ROOT/proc/$$/task/1
                echo log-closing-/va >ROOT/proc/$$/task/1/comm
                """ + STARTS);
        Files.writeString(root.resolve("gone"), "localhost c-zookeeper");

        assertKilledOnlyAfter(
                "rm -rf ROOT/proc", CLUSTER.version(KafkaVersion.V3_9_1).coordination(ZooKeeper.ensemble(3)));
    }

    /** The way back from KRaft stops the controllers first. */
    @Test
    void aBrokerWithAClosedPortNeedsNoControllers() throws IOException, InterruptedException {
        shell.program(SERVER, "trap '' TERM\n" + STARTS);
        Files.writeString(root.resolve("gone"), "localhost c-controller");
        KafkaCluster migrating = CLUSTER.version(KafkaVersion.V3_9_1)
                .coordination(KRaft.migration(ZooKeeper.ensemble(3), KRaft.dedicated(3), KRaft.Phase.DUAL_WRITE));

        assertKilledOnlyAfter("echo localhost c-controller c-zookeeper >ROOT/gone", migrating);
    }

    /** Stops a broker, and runs the command at the 40th look of start.sh. The kill must follow 20 looks later. */
    private void assertKilledOnlyAfter(String command, KafkaCluster cluster) throws IOException, InterruptedException {
        shell.program("sleep", """
                echo >>ROOT/looks
                [ "$(wc -l <ROOT/looks)" -lt 40 ] || %s
                exec /bin/sleep 0.01""".formatted(command));
        Process process = shell.start(cluster, "start.sh", "c-broker-1");
        awaitLine(process, "started");

        process.destroy();

        assertThat(process.waitFor()).isEqualTo(TERMINATED);
        assertThat(Files.readAllLines(root.resolve("looks"))).hasSizeBetween(59, 61);
    }

    private static void awaitLine(Process process, String line) throws IOException {
        BufferedReader output = process.inputReader();
        assertThat(output.readLine()).isEqualTo(line);
    }
}
