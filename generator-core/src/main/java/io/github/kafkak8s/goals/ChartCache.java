package io.github.kafkak8s.goals;

import io.github.kafkak8s.layout.Sha256;
import io.github.kafkak8s.output.OutputException;
import io.github.kafkak8s.output.OutputFolder;
import io.github.kafkak8s.output.TextFiles;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Remembers which chart belongs to a key. It stores only a digest of both, and takes the files from the output folder. An edited chart, or
 * that of another Git branch, has another digest, and is made again.
 *
 * @param file contains the digest
 */
record ChartCache(Path file) {
    /** @param key from {@link ChartKey}; without one, the chart is always made */
    SortedMap<String, String> chart(
            Optional<String> key, OutputFolder folder, Supplier<SortedMap<String, String>> make) {
        if (key.isEmpty()) {
            return make.get();
        }
        Optional<String> known = read();
        if (known.isPresent()) {
            SortedMap<String, String> committed = folder.committed();
            if (known.get().equals(digest(key.get(), committed))) {
                return committed;
            }
        }
        SortedMap<String, String> made = make.get();
        try {
            TextFiles.replace(file, digest(key.get(), made));
        } catch (OutputException ignored) {
            // Without a writable build folder, the next run only takes longer.
        }
        return made;
    }

    private Optional<String> read() {
        try {
            return Optional.of(TextFiles.read(file));
        } catch (OutputException missingOrDamaged) {
            return Optional.empty();
        }
    }

    private static String digest(String key, SortedMap<String, String> files) {
        StringBuilder text = new StringBuilder(key);
        files.forEach(
                (name, content) -> text.append('\n').append(Sha256.hex(content)).append(name));
        return Sha256.hex(text.toString());
    }
}
