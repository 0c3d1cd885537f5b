package io.github.kafkak8s.model.network;

/**
 * The Kubernetes type of the bootstrap Service.
 *
 * @deprecated Clients use the bootstrap Service only for their first connection. They then connect to the brokers' DNS names inside
 *     Kubernetes. For clients outside Kubernetes, add a {@link io.github.kafkak8s.model.listener.Listener} with
 *     {@link io.github.kafkak8s.model.listener.Access#loadBalancers} or {@link io.github.kafkak8s.model.listener.Access#nodePorts}.
 */
@Deprecated
public enum ServiceType {
    /** The Service has an address inside the Kubernetes cluster. */
    CLUSTER_IP("ClusterIP"),
    /** The Service is also exposed on every node, on a port that Kubernetes assigns. */
    NODE_PORT("NodePort"),
    /** The Service is also exposed through the platform's load balancer. */
    LOAD_BALANCER("LoadBalancer");

    private final String text;

    ServiceType(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
