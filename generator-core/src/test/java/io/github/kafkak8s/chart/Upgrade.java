package io.github.kafkak8s.chart;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An upgrade of which only the comparison takes place: the chart gets as an argument what it would look up. */
final class Upgrade {
    private static final String COMPARE = """
            {{- $after := include "kafka-k8s.%1$s.rendered" $ | fromJson }}
            {{- $left := .Values.left }}
            {{- $before := dict }}
            {{- range $name, $running := .Values.running }}
            {{- if $left }}
            {{- $found := dict "set" (ternary $running.set dict $left.scaledToZero) "pods" $left.pods "claims" $left.claims }}
            {{- $_ := set $found "rendered" (get $after $name).set }}
            {{- $_ := set $running "set" (include "kafka-k8s.%1$s.left" $found | fromJson) }}
            {{- end }}
            {{- if $running.set }}
            {{- $_ := set $before $name $running }}
            {{- end }}
            {{- end }}
            kind: Result
            restarts: {{ include "kafka-k8s.%1$s.restarts" (dict "before" $before "after" $after) | quote }}
            problems: {{ include "kafka-k8s.%1$s.changes" (dict "before" $before "after" $after "emptied" .Values.emptied "root" $) }}
            """;

    private final Combination to;
    private final ChartFolder chart;

    /**
     * @param to the new values of a chart, its release and its namespace
     * @param files of that chart
     */
    Upgrade(Combination to, Map<String, String> files, Path folder) throws IOException {
        this.to = to;
        Map<String, String> comparing = new TreeMap<>(files);
        ChartFolder.allowAll(comparing);
        comparing.put("templates/result.yaml", COMPARE.formatted(to.base().name()));
        this.chart = ChartFolder.of(comparing, folder);
    }

    /** What the chart says if these objects run. */
    List<String> problems(Collection<HasMetadata> running, String... accepted) throws IOException {
        return problems(running, Map.of(), Map.of(), Map.of("acceptedChanges", List.of(accepted)));
    }

    /** The StatefulSets whose pods restart, as the notes list them. */
    String restarts(Collection<HasMetadata> running) throws IOException {
        return (String) result(running, Map.of(), Map.of(), Map.of()).get("restarts");
    }

    /** The same with values by their names in older charts. */
    List<String> problemsOfOlder(Map<String, Object> older, Collection<HasMetadata> running) throws IOException {
        return problems(running, Map.of(), Map.of(), older);
    }

    /** The same after a Job has moved replicas. */
    List<String> problemsOfEmptied(Collection<HasMetadata> running, Map<String, Object> emptied) throws IOException {
        return problems(running, Map.of(), emptied, Map.of());
    }

    /** The same after all StatefulSets were scaled to 0. */
    List<String> problemsAtZero(Collection<HasMetadata> running, List<HasMetadata> claims) throws IOException {
        return problems(
                running, Map.of("scaledToZero", true, "pods", List.of(), "claims", trees(claims)), Map.of(), Map.of());
    }

    /** The same after all StatefulSets were deleted without their pods. */
    List<String> problemsOfOrphans(Collection<HasMetadata> running, List<HasMetadata> pods, List<HasMetadata> claims)
            throws IOException {
        return problems(
                running,
                Map.of("scaledToZero", false, "pods", trees(pods), "claims", trees(claims)),
                Map.of(),
                Map.of());
    }

    private static List<Object> trees(List<HasMetadata> objects) {
        return objects.stream().<Object>map(Yaml::tree).toList();
    }

    private List<String> problems(
            Collection<HasMetadata> running,
            Map<String, Object> left,
            Map<String, Object> emptied,
            Map<String, Object> more)
            throws IOException {
        return ((List<?>) result(running, left, emptied, more).get("problems"))
                .stream().map(String::valueOf).toList();
    }

    private Map<String, Object> result(
            Collection<HasMetadata> running,
            Map<String, Object> left,
            Map<String, Object> emptied,
            Map<String, Object> more)
            throws IOException {
        Map<String, Object> values =
                new TreeMap<>(Trees.map(Yaml.readAll(to.valuesFile()).get(0)));
        values.put("left", left);
        values.put("emptied", emptied);
        values.put("running", byName(running));
        values.putAll(more);
        HelmRun.Outcome outcome = chart.render(to.release(), to.namespace(), Yaml.write(values));
        if (outcome.isRefused()) {
            throw new AssertionError(outcome.refusal());
        }
        return Yaml.readAll(outcome.yaml()).stream()
                .map(Trees::map)
                .filter(object -> object.get("kind").equals("Result"))
                .findFirst()
                .orElseThrow();
    }

    /** The StatefulSets, each with what the chart looks up beside it. */
    static Map<String, Object> byName(Collection<HasMetadata> objects) {
        Map<String, Map<String, String>> files = new HashMap<>();
        objects.stream()
                .filter(ConfigMap.class::isInstance)
                .map(ConfigMap.class::cast)
                .forEach(map -> files.put(map.getMetadata().getName(), compared(map.getData())));
        Map<String, Object> sets = new TreeMap<>();
        for (HasMetadata object : objects) {
            if (object instanceof StatefulSet set) {
                String config = set.getSpec().getTemplate().getSpec().getVolumes().stream()
                        .filter(volume -> volume.getName().equals("config"))
                        .findFirst()
                        .orElseThrow()
                        .getConfigMap()
                        .getName();
                sets.put(
                        set.getMetadata().getName(),
                        Map.of(
                                "set",
                                Yaml.tree(set),
                                "files",
                                new TreeMap<>(files.get(config)),
                                "volumes",
                                volumes(set, objects),
                                "policy",
                                policy(set, objects),
                                "services",
                                services(set, objects)));
            }
        }
        return sets;
    }

    /** Without the files that the chart does not read, which are most of the text. */
    private static Map<String, String> compared(Map<String, String> data) {
        Map<String, String> files = new TreeMap<>(data);
        files.keySet().removeIf(file -> !file.matches("(start|certificates)[.]sh|zoo[.]cfg|.*[.]properties"));
        return files;
    }

    private static Map<String, Object> volumes(StatefulSet set, Collection<HasMetadata> objects) {
        Map<String, Object> volumes = new TreeMap<>();
        for (HasMetadata object : objects) {
            if (object instanceof PersistentVolume && component(object).equals(component(set))) {
                volumes.put(object.getMetadata().getName(), Yaml.tree(object));
            }
        }
        return volumes;
    }

    private static Object policy(StatefulSet set, Collection<HasMetadata> objects) {
        return objects.stream()
                .filter(NetworkPolicy.class::isInstance)
                .filter(object ->
                        object.getMetadata().getName().equals(set.getMetadata().getName()))
                .findFirst()
                .<Object>map(Yaml::tree)
                .orElse(Map.of());
    }

    /** Those of all brokers. */
    private static Map<String, Object> services(StatefulSet set, Collection<HasMetadata> objects) {
        Map<String, Object> services = new TreeMap<>();
        for (HasMetadata object : objects) {
            if (object instanceof Service service
                    && component(set).equals("broker")
                    && component(service).equals("broker")
                    && !"None".equals(service.getSpec().getClusterIP())
                    && !service.getSpec().getSelector().containsKey("statefulset.kubernetes.io/pod-name")) {
                services.put(service.getMetadata().getName(), Yaml.tree(service));
            }
        }
        return services;
    }

    private static String component(HasMetadata object) {
        return object.getMetadata().getLabels().get("app.kubernetes.io/component");
    }
}
