package io.github.kafkak8s.model.storage;

import io.github.kafkak8s.records.Spelling;

/**
 * Whether Kubernetes keeps or deletes the claims that belong to a StatefulSet's claim templates, including claims from manifests. Writes
 * {@code persistentVolumeClaimRetentionPolicy}.
 *
 * @param whenDeleted the policy when the StatefulSet is deleted
 * @param whenScaled the policy when the StatefulSet is scaled down
 */
public record ClaimRetention(Policy whenDeleted, Policy whenScaled) {

    /** Whether Kubernetes keeps or deletes a claim. */
    public enum Policy {
        /** Kubernetes keeps the claim. */
        RETAIN,
        /** Kubernetes deletes the claim. */
        DELETE;

        @Override
        public String toString() {
            return Spelling.camelCase(this);
        }
    }

    /** Keeps the claims, both when the StatefulSet is deleted and when it is scaled down. */
    public static final ClaimRetention KEPT = new ClaimRetention(Policy.RETAIN, Policy.RETAIN);
}
