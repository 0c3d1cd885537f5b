package io.github.kafkak8s.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The programs that docs/gradle.md has shown, by commit, with the description of README.md. They stay as they are. */
@ParameterizedClass
@ValueSource(strings = {"a4bc4e34", "400200ae"})
class OlderGradleProgramsTest {
    private static final Pattern CLASS = Pattern.compile("```java\n(package .+?class (\\w+) .+?)```", Pattern.DOTALL);

    @Parameter
    String commit;

    @TempDir
    Path folder;

    @Test
    void itRendersChecksAndRefuses() throws IOException, ReflectiveOperationException {
        Path manifests = folder.resolve("manifests");
        compile(".brokers(b -> b.count(3))");
        assertThatThrownBy(() -> render(manifests, "check")).hasMessageContaining("+++ ");
        render(manifests);
        render(manifests, "check");

        compile(".brokers(b -> b.count(5))");
        assertThatThrownBy(() -> render(manifests, "check")).hasMessageContaining("+  replicas: 5");
        assertThatThrownBy(() -> render(manifests)).hasMessageContaining("(voters:my-kafka-broker:5)");
        render(manifests, "voters:my-kafka-broker:5");
        render(manifests, "check");
    }

    /** The description names no version, and the library's default has risen since the folder was written. */
    @Test
    void itKeepsTheRunningKafka() throws IOException, ReflectiveOperationException {
        Path manifests = folder.resolve("manifests");
        compile(".version(KafkaVersion.V4_3_1)");
        render(manifests);
        Map<String, String> running = SampleProject.read(manifests);

        compile("");
        render(manifests, "check");
        render(manifests);

        assertThat(SampleProject.read(manifests)).isEqualTo(running);
    }

    private void compile(String more) throws IOException {
        Path root = Path.of(System.getProperty("rootDirectory"));
        String description = CLASS.matcher(Files.readString(root.resolve("README.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        Files.writeString(folder.resolve("MyKafka.java"), description.replace(".small()", more + ".small()"));
        List<String> arguments = List.of(
                "-proc:none",
                "-d",
                folder.toString(),
                "-cp",
                System.getProperty("java.class.path"),
                folder.resolve("MyKafka.java").toString(),
                root.resolve("maven-plugin/src/test/resources/older-gradle-programs/" + commit + "/Render.java")
                        .toString());
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }

    private void render(Path manifests, String... options) throws IOException, ReflectiveOperationException {
        String[] arguments = Stream.concat(Stream.of(manifests.toString()), Stream.of(options))
                .toArray(String[]::new);
        try (URLClassLoader classes =
                new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            classes.loadClass("com.example.Render")
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) arguments);
        } catch (InvocationTargetException refused) {
            throw (RuntimeException) refused.getCause();
        }
    }
}
