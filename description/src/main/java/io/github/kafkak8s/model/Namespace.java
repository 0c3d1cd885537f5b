package io.github.kafkak8s.model;

/**
 * A {@code Namespace} selects the Kubernetes namespace for the generated objects. Pass it to
 * {@link KafkaCluster#namespace(Namespace)}.
 *
 * @param name the value of {@code metadata.namespace}
 * @param created whether the Namespace object itself is generated
 */
public record Namespace(String name, boolean created) {
    /** Uses an existing namespace. Create it before you apply the manifests. */
    public static Namespace existing(String name) {
        return new Namespace(name, false);
    }

    /**
     * Adds a Namespace object to the manifests. The namespace enforces the Pod Security Standard {@code restricted}.
     *
     * <p>Caution: if you delete the manifests with {@code kubectl delete -k}, you also delete the namespace and all
     * PersistentVolumeClaims in it. Annotations prevent Argo CD and Flux from deleting the namespace.
     *
     * @see <a href="https://kubernetes.io/docs/concepts/security/pod-security-standards/">Kubernetes: Pod Security
     *     Standards</a>
     */
    public static Namespace created(String name) {
        return new Namespace(name, true);
    }
}
