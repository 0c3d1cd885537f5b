package io.github.kafkak8s.check.network;

import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.pods.MetadataRules;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.records.Spelling;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the addresses of brokers for clients outside the Kubernetes cluster. */
public final class AccessRules {
    /** The default range of Kubernetes. */
    public static final int FIRST_NODE_PORT = 30_000;

    public static final int LAST_NODE_PORT = 32_767;
    private static final Pattern HOST = Pattern.compile(Grammar.HOST);
    private static final Pattern ADDRESS =
            Pattern.compile("(\\[(?<ip>" + Grammar.IPV6 + ")]|(?<name>[^:]*)):(?<port>[1-9][0-9]{0,4})");

    /** What a server binds to for all its addresses: nobody can connect to it, and Kafka refuses to advertise it. */
    private static final Pattern UNSPECIFIED = Pattern.compile("0[.]0[.]0[.]0|[0:]+");

    private AccessRules() {}

    public static void check(Layout layout, Problems problems) {
        Map<Integer, String> nodePorts = new HashMap<>();
        Map<String, String> domains = new HashMap<>();
        for (Listener listener : layout.clientListeners()) {
            Problems here = problems.at(ListenerRules.path(listener) + ".access");
            if (listener.access() instanceof Access.NodePorts ports) {
                nodePorts(layout, here, listener, ports, nodePorts);
            } else if (listener.access() instanceof Access.ByName names) {
                domain(layout, here.at(".domain"), listener, names.domain(), domains);
            }
            if (listener.access() instanceof Access.LoadBalancers balancers) {
                MetadataRules.service(layout, here.at(".annotation"), balancers.annotations());
                here.addIf(
                        balancers.annotations().containsKey(Names.HOST_ANNOTATION),
                        ".annotation[" + Names.HOST_ANNOTATION + "]",
                        "is set by the generator, with a different value for each broker. Remove it.");
            } else if (listener.access() instanceof Access.Gateway gateway) {
                gateway(here, listener, gateway);
            } else if (listener.access() instanceof Access.Addresses addresses) {
                addresses(layout, here, listener, addresses.each());
            }
        }
    }

    private static void domain(
            Layout layout, Problems problems, Listener listener, String domain, Map<String, String> taken) {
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
                    listener.isEncrypted(),
                    "advertises the addresses of nodes, for which the certificate is not valid."
                            + " Name a host, as in Access.nodePorts(\"nodes.example.com\", " + ports.firstPort()
                            + ").");
        } else {
            host(problems.at(".host"), ports.host(), listener, "nodes.example.com");
        }
        problems.addIf(
                !layout.cluster().brokerPools().isEmpty(),
                "node ports are numbered consecutively by broker, which does not work with broker pools."
                        + " Use Access.loadBalancers.");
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

    private static void addresses(Layout layout, Problems problems, Listener listener, List<String> addresses) {
        int count = layout.brokerCount();
        problems.addIf(
                addresses.size() != count,
                "has " + addresses.size() + (addresses.size() == 1 ? " address" : " addresses") + " for "
                        + Spelling.count(count, "broker")
                        + ". List one address per broker, in pod order, with the brokers of pools last.");
        for (int ordinal = 0; ordinal < addresses.size(); ordinal++) {
            String address = addresses.get(ordinal);
            Matcher parts = ADDRESS.matcher(address);
            Problems here = problems.at("[" + ordinal + "]");
            if (!parts.matches() || Integer.parseInt(parts.group("port")) > 65535) {
                here.add("\"" + address + "\" is not in the form host:port. Use e.g. \"kafka-" + ordinal
                        + ".example.com:9094\", or \"[2001:db8::1]:9094\" for an IPv6 address.");
            } else {
                String host = parts.group("ip") == null ? parts.group("name") : parts.group("ip");
                host(here, host, listener, "kafka-" + ordinal + ".example.com");
                here.addIf(
                        addresses.indexOf(address) < ordinal,
                        "\"" + address
                                + "\" is already the address of another broker, so clients would write to the wrong broker."
                                + " Give each broker its own address.");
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
    private static void host(Problems problems, String host, Listener listener, String example) {
        if (UNSPECIFIED.matcher(host).matches()) {
            problems.add("\"" + host + "\" is not an address that clients can connect to. Use e.g. \"" + example
                    + "\" or \"192.0.2.1\".");
            return;
        }
        problems.addIf(
                !(listener.isEncrypted() ? isName(host) : NameRules.isDomain(host)) && !PeerRules.isAddress(host),
                "\"" + host + "\" is neither a valid DNS name nor an IP address. Use e.g. \"" + example
                        + "\" or \"192.0.2.1\".");
    }

    /** Whether it is a name, and no IP address. */
    private static boolean isName(String host) {
        return NameRules.isDomain(host) && HOST.matcher(host).matches();
    }
}
