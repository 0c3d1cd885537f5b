package io.github.kafkak8s.goals;

import io.github.kafkak8s.folders.ClusterFolder;
import io.github.kafkak8s.folders.RenderedFolders;
import io.github.kafkak8s.output.OutputFolder;
import io.github.kafkak8s.output.TextFiles;
import io.github.kafkak8s.yaml.Yaml;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The manifests that a cluster runs from.
 *
 * @param project the folder where Git runs, and to which paths are relative
 * @param name of a folder, a file, or a revision of Git
 */
record RunningManifests(Path project, String name) {

    Path path() {
        return project.resolve(name);
    }

    /** Those of one cluster, if it is the folder that has them, or a file with what {@code helm get manifest} printed. */
    Optional<Map<String, String>> ofOneCluster() {
        if (isFile()) {
            return Optional.of(Map.of("release.yaml", withoutHelm(release())));
        }
        return isFolder()
                ? Stream.of(path().resolve("manifests"), path())
                        .map(folder -> (Map<String, String>) new OutputFolder(folder).committed())
                        .filter(files -> files.keySet().stream().anyMatch(file -> file.contains("statefulset")))
                        .findFirst()
                : Optional.empty();
    }

    /** The baseline for {@link #ofOneCluster}. A release or a description has no folder. */
    Baseline baselineOf(Rendering rendering) {
        Path path = path().normalize();
        List<ClusterFolder> folders = Stream.of(new ClusterFolder(path.endsWith("manifests") ? path.getParent() : path))
                .filter(folder -> isFolder() && folder.exists())
                .toList();
        return new Baseline(rendering, folders, new RenderedFolders(project, Optional.empty()), false);
    }

    /** The text of the file. The comparison skips what it cannot read, and would then only miss the StatefulSets. */
    private String release() {
        String text = TextFiles.read(path());
        List<Object> documents;
        try {
            documents = Yaml.readAll(text);
        } catch (IllegalArgumentException e) {
            // Without the lines that the parser quotes, which may contain a password.
            throw noRelease(e.getMessage().replaceAll(":\n {4}.*\n +\\^", "").replaceAll("\\s+", " "));
        }
        if (documents.isEmpty()) {
            throw noRelease("is empty");
        }
        if (documents.stream().allMatch(one -> !(one instanceof Map<?, ?> object) || object.containsKey("items"))) {
            throw noRelease("contains a list or plain text instead of one YAML document for each object");
        }
        return text;
    }

    private GoalException noRelease(String cause) {
        return new GoalException("kafka-k8s.before: " + name + " " + cause.strip()
                + ". Use the output of helm get manifest RELEASE -n NAMESPACE.");
    }

    /** Whether it is a file, as of a release. */
    boolean isFile() {
        return Files.isRegularFile(path());
    }

    /** Whether it is a folder of this machine. */
    boolean isFolder() {
        return !name.isBlank() && Files.isDirectory(path());
    }

    /** Labels that only a release has. */
    private static String withoutHelm(String text) {
        return text.lines()
                .filter(line -> !line.strip().startsWith("helm.sh/chart:"))
                .map(line ->
                        line.replace("app.kubernetes.io/managed-by: Helm", "app.kubernetes.io/managed-by: kafka-k8s"))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /**
     * The files of all clusters in a revision of Git, text by path; none if the revision is older than the first of them.
     *
     * @param output the folder where the new files belong
     * @throws GoalException if there is no revision of this name
     */
    Map<String, String> ofRevision(Path output) {
        Path root;
        try {
            root = Path.of(new String(git(project, "rev-parse", "--show-toplevel"), StandardCharsets.UTF_8).strip());
            git(root, "rev-parse", "--verify", "--quiet", "--end-of-options", name + "^{commit}");
        } catch (GoalException e) {
            throw new GoalException(
                    "kafka-k8s.before: \"" + name
                            + "\" is not a file, a folder, a description class of this module, or a Git revision in "
                            + project
                            + ". In a pipeline, run git fetch --depth=1 origin main first, and use FETCH_HEAD. ("
                            + e.getMessage() + ")",
                    e);
        }
        String folder = root.relativize(real(output)).toString().replace('\\', '/');
        String prefix = folder.isEmpty() ? "" : folder + "/";
        Map<String, String> files = new TreeMap<>();
        if (git(root, "ls-tree", "--name-only", name, "--", prefix + ".").length == 0) {
            return files;
        }
        byte[] archive = git(root, "archive", "--format=zip", name, "--", prefix + ".");
        try (ZipInputStream entries = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                if (!entry.isDirectory() && entry.getName().matches(".*/(manifests|chart)/.*")) {
                    files.put(
                            entry.getName().substring(prefix.length()),
                            new String(entries.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
            return files;
        } catch (IOException e) {
            throw new GoalException("cannot read " + folder + " in the revision " + name + ": " + e.getMessage(), e);
        }
    }

    /** As Git names it, where a part of the path is a link. */
    private static Path real(Path output) {
        try {
            Path there = output.toAbsolutePath().normalize();
            return Files.exists(there)
                    ? there.toRealPath()
                    : real(there.getParent()).resolve(there.getFileName());
        } catch (IOException e) {
            throw new GoalException("cannot read " + output + ": " + e.getMessage(), e);
        }
    }

    private static byte[] git(Path folder, String... arguments) {
        List<String> command =
                Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
        try {
            Process git = new ProcessBuilder(command).directory(folder.toFile()).start();
            byte[] output = git.getInputStream().readAllBytes();
            String errors = new String(git.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (git.waitFor() != 0) {
                throw new GoalException(
                        String.join(" ", command) + " failed" + (errors.isEmpty() ? "" : ": " + errors));
            }
            return output;
        } catch (IOException e) {
            throw new GoalException("kafka-k8s.before: cannot run git: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new GoalException("interrupted", e);
        }
    }
}
