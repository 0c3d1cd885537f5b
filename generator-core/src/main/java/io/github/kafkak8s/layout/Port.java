package io.github.kafkak8s.layout;

import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.pod.Additions;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A port of a pod.
 *
 * @param name name of container port and service port, at most 15 characters
 * @param number 1–65535
 */
public record Port(String name, int number) {
    /** Between brokers. */
    public static final Port REPLICATION = new Port("replication", 9091);
    /** Of KRaft controllers. */
    public static final Port CONTROLLER = new Port("controller", 9093);
    /** Between brokers, with TLS: another port, so that a cluster can have both while it changes. */
    public static final Port REPLICATION_TLS = new Port("replication-tls", 9191);
    /** Of KRaft controllers, with TLS. */
    public static final Port CONTROLLER_TLS = new Port("controller-tls", 9193);

    public static final Port ZOOKEEPER_CLIENT = new Port("client", 2181);
    /** With TLS; the other one is then for probes only. */
    public static final Port ZOOKEEPER_CLIENT_TLS = new Port("client-tls", 2281);

    public static final Port ZOOKEEPER_SERVER = new Port("server", 2888);
    public static final Port ZOOKEEPER_ELECTION = new Port("election", 3888);

    /** The name of ports that answer Prometheus, of any program. */
    public static final String METRICS = "metrics";

    /** Kafka's JMX port for the exporter, bound to the loopback interface of the pod. */
    public static final int JMX = 5555;

    private static final Set<String> BETWEEN_PODS = Stream.of(REPLICATION, REPLICATION_TLS, CONTROLLER, CONTROLLER_TLS)
            .map(Port::name)
            .collect(Collectors.toUnmodifiableSet());

    /** Whether a port or listener of this name is only for the cluster's own connections. */
    public static boolean isBetweenPods(String name) {
        return BETWEEN_PODS.contains(name.toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    public boolean isMetrics() {
        return name.equals(METRICS);
    }

    /** Between brokers of a cluster that is taken over. */
    static Port between(Inherited inherited) {
        String name = inherited.listener().toLowerCase(Locale.ROOT).replace('_', '-');
        // Kubernetes allows no longer name for a port.
        return new Port(name.length() > 15 ? "inter-broker" : name, inherited.port());
    }

    public static Port of(Listener listener) {
        return new Port(listener.name(), listener.port());
    }

    /** The ports of what is added to pods: those of the main container, then those of further ones. */
    public static List<Port> of(Additions additions) {
        return Stream.concat(
                        additions.ports().stream(),
                        additions.containers().stream().flatMap(container -> container.ports().stream()))
                .map(port -> new Port(port.name(), port.number()))
                .toList();
    }
}
