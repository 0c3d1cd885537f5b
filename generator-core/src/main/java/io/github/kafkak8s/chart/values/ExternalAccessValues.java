package io.github.kafkak8s.chart.values;

import static io.github.kafkak8s.rewrite.Switched.EXTERNAL;

import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.rewrite.Switched;
import java.util.List;
import java.util.Map;

/** The listener for clients outside that users of the chart can switch on. */
final class ExternalAccessValues {
    private static final Access.LoadBalancers BALANCERS = Access.loadBalancers("");
    private static final Access.NodePorts NODE_PORTS = Access.nodePorts(30_010);
    private static final Map<String, Access> TYPES =
            Map.of("LoadBalancer", BALANCERS, "NodePort", NODE_PORTS, "Addresses", Access.addresses());

    private ExternalAccessValues() {}

    /** Adds nothing where the description does not offer the listener. */
    static void addTo(Rows all, KafkaCluster cluster) {
        if (!cluster.chartSwitches().contains(ChartSwitch.EXTERNAL_ACCESS)) {
            return;
        }
        Rows rows = all.in("externalAccess.");
        Listener listener = Listener.scram(EXTERNAL, Switched.EXTERNAL_PORT).access(BALANCERS);
        rows.at("enabled", "access from outside")
                .doc("Whether clients outside Kubernetes can connect. Without TLS, you must also set acceptOpen.")
                .offered(before -> Switched.on(before, ChartSwitch.EXTERNAL_ACCESS));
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
        rows.at("acceptOpen", "access from outside without TLS")
                .doc(
                        "Set to true to allow access from outside without TLS. Anyone who reaches the port can then read, write and delete all"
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
                                EXTERNAL, Access.Addresses.class, (before, each) -> new Access.Addresses(each)));
    }
}
