package io.github.kafkak8s.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What our artifacts bring onto the class path of a project, and how docs/reference/dependencies.md accounts for it. */
@Tag("thorough")
class ClassPathIT {
    private static final Path PAGE = MavenRun.root().resolve("docs/reference/dependencies.md");
    private static final String REFRESH = "dependencies.refresh";
    private static final String HEAD = "|---|---|---|\n";
    private static final Pattern REASON = Pattern.compile("\\| `(\\S+)` .*\\| (.+) \\|\n");
    /** Of the license plugin: {@code (Apache-2.0) Apache Commons IO (commons-io:commons-io:2.20.0 - https://…)}. */
    private static final Pattern LICENCE = Pattern.compile("\\(([^)]+)\\) .* \\((\\S+):(\\S+):(\\S+) - .*\\)");

    @TempDir
    Path folder;

    @Test
    void theDescriptionIsOneJar() throws IOException {
        assertThat(classPath("kafka-k8s-description"))
                .singleElement()
                .asString()
                .startsWith("kafka-k8s-description-");
    }

    @Test
    void thePageAccountsForWhatRenders() throws IOException {
        Set<String> jars = classPath("kafka-k8s-maven-plugin");
        String licences = licences("generator-core") + licences("maven-plugin");
        String page = Files.readString(PAGE);
        Map<String, String> reasons =
                REASON.matcher(page).results().collect(Collectors.toMap(row -> row.group(1), row -> row.group(2)));

        String expected = LICENCE.matcher(licences)
                .results()
                .map(library -> row(library, jars, reasons))
                .sorted()
                .collect(Collectors.joining("", page.substring(0, page.indexOf(HEAD)) + HEAD, ""));
        if (System.getProperty(REFRESH) != null) {
            Files.writeString(PAGE, expected);
        }

        assertThat(PAGE)
                .as("refreshed with -Pthorough -D%s -Dit.test=ClassPathIT; the last column is written by hand", REFRESH)
                .hasContent(expected)
                .content()
                .doesNotContain("|  |");
        assertThat(jars).as("jars without a licence").allMatch(jar -> jar.startsWith("kafka-k8s-"));
    }

    /** Takes its jar out of those of the class path. */
    private static String row(MatchResult library, Set<String> jars, Map<String, String> reasons) {
        String name = library.group(2) + ":" + library.group(3);
        String jar = library.group(3) + "-" + library.group(4) + ".jar";
        return "| `%s`%s | %s | %s |\n"
                .formatted(name, jars.remove(jar) ? "" : " (shaded)", library.group(1), reasons.getOrDefault(name, ""));
    }

    private static String licences(String module) throws IOException {
        return Files.readString(
                MavenRun.root().resolve(module).resolve("target/generated-sources/license/THIRD-PARTY.txt"));
    }

    /** Names of the jars that a project gets with one of our artifacts, with which it also renders. */
    private Set<String> classPath(String artifact) throws IOException {
        Path project = SampleProject.copy("dev", folder);
        Path pom = project.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replaceFirst("kafka-k8s-generator-core", artifact));
        return Stream.of(afterRendering(project).split(File.pathSeparator))
                .map(jar -> Path.of(jar).getFileName().toString())
                .collect(Collectors.toSet());
    }

    /** The class path that Maven finds for a project, once the plugin has rendered it. */
    static String afterRendering(Path project) throws IOException {
        MavenRun run = MavenRun.withoutCharts(
                project,
                "kafka-k8s:generate",
                "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath",
                "-Dmdep.outputFile=target/class-path");

        assertThat(run.exitCode()).as(run.output()).isZero();
        return Files.readString(project.resolve("target/class-path"));
    }
}
