package io.github.kafkak8s.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The Java that readers copy from a document compiles with the imports that the same document shows. */
class SnippetsTest {
    private static final Pattern SNIPPET = Pattern.compile("^```java\n(.+?)^```", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern PACKAGE = Pattern.compile("^package .+;\n", Pattern.MULTILINE);
    private static final Pattern IMPORT = Pattern.compile("^import .+;\n", Pattern.MULTILINE);
    private static final Pattern CLASS =
            Pattern.compile("^(public |abstract |final )*(class|record) ", Pattern.MULTILINE);

    @TempDir
    Path classes;

    /** Without the page about Gradle: GradlePageTest of the plugin compiles and runs its program. */
    static Stream<String> documents() throws IOException {
        List<String> withJava = new ArrayList<>();
        for (String document : DocumentsTest.documents().toList()) {
            if (!document.equals("docs/gradle.md") && read(document).contains("```java")) {
                withJava.add(document);
            }
        }
        return withJava.stream();
    }

    @ParameterizedTest
    @MethodSource("documents")
    void snippetsCompile(String document) throws IOException {
        String text = read(document);
        String imports = all(IMPORT, text);
        List<Source> sources = SNIPPET.matcher(text)
                .results()
                .map(snippet -> new Source(snippet.start(), imports, snippet.group(1)))
                .toList();
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        List<String> options =
                List.of("-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));

        ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, found, options, null, sources)
                .call();

        assertThat(found.getDiagnostics())
                .filteredOn(problem -> problem.getKind() == Diagnostic.Kind.ERROR)
                .isEmpty();
        assertThat(classes).isNotEmptyDirectory();
    }

    private static String read(String document) throws IOException {
        return Files.readString(Samples.root().resolve(document));
    }

    private static String all(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .collect(Collectors.joining());
    }

    /** A snippet as a whole file: it is a class, only imports, methods of a definition, or an expression. */
    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(int offset, String imports, String snippet) {
            super(URI.create("snippet:///At" + offset + ".java"), Kind.SOURCE);
            String code =
                    IMPORT.matcher(PACKAGE.matcher(snippet).replaceAll("")).replaceAll("");
            String type = "class At" + offset;
            if (CLASS.matcher(code).find()) {
                type = code;
            } else if (code.isBlank()) {
                type += " {}";
            } else if (code.strip().startsWith("@Override")) {
                type = "abstract " + type + " implements io.github.kafkak8s.decorate.DecoratedClusterDefinition {\n"
                        + code + "}";
            } else {
                type += " { Object described = " + code + "; }";
            }
            text = all(PACKAGE, snippet) + imports + type;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }

        /** A public class need not have the name of its snippet. */
        @Override
        public boolean isNameCompatible(String simpleName, Kind kind) {
            return kind == Kind.SOURCE;
        }
    }
}
