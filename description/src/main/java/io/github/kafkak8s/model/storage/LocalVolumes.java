package io.github.kafkak8s.model.storage;

import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import java.util.List;

/**
 * Disks that are attached to specific nodes. Writes a {@code local} PersistentVolume for each disk, bound to the claim of one pod.
 *
 * @param size {@code capacity.storage} of each volume, and the size that each claim requests
 * @param disks one disk for each pod
 */
public record LocalVolumes(Size size, List<LocalVolume> disks) implements Volume {
    public LocalVolumes {
        disks = Copy.of(disks);
    }
}
