package io.github.kafkak8s.takeover.running;

import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.takeover.input.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where brokers and controllers listen, and where they send their clients.
 *
 * @param set whose settings say so
 */
public record KafkaListeners(KafkaSet set) {
    /** The SASL mechanisms with user and password. */
    public static final List<String> WITH_PASSWORD = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");

    /** How charts call the listener for clients of other networks. */
    private static final Pattern OUTSIDE = Pattern.compile("(?i)(external|outside|public).*");

    /** A host that scripts fill in, or one of Kubernetes. */
    private static final Pattern INSIDE = Pattern.compile("[$]|placeholder|\\.svc(\\.|$)|#|localhost");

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
        return ListenerAddress.all(all).filter(address -> address.port().matches("[0-9]{1,5}") == withNumber);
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

    /** The SASL mechanisms of a listener with logins. If the input does not say, a script or the image does: then all with passwords. */
    public List<String> mechanisms(String listener) {
        return setting(listener, "sasl.enabled.mechanisms")
                .map(all -> List.of(all.toUpperCase(Locale.ROOT).split(" *, *")))
                .orElse(WITH_PASSWORD);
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
        return !isAdvertisedOutside(listener)
                && ListenerAddress.all(set.setting("advertised.listeners").orElse(""))
                        .noneMatch(address -> address.listener().equals(listener)
                                && address.host().matches("localhost|127[.]0[.]0[.]1"));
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

    /** Whether a listener answers at localhost within its pod. */
    public boolean isAtLocalhost(String listener) {
        return ListenerAddress.all(set.setting("listeners").orElse(""))
                .filter(address -> address.listener().equals(listener))
                .allMatch(address -> WITH_LOCALHOST.contains(address.host()));
    }

    /** Whether a listener is for clients outside Kubernetes: by its name, by its ports on the nodes, or by the host that it advertises. */
    public boolean isAdvertisedOutside(String listener) {
        String port = String.valueOf(ports().get(listener));
        if (OUTSIDE.matcher(listener).matches()
                || set.pod().text("hostNetwork").equals("true")
                || set.container().items("ports").stream()
                        .anyMatch(one -> one.at("hostPort").isPresent()
                                && one.text("containerPort").equals(port))) {
            return true;
        }
        Optional<String> advertised = set.setting("advertised.listeners")
                .or(() -> set.setting("advertised.host.name")
                        .map(host -> "PLAINTEXT://" + Names.inAddress(host) + ":" + port));
        return ListenerAddress.all(advertised.orElse(""))
                .filter(address -> address.listener().equals(listener))
                .map(ListenerAddress::host)
                .anyMatch(host -> !host.isEmpty() && !isInside(host));
    }

    /** Kubernetes finds pods and Services by short names, too: {@code POD.SERVICE} or {@code SERVICE.NAMESPACE}. */
    private boolean isInside(String host) {
        String[] labels = host.split("[.]", 3);
        return INSIDE.matcher(host).find()
                || (labels.length == 1 && !host.startsWith("["))
                || set.pods().contains(labels[0])
                // Whatever stands before the Service of the pods is a placeholder for their names.
                || set.service()
                        .filter(name -> host.endsWith("." + name) || host.endsWith("." + name + "." + set.namespace()))
                        .isPresent()
                || set.objects().find("Service", labels[0]).isPresent();
    }
}
