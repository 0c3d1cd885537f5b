package io.github.kafkak8s.model.storage;

import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import java.util.Optional;

/**
 * An {@code EmptyDir} stores a pod's data in a temporary directory on its node. The data is deleted with the pod. Writes an
 * {@code emptyDir} volume.
 *
 * @param sizeLimit {@code sizeLimit}; empty for no limit
 * @param medium {@code medium}
 * @param dataLossAccepted whether you accept that records have only one replica; the generated README.md mentions this
 * @param survives how many pods may lose their data at the same time; {@code generate} checks this number against the replication factor
 */
public record EmptyDir(Optional<Size> sizeLimit, Medium medium, boolean dataLossAccepted, Optional<Integer> survives)
        implements Volume {

    /** The storage medium of an {@code emptyDir} volume. */
    public enum Medium {
        /** Stores the data on the node's disk. */
        DISK,
        /** Stores the data in memory (tmpfs). Writes {@code medium: Memory}. */
        MEMORY
    }

    /**
     * Limits the size of the directory, but does not reserve any space. Writes {@code sizeLimit}.
     *
     * <p>Caution: the kubelet evicts a pod that exceeds this limit on the node's disk, and the pod restarts without its data. Set the limit
     * well above the amount of data that all topics can retain.
     *
     * @see <a href="https://kubernetes.io/docs/concepts/storage/volumes/#emptydir">Kubernetes: emptyDir</a>
     */
    public EmptyDir sizeLimit(Size sizeLimit) {
        return Copy.withPresent(this, EmptyDir::sizeLimit, sizeLimit);
    }

    /**
     * Sets whether the data is stored on the node's disk or in memory. With {@link Medium#MEMORY}, the data counts toward the container's
     * memory limit.
     */
    public EmptyDir medium(Medium medium) {
        return Copy.with(this, EmptyDir::medium, medium);
    }

    /** Confirms that you accept losing all records when a single pod is lost, for example on a laptop. */
    public EmptyDir acceptDataLoss() {
        return Copy.with(this, EmptyDir::dataLossAccepted, true);
    }

    /**
     * Makes {@code generate} check that no records are lost if this many pods lose their data at the same time. The generated README.md
     * explains which losses the cluster survives. {@code generate} requires the following:
     *
     * <ul>
     *   <li>The replication factor is greater than {@code pods}.
     *   <li>A majority of the controllers or ZooKeeper servers keeps its data.
     *   <li>The pods run on {@linkplain io.github.kafkak8s.model.placement.Placement#separate separate nodes}.
     * </ul>
     *
     * <p>Caution: the guarantee holds only while all replicas are in sync, and does not cover topics created with a lower replication
     * factor. A rolling update empties one pod after another, and waits until each broker has copied its replicas back.
     */
    public EmptyDir survivesLossOf(int pods) {
        return Copy.withPresent(this, EmptyDir::survives, pods);
    }
}
