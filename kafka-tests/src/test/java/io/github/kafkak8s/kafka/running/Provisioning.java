package io.github.kafkak8s.kafka.running;

import io.github.kafkak8s.provisioner.Provisioner;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/** The files and variables that the provisioning Job finds in its pod, and a way to run the Job on them. */
final class Provisioning {
    static final String LAG = "waiting for current metadata: ";

    private final Path folder;
    private final URI api;
    private final Map<String, String> environment = new TreeMap<>();

    private Consumer<String> listener = line -> {};

    Provisioning(Path root, String bootstrap, URI api) throws IOException {
        this.folder = Files.createTempDirectory(root, "provisioning");
        this.api = api;
        Files.writeString(folder.resolve("token"), "token\n");
        Files.writeString(folder.resolve("namespace"), "kafka");
        for (String kind : new String[] {"topics", "applications"}) {
            // The kubelet adds this folder when it mounts a ConfigMap.
            Files.createDirectories(folder.resolve(kind).resolve("..data"));
            environment.put(kind.toUpperCase(Locale.ROOT), folder.resolve(kind).toString());
        }
        environment.put("BOOTSTRAP_SERVERS", bootstrap);
        patience(Patience.EXPECTED.duration().toSeconds());
    }

    /** Sets how long the Job waits. With 0, the Job gives up after its first attempt, however fast the machine is. */
    Provisioning patience(long seconds) {
        return with("PATIENCE_SECONDS", Long.toString(seconds));
    }

    Provisioning with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    Provisioning topic(String name, String... lines) throws IOException {
        return write("topics", name, lines);
    }

    Provisioning application(String name, String... lines) throws IOException {
        return write("applications", name, lines);
    }

    Provisioning withoutApplication(String name) throws IOException {
        Files.delete(folder.resolve("applications").resolve(name));
        return this;
    }

    Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    /** Calls a listener with each line that the Job prints, before the Job continues. */
    Provisioning onLine(Consumer<String> action) {
        listener = action;
        return this;
    }

    /** Runs the Job, and returns its output followed by its exit code. */
    String run(String command) throws InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream lines = new PrintStream(output, true, StandardCharsets.UTF_8) {
            @Override
            public void println(String line) {
                // Whether a broker lags long enough for this line depends on the machine's speed.
                if (!line.startsWith(LAG)) {
                    super.println(line);
                }
                listener.accept(line);
            }
        };
        int exitCode = Provisioner.run(command, environment, api, folder, lines);
        return output.toString(StandardCharsets.UTF_8) + "exit code " + exitCode;
    }

    /** Returns the first line of a Job that keeps waiting, and stops the Job. */
    String firstLine(String command) throws IOException, InterruptedException {
        PipedOutputStream output = new PipedOutputStream();
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(new PipedInputStream(output), StandardCharsets.UTF_8))) {
            Thread job = new Thread(new FutureTask<>(() -> {
                try (PrintStream printed = new PrintStream(output, true, StandardCharsets.UTF_8)) {
                    return Provisioner.run(command, environment, api, folder, printed);
                }
            }));
            job.start();
            String line = lines.readLine();
            job.interrupt();
            job.join();
            return line;
        }
    }

    private Provisioning write(String kind, String name, String... lines) throws IOException {
        Files.writeString(folder.resolve(kind).resolve(name), String.join("\n", lines));
        return this;
    }
}
