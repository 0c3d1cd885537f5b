package io.github.kafkak8s.golden;

import io.github.kafkak8s.output.ScratchFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;

/**
 * A test tool written in Go. If the tool is missing and Go cannot build it, the test is skipped. With {@code CI=true}, the test fails
 * instead.
 */
public final class GoTool {
    private static final int OLDEST_GO = 24;
    private static final String GO = "Go 1." + OLDEST_GO + " or newer";
    private static final Pattern GO_VERSION = Pattern.compile("go1[.](\\d+)");
    private static final Path ROOT = Path.of(System.getProperty("rootDirectory"));

    private final Path binary;

    private GoTool(Path binary) {
        this.binary = binary;
    }

    /** From the variable of its name, the PATH, or a build of the pinned module into .tools/. */
    static GoTool find(String module) throws IOException, InterruptedException {
        String name = module.substring(module.lastIndexOf('/') + 1, module.indexOf('@'));
        Path found = InstalledProgram.find(name).orElse(binary(name));
        if (found.equals(binary(name))) {
            install(module, name, found);
        }
        return new GoTool(found);
    }

    /** One process at a time: tests run in several. */
    private static void install(String module, String name, Path target) throws IOException, InterruptedException {
        Path lock = Files.createDirectories(target.getParent()).resolve(name + ".lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock held = channel.lock()) {
            if (held.isValid() && !Files.isExecutable(target)) {
                requireGo();
                System.out.println(name + ": installing " + module);
                String how = name + " is missing. Set " + InstalledProgram.variable(name)
                        + " to it, put it on the PATH, or install " + GO + ": the build then compiles " + module + ".";
                // "go install" refuses modules that exclude versions of others, as that of promtool does.
                try (ScratchFolder own = ScratchFolder.of(Map.of("go.mod", "module tool\n"))) {
                    String command = module.substring(0, module.indexOf('@'));
                    for (List<String> step : List.of(
                            List.of("go", "get", module), List.of("go", "build", "-o", target.toString(), command))) {
                        compile(new ProcessBuilder(step).directory(own.path().toFile()), how);
                    }
                }
            }
        }
    }

    /** From its source in tools/. */
    public static GoTool build(String name) throws IOException, InterruptedException {
        requireGo();
        Path binary = binary(name);
        // The state of the Git checkout is no part of a test tool, and not everywhere readable.
        ProcessBuilder go = new ProcessBuilder("go", "build", "-buildvcs=false", "-o", binary.toString(), ".");
        go.directory(ROOT.resolve("tools").resolve(name).toFile());
        compile(go, "tools/" + name + " cannot be built. Install " + GO + ".");
        return new GoTool(binary);
    }

    Result run(List<String> options, List<Path> files) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(binary.toString());
        command.addAll(options);
        files.forEach(file -> command.add(file.toString()));
        return run(new ProcessBuilder(command));
    }

    /** Starts it, for as long as its standard input is open. */
    public Process start() throws IOException {
        return new ProcessBuilder(binary.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static void requireGo() throws IOException, InterruptedException {
        if (hasGo()) {
            return;
        }
        String missing = GO + " is not on the PATH";
        if (Boolean.parseBoolean(System.getenv("CI"))) {
            throw new IllegalStateException(missing + ". With CI=true, all tests must run. Install Go.");
        }
        // Several JVMs run the tests of one build, and only the first creates this file.
        Path warned = Files.createDirectories(ROOT.resolve("target")).resolve("no-go-" + System.getProperty("build"));
        if (warned.toFile().createNewFile()) {
            System.out.println(
                    "[WARNING] " + missing + ", so the tests that need kubeconform or a registry are skipped.");
        }
        Assumptions.abort(missing);
    }

    private static boolean hasGo() throws IOException, InterruptedException {
        if (InstalledProgram.onPath("go").isEmpty()) {
            return false;
        }
        Matcher version =
                GO_VERSION.matcher(run(new ProcessBuilder("go", "version")).output());
        return version.find() && Integer.parseInt(version.group(1)) >= OLDEST_GO;
    }

    private static Path binary(String name) {
        return ROOT.resolve(".tools").resolve(name);
    }

    private static void compile(ProcessBuilder go, String how) throws InterruptedException {
        try {
            Result result = run(go);
            if (result.exitCode() != 0) {
                throw new IllegalStateException(how + " Its output:\n" + result.output());
            }
        } catch (IOException noGo) {
            throw new IllegalStateException(how, noGo);
        }
    }

    private static Result run(ProcessBuilder command) throws IOException, InterruptedException {
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output.strip());
    }

    public record Result(int exitCode, String output) {}
}
