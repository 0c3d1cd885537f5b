package io.github.kafkak8s.model.network;

import io.github.kafkak8s.records.Copy;
import java.util.Arrays;
import java.util.List;

/**
 * {@code Egress} lists the connections that the cluster's pods may open. {@code docs/reference/network.md} shows which pods connect to what.
 *
 * @param dns the DNS servers; an empty list allows all addresses
 * @param apiServer the endpoints of the Kubernetes API server
 * @param destinations the other servers that all pods may connect to
 */
public record Egress(List<NetworkPeer> dns, List<Destination> apiServer, List<Destination> destinations) {
    public Egress {
        dns = Copy.of(dns);
        apiServer = Copy.of(apiServer);
        destinations = Copy.of(destinations);
    }

    /**
     * Allows all pods to connect to each other, to DNS, and to the control plane of their service mesh. Jobs, and brokers that look up the
     * zone of their node, may also connect to the API server.
     */
    public static Egress standard() {
        return new Egress(List.of(), List.of(Destination.tcp(443, 6443, 8443)), List.of());
    }

    /**
     * Replaces the DNS servers that the pods may ask, on the ports 53 and 5353. OpenShift uses 5353. Default: all addresses.
     *
     * <p>Caution: NodeLocal DNSCache runs in the node's network, so only an IP range selects it.
     */
    public Egress dns(NetworkPeer... servers) {
        return Copy.with(this, Egress::dns, Arrays.asList(servers));
    }

    /**
     * Replaces the addresses and ports of the API server. Use the output of {@code kubectl get endpointslice kubernetes -n default}, not the
     * address of the Service. Default: the ports 443, 6443 and 8443 on all addresses.
     *
     * <p>Caution: by default, Cilium does not match nodes or the API server by IP range. With Cilium, keep all addresses, or pass no endpoint
     * and add a CiliumNetworkPolicy.
     */
    public Egress apiServer(Destination... endpoints) {
        return Copy.with(this, Egress::apiServer, Arrays.asList(endpoints));
    }

    /**
     * Replaces the other servers that all pods of the cluster may connect to, such as an OAuth server. Default: none. If the description
     * needs such a server, {@code generate} refuses an empty list. It cannot check that the list contains the right servers.
     */
    public Egress destinations(Destination... destinations) {
        return Copy.with(this, Egress::destinations, Arrays.asList(destinations));
    }
}
