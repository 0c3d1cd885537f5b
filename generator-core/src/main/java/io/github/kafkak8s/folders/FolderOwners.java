package io.github.kafkak8s.folders;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.output.Origin;
import io.github.kafkak8s.output.OutputFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Who may write the folder of a cluster.
 *
 * @param module this one, as {@code groupId:artifactId}
 * @param found its definitions that are rendered now
 */
public record FolderOwners(String module, List<Definition> found) {

    public OutputFolder folder(Path path, Definition definition) {
        return new OutputFolder(path, origin(definition), this::isRival);
    }

    public Origin origin(Definition definition) {
        return new Origin(
                module, definition.type().getName(), definition.target().kubernetesCluster());
    }

    /** Whether the folder of a cluster is that of another module or definition. */
    public boolean isOthers(Path cluster) {
        return Stream.of("manifests", "chart")
                .map(kind -> new OutputFolder(cluster.resolve(kind)).writtenBy())
                .flatMap(Optional::stream)
                .anyMatch(this::isRival);
    }

    /** Whether nobody writes there any more: not this module under another name, nor an older version that did not say who. */
    public boolean isLeft(Optional<Origin> writer) {
        return writer.filter(this::isRival).isEmpty();
    }

    /**
     * Another module always is; it may be built elsewhere. A definition of this module is none if it was renamed or removed,
     * or is rendered now, which is into a folder of its own.
     */
    private boolean isRival(Origin writer) {
        return !writer.module().equals(module)
                || (found.get(0).sees(writer.definition())
                        && found.stream().noneMatch(one -> one.type().getName().equals(writer.definition())));
    }
}
