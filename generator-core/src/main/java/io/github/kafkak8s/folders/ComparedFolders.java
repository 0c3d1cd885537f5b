package io.github.kafkak8s.folders;

import io.github.kafkak8s.output.OutputFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The folders with which new manifests were compared. After a cluster was renamed or moved to an environment, these are its old folders.
 *
 * @param manifests their subfolders {@code manifests}
 * @param isVersioned whether each version of the project has its own folder
 */
public record ComparedFolders(List<Path> manifests, boolean isVersioned) {

    /** E.g. {@code deploy/orders}. */
    String names(Function<Path, String> name) {
        return manifests.stream().map(Path::getParent).map(name).collect(Collectors.joining(" or "));
    }

    /** What to do about refusals if no cluster runs. Advises to delete a folder only if {@code generate} can write all of it again. */
    String wayOut(Function<Path, String> name) {
        if (isVersioned) {
            // The cluster may run from an older version than the one that was compared.
            return "If no version of this cluster is deployed, use the command below.";
        }
        boolean isOne = manifests.size() == 1;
        boolean isMerged = manifests.stream().anyMatch(folder -> new OutputFolder(folder).isMerged());
        String condition = "If no cluster runs from " + (isOne ? "this folder" : "these folders")
                + (isMerged ? " on either of the merged Git branches" : "");
        String delete = isOne ? "delete the folder" : "delete the folders";
        return manifests.stream()
                .map(folder -> OutputFolder.ownFileIn(folder.getParent()))
                .flatMap(Optional::stream)
                .findFirst()
                .map(file -> condition + ", use the command below. Do not " + delete + ", because you would lose "
                        + name.apply(file) + ".")
                .orElse(condition + ", " + delete + " and run generate again.");
    }
}
