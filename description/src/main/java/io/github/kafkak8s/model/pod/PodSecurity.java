package io.github.kafkak8s.model.pod;

import java.util.Optional;

/**
 * {@code PodSecurity} sets the user and group that a pod's containers run as. All other security settings are fixed, and meet the
 * {@code restricted} Pod Security Standard.
 *
 * @param user {@code runAsUser}; empty to let the platform choose
 * @param group {@code runAsGroup}; empty to let the platform choose
 * @param fsGroup {@code fsGroup}; empty to let the platform choose
 * @see <a href="https://kubernetes.io/docs/concepts/security/pod-security-standards/#restricted">Kubernetes: Pod Security
 *     Standards</a>
 */
public record PodSecurity(Optional<Long> user, Optional<Long> group, Optional<Long> fsGroup) {
    /**
     * Runs the containers as user and group 1000, which the Kafka and ZooKeeper images use. The IDs are numeric because
     * {@code runAsNonRoot} cannot check a user name.
     */
    public static PodSecurity standard() {
        return of(1000, 1000);
    }

    /** Runs the containers as this user and group, for an image that does not use 1000. The group also owns the volumes. */
    public static PodSecurity of(long user, long group) {
        return new PodSecurity(Optional.of(user), Optional.of(group), Optional.of(group));
    }

    /**
     * Sets no user or group, so that the platform can assign them. Use this option with OpenShift's {@code restricted-v2} policy, which
     * gives each namespace a range of IDs and rejects all other IDs.
     *
     * <p>Caution: on other platforms, Kubernetes then rejects an image that specifies its user by name, because {@code runAsNonRoot} needs
     * a numeric ID.
     *
     * @see <a href="https://docs.redhat.com/en/documentation/openshift_container_platform/4.20/html/authentication_and_authorization/managing-pod-security-policies">OpenShift:
     *     Managing security context constraints</a>
     */
    public static PodSecurity ofPlatform() {
        return new PodSecurity(Optional.empty(), Optional.empty(), Optional.empty());
    }
}
