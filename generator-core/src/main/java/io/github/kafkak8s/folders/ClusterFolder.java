package io.github.kafkak8s.folders;

import io.github.kafkak8s.output.OutputFolder;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The output of one cluster, or of one project version of that cluster.
 *
 * @param path the parent of {@code manifests} and {@code chart}
 */
public record ClusterFolder(Path path) {
    private static final Pattern RENDERED_BY_HELM = Pattern.compile("(templates/|crds/|charts/|[.]argocd-source).*");

    /** Leftovers of editors and file managers, which the chart's {@code .helmignore} lists. */
    private static final Pattern IGNORED_BY_HELM = Pattern.compile(".*([.]DS_Store|[.]swp|~)");

    public OutputFolder manifests() {
        return new OutputFolder(path.resolve("manifests"));
    }

    public OutputFolder chart() {
        return new OutputFolder(path.resolve("chart"));
    }

    public boolean hasManifests() {
        return !manifests().committed().isEmpty();
    }

    public boolean hasChart() {
        return !chart().committed().isEmpty();
    }

    /** Whether the folder contains manifests or a chart. */
    public boolean exists() {
        return hasManifests() || hasChart();
    }

    /** The manifests, or the chart if there are no manifests. */
    OutputFolder rendering() {
        return hasManifests() ? manifests() : chart();
    }

    /** The files that users added, and that a tool can apply, text by path. Argo CD also reads files that no kustomization lists. */
    public SortedMap<String, String> addedFiles() {
        SortedMap<String, String> objects = manifests().addedFiles();
        objects.keySet().removeIf(file -> !file.matches(".*[.](ya?ml|json)"));
        return byPath(objects, addedToChart());
    }

    /** The generated and the added files, without the pages. */
    public SortedMap<String, String> appliedFiles() {
        SortedMap<String, String> files = byPath(manifests().committed(), chart().committed());
        files.putAll(addedFiles());
        files.keySet().removeIf(file -> file.endsWith(".md"));
        return files;
    }

    private static SortedMap<String, String> byPath(Map<String, String> manifests, Map<String, String> chart) {
        SortedMap<String, String> files = new TreeMap<>();
        manifests.forEach((name, text) -> files.put("manifests/" + name, text));
        chart.forEach((name, text) -> files.put("chart/" + name, text));
        return files;
    }

    /**
     * The files that users added to the chart, text by path. Empty if Helm renders none of these files. Otherwise all added files count,
     * because a template can read any file.
     */
    private SortedMap<String, String> addedToChart() {
        SortedMap<String, String> added = chart().addedFiles();
        added.keySet().removeIf(IGNORED_BY_HELM.asMatchPredicate());
        if (added.keySet().stream().noneMatch(RENDERED_BY_HELM.asMatchPredicate())) {
            added.clear();
        }
        return added;
    }
}
