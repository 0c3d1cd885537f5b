package io.github.kafkak8s.containers;

import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.pod.Additions;

/** Collects the containers and volumes that the generator's features and the user add to the pods of a set. */
public final class PodAdditions {
    private PodAdditions() {}

    /** All additions to the pods of a set. The user's own additions come last. */
    public static Additions of(PodSet podSet) {
        return ofFeatures(podSet).and(podSet.group().pods().additions());
    }

    /** The additions of the generator's features, without the user's own. */
    public static Additions ofFeatures(PodSet podSet) {
        Additions additions = ZoneReader.of(podSet).and(JmxExporter.of(podSet));
        for (Companion<?> companion : CompanionPods.beside(podSet)) {
            additions = additions.and(CompanionPods.sidecar(podSet.layout(), companion));
        }
        return additions;
    }
}
