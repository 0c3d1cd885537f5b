package io.github.kafkak8s.folders;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.output.OutputFolder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Definitions with what runs of their clusters, so that they keep its versions where they name none. All goals have them, so that a chart has
 * the versions of its manifests.
 *
 * @param folders what was rendered before
 * @param owners who may write the folders
 */
public record KeptVersions(RenderedFolders folders, FolderOwners owners) {
    private static final Pattern FOLDER = Pattern.compile("[A-Za-z0-9/_-]+");

    public List<Definition> of(List<Definition> found) {
        Map<String, List<ClusterFolder>> baselines = found.stream()
                .collect(Collectors.toMap(Definition::folder, this::ownFolders, (same, other) -> same, TreeMap::new));
        boolean mayBeRenamed = baselines.values().stream().anyMatch(List::isEmpty)
                && !folders.except(baselines.keySet()).isEmpty()
                && found.stream().allMatch(one -> one.problems().isEmpty());
        if (mayBeRenamed) {
            Map<String, RenderedFolders.Manifests> rendered = found.stream()
                    .collect(Collectors.toMap(
                            Definition::folder,
                            one -> new RenderedFolders.Manifests(owners.origin(one), one.manifests(found)),
                            (same, other) -> same));
            baselines.replaceAll((cluster, own) -> folders.replacedBy(cluster, rendered, owners::isLeft));
        }
        return found.stream()
                .map(one -> keeping(one, baselines.get(one.folder())))
                .toList();
    }

    private static Definition keeping(Definition definition, List<ClusterFolder> baseline) {
        if (baseline.isEmpty()) {
            return definition.keeping(Collections.emptySortedMap(), Set.of());
        }
        OutputFolder running = baseline.get(0).rendering();
        return definition.keeping(running.committed(), running.editedFiles());
    }

    /** Nothing for a name that no folder can have, which is refused later. */
    private List<ClusterFolder> ownFolders(Definition definition) {
        return FOLDER.matcher(definition.folder()).matches() ? folders.of(definition.folder()) : List.of();
    }
}
