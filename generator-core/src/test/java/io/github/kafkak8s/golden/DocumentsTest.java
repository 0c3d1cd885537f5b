package io.github.kafkak8s.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the documents point to is there. */
class DocumentsTest {
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]*)(?:#([^)]*))?\\)");
    private static final Pattern HEADING = Pattern.compile("^#+ (.+)$", Pattern.MULTILINE);
    private static final Pattern SCRIPT = Pattern.compile("`(tools/[A-Za-z0-9./-]+)`");
    private static final Pattern PROFILE = Pattern.compile("(?<= )-P([a-z0-9]+)");
    /** The namespace of a Helm release, or of a description. */
    private static final Pattern QUICK_START =
            Pattern.compile("(?:helm install .* -n |Namespace.created\\(\")([a-z-]+)");
    /** In an example of a change: a file, and the lines that it gets. */
    private static final Pattern ADDED = Pattern.compile("(?m)^ (?://|#) (\\S+)\n((?:[+].*\n)+)");

    /** Where the example for contributors has its files. */
    private static final List<String> FOLDERS = List.of(
            "", "description/src/main/java/io/github/kafkak8s", "generator-core/src/main/java/io/github/kafkak8s");

    static Stream<String> documents() throws IOException {
        try (Stream<Path> docs = Files.walk(Samples.root().resolve("docs"))) {
            List<String> pages = docs.map(
                            page -> Samples.root().relativize(page).toString())
                    .filter(page -> page.endsWith(".md"))
                    .sorted()
                    .toList();
            return Stream.concat(
                    Stream.of("README.md", "CONTRIBUTING.md", "CHANGELOG.md", "samples/README.md", "e2e/README.md"),
                    pages.stream());
        }
    }

    @Test
    void theExampleForContributorsIsInTheFiles() throws IOException {
        List<MatchResult> files = ADDED.matcher(Files.readString(Samples.root().resolve("CONTRIBUTING.md")))
                .results()
                .toList();

        assertThat(files).hasSize(5);
        for (MatchResult file : files) {
            Path path = FOLDERS.stream()
                    .map(folder -> Samples.root().resolve(folder).resolve(file.group(1)))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseThrow();
            assertThat(Files.readString(path))
                    .as(file.group(1))
                    .contains(file.group(2)
                            .lines()
                            .map(line -> line.substring(1).strip())
                            .toList());
        }
    }

    /** Deleting the namespace of one quick start must not delete the cluster of the other. */
    @Test
    void theQuickStartsHaveDifferentNamespaces() throws IOException {
        String readme = Files.readString(Samples.root().resolve("README.md"));

        assertThat(QUICK_START.matcher(readme).results().map(namespace -> namespace.group(1)))
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @MethodSource("documents")
    void linksScriptsAndProfilesExist(String document) throws IOException {
        Path file = Samples.root().resolve(document);
        String text = Files.readString(file);
        String poms = Files.readString(Samples.root().resolve("pom.xml"))
                + Files.readString(Samples.root().resolve("generator-core/pom.xml"));

        assertThat(LINK.matcher(text).results()).allSatisfy(link -> {
            Path target = link.group(1).isEmpty() ? file : file.resolveSibling(link.group(1));
            assertThat(target).exists();
            if (link.group(2) != null && target.toString().endsWith(".md")) {
                assertThat(headings(target)).contains(link.group(2));
            }
        });
        assertThat(SCRIPT.matcher(text).results().map(script -> script.group(1)))
                .allSatisfy(script -> assertThat(Samples.root().resolve(script)).isExecutable());
        assertThat(PROFILE.matcher(text).results().map(profile -> profile.group(1)))
                .allSatisfy(profile -> assertThat(poms).contains("<id>" + profile + "</id>"));
    }

    @ParameterizedTest
    @MethodSource("documents")
    void theSiteHasAPlaceForEachPage(String document) throws IOException {
        assertThat(Samples.root().resolve("tools/site/mkdocs.yml")).content().contains(": " + document + "\n");
    }

    /** As GitHub names them in links. */
    private static Stream<String> headings(Path page) throws IOException {
        return HEADING.matcher(Files.readString(page))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9 _-]", "")
                        .replace(' ', '-'));
    }
}
