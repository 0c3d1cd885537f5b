package io.github.kafkak8s.model;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@code KafkaVersion} is a release of Apache Kafka from one of the {@linkplain #LINES supported minor versions}. It
 * determines the default image and which broker settings are valid. Kafka 3.9 is the last minor version that supports
 * ZooKeeper.
 *
 * @param major the major version, such as 4
 * @param minor the minor version, such as 3
 * @param patch the patch version, such as 1
 */
public record KafkaVersion(int major, int minor, int patch) {
    // First, since the constructor reads it.
    /** The supported minor versions, oldest first. */
    public static final List<String> LINES = List.of("3.9", "4.0", "4.1", "4.2", "4.3", "4.4");

    public static final KafkaVersion V3_9_1 = new KafkaVersion(3, 9, 1);
    public static final KafkaVersion V3_9_2 = new KafkaVersion(3, 9, 2);
    public static final KafkaVersion V4_0_0 = new KafkaVersion(4, 0, 0);
    public static final KafkaVersion V4_0_2 = new KafkaVersion(4, 0, 2);
    public static final KafkaVersion V4_1_1 = new KafkaVersion(4, 1, 1);
    public static final KafkaVersion V4_1_2 = new KafkaVersion(4, 1, 2);
    public static final KafkaVersion V4_2_0 = new KafkaVersion(4, 2, 0);
    public static final KafkaVersion V4_2_2 = new KafkaVersion(4, 2, 2);
    public static final KafkaVersion V4_3_1 = new KafkaVersion(4, 3, 1);
    public static final KafkaVersion V4_3_2 = new KafkaVersion(4, 3, 2);
    public static final KafkaVersion V4_4_0 = new KafkaVersion(4, 4, 0);

    /** The newest known release of each minor version, in the order of {@link #LINES}. */
    public static final List<KafkaVersion> NEWEST = List.of(V3_9_2, V4_0_2, V4_1_2, V4_2_2, V4_3_2, V4_4_0);

    /** What a new cluster runs if its description names no version. Its image must exist. */
    static final KafkaVersion OF_NEW_CLUSTERS = V4_4_0;

    private static final Pattern VERSION = Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})");

    /** @throws IllegalArgumentException if the minor version is not supported */
    public KafkaVersion {
        if (!LINES.contains(major + "." + minor)) {
            throw new IllegalArgumentException("kafka version: " + major + "." + minor + "." + patch
                    + " is not supported; use a release of " + String.join(", ", LINES));
        }
    }

    /**
     * Parses a version such as {@code 3.9.2}. Use this method for a patch release that has no constant.
     *
     * @throws IllegalArgumentException if the text is not a version, or its minor version is not supported
     */
    public static KafkaVersion of(String version) {
        Matcher matcher = VERSION.matcher(version);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "kafka version: \"" + version + "\" is not a version; write major.minor.patch, e.g. 4.3.1");
        }
        return new KafkaVersion(
                Integer.parseInt(matcher.group(1)),
                Integer.parseInt(matcher.group(2)),
                Integer.parseInt(matcher.group(3)));
    }

    /** Returns the major and minor version, such as {@code 4.3}, which determines the valid broker settings. */
    public String line() {
        return major + "." + minor;
    }

    /** Whether this is version {@code major.minor} or a newer one. */
    public boolean isAtLeast(int major, int minor) {
        return this.major > major || (this.major == major && this.minor >= minor);
    }

    /** Whether brokers of this version can keep their metadata in ZooKeeper. */
    public boolean supportsZooKeeper() {
        return !isAtLeast(4, 0);
    }

    /** Whether new controllers can join a quorum by themselves (KIP-1186). */
    public boolean letsControllersJoin() {
        return isAtLeast(4, 2);
    }

    /**
     * Whether a new cluster of this version stores its initial {@code min.insync.replicas} in its metadata, where the
     * value overrides {@code server.properties}. The cause is eligible leader replicas (KIP-966), which are on by
     * default since Kafka 4.1.
     */
    public boolean keepsFirstMinInsync() {
        return isAtLeast(4, 1);
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
