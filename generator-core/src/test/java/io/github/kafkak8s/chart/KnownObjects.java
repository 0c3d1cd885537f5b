package io.github.kafkak8s.chart;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak8s.yaml.Yaml;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** Charts as an upgrade renders them: a helper that knows some objects takes the place of {@code lookup}. */
final class KnownObjects {
    private static final String LOOKUP = """
            {{- define "lookup" -}}
            {{- $kind := index . 1 }}
            {{- $name := index . 3 }}
            {{- $found := list }}
            {{- range fromYamlArray `%s` }}
            {{- if and (eq .kind $kind) (or (not $name) (eq .metadata.name $name)) }}
            {{- $found = append $found . }}
            {{- end }}
            {{- end }}
            {{- ternary (first $found | default dict) (dict "items" $found) (not (empty $name)) | toJson }}
            {{- end }}
            """;

    private KnownObjects() {}

    /** The files of a chart in whose place these objects run. */
    static Map<String, String> in(Map<String, String> chart, Collection<? extends HasMetadata> running) {
        Map<String, String> files = atInstallation(chart, running);
        files.replaceAll((name, text) -> text.replaceAll("(\\(first \\.\\))?\\.Release\\.IsUpgrade", "true"));
        return files;
    }

    /** The files of a chart that is installed beside these objects. */
    static Map<String, String> atInstallation(Map<String, String> chart, Collection<? extends HasMetadata> running) {
        Map<String, String> files = new TreeMap<>(chart);
        files.replaceAll((name, text) -> name.startsWith("templates/")
                ? text.replaceAll("\\(lookup (.*?\"-?\"\\)?)\\)", "(list $1 | include \"lookup\" | fromJson)")
                        .replaceAll("lookup (\".*?) }}", "list $1 | include \"lookup\" | fromJson }}")
                        .replace(".Capabilities.APIVersions.Has \"v1/PersistentVolumeClaim\"", "true")
                : text);
        files.forEach((name, text) -> {
            if (text.contains("lookup \"")) {
                throw new AssertionError(name + " would still ask the cluster");
            }
        });
        String known = Yaml.write(running.stream().map(Yaml::tree).toList()).replace("`", "'");
        files.put("templates/_lookup.tpl", LOOKUP.formatted(known));
        return files;
    }
}
