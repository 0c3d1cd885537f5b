package io.github.kafkak8s.model.storage;

import io.github.kafkak8s.model.unit.Size;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * {@code Storage} defines where a pod keeps its data. A pod has either one {@link Volume}, or several volumes as {@linkplain #jbod JBOD}.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/persistent-volumes/">Kubernetes: Persistent Volumes</a>
 */
public sealed interface Storage permits Volume, Jbod {

    /**
     * Gives each pod a PersistentVolumeClaim with the default StorageClass and the access mode {@code ReadWriteOnce}. The claim is kept
     * when you delete the pod, scale down, or delete the StatefulSet.
     *
     * <p>Caution: the claim template of a StatefulSet is immutable. To increase the size later, use {@link Claim#grownFrom}.
     */
    static Claim claim(Size size) {
        return new Claim(
                size,
                Optional.empty(),
                AccessMode.READ_WRITE_ONCE,
                Collections.emptySortedMap(),
                Collections.emptySortedMap(),
                Collections.emptySortedMap(),
                Claim.Made.BY_STATEFUL_SET,
                Optional.empty(),
                Optional.empty());
    }

    /** Stores the data in a temporary directory on the node. The data survives a container restart, but is lost with the pod or the node. */
    static EmptyDir emptyDir() {
        return new EmptyDir(Optional.empty(), EmptyDir.Medium.DISK, false, Optional.empty());
    }

    /**
     * Uses an existing PersistentVolumeClaim. This works only for a single pod, because two pods would write to each other's logs.
     *
     * @param name the name of a PersistentVolumeClaim in the cluster's namespace
     */
    static ExistingClaim existingClaim(String name) {
        return new ExistingClaim(name);
    }

    /**
     * Stores each pod's data in a directory on the node, through a generated PersistentVolume and claim. Use this option only on a
     * single-node Kubernetes cluster such as minikube, because a directory cannot follow its pod to another node.
     *
     * <p>Caution: the directories must already exist ({@code hostPath.type: Directory}). They must be writable by the containers' user,
     * because Kubernetes does not change their owner. The generated README.md shows the command that creates them. The PersistentVolumes
     * belong to no namespace, so they remain when you delete everything else.
     *
     * @param size {@code capacity.storage} of each volume; this size is not enforced
     * @param paths one directory for each pod, in the order of the pod ordinals
     */
    static HostPathVolumes hostPath(Size size, String... paths) {
        return new HostPathVolumes(size, Arrays.asList(paths));
    }

    /**
     * Stores each pod's data on a disk of a specific node, through a generated PersistentVolume and claim. Each pod can then run only on
     * its node.
     *
     * <p>Caution: if you lose a node, you lose that pod's data, so the records must have replicas on other brokers. The PersistentVolumes
     * belong to no namespace, so they remain when you delete everything else.
     *
     * @param size {@code capacity.storage} of each volume; this size is not enforced
     * @param volumes one disk for each pod, in the order of the pod ordinals
     * @see <a href="https://kubernetes.io/docs/concepts/storage/volumes/#local">Kubernetes: local volumes</a>
     */
    static LocalVolumes local(Size size, LocalVolume... volumes) {
        return new LocalVolumes(size, Arrays.asList(volumes));
    }

    /**
     * Gives each broker several volumes (JBOD), mounted at {@code mountPath}, {@code mountPath-1}, {@code mountPath-2} and so on. Each
     * volume holds one directory of {@code log.dirs}, and Kafka spreads the partitions over these directories. You cannot use
     * {@code emptyDir} volumes, because they would all be on the same disk.
     *
     * <p>If a volume fails, the broker continues with the other volumes, unless the failed volume holds the metadata log. The metadata log
     * is on the first volume, or on {@link io.github.kafkak8s.model.Brokers#metadataStorage} if you set that option.
     *
     * <p>Caution: each partition is stored on a single volume, so the fullest volume limits the broker. The sizes and StorageClasses of
     * JBOD volumes are not chart values.
     *
     * @see <a href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-858">KIP-858: JBOD in KRaft</a>
     */
    static Jbod jbod(Volume... volumes) {
        return new Jbod(Arrays.asList(volumes));
    }

    /** Returns all data volumes of a pod. */
    List<Volume> volumes();
}
