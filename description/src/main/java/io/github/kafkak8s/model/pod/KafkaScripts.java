package io.github.kafkak8s.model.pod;

import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The location of Kafka's commands in an image.
 *
 * @param folder the absolute path of the folder with the commands, such as {@code /opt/kafka/bin}
 * @param suffix the suffix of the command names, either {@code .sh} or an empty string
 */
public record KafkaScripts(String folder, String suffix) {
    private static final Pattern SUFFIX = Pattern.compile("[A-Za-z0-9._-]*");

    /** The location of Kafka's commands in the {@code apache/kafka} image. */
    public static final KafkaScripts APACHE = new KafkaScripts("/opt/kafka/bin", ".sh");

    /** The location of Kafka's commands in the {@code confluentinc/cp-kafka} image. */
    public static final KafkaScripts CONFLUENT = new KafkaScripts("/usr/bin", "");

    /**
     * Checks the folder and the suffix, because the generated start scripts use them without quotes.
     *
     * @throws IllegalArgumentException if the folder is not an absolute path, or the suffix is not valid in a file name
     */
    public KafkaScripts {
        Objects.requireNonNull(folder, "image.scripts.folder is null");
        Objects.requireNonNull(suffix, "image.scripts.suffix is null");
        if (!Image.PATH.matcher(folder).matches()) {
            throw new IllegalArgumentException(
                    "image.scripts: \"" + folder + "\" must be " + Image.PATH_RULE + "; write e.g. /opt/kafka/bin");
        }
        if (!SUFFIX.matcher(suffix).matches()) {
            throw new IllegalArgumentException(
                    "image.scripts: \"" + suffix + "\" is not a valid file name suffix; write .sh or an empty string");
        }
    }

    /** Returns the path of a command, such as {@code kafka-storage}. */
    public String path(String command) {
        return folder + "/" + command + suffix;
    }
}
