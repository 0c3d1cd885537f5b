package io.github.kafkak8s.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPortBuilder;
import io.github.kafkak8s.containers.CompanionPods;
import io.github.kafkak8s.containers.JmxExporter;
import io.github.kafkak8s.containers.MeshProxy;
import io.github.kafkak8s.containers.MirrorPod;
import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.network.ServiceMesh;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One NetworkPolicy for each pod set: listeners for clients are open to their peers, the ports of metrics and those that users add to
 * everyone, all others to the cluster's own pods.
 */
public final class NetworkPolicies {
    private NetworkPolicies() {}

    static List<HasMetadata> of(PodSet podSet) {
        Layout layout = podSet.layout();
        List<NetworkPolicyIngressRule> rules = rules(podSet);
        if (layout.inherited().isPresent()) {
            withNumbers(podSet, rules);
        }
        List<List<NetworkPeer>> tunneled = new ArrayList<>(List.of(List.of(ownPods(podSet.cluster()))));
        podSet.clientListeners().forEach(listener -> tunneled.add(Login.peers(layout, listener)));
        // The peers of a companion next to the broker get no tunnel: it would also lead to Kafka.
        return withMesh(layout, Meta.of(podSet, podSet.name()), Labels.selector(podSet), rules, tunneled);
    }

    /** The policies of a companion with a pod of its own. */
    public static List<HasMetadata> of(Layout layout, ObjectMeta metadata, Companion<?> companion, List<Port> ports) {
        Map<String, String> pods = Labels.selector(layout.cluster(), companion.name());
        return withMesh(layout, metadata, pods, of(companion, ports), tunneled(companion));
    }

    private static List<List<NetworkPeer>> tunneled(Companion<?> companion) {
        List<NetworkPeer> peers = companion.settings().peers();
        return peers.isEmpty() ? List.of() : List.of(peers);
    }

    /**
     * A policy, and a second one for a service mesh.
     *
     * @param tunneled the peers of each rule for the tunnel of the mesh. The tunnel leads to all ports, so it must not be open to everyone who
     *     may read metrics.
     */
    private static List<HasMetadata> withMesh(
            Layout layout,
            ObjectMeta metadata,
            Map<String, String> pods,
            List<NetworkPolicyIngressRule> rules,
            List<List<NetworkPeer>> tunneled) {
        ServiceMesh mesh = layout.cluster().networking().mesh();
        if (mesh == ServiceMesh.NONE) {
            return List.of(of(metadata, pods, rules));
        }
        // Probes come from the node, which every policy allows. Only Istio's ambient mode gives them another address.
        List<NetworkPolicyIngressRule> ofMesh = new ArrayList<>(List.of(
                mesh == ServiceMesh.ISTIO_AMBIENT
                        ? rule(
                                List.of(),
                                MeshProxy.PROBE_SOURCES.stream()
                                        .map(NetworkPeer::cidr)
                                        .toList())
                        : numbered(MeshProxy.metrics(mesh), List.of())));
        MeshProxy.tunnel(mesh)
                .ifPresent(tunnel -> tunneled.forEach(peers -> ofMesh.add(numbered(List.of(tunnel), peers))));
        ObjectMeta second =
                metadata.edit().withName(metadata.getName() + Names.OF_MESH).build();
        return List.of(of(metadata, pods, rules), policy(second, pods, ofMesh));
    }

    /** The pods of an installation that is taken over have other names for their ports. */
    private static void withNumbers(PodSet podSet, List<NetworkPolicyIngressRule> rules) {
        Map<String, Integer> numbers = podSet.ports().stream().collect(Collectors.toMap(Port::name, Port::number));
        rules.stream()
                .flatMap(rule -> rule.getPorts().stream())
                .filter(port -> numbers.containsKey(port.getPort().getStrVal()))
                .forEach(port ->
                        port.setPort(new IntOrString(numbers.get(port.getPort().getStrVal()))));
    }

    /** A policy that lets in nobody but those of the rules. A rule without ports would open all of them. */
    public static HasMetadata of(ObjectMeta metadata, Map<String, String> pods, List<NetworkPolicyIngressRule> rules) {
        return policy(
                metadata,
                pods,
                rules.stream().filter(rule -> !rule.getPorts().isEmpty()).toList());
    }

    private static HasMetadata policy(
            ObjectMeta metadata, Map<String, String> pods, List<NetworkPolicyIngressRule> rules) {
        return new NetworkPolicyBuilder()
                .withMetadata(metadata)
                .withNewSpec()
                .withNewPodSelector()
                .withMatchLabels(pods)
                .endPodSelector()
                .withPolicyTypes("Ingress")
                .withIngress(rules)
                .endSpec()
                .build();
    }

    /** The rule that opens the ports of added containers to all clients. */
    public static NetworkPolicyIngressRule ofAddedPorts(PodSet podSet) {
        return rule(Port.of(podSet.group().pods().additions()), List.of());
    }

    private static List<NetworkPolicyIngressRule> rules(PodSet podSet) {
        Layout layout = podSet.layout();
        NetworkPeer brokers = pods(Labels.brokers(podSet.cluster()));
        NetworkPeer same = pods(Labels.selector(podSet));
        // With TLS, certificates decide, and administrators' pods need the ports between the cluster's pods.
        NetworkPeer all = ownPods(podSet.cluster());
        List<Port> internal = podSet.endpoints().stream()
                .filter(endpoint -> endpoint.clients().isEmpty())
                .map(Endpoint::port)
                .toList();
        List<NetworkPolicyIngressRule> rules = new ArrayList<>();
        switch (podSet.kind()) {
            case ZOOKEEPER -> {
                rules.add(rule(List.of(layout.zooKeeperPort()), ofZooKeeper(layout, brokers, same)));
                rules.add(rule(List.of(Port.ZOOKEEPER_SERVER, Port.ZOOKEEPER_ELECTION), List.of(same)));
            }
            case CONTROLLER ->
                rules.add(rule(internal, layout.hasCertificates() ? List.of(all) : List.of(brokers, same)));
            case BROKER -> {
                rules.add(rule(internal, layout.hasCertificates() ? List.of(all) : administrators(layout, brokers)));
                for (Listener listener : layout.clientListeners()) {
                    List<NetworkPeer> clients = new ArrayList<>(Login.peers(layout, listener));
                    if (!clients.isEmpty()) {
                        clients.add(0, all);
                    }
                    rules.add(rule(List.of(Port.of(listener)), clients));
                }
            }
        }
        rules.add(rule(Port.of(JmxExporter.of(podSet)), List.of()));
        rules.add(ofAddedPorts(podSet));
        for (Companion<?> companion : CompanionPods.beside(podSet)) {
            rules.addAll(of(companion, Port.of(CompanionPods.sidecar(layout, companion))));
        }
        return rules;
    }

    /** Who may connect to a companion: everybody to its metrics, nobody to the rest unless it says so. */
    private static List<NetworkPolicyIngressRule> of(Companion<?> companion, List<Port> ports) {
        Map<Boolean, List<Port>> byMetrics = ports.stream().collect(Collectors.partitioningBy(Port::isMetrics));
        List<NetworkPeer> peers = companion.settings().peers();
        NetworkPolicyIngressRule metrics = rule(byMetrics.get(true), List.of());
        return peers.isEmpty() ? List.of(metrics) : List.of(metrics, rule(byMetrics.get(false), peers));
    }

    /** Who connects to ZooKeeper: brokers, some companions, and a stopping server, which checks that the other servers answer. */
    private static List<NetworkPeer> ofZooKeeper(Layout layout, NetworkPeer brokers, NetworkPeer servers) {
        List<NetworkPeer> peers = new ArrayList<>(List.of(brokers, servers));
        newControllers(layout).ifPresent(peers::add);
        CompanionPods.apart(layout).stream()
                .filter(Companion::usesZooKeeper)
                .forEach(companion -> peers.add(pods(Labels.selector(layout.cluster(), companion.name()))));
        return peers;
    }

    /** Without certificates, other pods than brokers need these ports only where the cluster's topics are described or copied. */
    private static List<NetworkPeer> administrators(Layout layout, NetworkPeer brokers) {
        List<NetworkPeer> peers = new ArrayList<>(List.of(brokers));
        if (layout.hasJobs()) {
            peers.add(pods(Labels.selector(layout.cluster(), Labels.TOPICS)));
        }
        if (layout.isInheritedWithoutPasswords() && layout.testedListener().isEmpty()) {
            peers.add(pods(Labels.selector(layout.cluster(), Labels.TEST)));
        }
        MirrorPod.of(layout).ifPresent(mirror -> peers.add(pods(Labels.selector(layout.cluster(), mirror.name()))));
        newControllers(layout).ifPresent(peers::add);
        return peers;
    }

    /** While metadata moves, controllers write to ZooKeeper, and command the brokers that are still with it. */
    private static Optional<NetworkPeer> newControllers(Layout layout) {
        return layout.migration()
                .flatMap(migration -> layout.controllers())
                .map(controllers -> pods(Labels.selector(controllers)));
    }

    /** Selects all pods of a cluster. */
    public static NetworkPeer ownPods(KafkaCluster cluster) {
        return pods(Labels.selector(cluster));
    }

    static NetworkPeer pods(Map<String, String> labels) {
        return new NetworkPeer(Optional.empty(), Optional.empty(), new TreeMap<>(labels));
    }

    /** An empty selector selects everything. */
    public static NetworkPolicyPeer peer(NetworkPeer described) {
        NetworkPolicyPeerBuilder peer = new NetworkPolicyPeerBuilder();
        described.cidr().ifPresent(cidr -> peer.withNewIpBlock().withCidr(cidr).endIpBlock());
        described
                .namespaceLabels()
                .ifPresent(labels ->
                        peer.withNewNamespaceSelector().withMatchLabels(labels).endNamespaceSelector());
        if (!described.podLabels().isEmpty()
                || (described.cidr().isEmpty() && described.namespaceLabels().isEmpty())) {
            peer.withNewPodSelector().withMatchLabels(described.podLabels()).endPodSelector();
        }
        return peer.build();
    }

    /** Without peers, everyone may connect. */
    private static NetworkPolicyIngressRule rule(List<Port> ports, List<NetworkPeer> peers) {
        return new NetworkPolicyIngressRuleBuilder()
                .withPorts(ports.stream()
                        .map(port -> port(new IntOrString(port.name())))
                        .toList())
                .withFrom(peers.stream().map(NetworkPolicies::peer).toList())
                .build();
    }

    private static NetworkPolicyIngressRule numbered(List<Integer> ports, List<NetworkPeer> peers) {
        return new NetworkPolicyIngressRuleBuilder()
                .withPorts(
                        ports.stream().map(port -> port(new IntOrString(port))).toList())
                .withFrom(peers.stream().map(NetworkPolicies::peer).toList())
                .build();
    }

    private static NetworkPolicyPort port(IntOrString port) {
        return new NetworkPolicyPortBuilder().withPort(port).withProtocol("TCP").build();
    }
}
