package io.github.kafkak8s.layout;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Files that were rendered without knowing what runs. Where they meet the files of a running cluster, they take on its versions. A program
 * that compares or writes them therefore does not upgrade Kafka just because the library has a newer default. They change in place, so
 * that the program writes what it has compared.
 */
public final class NewClusterFiles extends TreeMap<String, String> {
    private static final long serialVersionUID = 1L;

    private final transient Function<Map<String, String>, Map<String, String>> render;
    private transient Map<String, String> rendered;

    /**
     * Wraps the files of a new cluster.
     *
     * @param render makes the files for a cluster that runs from given files
     */
    public NewClusterFiles(Map<String, String> rendered, Function<Map<String, String>, Map<String, String>> render) {
        super(rendered);
        this.rendered = rendered;
        this.render = render;
    }

    /** Changes such files to the running versions. Files that a program has added stay. If it has edited a file, nothing changes. */
    public static void keepVersions(Map<String, String> files, Supplier<Map<String, String>> running) {
        if (files instanceof NewClusterFiles fresh && files.entrySet().containsAll(fresh.rendered.entrySet())) {
            Map<String, String> kept = fresh.render.apply(running.get());
            if (!kept.equals(fresh.rendered)) {
                files.keySet().removeAll(fresh.rendered.keySet());
                files.putAll(kept);
                fresh.rendered = kept;
            }
        }
    }
}
