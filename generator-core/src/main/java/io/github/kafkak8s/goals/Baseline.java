package io.github.kafkak8s.goals;

import io.github.kafkak8s.folders.ClusterFolder;
import io.github.kafkak8s.folders.FolderOwners;
import io.github.kafkak8s.folders.RenderedFolders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * New manifests, and the folders from which their cluster may run.
 *
 * @param folders the most likely folder first; empty for a new cluster
 * @param source where the folders are: the output folder, or the state that {@code kafka-k8s.before} names
 * @param isOfOutputFolder false if the user has named the files of one cluster, so that no other folder counts
 */
record Baseline(Rendering rendering, List<ClusterFolder> folders, RenderedFolders source, boolean isOfOutputFolder) {

    /** Finds the baselines for all manifests of a module. */
    static List<Baseline> of(Output output, List<Rendering> manifests, RenderedFolders source) {
        FolderOwners owners = output.project().owners(output.found());
        Map<String, RenderedFolders.Manifests> rendered = new HashMap<>();
        manifests.forEach(one -> rendered.put(
                one.definition().folder(),
                new RenderedFolders.Manifests(owners.origin(one.definition()), one.files())));
        List<Baseline> baselines = new ArrayList<>();
        for (Rendering rendering : manifests) {
            String cluster = rendering.definition().folder();
            List<ClusterFolder> folders = source.replacedBy(cluster, rendered, owners::isLeft);
            ClusterFolder own = source.target(cluster);
            // A lower version no longer counts if the user names the state that runs, or if generate has checked these
            // manifests before.
            boolean isOnlyOwn = folders.indexOf(own) == 0
                    && own.hasManifests()
                    && (!source.equals(output.project().output())
                            || differingManifests(own.manifests().committed(), rendering.files())
                                    .isEmpty());
            baselines.add(new Baseline(rendering, isOnlyOwn ? List.of(own) : folders, source, true));
        }
        return baselines;
    }

    /** The folders whose objects can be compared. Only Helm could tell the objects of a chart. */
    List<ClusterFolder> withManifests() {
        return folders.stream().filter(ClusterFolder::hasManifests).toList();
    }

    /** The sorted keys that only one map contains, or whose values differ. */
    static List<String> differing(Map<String, String> before, Map<String, String> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .distinct()
                .sorted()
                .toList();
    }

    /** The names of the differing files that {@code kubectl apply -k} reads. */
    static List<String> differingManifests(Map<String, String> before, Map<String, String> after) {
        return differing(before, after).stream()
                .filter(name -> name.endsWith(".yaml"))
                .toList();
    }
}
