package io.github.kafkak8s.output;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what users would lose if they deleted the folder of a cluster. */
final class OwnFiles {
    private OwnFiles() {}

    /** The first file or link, by name, that is not as {@code generate} wrote it. */
    static Optional<Path> first(Path cluster) throws IOException {
        Path real = cluster.toRealPath();
        Set<Path> generated = new HashSet<>();
        for (String kind : List.of("manifests", "chart")) {
            generated.addAll(generated(real.resolve(kind)));
        }
        try (Stream<Path> paths = Files.walk(real)) {
            return paths.filter(path -> !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                    .filter(path -> !generated.contains(path))
                    .sorted()
                    .findFirst()
                    .map(path -> cluster.resolve(real.relativize(path)));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static Set<Path> generated(Path folder) throws IOException {
        Path inventory = folder.resolve(Inventory.FILE);
        Set<Path> files = new HashSet<>(Set.of(inventory));
        for (Map.Entry<String, Set<String>> listed :
                Inventory.hashes(text(inventory)).entrySet()) {
            Path file = folder.resolve(listed.getKey()).normalize();
            if (!OutputFolder.isEdited(text(file), listed.getValue())) {
                files.add(file);
            }
        }
        return files;
    }

    private static String text(Path file) throws IOException {
        return Files.isRegularFile(file) ? OutputFolder.text(file) : "";
    }
}
