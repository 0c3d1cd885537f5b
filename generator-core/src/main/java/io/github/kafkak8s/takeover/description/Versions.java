package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.running.ImageVersion;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.List;

/** Which version of Kafka a description gets. */
public final class Versions {
    private static final List<KafkaVersion> ALL = KafkaVersion.NEWEST;
    private static final KafkaVersion NEWEST = ALL.get(ALL.size() - 1);

    private Versions() {}

    /** The same, or the next one that there is: Kafka goes on with the data of older versions. */
    public static KafkaVersion of(KafkaSet set) {
        Field image = set.container().at("image");
        ImageVersion running = set.version()
                .orElseThrow(
                        () -> new ImportException(
                                image + ": the tag does not contain a Kafka version, such as 3.5.1."
                                        + " Run kafka-topics --version in a pod, and use that version as the tag in the input."));
        image.became(Outcome.OURS, "the new pods use the official Apache Kafka image");
        KafkaVersion version = ALL.stream()
                .filter(one -> running.isBefore(one.major(), one.minor() + 1))
                .findFirst()
                .orElseThrow(() -> new ImportException(
                        image + ": is newer than Kafka " + NEWEST + ", the newest version that kafka-k8s supports."));
        return running.line().equals(version.line()) && running.patch() > version.patch()
                ? new KafkaVersion(running.major(), running.minor(), running.patch())
                : version;
    }

    /** For a new cluster: the same, so that clients meet no other change. Any version will do if the image does not tell. */
    public static KafkaVersion next(KafkaSet set) {
        return set.version()
                        .filter(running -> running.isBefore(NEWEST.major(), NEWEST.minor() + 1))
                        .isPresent()
                ? of(set)
                : KafkaCluster.named("any").version();
    }

    /** What somebody asked an operator for. */
    public static KafkaVersion of(Field version) {
        if (!version.isPresent()) {
            return KafkaCluster.named("any").version();
        }
        try {
            return KafkaVersion.of(version.keep().text());
        } catch (IllegalArgumentException e) {
            version.became(
                    Outcome.OURS,
                    "the new cluster starts empty, with the nearest Kafka version that kafka-k8s supports");
            return version.text().matches("[0-3][.].*") ? ALL.get(0) : NEWEST;
        }
    }
}
