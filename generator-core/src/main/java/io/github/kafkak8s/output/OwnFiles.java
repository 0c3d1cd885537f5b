package io.github.kafkak8s.output;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the files that users added to the output, or edited there. */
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

    /** The paths within a folder that its inventory does not list. Follows links, as Helm does. */
    static Set<String> added(Path folder) throws IOException {
        Set<String> listed =
                Inventory.hashes(text(folder.resolve(Inventory.FILE))).keySet();
        try (Stream<Path> paths = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return paths.filter(Files::isRegularFile)
                    .map(path -> folder.relativize(path)
                            .toString()
                            .replace(folder.getFileSystem().getSeparator(), "/"))
                    .filter(name -> !listed.contains(name) && !name.equals(Inventory.FILE))
                    .collect(Collectors.toSet());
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
