package io.github.kafkak8s.kafka.running;

import io.github.kafkak8s.config.ProgramJar;
import io.github.kafkak8s.containers.CompanionPods;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;

/** A folder that stands in for MirrorMaker's container: the rendered files, and a kafka-run-class with the libraries of this JVM. */
final class MirrorShell {
    private final Path root;

    /** @param target the address that replaces the brokers of the description */
    MirrorShell(Path root, KafkaCluster cluster, String target) throws IOException {
        this.root = root;
        for (Map.Entry<String, String> file : CompanionPods.files(
                        Layout.of(cluster), cluster.companions().get(0))
                .entrySet()) {
            file(
                    "etc/kafka-k8s/" + file.getKey(),
                    file.getValue()
                            .replaceAll("(?m)^(new.bootstrap.servers=).*", "$1" + target)
                            .replaceAll("/(etc/kafka-|opt/kafka/)", root + "/$1"));
        }
        Files.write(
                root.resolve("etc/kafka-k8s/mirror.jar"), Base64.getDecoder().decode(ProgramJar.MIRROR.base64()));
        String libraries = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        // Limit JIT compilation, so that MirrorMaker starts quickly.
        file("opt/kafka/bin/kafka-run-class.sh", """
                #!/bin/sh
                exec '%s/bin/java' -XX:TieredStopAtLevel=1 $KAFKA_HEAP_OPTS $KAFKA_LOG4J_OPTS -cp "${CLASSPATH:-}":'%s' "$@"
                """.formatted(System.getProperty("java.home"), libraries))
                .toFile()
                .setExecutable(true);
    }

    Path file(String path, String text) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    Path properties() {
        return root.resolve("etc/kafka-k8s/mm2.properties");
    }

    Process start(String command, String password) throws IOException {
        // The password is passed in a file, because Java encodes environment variables according to the locale.
        Path secret = file("password-" + command, password + ".");
        ProcessBuilder script = new ProcessBuilder(
                        "sh",
                        "-c",
                        "text=$(cat \"$0\"); OLD_PASSWORD=${text%.} exec sh \"$1\" \"$2\"",
                        secret.toString(),
                        root.resolve("etc/kafka-k8s/mirror.sh").toString(),
                        command)
                .redirectErrorStream(true)
                .redirectOutput(root.resolve(command + ".log").toFile());
        // These tests may run in a pod themselves, which the script would take for a copy.
        script.environment().remove("KUBERNETES_SERVICE_HOST");
        return script.start();
    }

    /** The output of a command, without the SLF4J warnings that this class path causes. */
    String output(String command) throws IOException {
        return Files.readString(root.resolve(command + ".log"), StandardCharsets.UTF_8)
                .replaceAll("(?m)^SLF4J.*\n", "");
    }

    /** Runs a command, and returns its output followed by its exit code. */
    String run(String command, String password) throws IOException, InterruptedException {
        Process process = start(command, password);
        try {
            int exitCode = process.waitFor();
            return output(command) + "exit code " + exitCode;
        } finally {
            process.destroyForcibly();
        }
    }
}
