package io.github.kafkak8s.check.network;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Outside;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.records.Spelling;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks listeners. One without encryption is open to the outside only if the description accepts that. */
public final class ListenerRules {
    /** A port's name, a key of chart values, and a part of Kafka's keys. */
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]{0,14}");

    private static final Pattern KAFKA_NAME = Pattern.compile("[A-Z][A-Z0-9]*([_-][A-Z0-9]+)*+");
    private static final int LONGEST_KAFKA_NAME = 64;
    /** Names of other ports, and of the cluster's own certificates. */
    public static final List<String> TAKEN = List.of("controller", "metrics", "replication", TlsSecret.CLUSTER);

    /** The ports that the pods use themselves, each with its purpose after "the port". */
    public static final Map<Integer, String> TAKEN_PORTS = Map.of(
            Port.REPLICATION_TLS.number(),
            "for connections between brokers",
            Port.CONTROLLER_TLS.number(),
            "of the controllers",
            Port.REPLICATION.number(),
            "for connections between brokers",
            Port.CONTROLLER.number(),
            "of the controllers",
            Port.JMX,
            "for JMX");

    private ListenerRules() {}

    public static void check(Layout layout, Problems problems) {
        problems.addIf(
                layout.cluster().networking().defaultPeers().isPresent()
                        && !layout.cluster().listeners().isEmpty(),
                "networking.clientPeers",
                "has no effect when listeners(…) is set. Move these peers to the listener's peers(…).");
        NetworkingRules.check(layout, problems);
        Map<Integer, String> ports = new HashMap<>();
        Set<String> names = new HashSet<>();
        for (Listener listener : layout.clientListeners()) {
            Problems here = problems.at(path(listener));
            if (!NAME.matcher(listener.name()).matches()) {
                here.add("is not a valid listener name. Use at most 15 lower-case letters and digits, starting with a"
                        + " letter, e.g. \"public\".");
            } else if (TAKEN.contains(listener.name())) {
                here.add("has a name that the generator reserves. Use a different name, such as \"client\".");
            }
            here.addIf(!names.add(listener.name()), "is listed twice. Give each listener a unique name.");
            listener.kafkaName().ifPresent(name -> kafkaName(layout, here.at(".kafkaName"), name));
            port(layout, here.at(".port"), listener, ports);
            protection(layout, here, listener);
            LoginRules.check(layout, here, listener);
            published(layout, problems.at("networking.bootstrapServiceType"), listener);
            listener.tokens().ifPresent(tokens -> TokenRules.check(here.at(".tokens"), tokens));
            PeerRules.check(here.at(".peers"), listener.peers());
            here.addIf(
                    !layout.cluster().networking().networkPolicies()
                            && isLimited(listener)
                            && !isLimitedByRanges(listener),
                    ".peers",
                    "have no effect without NetworkPolicies, so anyone could connect."
                            + " Remove the peers, or remove networkPolicies(false).");
            here.addIf(
                    Outside.via(listener) == Access.Via.GATEWAY
                            && !listener.sourceRanges().isEmpty(),
                    ".peers",
                    "contain client addresses, but NetworkPolicies see only the Gateway's pods."
                            + " Use the Gateway's namespace as the peer, or restrict clients at the Gateway.");
        }
    }

    static boolean isKafkaName(String name) {
        return name.length() <= LONGEST_KAFKA_NAME && KAFKA_NAME.matcher(name).matches();
    }

    private static void kafkaName(Layout layout, Problems problems, String name) {
        problems.addIf(
                !isKafkaName(name),
                Spelling.literal(name) + " must start with a letter and have at most " + LONGEST_KAFKA_NAME
                        + " capital letters, digits and single \"_\" or \"-\", e.g. SASL_PLAINTEXT.");
        boolean isOwn = name.matches("CONTROLLER(_TLS)?|REPLICATION_TLS")
                || (name.equals("REPLICATION") && layout.inherited().isEmpty());
        problems.addIf(
                isOwn
                        || layout.clientListeners().stream()
                                        .filter(other -> other.nameInKafka().equals(name))
                                        .count()
                                > 1,
                Spelling.literal(name) + " is already the name of another listener. Use a different name.");
    }

    /** Where a listener is described, as messages show it. */
    static String path(Listener listener) {
        return "listeners[" + listener.name() + "]";
    }

    private static void port(Layout layout, Problems problems, Listener listener, Map<Integer, String> ports) {
        int port = listener.port();
        problems.addIf(
                port < 1024 || port > 65535,
                port + " is outside the range for unprivileged containers, 1024 to 65535. Use e.g. 9092.");
        // Old and new pods may share one with clients: InheritedRules says whether they do.
        boolean isFree = (layout.isWithZooKeeper() && port == Port.CONTROLLER.number())
                || layout.inherited()
                        .filter(inherited -> inherited.port() == port)
                        .isPresent();
        String other = isFree ? ports.get(port) : TAKEN_PORTS.getOrDefault(port, ports.get(port));
        problems.addIf(other != null, port + " is already the port " + other + ". Use a different port.");
        ports.putIfAbsent(port, "of the listener " + listener.name());
    }

    private static void protection(Layout layout, Problems problems, Listener listener) {
        boolean open = !listener.isEncrypted();
        if (!open && !layout.hasCertificates()) {
            problems.addIf(
                    layout.inherited().isEmpty(),
                    "needs certificates. Add security(s -> s.certificates(Certificates.generated())), or use"
                            + " Listener.plaintext.");
            problems.addIf(
                    layout.inherited().isPresent() && listener.certificates().isEmpty(),
                    "needs certificates. Add certificates(Certificates.secret(…)) to the listener, or turn on TLS for"
                            + " the cluster with step(TlsStep.OFFERED).");
        }
        problems.addIf(
                listener.scramWithoutTlsAccepted() && layout.inherited().isPresent(),
                "cannot be added during a takeover. Use Listener.inherited until you remove inherited(…).");
        problems.addIf(
                listener.scramWithoutTlsAccepted() && layout.inherited().isEmpty() && !layout.hasCertificates(),
                "needs the cluster's certificates, because anyone could otherwise connect as a broker. Clients need no certificate."
                        + " Add security(s -> s.certificates(Certificates.generated())).");
        problems.addIf(
                open && listener.isOutside() && !listener.openAccepted(),
                (listener.protocol() == SecurityProtocol.SASL_PLAINTEXT
                                ? "lets everyone outside read passwords and records, without encryption."
                                : "lets everyone outside read and write all records, without encryption and login.")
                        + " Use Listener.scram, or acceptOpen() if nobody else reaches it.");
        problems.addIf(
                listener.openAccepted()
                        && !(open && listener.isOutside())
                        && !(listener.protocol() == SecurityProtocol.PLAINTEXT && layout.hasAcls()),
                ".acceptOpen",
                "applies only to a listener without TLS that is exposed outside Kubernetes, or to a plaintext listener in a cluster with ACLs. Remove it.");
        problems.addIf(
                listener.protocol() == SecurityProtocol.PLAINTEXT
                        && layout.exemptsAnonymous()
                        && (listener.isOutside()
                                || !listener.openAccepted()
                                || layout.cluster().networking().isBootstrapOutside()),
                "would give its clients full access, because acceptOpen() on a plaintext listener inside Kubernetes makes User:ANONYMOUS a super user."
                        + " Use that option only if all plaintext listeners have it, and none is exposed outside Kubernetes.");
        problems.addIf(
                open && listener.certificates().isPresent(),
                ".certificates",
                "have no effect, because the listener does not use TLS. Remove them, or use Listener.scram.");
    }

    /** Only advice, because clusters that were described before acceptOpen() existed must still render. */
    private static void published(Layout layout, Problems problems, Listener listener) {
        boolean isForAll =
                listener.peers().isEmpty() || listener.sourceRanges().stream().anyMatch(range -> range.endsWith("/0"));
        problems.adviseIf(
                layout.cluster().networking().isBootstrapOutside()
                        && !listener.isOutside()
                        && !listener.isEncrypted()
                        && isForAll,
                layout.cluster().networking().bootstrapType() + " exposes the listener " + listener.name()
                        + " outside Kubernetes, without TLS and to every address." + " Restrict the addresses with "
                        + (layout.cluster().listeners().isEmpty() ? "clientPeers(…)" : "the listener's peers(…)")
                        + ", or use Listener.scram.");
    }

    /** Whether the description restricts who may connect. For internal listeners, the own namespace is only the default. */
    private static boolean isLimited(Listener listener) {
        return !listener.peers().isEmpty()
                && (listener.isOutside() || !listener.peers().equals(List.of(NetworkPeer.ownNamespace())));
    }

    /** Load balancers themselves accept only some ranges of addresses. */
    private static boolean isLimitedByRanges(Listener listener) {
        return Outside.via(listener) == Access.Via.LOAD_BALANCERS
                && listener.sourceRanges().size() == listener.peers().size();
    }
}
