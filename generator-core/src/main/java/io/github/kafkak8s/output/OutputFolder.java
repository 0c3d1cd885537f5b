package io.github.kafkak8s.output;

import io.github.kafkak8s.layout.NewClusterFiles;
import io.github.kafkak8s.layout.RenderedFormat;
import io.github.kafkak8s.layout.Sha256;
import io.github.kafkak8s.model.KafkaCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A folder with one rendering. It may also contain files of users, which are never touched. */
public final class OutputFolder {
    private static final String KUSTOMIZATION = "kustomization.yaml";

    private final Path path;
    private final Optional<Origin> origin;
    private final Predicate<Origin> rival;

    /** A folder to read, or to write without saying who does, and whoever wrote it. */
    public OutputFolder(Path path) {
        this(path, Optional.empty(), writer -> false);
    }

    /**
     * A folder whose inventory will name who wrote it.
     *
     * @param origin who writes now
     * @param rival whether another writer still needs the folder, so that it must not be replaced
     */
    public OutputFolder(Path path, Origin origin, Predicate<Origin> rival) {
        this(path, Optional.of(origin), rival);
    }

    private OutputFolder(Path path, Optional<Origin> origin, Predicate<Origin> rival) {
        this.path = path.toAbsolutePath().normalize();
        this.origin = origin;
        this.rival = rival;
    }

    /** The result of {@link #write}. */
    public enum Outcome {
        /** The folder was replaced. */
        WRITTEN,
        /** The folder was replaced, and Git had merged two renderings in it. */
        MERGED,
        /** Every file was there already; nothing was touched. */
        UNCHANGED
    }

    /**
     * Replaces what was generated into this folder before, as a whole. Files that are not in the folder's inventory stay.
     *
     * @param overwrite whether files that were edited by hand, are in the way, or another definition wrote may be replaced too
     * @throws OutputException if a file was edited by hand, the folder is {@link #reserved}, or it cannot be written
     */
    public Outcome write(KafkaCluster cluster, SortedMap<String, String> files, boolean overwrite) {
        NewClusterFiles.keepVersions(files, this::committed);
        return locked("write", () -> {
            if (!overwrite) {
                // Again, under the lock: modules may be built at the same time.
                reserved().or(() -> edited(files)).ifPresent(why -> {
                    throw new OutputException(why);
                });
            }
            SortedMap<String, String> all = withInventory(cluster, origin, files);
            SortedMap<String, String> present = texts(all.keySet());
            if (present.equals(all)) {
                return Outcome.UNCHANGED;
            }
            SortedMap<String, String> written = new TreeMap<>(all);
            written.entrySet().removeAll(present.entrySet());
            written.put(Inventory.FILE, all.get(Inventory.FILE));
            FolderUpdate.of(path).write(written);
            return Inventory.isMerged(present.getOrDefault(Inventory.FILE, "")) ? Outcome.MERGED : Outcome.WRITTEN;
        });
    }

    /** Runs an action while nobody else writes, and after the update that a killed build did not finish. */
    private <T> T locked(String verb, FolderLock.Action<T> action) {
        try {
            return FolderLock.hold(() -> {
                FolderUpdate.of(path).finish();
                return action.run();
            });
        } catch (IOException e) {
            throw new OutputException("cannot " + verb + " " + path, e);
        }
    }

    /** The definition that wrote this folder; empty if there is none, or if an older version did not write its name. */
    public Optional<Origin> writtenBy() {
        return locked("read", () -> Origin.in(inventory()));
    }

    /** Why {@link #write} will not replace this folder: a newer generator or another definition wrote it; and what to do. */
    public Optional<String> reserved() {
        String inventory = locked("read", this::inventory);
        int format = RenderedFormat.of(inventory);
        if (format > RenderedFormat.CURRENT) {
            return Optional.of(
                    path + " has format " + format + ", but this version of kafka-k8s supports only formats up to "
                            + RenderedFormat.CURRENT
                            + ". Use the version that wrote the folder, or a newer one. To downgrade to this"
                            + " version, run generate with -Dkafka-k8s.overwrite.");
        }
        return Origin.in(inventory)
                .filter(rival)
                .map(writer -> path + " was generated from " + writer.title()
                        + origin.map(mine -> ", but " + mine.title() + " now uses the same folder")
                                .orElse("")
                        + ". Change the outputDirectory or the cluster name of one description. If the first description no longer"
                        + " exists, run generate with -Dkafka-k8s.overwrite to take over the folder.");
    }

    /** Why {@link #write} will not replace what is there: which files somebody edited by hand, and what to do. */
    public Optional<String> edited(SortedMap<String, String> rendered) {
        List<String> edited = locked("read", () -> {
            Map<String, Set<String>> hashes = hashes();
            List<String> names = new ArrayList<>();
            texts(union(hashes.keySet(), rendered.keySet())).forEach((name, text) -> {
                // An empty file has nothing to lose: the power may have failed after it was new.
                if (!text.isEmpty()
                        && !text.equals(rendered.get(name))
                        && isEdited(text, hashes.getOrDefault(name, Set.of()))) {
                    names.add(name);
                }
            });
            return names;
        });
        if (!edited.isEmpty() && !isGenerated()) {
            return Optional.of(
                    "in " + path + ", " + Inventory.FILE + " is missing, so generate cannot tell whether it wrote "
                            + String.join(", ", edited) + ". If you deleted " + Inventory.FILE
                            + ", restore it. Otherwise, move your own files"
                            + " to another folder, or overwrite them with -Dkafka-k8s.overwrite.");
        }
        return edited.isEmpty()
                ? Optional.empty()
                : Optional.of("in " + path + ", " + String.join(", ", edited)
                        + (edited.size() == 1 ? " was" : " were")
                        + " edited by hand or not generated. Move the change into the description and restore the file,"
                        + " or overwrite with -Dkafka-k8s.overwrite.");
    }

    /**
     * A file in a cluster's folder that {@code generate} would not write again: one that no inventory lists, or one that was edited.
     *
     * @param cluster the parent of {@code manifests} and {@code chart}
     */
    public static Optional<Path> ownFileIn(Path cluster) {
        return new OutputFolder(cluster).locked("read", () -> OwnFiles.first(cluster));
    }

    /** The names of the generated files that are missing, or no longer match their hash in the inventory. */
    public Set<String> editedFiles() {
        return locked("read", () -> {
            SortedMap<String, Set<String>> hashes = Inventory.hashes(inventory());
            SortedMap<String, String> texts = texts(hashes.keySet());
            hashes.entrySet().removeIf(file -> !isEdited(texts.getOrDefault(file.getKey(), ""), file.getValue()));
            return hashes.keySet();
        });
    }

    /** The files that users added to this folder, text by path. Empty if no inventory tells them from the generated files. */
    public SortedMap<String, String> addedFiles() {
        return isGenerated() ? locked("read", () -> texts(OwnFiles.added(path))) : new TreeMap<>();
    }

    /** Whether Git merged two renderings in this folder, with or without conflicts. */
    public boolean isMerged() {
        return Inventory.isMerged(locked("read", this::inventory));
    }

    /** A file without a hash is somebody's own. What Git merged of two renderings, or left to merge, is nobody's edit. */
    static boolean isEdited(String text, Set<String> hashes) {
        return hashes.isEmpty()
                || (hashes.size() == 1 && !hashes.contains(Sha256.hex(text)) && !Inventory.isMerge(text));
    }

    /**
     * What was generated into this folder as it is now, edited or not: text by file name, an empty one for a file that is gone.
     * Files of others are not read. Empty if nothing was generated. Neither a merge nor a lost inventory hides a manifest.
     */
    public SortedMap<String, String> committed() {
        return locked("read", () -> {
            String inventory = inventory();
            String kustomization = texts(Set.of(KUSTOMIZATION)).getOrDefault(KUSTOMIZATION, "");
            Set<String> resources = Inventory.resources(kustomization);
            Set<String> names = union(resources, Inventory.hashes(inventory).keySet());
            SortedMap<String, String> committed = texts(names.isEmpty() ? manifests() : names);
            if (!Inventory.isMerge(inventory) && !Inventory.isMerge(kustomization)) {
                // Of both sides of a merge, one may have removed a file that the other still lists.
                (Inventory.isMerged(inventory) ? resources : names).forEach(name -> committed.putIfAbsent(name, ""));
            }
            return committed;
        });
    }

    /** Files with names as ours have them, where nothing else says which are ours. */
    private Set<String> manifests() throws IOException {
        if (!Files.isDirectory(path)) {
            return Set.of();
        }
        try (Stream<Path> files = Files.list(path)) {
            return Inventory.resources(
                    files.map(file -> "- " + file.getFileName()).collect(Collectors.joining("\n")));
        }
    }

    /**
     * Names of the folders in a directory into which manifests or a chart were generated; none if it cannot be read.
     *
     * @param directory a parent of such folders
     */
    public static List<String> clustersIn(Path directory) {
        try (Stream<Path> folders = Files.list(directory)) {
            return folders.filter(folder -> Stream.of("manifests", "chart")
                            .map(kind -> new OutputFolder(folder.resolve(kind)))
                            .anyMatch(OutputFolder::isGenerated))
                    .map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private boolean isGenerated() {
        return locked("read", () -> Files.isRegularFile(path.resolve(Inventory.FILE)));
    }

    /**
     * A unified diff from this folder to a rendering; empty if they agree. Files of others are not compared, nor is who wrote
     * it, nor hashes of two branches that git merged without a conflict.
     *
     * @throws OutputException if the folder cannot be read, or its inventory is damaged
     */
    public String diff(KafkaCluster cluster, SortedMap<String, String> files) {
        NewClusterFiles.keepVersions(files, this::committed);
        SortedMap<String, String> rendered = withInventory(cluster, writtenBy(), files);
        SortedMap<String, String> present = locked("read", () -> texts(union(hashes().keySet(), rendered.keySet())));
        String inventory = present.getOrDefault(Inventory.FILE, "");
        if (Inventory.isMerged(inventory) && !Inventory.isMerge(inventory)) {
            present.put(Inventory.FILE, rendered.get(Inventory.FILE));
        }
        return UnifiedDiff.of(present, rendered, Inventory.FILE);
    }

    private static SortedMap<String, String> withInventory(
            KafkaCluster cluster, Optional<Origin> origin, SortedMap<String, String> files) {
        SortedMap<String, String> all = new TreeMap<>(files);
        all.put(Inventory.FILE, Inventory.of(cluster, origin, files));
        return all;
    }

    /** The text of the inventory; empty without one. */
    private String inventory() throws IOException {
        return texts(Set.of(Inventory.FILE)).getOrDefault(Inventory.FILE, "");
    }

    /** Hashes by name of the files that were generated into this folder. */
    private Map<String, Set<String>> hashes() throws IOException {
        return Inventory.parse(path, inventory());
    }

    private static Set<String> union(Set<String> some, Set<String> others) {
        Set<String> all = new TreeSet<>(some);
        all.addAll(others);
        return all;
    }

    /** Texts of these files, as far as they exist. */
    private SortedMap<String, String> texts(Set<String> names) throws IOException {
        SortedMap<String, String> present = new TreeMap<>();
        for (String name : names) {
            Path file = path.resolve(name);
            if (Files.isRegularFile(file)) {
                present.put(name, text(file));
            }
        }
        return present;
    }

    /** With the line ends that the file has in Git, also where Windows changed them. */
    static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace("\r\n", "\n");
    }
}
