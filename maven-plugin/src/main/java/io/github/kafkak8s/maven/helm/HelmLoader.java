package io.github.kafkak8s.maven.helm;

import io.github.kafkak8s.maven.library.Libraries;
import io.github.kafkak8s.maven.library.LibraryException;
import java.util.List;
import java.util.Locale;

/**
 * Loads Helm once for the life of the plugin: its library cannot be unloaded, and unpacking 100 MB takes about a second.
 */
public final class HelmLoader {
    /** The machines for which helm-java has a library, by the name of its artifact. */
    private static final List<String> PLATFORMS =
            List.of("linux-amd64", "linux-arm64", "darwin-amd64", "darwin-arm64", "windows-amd64");

    private static Helm loaded;

    private HelmLoader() {}

    public static synchronized Helm load(Libraries libraries) throws LibraryException {
        if (loaded == null) {
            String platform = platform(System.getProperty("os.name"), System.getProperty("os.arch"));
            loaded = (Helm) libraries.create(HelmJava.class, "com.marcnuri.helm-java", List.of("helm-java", platform));
        }
        return loaded;
    }

    /** The artifact with the library for a machine, by its {@code os.name} and {@code os.arch}. */
    static String platform(String os, String arch) throws LibraryException {
        String system =
                os.toLowerCase(Locale.ROOT).replaceFirst("^mac.*", "darwin").replaceFirst("^windows.*", "windows");
        String processor =
                arch.toLowerCase(Locale.ROOT).replace("x86_64", "amd64").replace("aarch64", "arm64");
        String platform = system + "-" + processor;
        if (!PLATFORMS.contains(platform)) {
            throw new LibraryException("Helm has no library for " + os + " on " + arch + ", only for "
                    + String.join(", ", PLATFORMS)
                    + ". Run the helm command yourself on the chart that kafka-k8s:generate writes.");
        }
        return platform;
    }
}
