package io.github.kafkak8s.takeover.running;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version of Kafka in an image. Its jar tells it best. A tag or a label counts only for an image of a known {@link Distribution},
 * because other images have versions of their own.
 *
 * @param major e.g. 2
 * @param minor e.g. 7
 * @param patch 0 if nothing says it
 */
public record ImageVersion(int major, int minor, int patch) {
    private static final String NUMBERS = "([0-9]{1,2})[.]([0-9]{1,2})[.]([0-9]{1,3})(?![0-9])";
    private static final Pattern VERSION = Pattern.compile("(?:^|[^0-9.])" + NUMBERS);

    /** The version of Scala comes first. */
    private static final Pattern JAR = Pattern.compile("^kafka_2[.][0-9.]+-" + NUMBERS);

    /** The version of Strimzi comes first. */
    private static final Pattern STRIMZI = Pattern.compile("-kafka-" + NUMBERS);

    /** Of the last patch. Two numbers may also be the version of Scala, before Kafka's own. */
    private static final Pattern LINE = Pattern.compile(":([0-9])[.]([0-9]{1,2})()(?![0-9.])");

    static Optional<ImageVersion> of(KafkaSet set) {
        return set.running().stream()
                .flatMap(pod -> pod.jar().stream())
                .flatMap(jar ->
                        find(JAR, jar).map(one -> jar.matches(".*-(ccs|ce)[.]jar") ? one.ofPlatform() : one).stream())
                .findFirst()
                .or(() -> set.facts().statedVersion().flatMap(ImageVersion::parse))
                .or(() -> ofTag(set));
    }

    /** A version with three numbers, such as {@code 3.5.1}. */
    public static Optional<ImageVersion> parse(String text) {
        return find(VERSION, text);
    }

    private static Optional<ImageVersion> ofTag(KafkaSet set) {
        String image = set.container().text("image");
        String tag = image.substring(image.lastIndexOf('/') + 1);
        Optional<ImageVersion> first = find(VERSION, tag)
                .or(() -> find(VERSION, set.object().text("metadata", "labels", "app.kubernetes.io/version")))
                .or(() -> find(LINE, tag));
        return switch (Distribution.named(set.container())) {
            case APACHE, BITNAMI, SOLSSON, WURSTMEISTER -> first;
            case CONFLUENT -> first.map(ImageVersion::ofPlatform);
            case STRIMZI -> find(STRIMZI, tag);
            case OTHER -> Optional.empty();
        };
    }

    private static Optional<ImageVersion> find(Pattern pattern, String text) {
        Matcher found = pattern.matcher(text);
        return found.find()
                ? Optional.of(new ImageVersion(
                        Integer.parseInt(found.group(1)),
                        Integer.parseInt(found.group(2)),
                        found.group(3).isEmpty() ? 0 : Integer.parseInt(found.group(3))))
                : Optional.empty();
    }

    /** Confluent Platform 5.x is Kafka 2.x, 6.x is 2.6 and later, and from 7.x on it is four less. */
    private ImageVersion ofPlatform() {
        if (major <= 3) {
            // Platform 3.3 is Kafka 0.11. All earlier releases are too old, and count as 0.10.
            return new ImageVersion(0, isBefore(3, 3) ? 10 : 11, 0);
        }
        return major == 6 ? new ImageVersion(2, minor + 6, 0) : new ImageVersion(major - (major > 6 ? 4 : 3), minor, 0);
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
