package io.github.kafkak8s.model.listener;

import io.github.kafkak8s.records.Copy;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * {@code Access} defines how the clients of a {@link Listener} reach the brokers. A client first asks any broker for the addresses of all
 * brokers. It then connects directly to the brokers that hold its partitions, so each broker must advertise its own address.
 */
public sealed interface Access {
    /** Access from inside the Kubernetes cluster, through the DNS names of the broker pods. */
    record Inside() implements Access {}

    /** Access through one node port per broker, see {@link #nodePorts}. */
    record NodePorts(String host, int firstPort, ServiceSettings services)
            implements Access, ServiceOptions<NodePorts> {
        /** Stands for the IP address of each broker's node, which is known only when the pod starts. */
        private static final String NODE_IP = "NODE_IP";

        public NodePorts {
            if (host != null) {
                host = host.replaceFirst("^\\[(.*:.*)]$", "$1");
            }
        }

        /** Node ports with the default options. */
        public NodePorts(String host, int firstPort) {
            this(host, firstPort, ServiceSettings.STANDARD);
        }

        @Override
        public NodePorts services(ServiceSettings services) {
            return Copy.with(this, NodePorts::services, services);
        }

        /** Whether each broker advertises the IP address of its own node. */
        public boolean isOfEachNode() {
            return NODE_IP.equals(host);
        }
    }

    /** Access through one DNS name per broker, in a domain that you choose. */
    sealed interface ByName extends Access permits LoadBalancers, Gateway {
        /** Returns the domain of the brokers' DNS names. */
        String domain();

        /** Replaces the domain of the brokers' DNS names. */
        ByName domain(String domain);
    }

    /** Access through one load balancer per broker, see {@link #loadBalancers}. */
    record LoadBalancers(String domain, SortedMap<String, String> annotations, ServiceSettings services)
            implements ByName, ServiceOptions<LoadBalancers> {
        public LoadBalancers {
            annotations = Copy.of(annotations);
        }

        /** Load balancers with the default options. */
        public LoadBalancers(String domain, SortedMap<String, String> annotations) {
            this(domain, annotations, ServiceSettings.STANDARD);
        }

        @Override
        public LoadBalancers services(ServiceSettings services) {
            return Copy.with(this, LoadBalancers::services, services);
        }

        @Override
        public LoadBalancers domain(String domain) {
            return Copy.with(this, LoadBalancers::domain, domain);
        }

        /**
         * Adds an annotation to the {@code LoadBalancer} Services, for example to request internal load balancers from your platform.
         *
         * @see <a href="https://kubernetes.io/docs/concepts/services-networking/service/#internal-load-balancer">Kubernetes:
         *     Internal load balancer</a>
         */
        @Override
        public LoadBalancers annotation(String key, String value) {
            return Copy.with(
                    this, LoadBalancers::annotations, Copy.plus("loadBalancers.annotation", annotations, key, value));
        }
    }

    /** Access through a Gateway, see {@link #gateway}. */
    record Gateway(String name, String domain, Optional<String> namespace, int port) implements ByName {
        @Override
        public Gateway domain(String domain) {
            return Copy.with(this, Gateway::domain, domain);
        }

        /**
         * Sets the namespace of the Gateway. The Gateway must allow routes from the Kafka cluster's namespace. Default: the Kafka cluster's
         * namespace.
         */
        public Gateway namespace(String namespace) {
            return Copy.withPresent(this, Gateway::namespace, namespace);
        }

        /** Sets the port on which the Gateway listens. Brokers advertise this port. Default: 443. */
        public Gateway port(int port) {
            return Copy.with(this, Gateway::port, port);
        }
    }

    /** Access through addresses that you choose, see {@link #addresses}. */
    record Addresses(
            List<String> each,
            Optional<String> bootstrap,
            Via via,
            Optional<String> gateway,
            Optional<String> gatewayNamespace,
            ServiceSettings services)
            implements Access, ServiceOptions<Addresses> {
        public Addresses {
            each = Copy.of(each);
        }

        /** Addresses without generated objects. */
        public Addresses(List<String> each) {
            this(each, Optional.empty(), Via.NOTHING, Optional.empty(), Optional.empty(), ServiceSettings.STANDARD);
        }

        @Override
        public Addresses services(ServiceSettings services) {
            return Copy.with(this, Addresses::services, services);
        }

        /**
         * Sets the host and port that clients connect to first, such as {@code kafka.example.com:9094}. This address may lead to any
         * broker. If the brokers get Services, the address also gets one. Default: clients list the addresses of all brokers.
         */
        public Addresses bootstrap(String address) {
            return Copy.withPresent(this, Addresses::bootstrap, address);
        }

        /**
         * Generates one {@code LoadBalancer} Service per address, with the port of that address. For a DNS name, the Service gets the
         * annotation of ExternalDNS. For an IP address, the Service requests that address in {@code spec.loadBalancerIP}.
         *
         * <p>Caution: some platforms ignore {@code loadBalancerIP}, and need a {@link #brokerAnnotation}. If the value of an annotation
         * is the IP address, {@code loadBalancerIP} is left out, because MetalLB rejects a Service with both.
         */
        public Addresses viaLoadBalancers() {
            return via(Via.LOAD_BALANCERS, Optional.empty(), Optional.empty());
        }

        /** Generates one {@code NodePort} Service per address. The port of each address is its node port, from 30000 to 32767. */
        public Addresses viaNodePorts() {
            return via(Via.NODE_PORTS, Optional.empty(), Optional.empty());
        }

        /**
         * Generates one {@code ClusterIP} Service per address, as a target for your own proxy or Ingress. Each Service has the listener's
         * port, and a name such as {@code payments-broker-0-public}.
         */
        public Addresses viaServices() {
            return via(Via.SERVICES, Optional.empty(), Optional.empty());
        }

        /**
         * Generates one {@code TLSRoute} per address, for a Gateway in the Kafka cluster's namespace. Each address needs its own DNS name,
         * and the port of the Gateway. For what the Gateway needs, see {@link Access#gateway}.
         */
        public Addresses viaGateway(String name) {
            return via(Via.GATEWAY, Optional.of(name), Optional.empty());
        }

        /** Generates one {@code TLSRoute} per address, for a Gateway in another namespace. */
        public Addresses viaGateway(String name, String namespace) {
            return via(Via.GATEWAY, Optional.of(name), Optional.of(namespace));
        }

        private Addresses via(Via objects, Optional<String> name, Optional<String> namespace) {
            return new Addresses(each, bootstrap, objects, name, namespace, services);
        }
    }

    /** The objects that are generated for {@link #addresses}. */
    enum Via {
        /** No objects. */
        NOTHING,
        /** {@code ClusterIP} Services. */
        SERVICES,
        /** {@code NodePort} Services. */
        NODE_PORTS,
        /** {@code LoadBalancer} Services. */
        LOAD_BALANCERS,
        /** {@code ClusterIP} Services and {@code TLSRoute} objects. */
        GATEWAY
    }

    /** Makes the listener reachable only from pods in the Kubernetes cluster. This is the default. */
    static Access inside() {
        return new Inside();
    }

    /**
     * Exposes the listener outside Kubernetes through one {@code NodePort} Service per broker. The broker with ordinal 0 advertises
     * {@code host:firstPort}, and each following broker advertises the next port. Clients list all these addresses in
     * {@code bootstrap.servers}.
     *
     * <p>Every node accepts connections on all these ports, so {@code host} can be any name that resolves to a node. For kind with port
     * mappings, use {@code localhost}.
     *
     * <p>Caution: node ports are shared by the whole Kubernetes cluster, so two Kafka clusters need different ports. NetworkPolicies may
     * see a node's address instead of the client's address.
     *
     * @param host a DNS name or an IP address, such as {@code 192.0.2.21} or {@code 2001:db8::21}. With TLS, the certificate must be valid
     *     for this host.
     * @param firstPort a port from 30000 to 32767. The following ports must be free for the other brokers. Prefer ports below 30086, which
     *     Kubernetes does not assign automatically.
     * @see <a href="https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport">Kubernetes: type NodePort</a>
     */
    static NodePorts nodePorts(String host, int firstPort) {
        return new NodePorts(host, firstPort);
    }

    /**
     * Exposes the listener through node ports, where each broker advertises the IP address of its own node ({@code status.hostIP}). You
     * need no DNS name, and no single node must stay up. In the generated client settings, replace {@code NODE_IP} with the address of any node.
     *
     * <p>Caution: clients must be able to reach the nodes' internal addresses. With TLS, you must provide the certificate in a Secret,
     * and it must list the addresses of all nodes.
     *
     * @param firstPort a port from 30000 to 32767. The following ports must be free for the other brokers.
     */
    static NodePorts nodePorts(int firstPort) {
        return new NodePorts(NodePorts.NODE_IP, firstPort);
    }

    /**
     * Exposes the listener outside Kubernetes through one {@code LoadBalancer} Service per broker, plus one for bootstrapping. Each broker
     * advertises its pod name followed by the domain, such as {@code payments-broker-0.kafka.example.com}. Clients use
     * {@code payments-bootstrap.kafka.example.com} as their bootstrap server. ExternalDNS creates these DNS records from the annotation
     * {@code external-dns.kubernetes.io/hostname}, or {@code external-dns.alpha.kubernetes.io/hostname} before ExternalDNS 0.22.
     *
     * <p>Caution: without ExternalDNS, you must create the DNS records yourself once the load balancers have addresses. Most platforms
     * charge for each load balancer.
     *
     * @param domain the DNS domain for the load balancers, such as {@code kafka.example.com}. Each listener needs its own domain.
     * @see <a href="https://kubernetes-sigs.github.io/external-dns/">ExternalDNS</a>
     */
    static LoadBalancers loadBalancers(String domain) {
        return new LoadBalancers(domain, Collections.emptySortedMap());
    }

    /**
     * Exposes the listener outside Kubernetes through a single Gateway, which routes TLS connections by host name. {@code generate} writes
     * one {@code TLSRoute} per broker, plus one for bootstrapping. The host names are formed as for {@link #loadBalancers}, and all must
     * resolve to the Gateway.
     *
     * <p>Caution: the Kafka listener must use TLS, because only TLS connections carry a host name. The Gateway needs a listener for the
     * domain, with protocol {@code TLS} and mode {@code Passthrough}. Its implementation must support {@code TLSRoute}.
     *
     * @param name the name of an existing Gateway
     * @param domain the DNS domain whose names resolve to the Gateway, such as {@code kafka.example.com}. Each listener needs its own
     *     domain.
     * @see <a href="https://gateway-api.sigs.k8s.io/guides/tls/">Gateway API: TLS</a>
     */
    static Gateway gateway(String name, String domain) {
        return new Gateway(name, domain, Optional.empty(), 443);
    }

    /**
     * Exposes the listener outside Kubernetes through addresses that you choose. Each broker advertises one address. To generate the
     * objects behind the addresses, add an option such as {@link Addresses#viaLoadBalancers}. The chart has no value {@code replicaCount}.
     *
     * <p>A single template serves any number of brokers and pools. {@code {id}} stands for the broker's node ID, and {@code {id+9100}}
     * adds a number to that ID. Examples are {@code kafka-{id}.example.com:9094} and {@code kafka.example.com:{id+9100}}.
     *
     * <p>Caution: without generated objects, you must route each address to the listener's port of the same broker pod, even after the
     * pod moves to another node. If you list the addresses, add an address for each new broker.
     *
     * @param each one template, or one host and port per broker, such as {@code kafka-0.example.com:9094} or {@code [2001:db8::21]:9094}.
     *     List the main brokers by ordinal, and then the brokers of the pools. With TLS, the certificate must be valid for these hosts.
     * @see <a href="https://kafka.apache.org/documentation/#brokerconfigs_advertised.listeners">Kafka: advertised.listeners</a>
     */
    static Addresses addresses(String... each) {
        return new Addresses(Arrays.asList(each));
    }
}
