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

    /** The folders of all clusters but these. Not known if each version has one. */
    public List<String> except(Set<String> described) {
        return version.isPresent() ? List.of() : others(described);
    }

    List<String> others(Set<String> described) {
        return Stream.concat(
                        clusters(directory, ""),
                        folders(directory)
                                .flatMap(environment -> clusters(directory.resolve(environment), environment + "/")))
                .filter(cluster -> !described.contains(cluster))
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
     * The folders with manifests that new ones take the place of, the most similar first; none if their cluster was never
     * rendered. There are several where somebody left an older one: nobody knows which of them runs.
     *
     * @param cluster its folder
     * @param rendered all new manifests of the module by folder
     * @param left whether the writer of a folder needs it no more
     */
    public List<Path> replacedBy(String cluster, Map<String, Manifests> rendered, Predicate<Optional<Origin>> left) {
        Path own = manifests(cluster);
        if (!committed(own).isEmpty()) {
            return List.of(own);
        }
        Manifests now = rendered.get(cluster);
        List<Path> unused = others(rendered.keySet()).stream()
                .map(this::manifests)
                .filter(old -> left.test(new OutputFolder(old).writtenBy()))
                .toList();
        return unused.stream()
                .filter(old -> heirs(old, unused, rendered.values()).contains(now))
                .sorted(Comparator.comparing((Path old) -> equalFiles(now, committed(old)))
                        .reversed())
                .toList();
    }

    /** The manifests that a cluster runs from, or its chart if it has no manifests: text by path. Empty if it was never rendered. */
    SortedMap<String, String> running(String cluster) {
        Path own = manifests(cluster);
        SortedMap<String, String> committed = committed(own);
        return committed.isEmpty() ? committed(own.resolveSibling("chart")) : committed;
    }

    /** Of several versions the newest other one: this one may be rendered again and again before it runs anywhere. */
    private Path manifests(String cluster) {
        Path folder = directory.resolve(cluster);
        return version.map(own -> OutputFolder.clustersIn(folder).stream()
                        .filter(other -> !other.equals(own.name()))
                        .max(own.order())
                        .orElse(own.name()))
                .map(folder::resolve)
                .orElse(folder)
                .resolve("manifests");
    }

    private static SortedMap<String, String> committed(Path manifests) {
        return new OutputFolder(manifests).committed();
    }

    /**
     * Who goes on with a cluster whose name or environment has changed: its definition, and all that update its StatefulSets,
     * since one folder may run in several Kubernetes clusters. If there is none, class and cluster were renamed at once: then
     * what is most like it, and does not continue another of the unused folders.
     */
    private static List<Manifests> heirs(Path old, List<Path> unused, Collection<Manifests> rendered) {
        SortedMap<String, String> files = committed(old);
        Optional<Origin> writer = new OutputFolder(old).writtenBy();
        List<Manifests> heirs =
                rendered.stream().filter(one -> continues(one, old, rendered)).toList();
        if (!heirs.isEmpty() || files.isEmpty() || rendered.stream().anyMatch(one -> isOf(writer, one))) {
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

    private static boolean continues(Manifests now, Path old, Collection<Manifests> rendered) {
        SortedMap<String, String> files = committed(old);
        Optional<Origin> writer = new OutputFolder(old).writtenBy();
        return !files.isEmpty()
                && !isElsewhere(writer, now.origin(), rendered)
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
