package io.github.kafkak8s.chart;

import io.github.kafkak8s.chart.discovery.Derived;
import io.github.kafkak8s.chart.discovery.Derived.Use;
import io.github.kafkak8s.chart.frame.HelmExpressions;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.Outside;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.StopDelay;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.scripts.StartScripts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/** What follows from switches and their values. The same is said in Helm by {@code _switches.tpl}. */
final class DerivedSwitches {
    private static final String EXTERNAL = "$.Values.externalAccess";

    private final String prefix;
    private final List<Derived<KafkaCluster>> rows = new ArrayList<>();

    private DerivedSwitches(String prefix) {
        this.prefix = prefix;
    }

    static List<Derived<KafkaCluster>> rows(HelmExpressions helm, String prefix) {
        DerivedSwitches all = new DerivedSwitches(prefix);
        if (helm.isValue("controller.enabled")) {
            all.quorum();
        }
        if (helm.isValue("tls.enabled")) {
            all.certificates();
        }
        if (helm.isValue("externalAccess.enabled")) {
            all.external(helm.isValue("tls.enabled"));
        }
        if (helm.isValue("externalAccess.brokerHost")) {
            all.balancers();
        }
        return all.rows;
    }

    private void quorum() {
        String majority = include("majority", "$") + " | int";
        add(include("quorumVoters", "$"), "controllers", Type.TEXT, Use.CONTENT, ServerProperties::voters);
        add(majority, "majority of the controllers", Type.INTEGER, Use.CONTENT, layout -> (long) majority(layout));
        add(majority + " | lt 0", "several controllers", Type.FLAG, Use.FALLBACK, layout -> majority(layout) > 0);
    }

    private static int majority(Layout layout) {
        return StopDelay.majorityOfOthers(layout.controllers().orElseGet(layout::brokers));
    }

    private void certificates() {
        add(
                include("generatesCertificates", "$"),
                "generated certificates",
                Type.FLAG,
                Use.FALLBACK,
                Layout::generatesCertificates);
        add(
                "and $.Values.tls.enabled (not $.Values.tls.generated) (not $.Values.tls.existingSecret)",
                "certificates from cert-manager",
                Type.FLAG,
                Use.FALLBACK,
                layout -> TlsSecret.of(layout).stream()
                        .anyMatch(secret -> secret.issuer().isPresent()));
    }

    private void external(boolean mayHaveTls) {
        add(
                include("sourceRanges", EXTERNAL + ".peers") + " | fromJsonArray",
                "addresses that may connect",
                Type.LIST,
                Use.FALLBACK,
                ofBalancers((brokers, listener) -> listener.sourceRanges()));
        add(
                include("beforePort", EXTERNAL + ".host"),
                "host of the node ports",
                Type.TEXT,
                Use.CONTENT,
                of(Access.NodePorts.class, (listener, ports) -> Names.inAddress(ports.host()) + ":"));
        add(
                "join \" \" " + EXTERNAL + ".addresses",
                "addresses of the brokers",
                Type.TEXT,
                Use.CONTENT,
                of(
                        Access.Addresses.class,
                        (listener, addresses) ->
                                addresses.via() == Access.Via.NOTHING ? String.join(" ", addresses.each()) : null));
        add(
                "and " + EXTERNAL + ".enabled (eq " + EXTERNAL + ".type \"NodePort\") (not " + EXTERNAL + ".host)",
                "node ports at the address of each node",
                Type.FLAG,
                Use.FALLBACK,
                layout -> StartScripts.needsNodeIp(layout.brokers()));
        if (mayHaveTls) {
            rows.add(DerivedListeners.otherHosts(addresses -> include("externalHosts", "(list $ " + addresses + ")")));
        }
        for (boolean addresses : mayHaveTls ? List.of(false, true) : List.<Boolean>of()) {
            add(
                    include("externalHosts", "(list $ " + addresses + ")") + " | fromJsonArray",
                    (addresses ? "IP addresses" : "names") + " for clients outside",
                    // Few probes have IP addresses, too few to tell a range from a condition.
                    addresses ? Type.TREES : Type.LIST,
                    Use.FALLBACK,
                    layout -> TlsSecret.outside(layout, TlsSecret.CLUSTER).stream()
                            .filter(host -> TlsSecret.isIpAddress(host) == addresses)
                            .toList());
        }
    }

    private void balancers() {
        String all = "(" + include("balancers", "$") + " | fromJson).";
        add(
                all + "hosts",
                "host names of the brokers",
                Type.LIST,
                Use.CONTENT,
                ofEach((brokers, ordinal, listener) -> TlsSecret.host(Outside.address(brokers, ordinal, listener))));
        add(all + "annotations", "annotations of the brokers", Type.TREES, Use.CONTENT, ofEach(Outside::annotations));
        add(
                all + "bootstrap",
                "host name for bootstrapping",
                Type.TEXT,
                Use.CONTENT,
                ofBalancers((brokers, listener) -> TlsSecret.host(
                        Outside.bootstrap(brokers.cluster(), listener).orElseThrow())));
        add(
                all + "inShell",
                "host name of a broker",
                Type.TEXT,
                Use.CONTENT,
                ofBalancers((brokers, listener) -> listener.access() instanceof Access.Addresses addresses
                        ? TlsSecret.host(
                                Outside.inShell(brokers, addresses.each()).orElseThrow())
                        : "$POD_NAME." + ((Access.LoadBalancers) listener.access()).domain()));
    }

    /** What one broker has at a listener. */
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

    private String include(String template, String operand) {
        return "include \"" + prefix + "." + template + "\" " + operand;
    }

    private void add(String helm, String says, Type type, Use use, Function<Layout, Object> of) {
        rows.add(new Derived<>(helm, says, type, use, of.compose(Layout::of)));
    }
}
