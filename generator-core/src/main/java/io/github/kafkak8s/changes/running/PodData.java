package io.github.kafkak8s.changes.running;

import io.github.kafkak8s.yaml.Part;
import java.util.Comparator;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where pods keep their data: the volume and the folder in it, whatever its path in the container. Folders are texts for
 * messages, equal only if they are the same.
 *
 * @param objects of the rendering that has the pods
 */
public record PodData(RenderedObjects objects, RunningSet set) {
    private static final String LOG_DIRS = "log.dirs";

    /** As {@link #volume} calls it; a directory of a node may have that name, too. */
    private static final Pattern EMPTY_DIR = Pattern.compile("(.* in )?the emptyDir [a-z0-9-]+");

    /** The folders with records, or with ZooKeeper's data. */
    public Set<String> data(int ordinal) {
        String all = set.setting(LOG_DIRS);
        Stream<String> paths = all.isEmpty()
                ? Stream.of("dataDir", "dataLogDir").map(key -> set.settings().get(key))
                : Stream.of(all.split(",")).map(String::strip);
        return paths.filter(Objects::nonNull)
                .map(path -> folder(path, ordinal))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether any of that goes with its pod. */
    public boolean isInEmptyDirs() {
        return data(0).stream().anyMatch(folder -> EMPTY_DIR.matcher(folder).matches());
    }

    /** The folder with KRaft's metadata log: a controller's own, or a broker's copy. Empty with ZooKeeper. */
    public String metadata(int ordinal) {
        String first = set.setting(LOG_DIRS).split(",", 2)[0];
        String path = set.settings().getOrDefault("metadata.log.dir", first);
        return set.settings().containsKey("process.roles") ? folder(path, ordinal) : "";
    }

    private String folder(String path, int ordinal) {
        return set.podSpec().at("containers").items().stream()
                .limit(1)
                .flatMap(container -> container.at("volumeMounts").items().stream())
                .filter(mount -> (path + "/").startsWith(mount.at("mountPath").text() + "/"))
                .max(Comparator.comparing(mount -> mount.at("mountPath").text().length()))
                .map(mount -> inside(mount, path) + volume(mount.at("name").text(), ordinal))
                .orElse(path + " in the container itself");
    }

    private static String inside(Part mount, String path) {
        String below = mount.at("subPath").text()
                + path.substring(mount.at("mountPath").text().length());
        return below.isEmpty() ? "" : "the folder \"" + below.replaceFirst("^/", "") + "\" in ";
    }

    /** The volumes of {@link #data}, without the folders in them. */
    public Set<String> volumes(int ordinal) {
        return data(ordinal).stream()
                .map(folder -> folder.replaceFirst("^the folder \".*\" in ", ""))
                .collect(Collectors.toSet());
    }

    private String volume(String name, int ordinal) {
        Part volume = set.podSpec().at("volumes").named(name);
        String own = name + "-" + set.pod(ordinal);
        String claim = set.claims(ordinal).contains(own)
                ? own
                : volume.at("persistentVolumeClaim", "claimName").text();
        if (!claim.isEmpty()) {
            return claim(claim);
        }
        String kind = volume.without("name").keys().stream().findFirst().orElse("volume");
        return "the " + kind + " " + volume.at(kind, "path").text() + name;
    }

    /** A static volume is what the description says of it; of others only their claim is known. */
    private String claim(String name) {
        Part volume = objects.volumeOf(name).at("spec");
        String path = volume.at("hostPath", "path").text()
                + volume.at("local", "path").text();
        return path.isEmpty() ? "the claim " + name : "the directory " + path + node(volume);
    }

    private static String node(Part volume) {
        return volume.at("nodeAffinity", "required", "nodeSelectorTerms").items().stream()
                .flatMap(term -> term.at("matchExpressions").items().stream())
                .flatMap(expression -> expression.at("values").items().stream())
                .map(value -> " of the node " + value.text())
                .collect(Collectors.joining());
    }
}
