package io.github.kafkak8s.containers;

import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.pod.Additions;

/** What is added to pods, by features of the generator and by users, in the same words. */
public final class PodAdditions {
    private PodAdditions() {}

    /** All additions to the pods of a set: those of each feature, then the user's own. */
    public static Additions of(PodSet podSet) {
        return ofFeatures(podSet).and(podSet.group().pods().additions());
    }

    /** Those of features alone. */
    public static Additions ofFeatures(PodSet podSet) {
        Additions additions = ZoneReader.of(podSet).and(JmxExporter.of(podSet));
        for (Companion<?> companion : CompanionPods.beside(podSet)) {
            additions = additions.and(CompanionPods.sidecar(podSet.layout(), companion));
        }
        return additions;
    }
}
