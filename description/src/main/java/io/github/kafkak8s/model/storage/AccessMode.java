package io.github.kafkak8s.model.storage;

import io.github.kafkak8s.records.Spelling;

/** The Kubernetes access mode of a volume. */
public enum AccessMode {
    /** Pods on a single node can mount the volume. */
    READ_WRITE_ONCE,
    /** Only one pod can mount the volume, so a leftover pod on a stale node can never write to the same log. */
    READ_WRITE_ONCE_POD,
    /** Pods on many nodes can mount the volume. Use this mode for StorageClasses that support no other mode. */
    READ_WRITE_MANY;

    @Override
    public String toString() {
        return Spelling.camelCase(this);
    }
}
