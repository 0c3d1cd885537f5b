package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.chart.discovery.Derived.Use;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.ListenerValues;
import io.github.kafkak8s.chart.values.Rows;
import io.github.kafkak8s.chart.values.SecurityValues;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.chart.values.trees.Users;
import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.network.ListenerRules;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.Outside;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.ServiceSettings;
import io.github.kafkak8s.model.network.TrafficPolicy;
import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.scripts.StartScripts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/** {@code externalAccess.enabled}: a listener for clients outside Kubernetes. */
final class ExternalAccessSwitch implements Switch {
    /** The name of the listener. */
    static final String EXTERNAL = Users.EXTERNAL;

    private static final int PORT = 9094;
    private static final String VALUES = "$.Values.externalAccess";
    private static final Access.LoadBalancers BALANCERS = Access.loadBalancers("");
    private static final Access.NodePorts NODE_PORTS = Access.nodePorts(30_010);
    private static final Map<String, Access> TYPES =
            Map.of("LoadBalancer", BALANCERS, "NodePort", NODE_PORTS, "Addresses", Access.addresses());

    @Override
    public List<Obstacle> obstacles() {
        return List.of(
                Obstacle.INHERITED,
                Obstacle.ZOOKEEPER,
                Obstacle.POOLS,
                Obstacle.OUTSIDE,
                Obstacle.CERTIFICATES,
                Obstacle.LISTENERS);
    }

    @Override
    public KafkaCluster on(KafkaCluster cluster) {
        // The chart itself asks for the consent to an open listener.
        Listener external = Layout.of(cluster).hasCertificates()
                ? Listener.scram(EXTERNAL, PORT).access(BALANCERS)
                : Listener.plaintext(EXTERNAL, PORT).access(BALANCERS).acceptOpen();
        return ListenerValues.withListeners(cluster, all -> Copy.plus(all, external));
    }

    /** The listener adds no pods or files, and its values are not those of a described listener. */
    @Override
    public KafkaCluster fully(KafkaCluster cluster) {
        return cluster;
    }

    @Override
    public KafkaCluster example(KafkaCluster cluster) {
        return ListenerValues.changed(on(cluster), EXTERNAL, one -> one.access(Access.loadBalancers("example.com")));
    }

    @Override
    public KafkaCluster acceptingAllSettings(KafkaCluster fully) {
        return on(fully);
    }

    @Override
    public void rows(Rows all, KafkaCluster fully) {
        Rows rows = all.before("podDisruptionBudget").in("externalAccess.");
        Listener listener = Listener.scram(EXTERNAL, PORT).access(BALANCERS);
        rows.at("enabled", "access from outside")
                .doc("Whether clients outside Kubernetes can connect. Without TLS, you must also set acceptOpen.")
                .offered(this::on);
        rows.at("type", "type of the access from outside")
                .doc(
                        "How clients reach each broker. LoadBalancer uses domain and annotations. NodePort uses host and firstNodePort. With Addresses, the chart"
                                + " creates no Services, and you list your own in addresses.")
                .switches()
                .schema(Schemas.choice(List.of("LoadBalancer", "NodePort", "Addresses")))
                .probes("NodePort", "Addresses")
                .text(
                        Type.CHOICE,
                        "LoadBalancer",
                        ListenerValues.access(EXTERNAL, Access.class, (before, type) -> TYPES.get(type)));
        if (all.has(TlsSwitch.ENABLED)) {
            LoginValues.protocol(
                    rows.needing(TlsSwitch.ENABLED),
                    EXTERNAL,
                    "Protocol of the listener. Empty means SASL_SSL with tls.enabled, else PLAINTEXT. With tls.enabled, also choose from SSL (client certificates)"
                            + " and SASL_PLAINTEXT (passwords without TLS).",
                    "SSL",
                    "SASL_PLAINTEXT",
                    "SASL_SSL");
        }
        rows.at("acceptOpen", "access from outside without TLS")
                .doc(
                        "Set to true to allow access from outside without TLS. Without logins, anyone who reaches the port can then read, write and delete all"
                                + " records. Use this only on a laptop or in a closed network.")
                .schema(Schemas.FLAG)
                .inFrame(Type.FLAG, false);
        rows.at("port", "port of the listener " + EXTERNAL)
                .doc("Port of the listener in the pods and on the load balancers.")
                .schema(Schemas.integer(1024, 65_535))
                .probes(19_094L, 7443L)
                .integer(
                        listener.port(),
                        (before, port) ->
                                ListenerValues.changed(before, EXTERNAL, one -> Copy.with(one, Listener::port, port)));
        ListenerValues.peers(rows, listener, "this listener", true);
        ListenerValues.domain(rows, EXTERNAL, BALANCERS);
        balancers(rows);
        // The chart counts the brokers from 0.
        if (all.has("replicaCount") && fully.brokers().firstNodeId() == 0) {
            eachBroker(rows);
        }
        ListenerValues.nodePorts(rows, listener, NODE_PORTS);
        rows.at("addresses", "addresses of the brokers")
                .doc(
                        "One host and port for each broker, in the order of the pods, such as 192.0.2.70:9094. Your proxy or your own Services"
                                + " must forward each address to the listener's port of that pod.")
                .schema(Schemas.setOf(Schemas.pattern(
                        "^(" + Grammar.HOST + "|" + Grammar.IPV4 + "|\\[(" + Grammar.IPV6 + ")\\]):[1-9][0-9]{0,4}$",
                        "a host and a port, such as kafka-0.example.com:9094")))
                .probes(
                        List.of("a.example.com:9094", "192.0.2.9:443"),
                        List.of("[2001:db8::9]:1", "b.example.com:2", "192.0.2.10:3"))
                .list(
                        List.of(),
                        ListenerValues.access(
                                EXTERNAL,
                                Access.Addresses.class,
                                (before, each) ->
                                        before.via() == Access.Via.NOTHING ? new Access.Addresses(each) : before));
    }

    private static void balancers(Rows rows) {
        rows.at("bootstrapAnnotations", "annotations of the bootstrap load balancer")
                .doc(
                        "Annotations of only the LoadBalancer Service that clients connect to first, for example to request a fixed address.")
                .schema(ListenerValues.annotations(ServiceSettings.STANDARD))
                .entries(Map.of(), option(ServiceSettings::bootstrapAnnotations));
        rows.at("labels", "labels of the load balancers")
                .doc("Labels of the listener's LoadBalancer Services.")
                .schema(Schemas.labels(Set.of()))
                .entries(Map.of(), option(ServiceSettings::labels));
        rows.at("loadBalancerClass", "class of the load balancers")
                .doc(
                        "Controller that creates the load balancers, such as service.k8s.aws/nlb. Empty uses your platform's default."
                                + " Kubernetes cannot change the class of a running Service.")
                .schema(Schemas.pattern(
                        "^((" + Grammar.SUBDOMAIN + "/)?" + Grammar.LABEL_NAME + ")?$",
                        "empty, or a class such as service.k8s.aws/nlb"))
                .probes("example.com/balancer", "other-class")
                .optional(Optional.empty(), option(ServiceSettings::loadBalancerClass));
        rows.at("externalTrafficPolicy", "traffic policy of the load balancers")
                .doc(
                        "With Local, a load balancer sends connections only to the broker's node. With Cluster, every node forwards"
                                + " connections, and hides the addresses of clients.")
                .choice(
                        TrafficPolicy.LOCAL,
                        (before, policy) ->
                                option(ServiceSettings::externalTrafficPolicy).apply(before, Optional.of(policy)));
        rows.at("allocateLoadBalancerNodePorts", "node ports of the load balancers")
                .doc(
                        "Whether each load balancer also gets a node port. Set to false only if your load balancers need no node ports.")
                .flag(true, option(ServiceSettings::allocateLoadBalancerNodePorts));
    }

    private static void eachBroker(Rows rows) {
        rows.at("brokerAnnotations", "annotations of each broker's load balancer")
                .doc(
                        "One map of annotations for each broker's LoadBalancer Service, in the order of the pods, for example to request fixed"
                                + " addresses. All maps must have the same keys.")
                .schema(Schemas.listOf(ListenerValues.annotations(ServiceSettings.STANDARD)))
                .probes(
                        List.of(Map.of("probe-ip", "a"), Map.of("probe-ip", "b"), Map.of("probe-ip", "c")),
                        List.of(Map.of("probe.example.com/ip", "two words", "probe-pool", "d")))
                .trees(
                        List.of(),
                        (before, maps) ->
                                option(ServiceSettings::brokerAnnotations).apply(before, byKey(maps)));
        // This row comes last, because it replaces the load balancers that the rows above change.
        rows.at("brokerHost", "host name of each broker")
                .doc(
                        "First part of each broker's host name in the domain, such as kafka-{id}. {id} stands for the broker's node ID."
                                + " Empty uses the name of the pod. If you change it, external clients are cut off.")
                .schema(Schemas.pattern(
                        "^(([a-z0-9][a-z0-9-]{0,27})?[{]id[}]([a-z0-9-]{0,27}[a-z0-9])?)?$",
                        "empty, or lower-case letters, digits and \"-\" around {id}, such as kafka-{id}"))
                .probes("node{id}-probe", "{id}k")
                .optional(
                        Optional.empty(),
                        (before, host) -> host.map(first ->
                                        ListenerValues.changed(before, EXTERNAL, one -> named(before, one, first)))
                                .orElse(before));
        rows.needing("externalAccess.brokerHost")
                .at("bootstrapHost", "host name for bootstrapping")
                .doc("With brokerHost, the first part of the host name that clients connect to first, such as kafka."
                        + " Empty uses the cluster's name followed by -bootstrap.")
                .schema(Schemas.pattern(
                        "^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?$", "empty, or one part of a DNS name, such as kafka"))
                .probes("entrance", "first-2")
                .optional(
                        Optional.empty(),
                        ListenerValues.access(
                                EXTERNAL,
                                Access.Addresses.class,
                                (before, host) -> host.flatMap(first -> before.bootstrap()
                                                .map(address -> address.replaceFirst("^[^.]*", first)))
                                        .map(before::bootstrap)
                                        .orElse(before)));
    }

    /** The same load balancers, with a template in place of the pod's name. */
    private static Listener named(KafkaCluster cluster, Listener listener, String first) {
        if (!(listener.access() instanceof Access.LoadBalancers balancers)) {
            return listener;
        }
        return listener.access(Access.addresses(first + "." + balancers.domain() + ":" + listener.port())
                .bootstrap(Outside.bootstrap(cluster, listener).orElseThrow())
                .viaLoadBalancers()
                .services(Copy.with(balancers.services(), ServiceSettings::annotations, balancers.annotations())));
    }

    private static SortedMap<String, List<String>> byKey(List<?> maps) {
        SortedMap<String, List<String>> values = new TreeMap<>();
        maps.forEach(map -> Trees.texts(map)
                .forEach((key, value) ->
                        values.computeIfAbsent(key, none -> new ArrayList<>()).add(value)));
        return values;
    }

    private static <T> BiFunction<KafkaCluster, T, KafkaCluster> option(Copy.Component<ServiceSettings, T> option) {
        return ListenerValues.access(
                EXTERNAL,
                Access.LoadBalancers.class,
                (before, value) -> before.services(Copy.with(before.services(), option, value)));
    }

    @Override
    public Map<String, String> sections() {
        return Map.of("externalAccess", "A listener for clients outside Kubernetes.");
    }

    @Override
    public void derived(DerivedRows rows) {
        rows.add(
                rows.include("sourceRanges", VALUES + ".peers") + " | fromJsonArray",
                "addresses that may connect",
                Type.LIST,
                Use.FALLBACK,
                ofBalancers((brokers, listener) -> listener.sourceRanges()));
        rows.add(
                rows.include("beforePort", VALUES + ".host"),
                "host of the node ports",
                Type.TEXT,
                Use.CONTENT,
                of(Access.NodePorts.class, (listener, ports) -> Names.inAddress(ports.host()) + ":"));
        rows.add(
                "join \" \" " + VALUES + ".addresses",
                "addresses of the brokers",
                Type.TEXT,
                Use.CONTENT,
                of(
                        Access.Addresses.class,
                        (listener, addresses) ->
                                addresses.via() == Access.Via.NOTHING ? String.join(" ", addresses.each()) : null));
        rows.add(
                "and " + VALUES + ".enabled (eq " + VALUES + ".type \"NodePort\") (not " + VALUES + ".host)",
                "node ports at the address of each node",
                Type.FLAG,
                Use.FALLBACK,
                layout -> StartScripts.needsNodeIp(layout.brokers()));
        if (!rows.isValue("replicaCount")) {
            rows.all().addAll(ListenerValues.furtherNodePorts(rows.cluster(), VALUES, EXTERNAL));
        }
        if (rows.isValue(TlsSwitch.ENABLED)) {
            derivedOfCertificate(rows);
        }
        if (rows.isValue("externalAccess.brokerHost")) {
            derivedOfBalancers(rows);
        }
    }

    private static void derivedOfCertificate(DerivedRows rows) {
        rows.all()
                .add(SecurityValues.otherHosts(
                        addresses -> rows.include("externalHosts", "(list $ " + addresses + ")")));
        for (boolean addresses : List.of(false, true)) {
            rows.add(
                    rows.include("addedHosts", "(list $ " + addresses + ")") + " | fromJsonArray",
                    (addresses ? "IP addresses" : "names") + " for clients outside",
                    // Few probes have IP addresses, too few to tell a range from a condition.
                    addresses ? Type.TREES : Type.LIST,
                    Use.FALLBACK,
                    layout -> TlsSecret.outside(layout, TlsSecret.CLUSTER).stream()
                            .filter(host -> TlsSecret.isIpAddress(host) == addresses)
                            .toList());
        }
    }

    private static void derivedOfBalancers(DerivedRows rows) {
        String all = "(" + rows.include("balancers", "$") + " | fromJson).";
        rows.add(
                all + "hosts",
                "host names of the brokers",
                Type.LIST,
                Use.CONTENT,
                ofEach((brokers, ordinal, listener) -> TlsSecret.host(Outside.address(brokers, ordinal, listener))));
        rows.add(
                all + "annotations",
                "annotations of the brokers",
                Type.TREES,
                Use.CONTENT,
                ofEach(Outside::annotations));
        rows.add(
                all + "bootstrap",
                "host name for bootstrapping",
                Type.TEXT,
                Use.CONTENT,
                ofBalancers((brokers, listener) -> TlsSecret.host(
                        Outside.bootstrap(brokers.cluster(), listener).orElseThrow())));
        rows.add(
                all + "inShell",
                "host name of a broker",
                Type.TEXT,
                Use.CONTENT,
                ofBalancers((brokers, listener) -> listener.access() instanceof Access.Addresses addresses
                        ? TlsSecret.host(
                                Outside.inShell(brokers, addresses.each()).orElseThrow())
                        : "$POD_NAME." + ((Access.LoadBalancers) listener.access()).domain()));
    }

    /** A property of one broker at a listener. */
    private interface OfBroker {
        Object of(PodSet brokers, int ordinal, Listener listener);
    }

    private static Function<Layout, Object> ofEach(OfBroker item) {
        return ofBalancers(
                (brokers, listener) -> IntStream.range(0, brokers.group().count())
                        .mapToObj(ordinal -> item.of(brokers, ordinal, listener))
                        .toList());
    }

    /** A function of the listener with load balancers; null if there is none. */
    private static Function<Layout, Object> ofBalancers(BiFunction<PodSet, Listener, Object> of) {
        return layout -> layout.clientListeners().stream()
                .filter(listener -> Outside.via(listener) == Access.Via.LOAD_BALANCERS)
                .findFirst()
                .map(listener -> of.apply(layout.brokers(), listener))
                .orElse(null);
    }

    /** A function of the listener for clients outside; null if it is off, or of another type. */
    private static <A extends Access> Function<Layout, Object> of(Class<A> type, BiFunction<Listener, A, Object> of) {
        return layout -> layout.clientListeners().stream()
                .filter(listener -> type.isInstance(listener.access()))
                .findFirst()
                .map(listener -> of.apply(listener, type.cast(listener.access())))
                .orElse(null);
    }

    @Override
    public void variables(Variables variables) {
        Set<Integer> taken = new TreeSet<>(ListenerRules.TAKEN_PORTS.keySet());
        Port.of(variables.off().cluster().brokers().pods().additions()).forEach(port -> taken.add(port.number()));
        variables.ofTemplates().put("takenPorts", taken);
        variables.ofTemplates().put("nodeIp", StartScripts.NODE_IP_VARIABLE);
    }

    @Override
    public boolean asksForForgottenValues() {
        return true;
    }

    @Override
    public Map<String, Object> fixedValues(Layout layout) {
        return Map.of("externalAccess.enabled", Obstacle.OUTSIDE.isIn().test(layout));
    }
}
