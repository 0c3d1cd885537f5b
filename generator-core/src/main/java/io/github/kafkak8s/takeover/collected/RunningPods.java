package io.github.kafkak8s.takeover.collected;

import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the pods of one namespace told about themselves.
 *
 * @param byName in alphabetical order
 * @param collection the header of the output of {@code collect.sh}; missing for any other input
 */
public record RunningPods(Map<String, RunningPod> byName, Field collection) {
    /** The advice that ends most doubts about an input. */
    public static final String COLLECT =
            "import the output of collect.sh, which asks the running pods; see docs/takeover.md.";

    /** The key of the line of {@code meta.txt} with which users state Kafka's version. */
    public static final String VERSION = "kafka.version";

    /**
     * Joins both sources. The output of {@code collect.sh} wins.
     *
     * @param objects those of one namespace
     * @param nodeFiles the text of {@code meta.txt}, which names no namespace
     */
    public static RunningPods of(KubernetesObjects objects, String nodeFiles) {
        Map<String, RunningPod> byName = new TreeMap<>();
        Map<String, Map<String, String>> files = NodeFiles.byPod(nodeFiles);
        files.forEach((name, facts) -> byName.put(name, new RunningPod(name, facts, Field.missing(name))));
        objects.ofKind("RunningPod").forEach(pod -> {
            Map<String, String> facts = new HashMap<>(files.getOrDefault(pod.name(), Map.of()));
            pod.text("facts")
                    .lines()
                    .map(line -> line.split("=", 2))
                    .filter(entry -> entry.length == 2)
                    .forEach(entry -> facts.put(entry[0], entry[1].strip()));
            byName.put(pod.name(), new RunningPod(pod.name(), facts, pod));
        });
        return new RunningPods(byName, objects.ofKind("Collection").findFirst().orElse(Field.missing("Collection")));
    }

    /** Whether {@code collect.sh} wrote the input. The objects then lack their commands and most values, so nothing can be guessed. */
    public boolean areCollected() {
        return collection.isPresent();
    }

    /** Whether {@code collect.sh} failed to list the NetworkPolicies, so that the input may lack some. */
    public boolean lackPolicies() {
        return collection.text("networkPolicies").equals("unread");
    }

    /** The pod with this name. One that told nothing has no facts. */
    public RunningPod get(String name) {
        return byName.getOrDefault(name, new RunningPod(name, Map.of(), Field.missing(name)));
    }

    public Stream<RunningPod> all() {
        return byName.values().stream();
    }

    /** The version of Kafka that the user wrote into {@code meta.txt}, below any pod. */
    public Optional<String> statedVersion() {
        return all().flatMap(pod -> pod.fact(VERSION).stream()).findFirst();
    }

    /** The minor version of the Kubernetes cluster. */
    public Optional<Integer> kubernetesMinor() {
        return collection
                .given("kubernetes")
                .filter(version -> version.matches("1[.][0-9]{1,3}"))
                .map(version -> Integer.valueOf(version.substring(2)));
    }
}
