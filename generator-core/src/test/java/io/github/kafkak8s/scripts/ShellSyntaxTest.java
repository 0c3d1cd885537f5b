package io.github.kafkak8s.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.ChartBases;
import io.github.kafkak8s.golden.InstalledProgram;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.scripts.RenderedScripts.Script;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Shells can parse every rendered script, and ShellCheck reports no warning. */
class ShellSyntaxTest {
    /** The warnings that are accepted, as patterns for their lines. */
    private static final List<String> ACCEPTED = List.of(
            // ShellCheck sees each file alone, but functions.sh sets these variables for ready.sh and stop.sh.
            ".* functions.sh: .* id appears unused.*SC2034.*",
            ".* (ready|stop|guard).sh: .* (host|id) is referenced but not assigned.*SC2154.*",
            // logins.sh splits the list of passwords into words on purpose, with globbing turned off.
            "taken-over: .* start.sh: .*SC2046.*",
            // The script ignores the exit codes of all commands, so "export" hides none.
            ".* cmak.sh: .*SC2155.*");

    private static final Pattern PLACEHOLDER = Pattern.compile("@[A-Z][A-Z0-9_]*@");

    private static List<Script> rendered;

    @TempDir
    private Path folder;

    @BeforeAll
    static void render() {
        rendered = RenderedScripts.of(descriptions());
        if (!hasShellCheck()) {
            System.out.println("ShellCheck is missing, so it checks no script. Set SHELLCHECK to it, or put it"
                    + " on the PATH, e.g. with apt-get install shellcheck.");
        }
    }

    /** A few descriptions that together render every line of the scripts. */
    private static Map<String, KafkaCluster> descriptions() {
        Map<String, KafkaCluster> descriptions = new TreeMap<>();
        Stream.of(
                        "companions",
                        "migrating",
                        "secured-zookeeper",
                        "storage-paths",
                        "taken-over",
                        "watched",
                        "watched-combined",
                        "zones-asked")
                .forEach(base -> descriptions.put(base, ChartBases.all().get(base)));
        descriptions.put(
                "own-rules",
                KafkaCluster.named("own-rules")
                        .coordination(KRaft.dedicated(3).dynamicQuorum())
                        .metrics(Metrics.javaAgent())
                        .monitoring(m -> m.exporterConfig("rules")));
        return descriptions;
    }

    @Test
    void theDescriptionsRenderEveryLineOfEveryScript() throws IOException {
        Set<String> lines =
                rendered.stream().flatMap(script -> script.text().lines()).collect(Collectors.toSet());

        for (Script resource : resources()) {
            assertThat(resource.text().lines().filter(line -> !line.startsWith("#@") && !isAmong(line, lines)))
                    .as("lines of %s that are never rendered; add to descriptions()", resource.place())
                    .isEmpty();
        }
    }

    @Test
    void shellsParseEveryRenderedScript() throws IOException, InterruptedException {
        assertThat(syntaxErrors(rendered)).isEmpty();
    }

    /** Editors and reviewers can then read each resource as a shell script. */
    @Test
    void shellsParseEveryResourceWithItsPlaceholders() throws IOException, InterruptedException {
        assertThat(syntaxErrors(resources())).isEmpty();
    }

    @Test
    @EnabledIf("hasShellCheck")
    void shellCheckFindsNothing() throws IOException, InterruptedException {
        assertThat(warnings(rendered)).isEmpty();
    }

    @Test
    @Tag("thorough")
    void theScriptsOfAllDescriptionsPass() throws IOException, InterruptedException {
        List<Script> all = RenderedScripts.of(ChartBases.all());

        assertThat(syntaxErrors(all)).isEmpty();
        if (hasShellCheck()) {
            assertThat(warnings(all)).isEmpty();
        }
    }

    @Test
    void anUnbalancedQuoteIsReported() throws IOException, InterruptedException {
        assertThat(syntaxErrors(List.of(new Script("good", "sh", "echo a\n"), new Script("bad", "sh", "echo \"a\n"))))
                .isNotEmpty()
                .allMatch(error -> error.startsWith("bad: "));
    }

    @Test
    @EnabledIf("hasShellCheck")
    void syntaxOfBashIsReportedOnlyForSh() throws IOException, InterruptedException {
        String text = "echo \"${POD_NAME/x/y}\"\n";

        assertThat(warnings(List.of(new Script("good", "bash", text), new Script("bad", "sh", text))))
                .singleElement()
                .asString()
                .startsWith("bad: ")
                .contains("SC3060");
    }

    /** Whether a line of a resource, with any values for its placeholders, is a part of a rendered line. */
    private static boolean isAmong(String line, Set<String> lines) {
        List<String> parts = List.of(PLACEHOLDER.split(line, -1));
        Pattern pattern = Pattern.compile(parts.stream().map(Pattern::quote).collect(Collectors.joining(".*")));
        return lines.contains(line)
                || lines.stream()
                        .anyMatch(one -> parts.stream().allMatch(one::contains)
                                && pattern.matcher(one).find());
    }

    private static List<Script> resources() throws IOException {
        List<Script> scripts = new ArrayList<>();
        for (String module : List.of("description", "generator-core")) {
            try (Stream<Path> files = Files.walk(Samples.root().resolve(module).resolve("src/main/resources"))) {
                for (Path file :
                        files.filter(one -> one.toString().endsWith(".sh")).toList()) {
                    scripts.add(new Script(file.getFileName().toString(), "sh", Files.readString(file)));
                }
            }
        }
        assertThat(scripts).extracting(Script::place).contains("start.sh", "cmak.sh");
        return scripts;
    }

    private List<String> syntaxErrors(List<Script> scripts) throws IOException, InterruptedException {
        List<List<String>> posixShells = Stream.of(List.of("sh"), List.of("bash", "--posix"), List.of("busybox", "sh"))
                .filter(shell -> InstalledProgram.onPath(shell.get(0)).isPresent())
                .toList();
        List<List<String>> bash = InstalledProgram.onPath("bash").isPresent() ? List.of(List.of("bash")) : List.of();
        List<String> errors = new ArrayList<>();
        for (Script script : scripts) {
            Files.writeString(folder.resolve("script"), script.text());
            for (List<String> shell : script.shell().equals("sh") ? posixShells : bash) {
                List<String> command = new ArrayList<>(shell);
                command.addAll(List.of("-n", "script"));
                complaints(command).forEach(line -> errors.add(script.place() + ": " + shell + ": " + line));
            }
        }
        return errors;
    }

    /** Calls ShellCheck once for all scripts. The file of each script is named by its index. */
    private List<String> warnings(List<Script> scripts) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                InstalledProgram.find("shellcheck").orElseThrow().toString(),
                "--severity=warning",
                "--norc",
                "--format=gcc"));
        for (int i = 0; i < scripts.size(); i++) {
            Script script = scripts.get(i);
            String name = i + "." + script.shell();
            String shebang = script.text().startsWith("#!") ? "" : "#!/bin/" + script.shell() + "\n";
            Files.writeString(folder.resolve(name), shebang + script.text());
            command.add(name);
        }
        return complaints(command).stream()
                .map(line -> line.matches("[0-9]+[.].*")
                        ? scripts.get(Integer.parseInt(line.substring(0, line.indexOf('.'))))
                                        .place() + ": " + line
                        : line)
                .filter(line -> ACCEPTED.stream().noneMatch(line::matches))
                .toList();
    }

    /** The output of a command that fails. */
    private List<String> complaints(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() == 0) {
            return List.of();
        }
        return output.isBlank()
                ? List.of("exit code " + process.exitValue())
                : output.lines().toList();
    }

    static boolean hasShellCheck() {
        return InstalledProgram.find("shellcheck").isPresent();
    }
}
