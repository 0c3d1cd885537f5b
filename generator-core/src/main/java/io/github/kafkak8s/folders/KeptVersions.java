package io.github.kafkak8s.folders;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.output.OutputFolder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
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
        Map<String, SortedMap<String, String>> running = found.stream()
                .collect(Collectors.toMap(Definition::folder, this::running, (same, other) -> same, TreeMap::new));
        boolean mayBeRenamed = running.values().stream().anyMatch(Map::isEmpty)
                && !folders.others(running.keySet()).isEmpty()
                && found.stream().allMatch(one -> one.problems().isEmpty());
        if (mayBeRenamed) {
            Map<String, RenderedFolders.Manifests> rendered = found.stream()
                    .collect(Collectors.toMap(
                            Definition::folder,
                            one -> new RenderedFolders.Manifests(owners.origin(one), one.manifests(found)),
                            (same, other) -> same));
            running.replaceAll((cluster, files) -> files.isEmpty()
                    ? folders.replacedBy(cluster, rendered, owners::isLeft).stream()
                            .findFirst()
                            .map(folder -> new OutputFolder(folder).committed())
                            .orElse(files)
                    : files);
        }
        return found.stream().map(one -> one.keeping(running.get(one.folder()))).toList();
    }

    /** Nothing for a name that no folder can have, which is refused later. */
    private SortedMap<String, String> running(Definition definition) {
        return FOLDER.matcher(definition.folder()).matches()
                ? folders.running(definition.folder())
                : Collections.emptySortedMap();
    }
}
