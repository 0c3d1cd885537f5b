package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.takeover.collected.RunningPods;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.running.ImageVersion;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.List;
import java.util.Optional;

/** Which version of Kafka a description gets. */
public final class Versions {
    private static final List<KafkaVersion> ALL = KafkaVersion.NEWEST;
    private static final KafkaVersion NEWEST = ALL.get(ALL.size() - 1);

    /** The intermediate step that the upgrade notes of Kafka 3.6 ask for (KIP-902). */
    public static final String UPGRADE_FIRST =
            " First upgrade the old installation to a Kafka from 2.4 to 3.5, with ZooKeeper 3.5 or newer. Then export the objects again.";

    private Versions() {}

    /** Asks for consent to an upgrade that Kafka does not support, but that can work. */
    static void checkUpgrade(KafkaSet set, KafkaVersion next, ImportProblems findings) {
        set.version()
                .filter(running -> running.isBefore(2, 4))
                .ifPresent(running -> findings.add(
                        "version:" + set.name(),
                        set.container().at("image"),
                        "contains Kafka " + running.line() + ", but Kafka supports a direct upgrade to " + next.line()
                                + " only from 2.4 on." + " The new brokers may not work with your ZooKeeper."
                                + UPGRADE_FIRST + " Or move with -Dkafka-k8s.mirror=true."));
    }

    /** The newest patch of the same minor version, or of the next one that there is: Kafka goes on with the data of older versions. */
    static KafkaVersion of(KafkaSet set, ImportProblems findings) {
        if (set.version().isEmpty()) {
            findings.error(
                    set.container().at("image") + ": import does not know which version of Kafka this image contains."
                            + " Run kafka-topics --version in a pod, and add a line such as " + RunningPods.VERSION
                            + "=3.5.1 to the end of the kafka-k8s.meta file. Or " + RunningPods.COLLECT);
        }
        return set.version().map(running -> of(set, running)).orElse(ALL.get(0));
    }

    private static KafkaVersion of(KafkaSet set, ImageVersion running) {
        Field image = set.container().at("image");
        image.became(Outcome.OURS, "the new pods use the official Apache Kafka image");
        return patched(running)
                .orElseThrow(() -> new ImportException(
                        image + ": is newer than Kafka " + NEWEST + ", the newest version that kafka-k8s supports."));
    }

    private static Optional<KafkaVersion> patched(ImageVersion running) {
        return ALL.stream()
                .filter(one -> running.isBefore(one.major(), one.minor() + 1))
                .findFirst()
                .map(known -> running.line().equals(known.line()) && running.patch() > known.patch()
                        ? new KafkaVersion(running.major(), running.minor(), running.patch())
                        : known);
    }

    /** For a new cluster: the same, so that clients meet no other change. If the image does not tell, ZooKeeper hints at old clients. */
    public static KafkaVersion next(KafkaSet set) {
        return set.version()
                .filter(running -> patched(running).isPresent())
                .map(running -> of(set, running))
                .orElse(
                        set.isWithZooKeeper()
                                ? ALL.get(0)
                                : KafkaCluster.named("any").version());
    }

    /** What somebody asked an operator for. */
    public static KafkaVersion of(Field version) {
        if (!version.isPresent()) {
            return KafkaCluster.named("any").version();
        }
        try {
            KafkaVersion asked = KafkaVersion.of(version.text());
            version.became(Outcome.OURS, "the new cluster has the newest patch of this minor version");
            return patched(new ImageVersion(asked.major(), asked.minor(), asked.patch()))
                    .orElseThrow();
        } catch (IllegalArgumentException e) {
            version.became(
                    Outcome.OURS,
                    "the new cluster starts empty, with the nearest Kafka version that kafka-k8s supports");
            return version.text().matches("[0-3][.].*") ? ALL.get(0) : NEWEST;
        }
    }
}
