package io.github.kafkak8s.goals;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/** Identifies the Java version and the content of all jars that a class loader sees. A snapshot changes without a new version number. */
final class CodeDigest {
    private CodeDigest() {}

    /** Empty if a jar cannot be read, or if a part of kafka-k8s comes from elsewhere, such as the folders of an IDE. */
    static Optional<String> of(ClassLoader loader) {
        try {
            List<URL> own = Collections.list(loader.getResources("io/github/kafkak8s"));
            if (own.isEmpty() || !own.stream().allMatch(CodeDigest::isInJar)) {
                return Optional.empty();
            }
            StringBuilder digest = new StringBuilder(Runtime.version().toString());
            Set<Path> jars = new LinkedHashSet<>();
            for (List<URL> entries : List.of(own, Collections.list(loader.getResources("META-INF/MANIFEST.MF")))) {
                entries.stream()
                        .filter(CodeDigest::isInJar)
                        .map(CodeDigest::jar)
                        .forEach(jars::add);
            }
            for (Path jar : jars) {
                // CRC-32C is fast even before the JIT compiler has run, and nobody forges the jars of their own build.
                byte[] content = Files.readAllBytes(jar);
                CRC32C checksum = new CRC32C();
                checksum.update(content);
                digest.append(' ').append(content.length).append(':').append(checksum.getValue());
            }
            return Optional.of(digest.toString());
        } catch (IOException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    private static boolean isInJar(URL entry) {
        return entry.toString().startsWith("jar:file:");
    }

    private static Path jar(URL entry) {
        return Path.of(URI.create(entry.getPath().substring(0, entry.getPath().lastIndexOf("!/"))));
    }
}
