package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.takeover.collected.RunningPods;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.running.Distribution;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.Place;
import io.github.kafkak8s.takeover.running.SettingKeys;

/** Signs that some records are not on the claims, where the new pods look for them. A move is safe, because it asks the old brokers. */
final class HiddenRecords {
    private HiddenRecords() {}

    static void check(KafkaSet set, ImportProblems findings) {
        if (Place.mayBeCovered(set)) {
            findings.add(
                    "mount:" + set.name(),
                    set.container().at("image"),
                    "if this image declares a VOLUME below the claim, the records in "
                            + String.join(", ", set.logDirs())
                            + " are not on the claim, and a takeover loses them. To find out, " + RunningPods.COLLECT);
        }
        if (Distribution.mayExtendKafka(set.container())) {
            set.settings().forEach((key, field) -> {
                if (SettingKeys.isForeign(key)) {
                    findings.add(
                            "setting:" + key,
                            field,
                            "Apache Kafka does not know this setting. If it keeps records elsewhere, as tiered storage does,"
                                    + " the new brokers cannot read them. In that case, move with -Dkafka-k8s.mirror=true.");
                }
            });
        }
    }
}
