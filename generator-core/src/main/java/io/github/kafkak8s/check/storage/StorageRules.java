package io.github.kafkak8s.check.storage;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks where volumes are mounted, and that Kafka writes to them. */
public final class StorageRules {
    /** Possessive, since a long text would otherwise overflow the stack. */
    private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9_][A-Za-z0-9._-]*)++");
    /** What the pods need, and what a container cannot do without. */
    public static final List<String> TAKEN = List.of(
            PodPaths.CONFIG_DIR,
            PodPaths.RUN_DIR,
            TlsConfig.SECRETS_DIR,
            TlsConfig.STORES_DIR,
            PodPaths.AGENT.substring(0, PodPaths.AGENT.lastIndexOf('/')),
            "/bin",
            "/dev",
            "/lib",
            "/lib64",
            "/opt/java",
            "/opt/kafka",
            "/proc",
            "/sbin",
            "/sys",
            "/tmp",
            "/usr",
            "/var/run");

    /** Where Kafka's images want records; their other volumes are for secrets and settings. */
    private static final String RECORDS = "/var/lib/kafka/data";

    private StorageRules() {}

    public static void check(PodSet podSet, Problems problems) {
        if (podSet.isKafka() && !mountPath(problems, podSet)) {
            return;
        }
        if (podSet.isKafka() && logFolder(problems, podSet)) {
            logDirs(problems, podSet);
        }
        declaredVolumes(problems, podSet);
    }

    private static boolean mountPath(Problems problems, PodSet podSet) {
        String path = podSet.mountPath();
        Problems here = problems.at(".mountPath");
        if (!isPath(path)) {
            here.add("\"" + path + "\" " + notAPath(path, RECORDS));
            return false;
        }
        Optional<String> collision = Stream.concat(TAKEN.stream(), scripts(podSet).stream())
                .filter(taken -> collide(taken, path))
                .findFirst();
        collision.ifPresent(taken -> here.add("\"" + path + "\" collides with " + taken
                + ", which the pods need. Use e.g. \"/var/lib/kafka/data\"."));
        return collision.isEmpty();
    }

    private static boolean logFolder(Problems problems, PodSet podSet) {
        String folder = podSet.logFolder();
        Problems here = problems.at(".logFolder");
        if (!folder.isEmpty() && (!isPath("/" + folder) || folder.length() > 255)) {
            here.add("\"" + folder
                    + "\" is not a valid folder name. It may contain letters, digits, \".\", \"_\" and \"-\", but"
                    + " must not start with \".\" or \"-\". Use e.g. \"data\".");
            return false;
        }
        here.addIf(
                !folder.equals("logs") && !ServerProperties.logDirs(podSet).equals(DataVolume.logDirs(podSet)),
                "has no effect, because the setting log.dirs overrides it. Remove one of the two.");
        return true;
    }

    private static void declaredVolumes(Problems problems, PodSet podSet) {
        List<String> mounts = podSet.isKafka()
                ? DataVolume.of(podSet).stream().map(DataVolume::mountPath).toList()
                : List.of("/data", "/datalog");
        Set<String> volumes = podSet.image().volumes();
        for (String volume : volumes) {
            for (String mount : mounts) {
                problems.addIf(
                        isBelow(volume, mount),
                        podSet.isKafka() ? ".mountPath" : ".image",
                        "\"" + mount + "\" is a parent of " + volume
                                + ", which the image declares as a separate volume."
                                + " Records written there would be lost when the pod is deleted. "
                                + (podSet.isKafka()
                                        ? "Use \"" + (volumes.contains(RECORDS) ? RECORDS : volume) + "\"."
                                        : "Use an image that does not declare this volume."));
            }
        }
    }

    private static void logDirs(Problems problems, PodSet podSet) {
        Problems here = problems.at(".config[" + EffectiveConfig.LOG_DIRS + "]");
        List<String> mounts =
                DataVolume.ofRecords(podSet).stream().map(DataVolume::mountPath).toList();
        List<String> dirs = Stream.of(ServerProperties.logDirs(podSet).split(",", -1))
                .map(String::strip)
                .toList();
        if (mounts.isEmpty()) {
            return;
        }
        for (String dir : dirs) {
            here.addIf(!isPath(dir), "\"" + dir + "\" " + notAPath(dir, podSet.mountPath() + "/logs"));
            here.addIf(
                    mounts.contains(dir) && !podSet.logFolder().isEmpty(),
                    "\"" + dir
                            + "\" is the root of the volume. File systems create folders such as lost+found there, which"
                            + " prevent Kafka from starting. Use \"" + dir + "/logs\".");
            here.addIf(
                    isPath(dir) && !mounts.contains(dir) && mounts.stream().noneMatch(mount -> isBelow(dir, mount)),
                    "\"" + dir + "\" is not inside the mounted volume " + String.join(" or ", mounts)
                            + ". Data written to this folder is lost when the pod is deleted. Use \""
                            + podSet.mountPath() + "/logs\".");
        }
        for (String mount : mounts) {
            here.addIf(
                    mounts.size() > 1 && dirs.stream().noneMatch(dir -> isAtOrBelow(dir, mount)),
                    "lists no folder inside the mounted volume " + mount + ", which would stay empty. Add \"" + mount
                            + "/logs\".");
        }
        for (int i = 0; i < dirs.size(); i++) {
            for (int j = 0; j < dirs.size(); j++) {
                here.addIf(
                        (i < j && dirs.get(i).equals(dirs.get(j))) || isBelow(dirs.get(i), dirs.get(j)),
                        "\"" + dirs.get(i) + "\" and \"" + dirs.get(j) + "\" overlap. Use separate folders.");
            }
        }
    }

    public static boolean isPath(String text) {
        return PATH.matcher(text).matches();
    }

    /** The rule that a text breaks if it is not {@linkplain #isPath a path}, and the fix. */
    public static String notAPath(String text, String example) {
        String use = " Use e.g. \"" + example + "\".";
        if (!text.startsWith("/")) {
            return "is not an absolute path." + use;
        }
        if (text.equals("/")) {
            return "is the root directory." + use;
        }
        if (text.endsWith("/") || text.contains("//")) {
            return text.endsWith("/")
                    ? "ends with a slash. Remove the slash."
                    : "has two slashes in a row. Remove one.";
        }
        return "is not a valid path. Folder names may contain only ASCII letters, digits, \".\", \"_\" and \"-\", and must not start with \".\" or \"-\"."
                + use;
    }

    /** The folder of Kafka's commands, where it is in none of those that every image needs. */
    public static List<String> scripts(PodSet podSet) {
        String folder = podSet.scripts().folder();
        return TAKEN.stream().anyMatch(taken -> isAtOrBelow(folder, taken)) ? List.of() : List.of(folder);
    }

    public static boolean isBelow(String path, String parent) {
        return path.startsWith(parent + "/");
    }

    /** Whether one of two folders is the other, or below it. */
    public static boolean collide(String one, String other) {
        return isAtOrBelow(one, other) || isBelow(other, one);
    }

    private static boolean isAtOrBelow(String path, String parent) {
        return path.equals(parent) || isBelow(path, parent);
    }
}
