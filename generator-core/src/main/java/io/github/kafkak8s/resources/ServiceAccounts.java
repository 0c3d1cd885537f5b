package io.github.kafkak8s.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.github.kafkak8s.layout.PodSet;

/** One ServiceAccount for each pod set. Only containers that mount a token have one. */
final class ServiceAccounts {
    private ServiceAccounts() {}

    static HasMetadata of(PodSet podSet) {
        return new ServiceAccountBuilder()
                .withNewMetadataLike(Meta.of(podSet, podSet.serviceAccount()))
                .withAnnotations(podSet.group().pods().serviceAccountAnnotations())
                .endMetadata()
                .withAutomountServiceAccountToken(false)
                .build();
    }
}
