package io.github.kafkak8s.products;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A run of a pod's own start.sh, as if in a container whose root is a temporary folder: what the pod mounts is in there,
 * and in place of Kafka and ZooKeeper are programs that write down how they were called.
 */
public final class PodStart {
    /** Where the ConfigMap is mounted. */
    static final String CONFIG_DIR = "/etc/kafka-k8s";

    /** Where Secrets with certificates are mounted. */
    private static final String CERTIFICATES = "/etc/kafka-tls";

    private static final Pattern SERVER = Pattern.compile("(?m)^(?:exec)? *(/\\S+)/kafka-server-start(\\S*) ");
    /** Folder of the image's PATH. */
    private static final String PATH = "/path";

    private static final String RECORDER = """
            call=$(mktemp -d "%s/calls/$(ls "%1$s/calls" | wc -l)-XXXXXX")
            basename "$0" >"$call/program"
            echo $$ >"$call/pid"
            env >"$call/environment"
            touch "$call/arguments"
            for argument; do
              echo "$argument" >>"$call/arguments"
              if [ -f "$argument" ]; then cp "$argument" "$call/config"; fi
            done
            """;

    private final PodFiles pod;
    private final Path root;

    private PodStart(PodFiles pod, Path root) {
        this.pod = pod;
        this.root = root;
    }

    /** Runs the script of a pod. */
    public static Result run(PodFiles files, String pod, Path folder) throws IOException, InterruptedException {
        return run(files, pod, folder, Map.of());
    }

    /**
     * Runs the script of a pod.
     *
     * @param given what it finds: environment variables, and files by their paths in the container
     */
    public static Result run(PodFiles files, String pod, Path folder, Map<String, String> given)
            throws IOException, InterruptedException {
        return run(files, pod, folder, given, Map.of());
    }

    /**
     * Runs the script of a pod.
     *
     * @param given what it finds: environment variables, and files by their paths in the container
     * @param volumes folders that outlive the pod, by where they are mounted
     */
    public static Result run(
            PodFiles files, String pod, Path folder, Map<String, String> given, Map<String, Path> volumes)
            throws IOException, InterruptedException {
        PodStart start = new PodStart(files, Files.createTempDirectory(folder, pod));
        for (Map.Entry<String, Path> volume : volumes.entrySet()) {
            Path mount = start.inside(volume.getKey());
            Files.createDirectories(mount.getParent());
            Files.createSymbolicLink(mount, volume.getValue());
        }
        start.prepare();
        Map<String, String> variables = new TreeMap<>(given);
        for (String file : given.keySet()) {
            if (file.startsWith("/")) {
                Files.createDirectories(start.inside(file).getParent());
                Files.writeString(start.inside(file), variables.remove(file));
            }
        }
        return start.run(pod, variables);
    }

    private void prepare() throws IOException {
        for (String path : pod.mountPaths()) {
            if (!Files.exists(inside(path))) {
                Files.createDirectories(inside(path));
            }
        }
        for (String path : pod.mountPaths()) {
            if (path.startsWith(CERTIFICATES)) {
                Files.writeString(inside(path).resolve("tls.key"), "-----BEGIN PRIVATE KEY-----");
                Files.writeString(inside(path).resolve("tls.crt"), "-----BEGIN CERTIFICATE-----");
                Files.writeString(inside(path).resolve("ca.crt"), "-----BEGIN CERTIFICATE-----");
            }
        }
        for (String name : pod.files().keySet()) {
            Files.writeString(inside(CONFIG_DIR).resolve(name), moved(pod.text(name)));
        }
        Files.createDirectories(root.resolve("calls"));
        Matcher server = SERVER.matcher(pod.text("start.sh"));
        if (server.find()) {
            record(server.group(1), "kafka-storage" + server.group(2));
            record(server.group(1), "kafka-server-start" + server.group(2));
            // No other pod runs, so a node with an empty disk would wait for ever.
            PodShell.program(inside(server.group(1)), "kafka-run-class" + server.group(2), "");
        }
        record(PATH, "zkServer.sh");
        // The real one takes a quarter of a second to refuse these certificates.
        PodShell.program(inside(PATH), "keytool", "exit 1");
    }

    private Result run(String name, Map<String, String> variables) throws IOException, InterruptedException {
        Path log = root.resolve("log");
        ProcessBuilder command = new ProcessBuilder(
                        "sh", inside(CONFIG_DIR).resolve("start.sh").toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        String path = inside(PATH) + ":" + System.getenv("PATH");
        command.environment().clear();
        command.environment().put("PATH", path);
        command.environment().put("POD_NAME", name);
        // Also one for each user of a list.
        pod.secrets().forEach(variable -> command.environment().put(variable, "one,two,three,four"));
        command.environment().putAll(variables);
        Process process = command.start();
        if (!process.waitFor(10, TimeUnit.MINUTES)) {
            process.destroyForcibly();
            throw new IllegalStateException(pod.place("start.sh") + " does not end");
        }
        return new Result(name, root, process.exitValue(), process.pid(), Files.readString(log), calls());
    }

    private List<ProgramCall> calls() throws IOException {
        List<ProgramCall> calls = new ArrayList<>();
        try (Stream<Path> folders = Files.list(root.resolve("calls"))) {
            for (Path folder : folders.sorted().toList()) {
                calls.add(ProgramCall.read(folder));
            }
        }
        return calls;
    }

    /** With each folder of the container in the temporary one. */
    private String moved(String text) {
        Stream<String> programs = SERVER.matcher(pod.text("start.sh")).results().map(server -> server.group(1));
        String folders = Stream.of(
                        pod.mountPaths().stream(),
                        programs,
                        Stream.of(CERTIFICATES, "/etc/resolv.conf", "/dev/termination-log"))
                .flatMap(paths -> paths)
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return Pattern.compile("(?<![\\w.-])(?:" + folders + ")(?![\\w-])")
                .matcher(text)
                .replaceAll(folder ->
                        Matcher.quoteReplacement(inside(folder.group()).toString()));
    }

    private Path inside(String path) {
        return root.resolve(path.substring(1));
    }

    private void record(String folder, String program) throws IOException {
        PodShell.program(inside(folder), program, RECORDER.formatted(root));
    }

    /**
     * What came of it.
     *
     * @param root the temporary folder
     * @param calls of programs, in their order
     */
    public record Result(String pod, Path root, int exitCode, long pid, String output, List<ProgramCall> calls) {
        /** The folder that stands for one of the container. */
        public Path inside(String path) {
            return root.resolve(path.substring(1));
        }

        /** The server's call: the last one. */
        public ProgramCall server() {
            return calls.get(calls.size() - 1);
        }
    }
}
