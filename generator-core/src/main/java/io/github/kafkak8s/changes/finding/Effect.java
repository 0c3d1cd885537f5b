package io.github.kafkak8s.changes.finding;

import java.util.Locale;

/** What a change does to a running cluster, from the most harmless on. */
public enum Effect {
    /** Nothing that runs notices it. */
    NONE,
    /** It holds at once, and no pod restarts. */
    DYNAMIC,
    /** Pods restart one after another, while clients go on. */
    ROLLING_RESTART,
    /** Kubernetes does not update it: somebody deletes an object first, and pods or claims stay. */
    RECREATION,
    /** Replicas move between brokers, or should. */
    DATA_MOVE,
    /** Afterwards, a client can be cut off, or records, partitions or older metadata can be gone. */
    ONE_WAY,
    /** It would lose records, stop the cluster for good, or cut off clients. */
    REFUSED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
