package io.github.kafkak8s.mirror;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/** MirrorMaker's configuration file. The comparison reads it to connect, and to select topics and groups, as MirrorMaker does. */
final class MirrorFile {
    private final Properties lines = new Properties();

    MirrorFile(Path file) throws IOException {
        try (InputStream text = Files.newInputStream(file)) {
            lines.load(text);
        }
    }

    /** The settings of a client. Kafka's clients resolve the references to secrets themselves. */
    Map<String, Object> client(String alias) {
        Map<String, Object> settings = new HashMap<>();
        for (String key : lines.stringPropertyNames()) {
            if (key.startsWith("config.providers")) {
                settings.put(key, lines.getProperty(key));
            } else if (key.startsWith(alias + ".")) {
                settings.put(key.substring(alias.length() + 1), lines.getProperty(key));
            }
        }
        return settings;
    }

    /** @param kind {@code topics} or {@code groups} */
    boolean selects(String kind, String name) {
        return matches(kind, name) && !matches(kind + ".exclude", name);
    }

    /** Whether only the description's pattern keeps MirrorMaker from copying a topic or a group. */
    boolean leavesOut(String kind, String name) {
        return !matches(kind, name) && !matches(kind + ".exclude", name);
    }

    boolean matches(String key, String name) {
        return name.matches(lines.getProperty(key).strip().replace(',', '|'));
    }
}
