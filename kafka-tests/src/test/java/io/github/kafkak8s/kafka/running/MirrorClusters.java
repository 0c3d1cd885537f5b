package io.github.kafkak8s.kafka.running;

import io.github.kafkak8s.mirror.Comparison;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.listener.Certificates;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The old and the new cluster of a move, with one broker each. */
final class MirrorClusters implements AutoCloseable {
    final SecuredBroker source;
    final SecuredBroker target;
    final MirrorSide old;
    final MirrorSide copy;
    private final Path folder;

    MirrorClusters(Path folder) throws Exception {
        this.folder = folder;
        source = new SecuredBroker(Files.createDirectory(folder.resolve("old")));
        target = new SecuredBroker(Files.createDirectory(folder.resolve("new")));
        old = new MirrorSide(source);
        copy = new MirrorSide(target);
        // In a rendered cluster, this certificate belongs to a super user.
        copy.allow("CN=broker", "TOPIC", "*", "ALL");
        copy.allow("CN=broker", "GROUP", "*", "ALL");
        copy.allow("CN=broker", "CLUSTER", "kafka-cluster", "ALL");
    }

    MirrorShell pod(MirrorMaker mirror) throws IOException {
        KafkaCluster cluster = KafkaCluster.named("copy")
                .security(s -> s.certificates(Certificates.issuedBy("ca")))
                .companions(mirror);
        MirrorShell shell = new MirrorShell(Files.createTempDirectory(folder, "pod"), cluster, target.certified());
        shell.file("etc/kafka-mirror/old-ca/ca.crt", source.authority());
        shell.file("etc/kafka-tls/cluster/ca.crt", target.authority());
        shell.file("etc/kafka-tls/cluster/tls.crt", target.authority());
        shell.file("etc/kafka-tls/cluster/tls.key", target.key());
        return shell;
    }

    String compare(String command, String from, Duration patience) throws IOException, InterruptedException {
        return compare(command, MirrorMaker.from(from), patience);
    }

    /** Runs the comparison in this JVM, which is faster than the script, and without a password. */
    String compare(String command, MirrorMaker mirror, Duration patience) throws IOException, InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int exitCode = new Comparison(
                        pod(mirror).properties(),
                        new PrintStream(output, true, StandardCharsets.UTF_8),
                        Duration.ofMillis(500),
                        patience)
                .run(command);
        return output.toString(StandardCharsets.UTF_8) + "exit code " + exitCode;
    }

    @Override
    public void close() {
        old.close();
        copy.close();
        source.close();
        target.close();
    }
}
