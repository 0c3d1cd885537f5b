package io.github.kafkak8s.maven.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.definitions.DefinitionException;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.io.TempDir;

/** Definitions that a test writes and compiles, and what the finder makes of them. */
abstract class CompiledDefinitions {
    static final String DEFINE = " { return KafkaCluster.named(\"orders\"); }\n";
    private static final String IMPORTS =
            "package com.acme; import io.github.kafkak8s.model.*; import io.github.kafkak8s.model.unit.*;\n";

    @TempDir
    Path folder;

    @TempDir
    private Path sources;

    AbstractThrowableAssert<?, ? extends Throwable> refused() {
        return assertThatThrownBy(this::find).isInstanceOf(DefinitionException.class);
    }

    List<Definition> find() throws DefinitionException {
        try (DefinitionFinder finder = finder(List.of())) {
            return find(finder);
        }
    }

    /** Where one cannot be used, its report is thrown. */
    static List<Definition> find(DefinitionFinder finder) throws DefinitionException {
        List<DefinitionException> failures = new ArrayList<>();
        List<Definition> found = finder.find(failures);
        for (DefinitionException failure : failures) {
            throw failure;
        }
        return found;
    }

    DefinitionFinder finder(List<String> named) {
        return new DefinitionFinder(folder, named, List.of(folder.toString()));
    }

    void compile(String name, String source) throws IOException {
        Path file = Files.writeString(sources.resolve(name + ".java"), IMPORTS + source);
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter log = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            String classpath = System.getProperty("java.class.path") + File.pathSeparator + folder;
            boolean done = compiler.getTask(
                            log,
                            files,
                            null,
                            List.of("-d", folder.toString(), "-cp", classpath),
                            null,
                            files.getJavaFileObjects(file))
                    .call();
            assertThat(done).as(log.toString()).isTrue();
        }
    }
}
