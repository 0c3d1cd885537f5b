package io.github.kafkak8s.takeover.running;

import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.takeover.input.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Where brokers and controllers listen, and where they send their clients.
 *
 * @param set whose settings say so
 */
public record KafkaListeners(KafkaSet set) {
    /** The SASL mechanisms with user and password. */
    public static final List<String> WITH_PASSWORD = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");

    /** Kerberos. */
    public static final String DEFAULT_MECHANISM = "GSSAPI";

    /** The fields of a pod that have the address of its node. */
    private static final Set<String> OF_NODE = Set.of("status.hostIP", "spec.nodeName");

    private static final Set<String> WITH_LOCALHOST = Set.of("", "0.0.0.0", "[::]", "localhost", "127.0.0.1", "[::1]");

    /** By name, as {@code listeners} says, or what follows from other settings. */
    public Map<String, Integer> ports() {
        Map<String, Integer> ports = new LinkedHashMap<>();
        addresses(true).forEach(address -> ports.put(address.listener(), Integer.valueOf(address.port())));
        return ports;
    }

    /** The listeners whose port only a script knows, such as another one for each pod. */
    public Stream<ListenerAddress> withComputedPort() {
        return addresses(false);
    }

    private Stream<ListenerAddress> addresses(boolean withNumber) {
        String all = set.setting("listeners")
                .or(() -> set.setting("advertised.listeners"))
                .orElse("PLAINTEXT://:" + set.setting("port").orElse("9092"));
        return ListenerAddress.all(all)
                .map(this::withPortsOfAllPods)
                .filter(address -> address.port().matches("[0-9]{1,5}") == withNumber);
    }

    private ListenerAddress withPortsOfAllPods(ListenerAddress address) {
        List<String> ports = set.values("listeners").stream()
                .flatMap(ListenerAddress::all)
                .filter(other -> other.listener().equals(address.listener()))
                .map(ListenerAddress::port)
                .distinct()
                .toList();
        return ports.size() > 1
                ? new ListenerAddress(address.listener(), address.host(), String.join(", ", ports))
                : address;
    }

    /** The protocol of a listener, in Kafka's words. */
    public String protocol(String listener) {
        return Stream.of(names("listener.security.protocol.map").orElse("").split(",", -1))
                .map(String::strip)
                .filter(entry -> entry.startsWith(listener + ":"))
                .map(entry -> entry.substring(listener.length() + 1))
                .findFirst()
                // As in Kafka, where a listener is otherwise named after its protocol.
                .orElse(
                        ofControllers().contains(listener) && !listener.matches("SSL|SASL_.*")
                                ? "PLAINTEXT"
                                : listener);
    }

    /** The SASL mechanisms of a listener with logins. If the manifests do not say, a script or the image does: then all with passwords. */
    public List<String> mechanisms(String listener) {
        return setting(listener, "sasl.enabled.mechanisms")
                .map(all -> List.of(all.toUpperCase(Locale.ROOT).split(" *, *")))
                .orElse(set.isCollected() ? List.of(DEFAULT_MECHANISM) : WITH_PASSWORD);
    }

    /** A setting that a listener may have a value of its own for. */
    public Optional<String> setting(String listener, String key) {
        return set.setting(prefix(listener) + key).or(() -> set.setting(key));
    }

    /** What the keys of a listener's own settings begin with. */
    public static String prefix(String listener) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
    }

    /** The Services with which clients start, because they lead to any broker. */
    public Stream<Field> bootstrapServices() {
        return set.objects()
                .ofKind("Service")
                .filter(set::isSelectedBy)
                .filter(service -> !service.text("spec", "type").equals("ExternalName")
                        && !service.text("spec", "clusterIP").equals("None")
                        && OutsideServices.pod(service).isEmpty());
    }

    /** Clients use the listener between brokers, too, if other pods can use no other, or if a Service leads them there. */
    public List<String> ofClients() {
        Map<String, Integer> ports = ports();
        ports.keySet().removeAll(ofControllers());
        ports.keySet().removeIf(name -> loopback(name).isPresent());
        return ports.keySet().stream()
                .filter(name -> !name.equals(betweenBrokers())
                        || ports.keySet().stream()
                                .filter(other -> !other.equals(name))
                                .noneMatch(this::isForOtherPods)
                        || bootstrapServices()
                                .flatMap(service -> service.items("spec", "ports").stream())
                                .anyMatch(one -> set.target(one) == ports.get(name)))
                .toList();
    }

    /** Kafka reads the names of listeners and protocols in any case. */
    private Optional<String> names(String key) {
        return set.setting(key).map(value -> value.toUpperCase(Locale.ROOT).replace(" ", ""));
    }

    /** Whether the input shows the protocol of a listener. */
    public boolean showsProtocol(String listener) {
        return protocol(listener).matches("(SASL_)?(PLAINTEXT|SSL)");
    }

    private boolean isForOtherPods(String listener) {
        return !isAdvertisedOutside(listener) && !isAdvertisedAsLocalhost(listener);
    }

    /** Whether a listener sends its clients to localhost, as for {@code kubectl port-forward}. */
    public boolean isAdvertisedAsLocalhost(String listener) {
        return advertisedHosts(listener).anyMatch(host -> host.matches("localhost|127[.]0[.]0[.]1"));
    }

    /** Host and port to which one pod sends the clients of a listener; empty if the pod did not tell. */
    public Optional<String> advertised(String pod, String listener) {
        return set.runningSettings().stream()
                .filter(running -> running.pod().name().equals(pod))
                .map(running -> running.values().getOrDefault("advertised.listeners", ""))
                .findFirst()
                .or(() -> set.facts().get(pod).advertisedListeners())
                .stream()
                .flatMap(ListenerAddress::all)
                .filter(address -> address.listener().equals(listener))
                .map(ListenerAddress::hostAndPort)
                .findFirst();
    }

    /** The one between brokers. */
    public String betweenBrokers() {
        return names("inter.broker.listener.name")
                .or(() -> names("security.inter.broker.protocol"))
                .orElse("PLAINTEXT");
    }

    /** Those of controllers. */
    public List<String> ofControllers() {
        return names("controller.listener.names")
                .map(names -> List.of(names.split(" *, *")))
                .orElse(List.of());
    }

    /** The address of a listener that accepts connections only from its own pod. */
    public Optional<String> loopback(String listener) {
        return ListenerAddress.all(set.setting("listeners").orElse(""))
                .filter(address -> address.listener().equals(listener) && address.isLoopback())
                .map(ListenerAddress::hostAndPort)
                .findFirst();
    }

    /** Whether a listener answers at localhost within its pod. */
    public boolean isAtLocalhost(String listener) {
        return ListenerAddress.all(set.setting("listeners").orElse(""))
                .filter(address -> address.listener().equals(listener))
                .allMatch(address -> WITH_LOCALHOST.contains(address.host()));
    }

    /**
     * Whether a listener is for clients outside Kubernetes: by its ports on the nodes, or by the host that it advertises. If only a script knows
     * that host, or the host is localhost, the Services decide. The name of the listener says nothing.
     */
    public boolean isAdvertisedOutside(String listener) {
        int port = ports().getOrDefault(listener, 0);
        if (new AdvertisedAddresses(set, listener).inForeignDomain().isPresent()
                || set.pod().text("hostNetwork").equals("true")
                || set.container().items("ports").stream()
                        .anyMatch(one -> one.at("hostPort").isPresent()
                                && one.text("containerPort").equals(Integer.toString(port)))) {
            return true;
        }
        Optional<String> host = advertisedHosts(listener).findFirst();
        if (host.filter(this::isInside).isPresent()) {
            return false;
        } else if (host.isEmpty()
                && (set.isCollected() || set.setting("advertised.listeners").isEmpty())) {
            // Kafka then advertises the pod's own name, unless a script has an address for each pod.
            return !set.isCollected() && new OutsideServices(List.of(set)).leadToEachPod(port);
        }
        boolean isKnown = host.filter(one -> !KafkaSettings.isComputed(one) && !one.contains("#"))
                        .isPresent()
                && !isAdvertisedAsLocalhost(listener);
        return isKnown
                || host.filter(one -> refersTo(one, OF_NODE)).isPresent()
                || (!listener.equals(betweenBrokers())
                        && new OutsideServices(List.of(set))
                                .leadingTo(port)
                                .findAny()
                                .isPresent());
    }

    private Stream<String> advertisedHosts(String listener) {
        return new AdvertisedAddresses(set, listener).stated().map(ListenerAddress::host);
    }

    /** Kubernetes finds pods and Services by short names, too: {@code POD.SERVICE} or {@code SERVICE.NAMESPACE}. */
    private boolean isInside(String host) {
        String[] labels = host.split("[.]", 3);
        // In manifests, any other short name is likely a placeholder. In a running pod, it is the name of a node.
        boolean isPlaceholder = !set.isCollected() && host.matches("[A-Za-z0-9-]*") && !host.equals("localhost");
        return host.isEmpty()
                || isPlaceholder
                || set.running().stream().anyMatch(pod -> pod.name().equals(host))
                || host.matches(".*[.]svc([.].*)?|.*[.]pod[.].*|[$][{(]?HOSTNAME[)}]?")
                || refersTo(host, Set.of("metadata.name", "status.podIP"))
                || set.pods().contains(labels[0])
                // Whatever stands before the Service of the pods is a placeholder for their names.
                || set.object()
                        .given("spec", "serviceName")
                        .filter(name -> host.endsWith("." + name) || host.endsWith("." + name + "." + set.namespace()))
                        .isPresent()
                || (set.objects().find("Service", labels[0]).isPresent()
                        && (labels.length == 1 || labels[1].equals(set.namespace())))
                || addressesInside().anyMatch(address -> host.equals(Names.inAddress(address)));
    }

    private Stream<String> addressesInside() {
        return Stream.concat(
                set.running().stream().flatMap(pod -> pod.ipAddress().stream()),
                set.objects().ofKind("Service").flatMap(service -> service.given("spec", "clusterIP").stream()));
    }

    /** Whether a host is nothing but a variable with one of these fields of the pod. */
    private boolean refersTo(String host, Set<String> fields) {
        return host.startsWith("$")
                && fields.contains(
                        set.variable(host.replaceAll("[$(){}]", "")).text("valueFrom", "fieldRef", "fieldPath"));
    }
}
