package io.github.kafkak8s.maven.registry;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where charts go in a registry.
 *
 * @param registry host, with a port if it has one
 * @param path before the charts' names, ending in {@code /}; may be empty
 */
public record RegistryFolder(String registry, String path) {
    private static final Pattern URL = Pattern.compile(
            "oci://((?:[\\w.-]+|\\[[0-9A-Fa-f:.]+])(?::[0-9]+)?)" + "((?:/[a-z0-9]+(?:(?:\\.|__?|-+)[a-z0-9]+)*)*)/?");

    /**
     * From the URL that {@code helm push} takes.
     *
     * @throws IllegalArgumentException if it is none. The message never repeats a login inside it.
     */
    public static RegistryFolder of(String url) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw new IllegalArgumentException("\"" + url.replaceFirst("//.*@", "//***@")
                    + "\" is not a valid registry URL. Use e.g. oci://registry.example.com/charts, with a lower-case path"
                    + " and without credentials or a version.");
        }
        return new RegistryFolder(parts.group(1), (parts.group(2) + "/").substring(1));
    }

    /**
     * A chart in it.
     *
     * @param name of the chart, with folders before it if there are any, which registries only know in lower case
     */
    public ChartReference chart(String name, String version) {
        return new ChartReference(registry, path + name.toLowerCase(Locale.ROOT), version);
    }
}
