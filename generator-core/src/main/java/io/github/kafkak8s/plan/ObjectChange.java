package io.github.kafkak8s.plan;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.running.RenderedObjects;
import java.util.List;

/**
 * An object that changes.
 *
 * @param effect what it does to the running cluster
 * @param object which one
 * @param what changes, in a few words
 * @param restarts the pods that restart, in this order
 * @param role why it changes
 */
public record ObjectChange(Effect effect, RenderedObjects.Id object, String what, List<String> restarts, Role role) {
    /** Changes that follow from others. A plan for people leaves them out if it states their cause. */
    public enum Role {
        /** The generated scripts and settings of a StatefulSet. */
        POD_FILES,
        /** What a Job applies, or its permissions for that. */
        JOB_INPUT,
        /** A Job that runs. */
        JOB,
        /** A workload whose pods only restart. */
        RESTART,
        /** Only labels or annotations. */
        METADATA,
        OTHER
    }

    ObjectChange(Effect effect, RenderedObjects.Id object, String what, Role role) {
        this(effect, object, what, List.of(), role);
    }

    ObjectChange(Effect effect, RenderedObjects.Id object, String what) {
        this(effect, object, what, Role.OTHER);
    }
}
