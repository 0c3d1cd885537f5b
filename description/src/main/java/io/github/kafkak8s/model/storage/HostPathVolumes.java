package io.github.kafkak8s.model.storage;

import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import java.util.List;

/**
 * Directories on the node of a single-node Kubernetes cluster. Writes a {@code hostPath} PersistentVolume for each directory, bound to the
 * claim of one pod.
 *
 * @param size {@code capacity.storage} of each volume, and the size that each claim requests
 * @param paths absolute paths, one for each pod
 */
public record HostPathVolumes(Size size, List<String> paths) implements Volume {
    public HostPathVolumes {
        paths = Copy.of(paths);
    }
}
