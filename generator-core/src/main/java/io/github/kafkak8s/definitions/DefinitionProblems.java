package io.github.kafkak8s.definitions;

import io.github.kafkak8s.check.InvalidClusterException;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.check.network.SharedZooKeeper;
import io.github.kafkak8s.manifests.SharedObjects;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks each definition of a module, and whether all of them can be applied together. */
public final class DefinitionProblems {
    private DefinitionProblems() {}

    /** A report for each definition with problems, and for each two that cannot be applied together. */
    public static List<String> of(List<Definition> found) {
        List<String> reports = new ArrayList<>();
        // Environments that build on one description share its problems.
        Map<List<Problem>, String> titles = new LinkedHashMap<>();
        Map<String, Definition> byFolder = new TreeMap<>();
        Map<String, List<Definition>> byKubernetesCluster = new TreeMap<>();
        for (Definition definition : found) {
            List<Problem> problems = definition.problems();
            Definition other = byFolder.putIfAbsent(definition.folder(), definition);
            if (!problems.isEmpty()) {
                titles.merge(problems, definition.title(), (first, next) -> first + ", " + next);
            }
            if (other != null) {
                reports.add(definition.title() + ": " + other.type().getSimpleName()
                        + " describes a cluster with the same name, so both would use the same output folder. Rename one"
                        + " cluster, or override environment() in both classes.");
            } else if (problems.isEmpty()) {
                byKubernetesCluster
                        .computeIfAbsent(definition.target().kubernetesCluster(), cluster -> new ArrayList<>())
                        .add(definition);
            }
        }
        reports.addAll(
                0,
                titles.entrySet().stream()
                        .map(problems -> InvalidClusterException.report(problems.getValue(), problems.getKey()))
                        .toList());
        byKubernetesCluster.values().forEach(together -> reports.addAll(sharedObjects(together)));
        return reports;
    }

    /** What definitions without problems have in common, and probably should not. */
    public static List<String> advice(List<Definition> found) {
        return SharedZooKeeper.advice(found.stream()
                .map(one -> new SharedZooKeeper.User(one.title(), one.target().kubernetesCluster(), one.cluster()))
                .toList());
    }

    private static List<String> sharedObjects(List<Definition> together) {
        Map<String, SortedMap<String, String>> manifests = new LinkedHashMap<>();
        if (together.size() > 1) {
            together.forEach(definition -> manifests.put(definition.title(), definition.manifests(List.of())));
        }
        return SharedObjects.problems(manifests);
    }
}
