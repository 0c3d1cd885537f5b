package io.github.kafkak8s.model.pod;

/** An {@code EnvironmentSource} supplies the value of an environment variable from a pod field, a ConfigMap or a Secret. */
public sealed interface EnvironmentSource {

    /**
     * Reads the value from a field of the pod, such as {@code metadata.namespace}. Writes {@code fieldRef.fieldPath}.
     *
     * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/downward-api/#available-fields">Kubernetes: Downward
     *     API</a>
     */
    static Field field(String path) {
        return new Field(path);
    }

    /**
     * Reads the value from a key of a ConfigMap in the cluster's namespace. Writes {@code configMapKeyRef}.
     *
     * <p>Caution: if the ConfigMap or the key is missing, the container does not start. Changing the ConfigMap does not restart the pods.
     */
    static ConfigMapKey configMapKey(String configMap, String key) {
        return new ConfigMapKey(configMap, key);
    }

    /**
     * Reads the value from a key of a Secret in the cluster's namespace. Writes {@code secretKeyRef}.
     *
     * <p>Caution: if the Secret or the key is missing, the container does not start. Changing the Secret does not restart the pods.
     */
    static SecretKey secretKey(String secret, String key) {
        return new SecretKey(secret, key);
    }

    /** A value that comes from a field of the pod. */
    record Field(String path) implements EnvironmentSource {}

    /** A value that comes from a key of a ConfigMap. */
    record ConfigMapKey(String configMap, String key) implements EnvironmentSource {}

    /** A value that comes from a key of a Secret. */
    record SecretKey(String secret, String key) implements EnvironmentSource {}
}
