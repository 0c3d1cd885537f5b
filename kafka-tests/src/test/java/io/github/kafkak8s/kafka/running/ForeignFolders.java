package io.github.kafkak8s.kafka.running;

import io.github.kafkak8s.golden.Samples;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** The data folders that other versions of Kafka left behind. Only one version is on the class path, so archives keep these folders. */
final class ForeignFolders {
    private static final Path ARCHIVES = Samples.root().resolve("kafka-tests/src/test/resources/old-folders");

    private ForeignFolders() {}

    /** Extracts the folders of a version into another folder. */
    static void read(String version, Path claims) throws IOException {
        try (FileSystem archive = open(version)) {
            copy(archive.getPath("/"), claims);
        }
    }

    /** Archives folders for the tests of other versions. */
    static void write(String version, Path claims) throws IOException {
        Files.deleteIfExists(archive(version));
        try (FileSystem archive = open(version)) {
            copy(claims, archive.getPath("/"));
        }
    }

    /** Copies a folder recursively. */
    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy);
                }
            }
        }
    }

    static Path archive(String version) {
        return ARCHIVES.resolve(version + ".zip");
    }

    private static FileSystem open(String version) throws IOException {
        return FileSystems.newFileSystem(URI.create("jar:" + archive(version).toUri()), Map.of("create", "true"));
    }
}
