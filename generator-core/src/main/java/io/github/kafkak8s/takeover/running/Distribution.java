package io.github.kafkak8s.takeover.running;

import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.takeover.input.Field;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Who built the image of a container. What its manifests do not say, such as the folder of the records, follows from it. */
public enum Distribution {
    APACHE("(.*/)?apache/kafka(-native)?([:@].*)?", "/tmp/kafka-logs"),
    BITNAMI(".*bitnami.*|.*:[0-9.]+-debian-[0-9]+-r[0-9]+.*", "/bitnami/kafka/data"),
    CONFLUENT("(.*/)?cp-.*", "/var/lib/kafka/data"),
    SOLSSON("(.*/)?solsson/kafka([:@].*)?", "/tmp/kafka-logs"),
    STRIMZI("(.*/)?strimzi/kafka([:@].*)?", "/tmp/kafka-logs"),
    WURSTMEISTER(".*wurstmeister.*", "/kafka/kafka-logs-$HOSTNAME"),
    OTHER(".*", "/tmp/kafka-logs");

    private final Pattern image;
    private final String logDir;

    Distribution(String image, String logDir) {
        this.image = Pattern.compile(image);
        this.logDir = logDir;
    }

    /** The one that the name of the image proves. Only of such an image are the tags, the volumes and the entrypoint known. */
    public static Distribution named(Field container) {
        return Stream.of(values())
                .filter(one -> one.image.matcher(container.text("image")).matches())
                .findFirst()
                .orElse(OTHER);
    }

    /** The likely one. */
    static Distribution of(Field container) {
        Distribution named = named(container);
        // Copies in other registries have other names, and the same variables.
        boolean isCopyOfBitnami = container.items("env").stream()
                .map(variable -> variable.name())
                .anyMatch(name -> name.startsWith("KAFKA_CFG_") || name.startsWith("BITNAMI_"));
        return named == OTHER && isCopyOfBitnami ? BITNAMI : named;
    }

    /** Whether an image may contain a broker that reads more settings than Apache Kafka does, such as Confluent Server. */
    public static boolean mayExtendKafka(Field container) {
        Distribution named = named(container);
        return named == OTHER || (named == CONFLUENT && !container.text("image").matches("(.*/)?cp-kafka([:@].*)?"));
    }

    /** Whether the entrypoint always writes {@code log.dirs}, so that Kafka ignores {@code log.dir}. */
    boolean setsLogDirs() {
        return this == BITNAMI || this == CONFLUENT || this == WURSTMEISTER;
    }

    /** Where records are if no setting says so. */
    String logDir() {
        return logDir;
    }

    /** Volumes that the image declares: they cover folders of claims that are mounted above them. */
    List<String> volumes() {
        // They are those of any tag. Whether a description can have this one is another question.
        return switch (this) {
            case APACHE -> List.copyOf(Image.kafka("apache/kafka:1").volumes());
            case CONFLUENT ->
                List.copyOf(Image.confluentKafka("confluentinc/cp-kafka:1").volumes());
            case BITNAMI, SOLSSON, STRIMZI, WURSTMEISTER, OTHER -> List.of();
        };
    }
}
