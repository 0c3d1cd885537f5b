package io.github.kafkak8s.model;

/**
 * To describe a cluster, implement {@code KafkaClusterDefinition} in a public class with a public no-argument
 * constructor. The Maven plugin finds every such class in your project and generates the files for its cluster.
 */
@FunctionalInterface
public interface KafkaClusterDefinition {

    /**
     * Returns the description of the cluster. The plugin calls this method once each time it generates the files. The
     * result must not depend on the time, the host or environment variables, or the files would differ between runs.
     */
    KafkaCluster define();

    /**
     * Returns the name of the environment, such as {@code production}. The files for the cluster {@code orders} are
     * then written to {@code production/orders/} instead of {@code orders/}. This lets one Maven module describe the
     * same cluster for several environments. Default: none.
     *
     * <p>Caution: the environment changes only the folder, not the names in Kubernetes. Give each environment its own
     * namespace or {@linkplain #kubernetesCluster Kubernetes cluster}.
     */
    default String environment() {
        return "";
    }

    /**
     * Returns the name of the Kubernetes cluster that you deploy to, such as the name of its {@code kubectl} context. The name does not
     * affect any Kubernetes object. It only tells {@code generate} which descriptions share a Kubernetes cluster. By default, all
     * descriptions are for the same Kubernetes cluster.
     *
     * <p>Two descriptions for one Kubernetes cluster must not generate the same object, such as {@code orders-broker}
     * in the namespace {@code kafka}. The second object would replace the first.
     */
    default String kubernetesCluster() {
        return "";
    }
}
