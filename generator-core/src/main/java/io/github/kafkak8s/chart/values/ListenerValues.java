package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.discovery.Derived;
import io.github.kafkak8s.chart.discovery.Lens;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.chart.values.trees.Peers;
import io.github.kafkak8s.check.network.AccessRules;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.ServiceSettings;
import io.github.kafkak8s.model.network.IpFamily;
import io.github.kafkak8s.model.network.IpFamilyPolicy;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.network.Networking;
import io.github.kafkak8s.model.network.ServiceType;
import io.github.kafkak8s.records.Copy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The values of listeners: who may connect, and the addresses that brokers advertise outside. */
public final class ListenerValues {
    /** In charts from before there were listeners. */
    static final String BOOTSTRAP_TYPE = "service.type";

    @SuppressWarnings("deprecation")
    static final List<String> BOOTSTRAP_TYPES =
            Stream.of(ServiceType.values()).map(ServiceType::toString).toList();

    private ListenerValues() {}

    static void addTo(Rows all, KafkaCluster cluster) {
        networking(all, cluster.networking());
        for (Listener listener : Layout.of(cluster).clientListeners()) {
            String name = listener.name();
            Rows rows = all.in("listeners." + name + ".");
            boolean hasNodePorts = listener.access() instanceof Access.NodePorts;
            peers(rows, listener, "port " + listener.port(), hasNodePorts, defaultPeers(cluster, listener));
            if (listener.access() instanceof Access.NodePorts ports) {
                nodePorts(rows, listener, ports);
            } else if (listener.access() instanceof Access.ByName names) {
                domain(rows, name, names);
            }
        }
    }

    /** Only the default peers get the namespaces of applications. If such applications can exist, a probe must have the default peers. */
    private static Object[] defaultPeers(KafkaCluster cluster, Listener listener) {
        boolean mayHaveNamespaces = cluster.chartSwitches().contains(ChartSwitch.TLS)
                || !Login.namespaces(Layout.of(cluster), listener).isEmpty();
        return mayHaveNamespaces ? new Object[] {Peers.trees(List.of(NetworkPeer.ownNamespace()))} : new Object[0];
    }

    private static void networking(Rows rows, Networking networking) {
        rows.at("ipFamilyPolicy", "IP family policy of the Services")
                .doc(
                        "Whether all Services have one IP family or both: SingleStack, PreferDualStack or RequireDualStack. Empty means SingleStack.")
                .schema(orNone(IpFamilyPolicy.values()))
                .probes("PreferDualStack", "RequireDualStack")
                .optional(
                        networking.ipFamilyPolicy(),
                        (before, policy) -> before.networking(to -> Copy.with(
                                to,
                                Networking::ipFamilyPolicy,
                                policy.map(word -> named(IpFamilyPolicy.values(), word)))));
        rows.at("ipFamilies", "IP families of the Services")
                .doc(
                        "IP families of all Services, such as [IPv6, IPv4]. An empty list uses the order of the Kubernetes cluster."
                                + " Kubernetes cannot change the first family of a running Service.")
                .schema(Schemas.setOf(Schemas.choice(List.of("IPv4", "IPv6"))))
                .probes(List.of("IPv6", "IPv4"), List.of("IPv4"), List.of("IPv6"), List.of())
                .list(
                        networking.ipFamilies().stream().map(IpFamily::toString).toList(),
                        (before, words) -> before.networking(to -> to.ipFamilies(words.stream()
                                .map(word -> named(IpFamily.values(), word))
                                .toArray(IpFamily[]::new))));
        rows.at("serviceMesh", "service mesh")
                .doc(
                        "Prepares the NetworkPolicies, Services and pods for a service mesh: none, istio-ambient, istio-sidecar or linkerd."
                                + " You still add the pods to the mesh yourself. With istio-ambient and linkerd, the peers of one listener"
                                + " can reach all ports of the brokers, so use TLS or a policy of the mesh.")
                .choice(networking.mesh(), (before, mesh) -> before.networking(to -> to.mesh(mesh)));
    }

    /** The schema of one of these words, or of the empty text. */
    static Map<String, Object> orNone(Enum<?>[] constants) {
        List<String> words = Stream.of(constants).map(Enum::toString).toList();
        return Schemas.pattern("^(" + String.join("|", words) + ")?$", "empty, or one of " + String.join(", ", words));
    }

    static <E extends Enum<E>> E named(E[] constants, String word) {
        return Stream.of(constants)
                .filter(one -> one.toString().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(word + " is not one of " + List.of(constants)));
    }

    public static void peers(
            Rows rows, Listener listener, String port, boolean mayHaveNodePorts, Object... moreProbes) {
        String name = listener.name();
        rows.at("peers", "peers of the listener " + name)
                .doc("Clients that may connect to " + port + ", in addition to the cluster's own pods."
                        + " Each entry is a namespaceSelector, podSelector or ipBlock, as in a NetworkPolicy. An empty podSelector"
                        + " selects all pods in the release's namespace. An empty list or null allows all clients."
                        + (mayHaveNodePorts
                                ? " Node ports may hide the addresses of clients, so an ipBlock may not match."
                                : ""))
                .schema(Peers.schema())
                .probes(Peers.probes().toArray())
                .probes(moreProbes)
                .trees(
                        Peers.trees(listener.peers()),
                        (before, trees) -> changed(
                                before, name, one -> trees.isEmpty() ? one.anyPeer() : one.peers(Peers.of(trees))));
    }

    /** The domain, and the annotations of load balancers. */
    public static void domain(Rows rows, String name, Access.ByName names) {
        rows.at("domain", "domain of the listener " + name)
                .doc("DNS domain for external clients. Each broker advertises its pod name in this domain."
                        + " If you change the domain, external clients are cut off until all brokers have restarted.")
                .schema(orEmpty(names.domain(), Schemas.HOST))
                .probes(name + "-1.example.com", name + ".k8s.example.net")
                .text(Type.TEXT, names.domain(), access(name, Access.ByName.class, Access.ByName::domain));
        if (names instanceof Access.LoadBalancers balancers) {
            rows.at("annotations", "annotations of the load balancers of " + name)
                    .doc("Annotations of the listener's LoadBalancer Services.")
                    .schema(annotations(balancers.services()))
                    .entries(
                            balancers.annotations(),
                            access(
                                    name,
                                    Access.LoadBalancers.class,
                                    (before, some) -> Copy.with(
                                            withoutHidden(
                                                    before,
                                                    balancers.annotations().keySet()),
                                            Access.LoadBalancers::annotations,
                                            withOwnHost(balancers.annotations(), some))));
        }
    }

    /** The described annotations hide those of {@code services(…)} with the same keys. A probe without these keys must not reveal them. */
    private static Access.LoadBalancers withoutHidden(Access.LoadBalancers balancers, Set<String> keys) {
        SortedMap<String, String> shown = new TreeMap<>(balancers.services().annotations());
        shown.keySet().removeAll(keys);
        return Copy.with(
                balancers,
                Access.LoadBalancers::services,
                Copy.with(balancers.services(), ServiceSettings::annotations, shown));
    }

    /** A described host name stays in all probes. Otherwise, the generated name would appear, and no value would explain that. */
    static SortedMap<String, String> withOwnHost(Map<String, String> described, Map<String, String> some) {
        SortedMap<String, String> all = new TreeMap<>(some);
        all.compute(Names.NEWER_HOST_ANNOTATION, described::getOrDefault);
        return all;
    }

    /** The schema of annotations for load balancers: the chart sets the host name, and what the description has for single Services. */
    public static Map<String, Object> annotations(ServiceSettings described) {
        Set<String> keys = new TreeSet<>(described.bootstrapAnnotations().keySet());
        keys.addAll(described.brokerAnnotations().keySet());
        return Schemas.annotations("^external-dns\\.alpha\\.kubernetes\\.io/hostname$", Schemas.SET_BY_CHART, keys);
    }

    /** A listener that is switched off, or that follows the nodes, has no address. */
    private static Map<String, Object> orEmpty(String standard, Map<String, Object> text) {
        return standard.isEmpty()
                ? Schemas.pattern(text.get("pattern") + "|^$", (String) text.get("description"))
                : text;
    }

    public static void nodePorts(Rows rows, Listener listener, Access.NodePorts ports) {
        String name = listener.name();
        boolean isOptional = ports.isOfEachNode();
        String standard = isOptional ? "" : ports.host();
        rows.at("host", "host of the listener " + name)
                .doc("DNS name or IP address that leads to one or more nodes. All brokers advertise it to external"
                        + " clients. If you change it, external clients are cut off until all brokers have restarted."
                        + (isOptional
                                ? " If it is empty, each broker advertises the internal IP address of its own node. With TLS, your own certificate must then list all nodes."
                                : ""))
                .schema(orEmpty(standard, listener.isEncrypted() ? Schemas.CERTIFIED_ADDRESS : Schemas.ADDRESS))
                .probes(
                        "nodes-" + name + ".example.com",
                        name + "-2.example.net",
                        // They are in another field of certificates, and other ones for each listener.
                        "10.0." + ports.firstPort() / 256 + "." + ports.firstPort() % 256,
                        "2001:db8::" + Integer.toHexString(ports.firstPort()))
                .text(
                        isOptional ? Type.OPTIONAL : Type.TEXT,
                        standard,
                        access(
                                name,
                                Access.NodePorts.class,
                                (before, other) -> (other.isEmpty()
                                                ? Access.nodePorts(before.firstPort())
                                                : Access.nodePorts(other, before.firstPort()))
                                        .services(before.services())));
        rows.at("firstNodePort", "first node port of the listener " + name)
                .doc(
                        "Node port of the first broker. The other brokers use the following ports. If you change it, the"
                                + " old and new port ranges must not overlap, because Kubernetes rejects ports that are still in use.")
                .schema(Schemas.integer(AccessRules.FIRST_NODE_PORT, AccessRules.LAST_NODE_PORT))
                .probes(30_500L + name.length(), 31_700L + name.length())
                .integer(
                        ports.firstPort(),
                        access(
                                name,
                                Access.NodePorts.class,
                                (before, port) -> Copy.with(before, Access.NodePorts::firstPort, port)));
    }

    /**
     * The node ports of the brokers after the first. If the number of brokers is no value, no range counts these ports.
     *
     * @param values the expression of the section with {@code firstNodePort}
     */
    public static List<Derived<KafkaCluster>> furtherNodePorts(KafkaCluster cluster, String values, String listener) {
        return LongStream.range(1, cluster.brokers().count())
                .mapToObj(ordinal -> new Derived<KafkaCluster>(
                        "add " + values + ".firstNodePort " + ordinal,
                        "node port",
                        Type.INTEGER,
                        changed -> changed.listeners().stream()
                                .filter(one -> one.name().equals(listener) && one.access() instanceof Access.NodePorts)
                                .map(one -> ((Access.NodePorts) one.access()).firstPort() + ordinal)
                                .findFirst()
                                .orElse(null)))
                .toList();
    }

    /** How clients reach the bootstrap service. It has no influence on the peers: a template of the frame sees to those. */
    static Lens<KafkaCluster> bootstrapType(KafkaCluster cluster) {
        String standard = cluster.networking().bootstrapType();
        return new Lens<>(
                "default \"" + standard + "\" $.Values." + BOOTSTRAP_TYPE,
                "type of the bootstrap service",
                Type.CHOICE,
                standard,
                (before, type) -> peersNamed(before).networking(to -> typed(to, (String) type)),
                List.copyOf(BOOTSTRAP_TYPES));
    }

    private static KafkaCluster peersNamed(KafkaCluster cluster) {
        return changed(cluster, listener -> listener.peers(listener.peers().toArray(NetworkPeer[]::new)));
    }

    @SuppressWarnings("deprecation") // As is the value.
    private static Networking typed(Networking networking, String type) {
        return networking.bootstrapServiceType(named(ServiceType.values(), type));
    }

    public static <A extends Access, T> BiFunction<KafkaCluster, T, KafkaCluster> access(
            String listener, Class<A> type, BiFunction<A, T, Access> change) {
        return (cluster, setting) -> changed(
                cluster,
                listener,
                one -> type.isInstance(one.access())
                        ? one.access(change.apply(type.cast(one.access()), setting))
                        : one);
    }

    public static KafkaCluster changed(KafkaCluster cluster, String name, UnaryOperator<Listener> change) {
        return changed(cluster, listener -> listener.name().equals(name) ? change.apply(listener) : listener);
    }

    private static KafkaCluster changed(KafkaCluster cluster, UnaryOperator<Listener> change) {
        return withListeners(cluster, all -> all.stream().map(change).toList());
    }

    /** The cluster with other listeners for clients. The default listener becomes a described one, with its peers. */
    public static KafkaCluster withListeners(KafkaCluster cluster, UnaryOperator<List<Listener>> change) {
        return cluster.listeners(
                        change.apply(Layout.of(cluster).clientListeners()).toArray(Listener[]::new))
                .networking(before -> Copy.with(before, Networking::defaultPeers, Optional.empty()));
    }
}
