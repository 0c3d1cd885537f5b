package io.github.kafkak8s.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shells can read the commands in the documents, and the goals, parameters, tests and files that they name exist. */
class CommandsTest {
    private static final Pattern BLOCK = Pattern.compile("^ *```sh\n(.+?)^ *```", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern IN_TEXT = Pattern.compile("`((?:mvn |-D(?:test|e2e|parity))[^`]+)`");
    private static final Pattern STEP = Pattern.compile("^ *- run: (.+)$", Pattern.MULTILINE);

    private static final Pattern GOAL = Pattern.compile("kafka-k8s:([a-z-]+)");
    private static final Pattern PROPERTY = Pattern.compile("-D([\\w.-]+)");
    private static final Pattern TESTS = Pattern.compile("-D(?:it[.])?test='?([\\w$,]+)");
    private static final Pattern FILE = Pattern.compile("(?<![\\w./-])(samples|golden|tools)/[\\w./-]*\\w");
    private static final Pattern MOJO = Pattern.compile("name = \"([a-z-]+)\"");
    private static final Pattern PARAMETER = Pattern.compile("property = \"(kafka-k8s[.]\\w+)\"");
    private static final Pattern READ = Pattern.compile("\"([\\w.]+)\"");
    private static final Pattern IN_POM = Pattern.compile("(?:<property>\\s*<name>|<(?=[\\w.]+>))([\\w.]+)");

    private static final Pattern ROW = Pattern.compile("^[|] `([a-z]+)` [|]", Pattern.MULTILINE);
    private static final Pattern DOCUMENTED = Pattern.compile("`(kafka-k8s[.]\\w+)`");

    /** Those of Maven, its own plugins and jqwik. */
    private static final Set<String> OF_OTHERS = Set.of(
            "altDeploymentRepository",
            "archetypeArtifactId",
            "archetypeCatalog",
            "archetypeGroupId",
            "archetypeVersion",
            "detail",
            "it.test",
            "jqwik.tries.default",
            "skipTests",
            "surefire.failIfNoSpecifiedTests",
            "test");

    private static String plugin;
    private static Set<String> properties;
    private static Set<String> classes;

    @BeforeAll
    static void readSources() throws IOException {
        plugin = sources("maven-plugin/src/main");
        properties = new HashSet<>(OF_OTHERS);
        all(PARAMETER, plugin).forEach(properties::add);
        for (String pom : List.of("pom.xml", "generator-core/pom.xml", "e2e/pom.xml")) {
            all(IN_POM, Files.readString(Samples.root().resolve(pom))).forEach(properties::add);
        }
        classes = new HashSet<>();
        for (String module : List.of("generator-core", "kafka-tests", "maven-plugin", "e2e")) {
            all(READ, sources(module + "/src/test"))
                    .filter(text -> !text.startsWith("kafka-k8s."))
                    .forEach(properties::add);
            try (Stream<Path> files = Files.walk(Samples.root().resolve(module).resolve("src/test/java"))) {
                files.map(file -> file.getFileName().toString().replace(".java", ""))
                        .forEach(classes::add);
            }
        }
    }

    static Stream<String> documents() throws IOException {
        return DocumentsTest.documents();
    }

    @ParameterizedTest
    @MethodSource("documents")
    void whatCommandsNameExists(String document) throws IOException {
        String text = Files.readString(Samples.root().resolve(document));
        String commands = Stream.of(BLOCK, IN_TEXT, STEP)
                .flatMap(pattern -> all(pattern, text))
                .collect(Collectors.joining("\n"));

        assertThat(all(GOAL, text).filter(goal -> !goal.equals("help")))
                .isSubsetOf(all(MOJO, plugin).toList());
        assertThat(all(PROPERTY, commands).filter(property -> !properties.contains(property)))
                .isEmpty();
        assertThat(all(TESTS, commands)
                        .flatMap(names -> Stream.of(names.split(",", -1)))
                        .map(name -> name.replaceFirst("[$].*", ""))
                        .filter(name -> !classes.contains(name)))
                .isEmpty();
        assertThat(FILE.matcher(commands).results().map(MatchResult::group))
                .filteredOn(file -> !file.contains("/target/"))
                .allSatisfy(file -> assertThat(Samples.root().resolve(file)).exists());
    }

    @ParameterizedTest
    @MethodSource("documents")
    void shellsReadTheBlocks(String document) throws IOException, InterruptedException {
        for (String block :
                all(BLOCK, Files.readString(Samples.root().resolve(document))).toList()) {
            Process shell =
                    new ProcessBuilder("bash", "-n").redirectErrorStream(true).start();
            try (var input = shell.getOutputStream()) {
                input.write(block.getBytes(StandardCharsets.UTF_8));
            }
            String complaints = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(shell.waitFor()).as(complaints + block).isZero();
        }
    }

    @Test
    void thePageOfThePluginHasAllGoalsAndParameters() throws IOException {
        String page = Files.readString(Samples.root().resolve("docs/reference/maven-goals.md"));

        assertThat(all(ROW, page))
                .containsAll(all(MOJO, plugin)
                        .filter(goal -> !goal.endsWith("-no-fork"))
                        .toList());
        assertThat(all(DOCUMENTED, page)).containsAll(all(PARAMETER, plugin).toList());
    }

    private static Stream<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1));
    }

    private static String sources(String folder) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(Samples.root().resolve(folder))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                text.append(Files.readString(file));
            }
        }
        return text.toString();
    }
}
