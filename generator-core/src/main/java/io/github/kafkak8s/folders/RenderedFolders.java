package io.github.kafkak8s.folders;

import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.output.Origin;
import io.github.kafkak8s.output.OutputFolder;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds earlier renderings by the folder of their cluster, such as {@code orders} or {@code production/orders}.
 *
 * @param directory with all of them
 * @param version of the project, if each version has a folder of its own
 */
public record RenderedFolders(Path directory, Optional<Version> version) {
    /**
     * The version of a project.
     *
     * @param order how its build tool sorts versions
     */
    public record Version(String name, Comparator<String> order) {}

    /** The folders of all clusters but these. */
    public List<String> except(Set<String> described) {
        return Stream.concat(
                        clusters(directory, ""),
                        folders(directory)
                                .flatMap(environment -> clusters(directory.resolve(environment), environment + "/")))
                .filter(cluster -> !described.contains(cluster))
                // An environment from the time before versioned folders looks like a cluster with versions.
                .filter(cluster ->
                        version.isEmpty() || described.stream().noneMatch(one -> one.startsWith(cluster + "/")))
                .toList();
    }

    /** Folders that contain a rendering, or one folder with a rendering for each version. */
    private Stream<String> clusters(Path parent, String prefix) {
        Stream<String> clusters = version.isEmpty()
                ? OutputFolder.clustersIn(parent).stream()
                : folders(parent)
                        .filter(folder ->
                                !OutputFolder.clustersIn(parent.resolve(folder)).isEmpty());
        return clusters.map(cluster -> prefix + cluster);
    }

    private static Stream<String> folders(Path parent) {
        return Stream.of(Objects.requireNonNullElse(parent.toFile().list(), new String[0]))
                .sorted();
    }

    /** New manifests, text by file name, and who renders them. */
    public record Manifests(Origin origin, SortedMap<String, String> files) {}

    /**
     * The baseline of a cluster: the folders from which the cluster may run, the most likely folder first. Empty if the cluster was never
     * rendered. There are several folders for several project versions, or if somebody left an older folder.
     *
     * @param cluster its folder
     * @param rendered all new manifests of the module by folder
     * @param left whether the writer of a folder needs it no more
     */
    public List<ClusterFolder> replacedBy(
            String cluster, Map<String, Manifests> rendered, Predicate<Optional<Origin>> left) {
        List<ClusterFolder> own = of(cluster);
        if (own.stream().anyMatch(ClusterFolder::hasManifests)) {
            return own;
        }
        Manifests now = rendered.get(cluster);
        List<ClusterFolder> unused = except(rendered.keySet()).stream()
                .flatMap(other -> of(other).stream().limit(1))
                .filter(old -> left.test(old.rendering().writtenBy()))
                .toList();
        Stream<ClusterFolder> moved = unused.stream()
                .filter(old -> heirs(old, unused, rendered.values()).contains(now))
                .sorted(Comparator.comparing((ClusterFolder old) ->
                                equalFiles(now, old.manifests().committed()))
                        .reversed());
        // A chart in the new folder must not hide the manifests in the old folder.
        return Stream.concat(own.stream(), moved).toList();
    }

    /** The folder to which {@code generate} writes a cluster. */
    public ClusterFolder target(String cluster) {
        Path folder = directory.resolve(cluster);
        return new ClusterFolder(version.map(own -> folder.resolve(own.name())).orElse(folder));
    }

    /**
     * The existing folders of a cluster that may be deployed, the highest version first. The files do not tell whether the project's version
     * is deployed yet, so its folder and the folder of the highest other version both count.
     */
    public List<ClusterFolder> of(String cluster) {
        Path folder = directory.resolve(cluster);
        List<Path> paths = List.of(folder);
        if (version.isPresent()) {
            Version own = version.get();
            paths = OutputFolder.clustersIn(folder).stream()
                    .filter(other -> !other.equals(own.name()))
                    .max(own.order())
                    .map(other -> Stream.of(own.name(), other)
                            .sorted(own.order().reversed())
                            .map(folder::resolve)
                            .toList())
                    // The first version follows the files from the time before versioned folders.
                    .orElse(List.of(folder.resolve(own.name()), folder));
        }
        return paths.stream()
                .map(ClusterFolder::new)
                .filter(ClusterFolder::exists)
                .toList();
    }

    /**
     * Who goes on with a cluster whose name or environment has changed: its definition, and all that update its StatefulSets,
     * since one folder may run in several Kubernetes clusters. If there is none, class and cluster were renamed at once: then
     * what is most like it, and does not continue another of the unused folders.
     */
    private static List<Manifests> heirs(
            ClusterFolder old, List<ClusterFolder> unused, Collection<Manifests> rendered) {
        SortedMap<String, String> files = old.manifests().committed();
        Optional<Origin> writer = old.rendering().writtenBy();
        List<Manifests> heirs =
                rendered.stream().filter(one -> continues(one, old, rendered)).toList();
        if (!heirs.isEmpty() || rendered.stream().anyMatch(one -> isOf(writer, one))) {
            return heirs;
        }
        List<Manifests> possible = rendered.stream()
                .filter(one -> !isElsewhere(writer, one.origin(), rendered))
                .filter(one -> unused.stream().noneMatch(other -> continues(one, other, rendered)))
                .toList();
        long most =
                possible.stream().mapToLong(one -> equalFiles(one, files)).max().orElse(0);
        return possible.stream().filter(one -> equalFiles(one, files) == most).toList();
    }

    private static boolean continues(Manifests now, ClusterFolder old, Collection<Manifests> rendered) {
        SortedMap<String, String> files = old.manifests().committed();
        Optional<Origin> writer = old.rendering().writtenBy();
        return !isElsewhere(writer, now.origin(), rendered)
                && (isOf(writer, now) || Changes.isUpdate(files, now.files()));
    }

    private static boolean isOf(Optional<Origin> writer, Manifests manifests) {
        return writer.filter(manifests.origin()::isSameDefinition).isPresent();
    }

    /** Whether both are known to be for different Kubernetes clusters: one that nobody names any more may have a new name. */
    private static boolean isElsewhere(Optional<Origin> writer, Origin now, Collection<Manifests> rendered) {
        String before = writer.map(Origin::kubernetesCluster).orElse("");
        return !before.isEmpty()
                && !now.kubernetesCluster().isEmpty()
                && !before.equals(now.kubernetesCluster())
                && rendered.stream()
                        .anyMatch(one -> one.origin().kubernetesCluster().equals(before));
    }

    private static long equalFiles(Manifests manifests, Map<String, String> old) {
        return manifests.files().entrySet().stream()
                .filter(file -> file.getValue().equals(old.get(file.getKey())))
                .count();
    }
}
