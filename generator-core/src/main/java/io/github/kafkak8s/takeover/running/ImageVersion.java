package io.github.kafkak8s.takeover.running;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Kafka's version as the tag of its image says it, or a label; Confluent counts its own.
 *
 * @param major e.g. 2
 * @param minor e.g. 7
 * @param patch 0 if nothing says it
 */
public record ImageVersion(int major, int minor, int patch) {
    private static final Pattern VERSION =
            Pattern.compile("(?:^|[^0-9.])([0-9]{1,2})[.]([0-9]{1,2})[.]([0-9]{1,3})(?![0-9])");
    /** Of the last patch. Two numbers may also be the version of Scala, before Kafka's own. */
    private static final Pattern LINE = Pattern.compile(":([0-9])[.]([0-9]{1,2})()(?![0-9.])");

    static Optional<ImageVersion> of(KafkaSet set) {
        String image = set.container().text("image");
        Matcher tag = VERSION.matcher(image.substring(image.lastIndexOf('/') + 1));
        Matcher label = VERSION.matcher(set.object().text("metadata", "labels", "app.kubernetes.io/version"));
        Matcher line = LINE.matcher(image);
        Matcher found = tag.find() ? tag : label.find() ? label : line.find() ? line : null;
        if (found == null) {
            return Optional.empty();
        }
        int major = Integer.parseInt(found.group(1));
        int minor = Integer.parseInt(found.group(2));
        int patch = found.group(3).isEmpty() ? 0 : Integer.parseInt(found.group(3));
        if (set.distribution() != Distribution.CONFLUENT) {
            return Optional.of(new ImageVersion(major, minor, patch));
        }
        // Platform 5.x is Kafka 2.x, 6.x is 2.6 and later, and from 7.x on it is four less.
        return Optional.of(
                major == 6
                        ? new ImageVersion(2, minor + 6, 0)
                        : new ImageVersion(major - (major > 6 ? 4 : 3), minor, 0));
    }

    /** Whether its line is older than another one. */
    public boolean isBefore(int otherMajor, int otherMinor) {
        return major < otherMajor || (major == otherMajor && minor < otherMinor);
    }

    /** Major and minor version. */
    public String line() {
        return major + "." + minor;
    }
}
