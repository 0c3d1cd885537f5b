package io.github.kafkak8s.maven.starter;

import io.github.kafkak8s.text.TextFile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.lang.model.SourceVersion;
import org.apache.maven.plugin.MojoFailureException;

/** The files of a new project. The build copies their templates from the archetype. */
public final class Starter {
    private Starter() {}

    /**
     * The POM, and the files that configure Git and Maven, text by path.
     *
     * @param version that of kafka-k8s
     */
    public static Map<String, String> project(String groupId, String artifactId, String version) {
        Map<String, String> files = new TreeMap<>();
        List.of(".gitattributes", ".gitignore", ".mvn/jvm.config").forEach(file -> files.put(file, text(file)));
        files.put(
                "pom.xml",
                text("pom.xml")
                        .replace("${groupId}", groupId.replaceAll("[^A-Za-z0-9_.]", "_"))
                        .replace("${artifactId}", artifactId.replaceAll("[^A-Za-z0-9_.-]", "-"))
                        .replace("${version}", "1.0.0")
                        .replace("@project.version@", version));
        return files;
    }

    /** The description of a small cluster, text by path. */
    static Map<String, String> description(String packageName) {
        return Map.of(
                "src/main/java/" + packageName.replace('.', '/') + "/MyKafka.java",
                text("src/main/java/MyKafka.java").replace("${package}", packageName));
    }

    /** Refuses a value of {@code kafka-k8s.package} that Java would not accept. */
    public static void checkPackage(String packageName) throws MojoFailureException {
        if (!SourceVersion.isName(packageName)) {
            throw new MojoFailureException("kafka-k8s.package: \"" + packageName
                    + "\" is not a valid Java package name. Use e.g. com.example.kafka.");
        }
    }

    private static String text(String file) {
        return TextFile.of(Starter.class, file).text();
    }
}
