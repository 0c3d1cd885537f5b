package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.kafka.Reflection;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** A plugin for tiered storage that leaves an empty file for each segment. Its interface differs between versions of Kafka. */
final class RemoteFolder {
    static final String NAME = "com.example.RemoteFolder";
    private static final String SOURCE = """
            package com.example;

            import java.io.*;
            import java.nio.file.*;
            import java.util.*;
            import org.apache.kafka.server.log.remote.storage.*;

            public class RemoteFolder implements RemoteStorageManager {
                private Path folder;

                public void configure(Map<String, ?> settings) {
                    folder = Path.of((String) settings.get("folder"));
                }

                public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(
                        RemoteLogSegmentMetadata segment, LogSegmentData data) throws RemoteStorageException {
                    try {
                        Files.createFile(folder.resolve(segment.remoteLogSegmentId().id().toString()));
                        return Optional.empty();
                    } catch (IOException e) {
                        throw new RemoteStorageException(e);
                    }
                }

                public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start) {
                    return InputStream.nullInputStream();
                }

                public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int start, int end) {
                    return InputStream.nullInputStream();
                }

                public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) {
                    return InputStream.nullInputStream();
                }

                public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) {}

                public void close() {}
            }
            """;

    private RemoteFolder() {}

    /** Compiles the plugin with the interface of the Kafka on the class path; returns the folder of its classes. */
    static Path compile(Path folder) throws IOException {
        Path source = Files.writeString(folder.resolve("RemoteFolder.java"), SOURCE);
        String classPath = Stream.of(
                        "org.apache.kafka.server.log.remote.storage.RemoteStorageManager",
                        "org.apache.kafka.common.Configurable")
                .map(RemoteFolder::jar)
                .collect(Collectors.joining(System.getProperty("path.separator")));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            List<String> options = List.of("-d", folder.toString(), "-proc:none", "-cp", classPath);
            assertThat(compiler.getTask(null, files, null, options, null, files.getJavaFileObjects(source))
                            .call())
                    .isTrue();
        }
        return folder;
    }

    private static String jar(String type) {
        try {
            return Path.of(Reflection.type(type)
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
