package io.github.kafkak8s.check.network;

import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Outside;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Checks the addresses of brokers for clients outside the Kubernetes cluster. */
public final class AccessRules {
    /** The default range of Kubernetes. */
    public static final int FIRST_NODE_PORT = 30_000;

    public static final int LAST_NODE_PORT = 32_767;
    private static final Pattern HOST = Pattern.compile(Grammar.HOST);

    /** What a server binds to for all its addresses: nobody can connect to it, and Kafka refuses to advertise it. */
    private static final Pattern UNSPECIFIED = Pattern.compile("0[.]0[.]0[.]0|[0:]+");

    private AccessRules() {}

    public static void check(Layout layout, Problems problems) {
        Map<Integer, String> nodePorts = new HashMap<>();
        Map<String, String> domains = new HashMap<>();
        Map<String, String> owners = new HashMap<>();
        for (Listener listener : layout.clientListeners()) {
            Problems here = problems.at(ListenerRules.path(listener) + ".access");
            if (listener.access() instanceof Access.NodePorts ports) {
                nodePorts(layout, here, listener, ports, nodePorts);
            } else if (listener.access() instanceof Access.ByName names) {
                domain(layout, here.at(".domain"), listener, names.domain(), domains);
            } else if (listener.access() instanceof Access.Addresses addresses) {
                new AddressRules(listener, addresses, nodePorts, owners).check(layout, here);
            }
            ServiceRules.check(layout, here, listener);
            Outside.gateway(listener).ifPresent(gateway -> gateway(here, listener, gateway));
        }
    }

    private static void domain(
            Layout layout, Problems problems, Listener listener, String domain, Map<String, String> taken) {
        if (domain.contains("{id")) {
            problems.add("\"" + domain
                    + "\" is a template, but a domain is expected. Use Access.addresses(\"kafka-{id}.example.com:"
                    + listener.advertisedPort() + "\") with viaLoadBalancers() or viaGateway(…).");
            return;
        }
        problems.addIf(
                !isName(domain),
                "\"" + domain
                        + "\" must be a valid DNS name whose last part begins with a letter. Use e.g. \"kafka.example.com\".");
        int longest = layout.brokers()
                        .pod(Math.max(0, layout.brokers().group().count() - 1))
                        .length()
                + 1
                + domain.length();
        problems.addIf(
                longest > NameRules.LONGEST_HOST && NameRules.isDomain(domain),
                "results in host names of " + longest + " characters, but DNS allows at most " + NameRules.LONGEST_HOST
                        + ". Use a shorter domain.");
        String other = taken.putIfAbsent(domain, listener.name());
        problems.addIf(
                other != null,
                "\"" + domain + "\" is already used by the listener " + other
                        + ". Each listener needs its own host names. Use e.g. \"" + listener.name()
                        + "." + domain + "\".");
    }

    private static void nodePorts(
            Layout layout, Problems problems, Listener listener, Access.NodePorts ports, Map<Integer, String> taken) {
        if (ports.isOfEachNode()) {
            problems.addIf(
                    // Only a certificate that users provide can list the addresses of all nodes.
                    listener.isEncrypted()
                            && !(listener.certificates()
                                            .or(() ->
                                                    layout.cluster().security().certificates())
                                            .orElse(null)
                                    instanceof Certificates.OfSecret),
                    "advertises the addresses of nodes, for which the certificate is not valid."
                            + " Name a host, as in Access.nodePorts(\"nodes.example.com\", " + ports.firstPort()
                            + ").");
        } else {
            host(problems.at(".host"), ports.host(), listener, "nodes.example.com");
        }
        problems.addIf(
                !layout.cluster().brokerPools().isEmpty(),
                "node ports are numbered consecutively by broker, which does not work with broker pools."
                        + " Use Access.addresses(\"nodes.example.com:{id+30010}\").viaNodePorts(), or Access.loadBalancers.");
        int count = layout.brokers().group().count();
        long last = (long) ports.firstPort() + count - 1;
        if (ports.firstPort() < FIRST_NODE_PORT || last > LAST_NODE_PORT) {
            problems.add(
                    ".firstPort",
                    (count == 1
                                    ? "results in the node port " + last
                                    : "results in the node ports " + ports.firstPort() + " to " + last + " for " + count
                                            + " brokers")
                            + ", but Kubernetes allows only " + FIRST_NODE_PORT + " to " + LAST_NODE_PORT
                            + ". Use e.g. 30010.");
            return;
        }
        for (int port = ports.firstPort(); port <= last; port++) {
            String other = taken.putIfAbsent(port, listener.name());
            if (other != null) {
                problems.add(
                        ".firstPort",
                        "results in the node port " + port + ", which the listener " + other
                                + " already uses. Choose a port that leaves room for more brokers, e.g. " + (port + 100)
                                + ".");
                return;
            }
        }
    }

    private static void gateway(Problems problems, Listener listener, Access.Gateway gateway) {
        NameRules.object(problems.at(".name"), "Gateway", gateway.name());
        gateway.namespace()
                .ifPresent(namespace -> problems.addIf(
                        !NameRules.NAMESPACE.matcher(namespace).matches(),
                        ".namespace",
                        "\"" + namespace + "\" is not a valid namespace name. Use e.g. \"infra\"."));
        problems.addIf(
                gateway.port() < 1 || gateway.port() > 65535,
                ".port",
                gateway.port() + " is outside the range 1 to 65535. Use e.g. 443.");
        problems.addIf(
                !listener.isEncrypted(),
                "a Gateway routes connections by their TLS host name, but this listener does not use TLS."
                        + " Use Listener.scram.");
    }

    /** With TLS, a certificate contains the host: it is a name that DNS resolves, or a whole IP address. */
    static void host(Problems problems, String host, Listener listener, String example) {
        if (UNSPECIFIED.matcher(host).matches()) {
            problems.add("\"" + host + "\" is not an address that clients can connect to. Use e.g. \"" + example
                    + "\" or \"192.0.2.1\".");
            return;
        }
        problems.addIf(
                !(listener.isEncrypted() ? isName(host) : NameRules.isDomain(host)) && !Grammar.isAddress(host),
                "\"" + host + "\" is neither a valid DNS name nor an IP address. Use e.g. \"" + example
                        + "\" or \"192.0.2.1\".");
    }

    /** Whether it is a name, and no IP address. */
    private static boolean isName(String host) {
        return NameRules.isDomain(host) && HOST.matcher(host).matches();
    }
}
