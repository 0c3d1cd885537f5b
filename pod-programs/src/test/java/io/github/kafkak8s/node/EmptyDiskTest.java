package io.github.kafkak8s.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Decisions that need no running Kafka. The other pods are down. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class EmptyDiskTest {
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    @Test
    void anOverrideCountsOnlyAfterItsReasonWasShown() throws Exception {
        Path override = Files.createFile(folder.resolve("start-empty"));
        EmptyDisk disk = emptyDisk("broker.id=0\nzookeeper.connect=localhost:1", List.of(closed()));
        FutureTask<Integer> exitCode = new FutureTask<>(() -> disk.await(0));
        new Thread(exitCode).start();
        while (log.size() == 0) {
            Thread.sleep(10);
        }

        assertThat(log.toString(UTF_8)).startsWith("This pod has an empty disk, and waits for");
        assertThat(override).doesNotExist();
        Files.createFile(override);
        assertThat(exitCode.get()).isZero();
        assertThat(folder.resolve("waiting")).doesNotExist();
    }

    @Test
    void aCombinedNodeThatStillHasItsMetadataVotesWhileItsBrokerWaits() throws Exception {
        EmptyDisk disk =
                emptyDisk(combined(closed()) + "metadata.log.dir=" + folder.resolve("metadata"), List.of(closed()));

        assertThat(disk.await(0)).isEqualTo(EmptyDisk.CONTROLLER_FIRST);
        assertThat(Files.readAllLines(folder.resolve("controller.properties")))
                .contains("process.roles=controller", "listeners=CONTROLLER\\://\\:9093")
                .noneMatch(line -> line.startsWith("advertised"));
    }

    private static String combined(String otherVoter) {
        return """
                node.id=0
                process.roles=broker,controller
                controller.quorum.voters=0@localhost:0,1@%s
                controller.listener.names=CONTROLLER
                listeners=REPLICATION://:9091,CONTROLLER://:9093
                advertised.listeners=REPLICATION://localhost:9091
                """.formatted(otherVoter);
    }

    private EmptyDisk emptyDisk(String settings, List<String> brokers) throws IOException {
        Path logs = Files.createDirectory(folder.resolve("logs"));
        Files.createFile(logs.resolve("catching-up"));
        Path file = Files.writeString(folder.resolve("server.properties"), settings + "\nlog.dirs=" + logs);
        return new EmptyDisk(
                LocalNode.read(file),
                Login.read(Optional.empty()),
                brokers,
                Optional.empty(),
                new PrintStream(log, true, UTF_8));
    }

    private static String closed() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return "localhost:" + socket.getLocalPort();
        }
    }
}
