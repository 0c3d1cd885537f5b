package io.github.kafkak8s.provisioner;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** The description of a topic or an application: the name and the properties of one file in a ConfigMap. */
public record Description(String name, Map<String, String> lines) {

    /** Reads all descriptions in a folder. A missing folder has no descriptions. */
    public static List<Description> in(Path folder) {
        List<Description> all = new ArrayList<>();
        String[] names = folder.toFile().list();
        if (names != null) {
            Arrays.sort(names);
            for (String name : names) {
                // Names that start with ".." belong to the kubelet.
                if (!name.startsWith("..")) {
                    all.add(new Description(name, read(folder.resolve(name))));
                }
            }
        }
        return all;
    }

    public static Map<String, String> read(Path file) {
        Properties properties = new Properties();
        try (InputStream text = Files.newInputStream(file)) {
            properties.load(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> lines = new TreeMap<>();
        for (String key : properties.stringPropertyNames()) {
            lines.put(key, properties.getProperty(key));
        }
        return lines;
    }

    /** The value of a key, or null if the key is missing. */
    public String get(String key) {
        return lines.get(key);
    }

    boolean is(String key) {
        return Boolean.parseBoolean(lines.get(key));
    }

    /** The value of a key as a number, or null if the key is missing. */
    public Integer number(String key) {
        String value = lines.get(key);
        return value == null ? null : Integer.valueOf(value.strip());
    }

    List<String> list(String key) {
        List<String> items = new ArrayList<>();
        for (String item : lines.getOrDefault(key, "").split(",", -1)) {
            if (!item.isBlank()) {
                items.add(item.strip());
            }
        }
        return items;
    }

    /** The entries whose keys start with the prefix, with the prefix removed. */
    Map<String, String> below(String prefix) {
        Map<String, String> found = new TreeMap<>();
        for (String key : lines.keySet()) {
            if (key.startsWith(prefix)) {
                found.put(key.substring(prefix.length()), lines.get(key));
            }
        }
        return found;
    }
}
