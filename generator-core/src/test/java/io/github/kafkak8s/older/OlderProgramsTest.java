package io.github.kafkak8s.older;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs for earlier versions: their sources compile, their classes run, and the cluster that runs keeps its data and its clients. */
class OlderProgramsTest {
    private static final Path FOLDER = Samples.root().resolve("generator-core/src/test/resources/older-programs");

    @TempDir
    Path classes;

    @Test
    void sourcesCompile() throws Exception {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter errors = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);
                Stream<Path> all = Files.walk(FOLDER)) {
            List<Path> sources =
                    all.filter(file -> file.toString().endsWith(".java")).toList();
            List<String> options = List.of(
                    "-nowarn", "-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));
            compiler.getTask(errors, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call();
        }

        assertThat(errors.toString()).doesNotContain("error:");
        render(classes, expected().keySet());
    }

    @Test
    void classesOfTheFirstVersionRun() throws Exception {
        render(FOLDER.resolve("2026-11.jar"), expected().keySet());
    }

    /** Its compiler asked for methods that return another type. */
    @Test
    void classesOfTheSecondVersionRun() throws Exception {
        render(FOLDER.resolve("2026-12.jar"), List.of("docs.Pods"));
    }

    private static void render(Path programs, Iterable<String> names) throws Exception {
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {programs.toUri().toURL()}, withoutSamples())) {
            for (String name : names) {
                KafkaClusterDefinition program = loader.loadClass(name)
                        .asSubclass(KafkaClusterDefinition.class)
                        .getConstructor()
                        .newInstance();

                assertThat(KeptFields.of(Generator.manifests(program.define())))
                        .as(name)
                        .containsAll(expected().get(name));
            }
        }
    }

    /** The samples of today have the names of the older ones. */
    private static ClassLoader withoutSamples() {
        return new ClassLoader(OlderProgramsTest.class.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith("com.example.")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
    }

    /** What the first version rendered, by program. */
    private static SortedMap<String, SortedSet<String>> expected() throws IOException {
        SortedMap<String, SortedSet<String>> expected = new TreeMap<>();
        SortedSet<String> facts = new TreeSet<>();
        for (String line : Files.readAllLines(FOLDER.resolve("expected.txt"))) {
            if (line.startsWith("  ")) {
                facts.add(line.strip());
            } else {
                facts = expected.computeIfAbsent(line, program -> new TreeSet<>());
            }
        }
        return expected;
    }
}
