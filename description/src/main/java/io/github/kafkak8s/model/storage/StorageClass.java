package io.github.kafkak8s.model.storage;

import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.records.Spelling;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * You can generate a StorageClass together with the Kafka cluster. A StorageClass is shared by all namespaces, so two descriptions that
 * generate a class with the same name conflict with each other.
 *
 * @param name {@code metadata.name}, which claims refer to
 * @param provisioner {@code provisioner}, e.g. {@code ebs.csi.aws.com}
 * @param parameters {@code parameters}, which are specific to the provisioner
 * @param reclaimPolicy {@code reclaimPolicy}
 * @param bindingMode {@code volumeBindingMode}
 * @param expansion {@code allowVolumeExpansion}
 * @param mountOptions {@code mountOptions}
 * @see <a href="https://kubernetes.io/docs/concepts/storage/storage-classes/">Kubernetes: Storage Classes</a>
 */
public record StorageClass(
        String name,
        String provisioner,
        SortedMap<String, String> parameters,
        ReclaimPolicy reclaimPolicy,
        BindingMode bindingMode,
        boolean expansion,
        List<String> mountOptions) {

    /** What Kubernetes does with a volume when its claim is deleted. */
    public enum ReclaimPolicy {
        /** Kubernetes keeps the volume and its records until you delete the volume manually. */
        RETAIN,
        /** Kubernetes deletes the volume together with its claim. */
        DELETE;

        @Override
        public String toString() {
            return Spelling.camelCase(this);
        }
    }

    /** When Kubernetes creates the volume for a claim. */
    public enum BindingMode {
        /** Kubernetes creates the volume after it has scheduled the pod, in the zone of the pod's node. */
        WAIT_FOR_FIRST_CONSUMER,
        /** Kubernetes creates the volume immediately, possibly in a zone that has no room for the pod. */
        IMMEDIATE;

        @Override
        public String toString() {
            return Spelling.camelCase(this);
        }
    }

    public StorageClass {
        parameters = Copy.of(parameters);
        mountOptions = List.copyOf(mountOptions);
    }

    /**
     * Defines a StorageClass. By default, its volumes are created in the zone of their pod, can be expanded, and are kept when their claims
     * are deleted.
     *
     * @param name the name that claims refer to
     * @param provisioner the driver that creates the volumes, such as {@code pd.csi.storage.gke.io} or {@code ebs.csi.aws.com}
     */
    public static StorageClass of(String name, String provisioner) {
        return new StorageClass(
                name,
                provisioner,
                Collections.emptySortedMap(),
                ReclaimPolicy.RETAIN,
                BindingMode.WAIT_FOR_FIRST_CONSUMER,
                true,
                List.of());
    }

    /** Adds a parameter for the provisioner, such as {@code type}. */
    public StorageClass parameter(String key, String value) {
        return Copy.with(this, StorageClass::parameters, Copy.plus("storageClass.parameter", parameters, key, value));
    }

    /**
     * Sets what happens to a volume when its claim is deleted. Default: {@link ReclaimPolicy#RETAIN}. You cannot change this option after
     * the StorageClass is created.
     */
    public StorageClass reclaimPolicy(ReclaimPolicy reclaimPolicy) {
        return Copy.with(this, StorageClass::reclaimPolicy, reclaimPolicy);
    }

    /**
     * Sets when Kubernetes creates the volume for a claim. Default: {@link BindingMode#WAIT_FOR_FIRST_CONSUMER}. You cannot change this
     * option after the StorageClass is created.
     */
    public StorageClass bindingMode(BindingMode bindingMode) {
        return Copy.with(this, StorageClass::bindingMode, bindingMode);
    }

    /** Sets whether claims of this StorageClass can be expanded. Default: {@code true}. */
    public StorageClass expansion(boolean expansion) {
        return Copy.with(this, StorageClass::expansion, expansion);
    }

    /** Adds a mount option, such as {@code noatime}. If the file system rejects the option, the volume cannot be mounted. */
    public StorageClass mountOption(String option) {
        return Copy.with(this, StorageClass::mountOptions, Copy.plus(mountOptions, option));
    }
}
