package io.github.kafkak8s.e2e;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;

/** The resources of the tests' own pods. */
final class Requests {
    private Requests() {}

    /** As much CPU as a small broker has. Without a request, a pod gets almost none while brokers on its node are busy. */
    static ResourceRequirements cpu() {
        return new ResourceRequirementsBuilder()
                .addToRequests("cpu", new Quantity("100m"))
                .build();
    }
}
