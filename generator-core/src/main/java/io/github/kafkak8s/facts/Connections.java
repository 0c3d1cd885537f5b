package io.github.kafkak8s.facts;

import io.github.kafkak8s.layout.Port;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the pods of a cluster connect to each other. While they restart one by one, old and new ones must offer what the others use.
 *
 * @param offers ports with their protocols, the origin of the certificates, and who may do everything
 * @param uses the same, as far as the pods themselves depend on it
 */
public record Connections(Set<String> offers, Set<String> uses) {
    private static final String OFFERS = "offers";
    private static final String USES = "uses";
    private static final String SEPARATOR = ";";

    /** What begins the origin of certificates. */
    public static final String CERTIFICATES = "Certificates of ";

    private static final Pattern LOGIN = Pattern.compile(" username=\"([^\"]*)\"");

    /** What stands for a whole JAAS entry, whose user only the Secret knows. */
    private static final Pattern ENTRY = Pattern.compile("\\$\\{env:INHERITED_[A-Z]+_JAAS}");

    private Connections() {
        this(new LinkedHashSet<>(), new LinkedHashSet<>());
    }

    /** Of ZooKeeper servers. */
    public static Connections ofServers(boolean withTls) {
        Connections connections = new Connections();
        connections.add(withTls ? "servers with TLS" : "servers without TLS", true);
        return connections;
    }

    /**
     * Of Kafka pods.
     *
     * @param settings of {@code server.properties}; nothing is known without them
     * @param certificates their origin; empty without any
     * @param secret with the passwords of an installation that was taken over; empty without one
     */
    public static Connections of(Map<String, String> settings, String certificates, String secret) {
        Connections connections = new Connections();
        List<String> used = Stream.concat(
                        entries(settings, "inter.broker.listener.name", ","),
                        entries(settings, "controller.listener.names", ",").limit(1))
                .toList();
        Map<String, String> listeners = listeners(settings);
        if (listeners.isEmpty()) {
            return connections;
        }
        listeners.forEach((name, port) -> connections.add(port, used.contains(name)));
        boolean withTls = connections.uses.stream().anyMatch(port -> port.endsWith(" SSL"));
        if (!certificates.isEmpty()) {
            connections.add(certificates, withTls);
        }
        connections.users(settings, withTls);
        listeners
                .keySet()
                .forEach(listener -> connections.inherited(settings, listener, secret, used.contains(listener)));
        return connections;
    }

    /** Port and protocol of each listener in {@code server.properties}, in its order. */
    public static Map<String, String> listeners(Map<String, String> settings) {
        Map<String, String> protocols = new HashMap<>();
        entries(settings, "listener.security.protocol.map", ",")
                .forEach(entry -> protocols.put(name(entry), entry.substring(entry.indexOf(':') + 1)));
        Map<String, String> listeners = new LinkedHashMap<>();
        entries(settings, "listeners", ",")
                .forEach(entry -> listeners.put(
                        name(entry), entry.substring(entry.lastIndexOf(':') + 1) + " " + protocols.get(name(entry))));
        return listeners;
    }

    /** Whether something that pods offer or use is the origin of their certificates. */
    public static boolean isCertificates(String used) {
        return used.startsWith(CERTIFICATES);
    }

    /** The first super user but the nameless one is the cluster itself. Without ACLs, everybody may do everything. */
    private void users(Map<String, String> settings, boolean withTls) {
        List<String> users = entries(settings, "super.users", SEPARATOR).toList();
        offers.addAll(users);
        if (settings.containsKey("authorizer.class.name") && withTls) {
            users.stream()
                    .filter(user -> !user.equals("User:ANONYMOUS"))
                    .findFirst()
                    .ifPresent(uses::add);
        } else {
            offers.add("User:");
        }
    }

    /** In a cluster that was taken over, brokers find each other by the name of their listener, and log in with passwords. */
    private void inherited(Map<String, String> settings, String listener, String secret, boolean used) {
        if (!Port.isBetweenPods(listener)) {
            add("the listener " + listener, used);
        }
        String prefix = "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
        settings.forEach((key, value) -> {
            Matcher login = LOGIN.matcher(value);
            if (!key.startsWith(prefix) || !key.endsWith(".sasl.jaas.config")) {
                return;
            }
            if (login.find()) {
                add("the login " + login.group(1) + " of the Secret " + secret, used);
            } else if (ENTRY.matcher(value).matches()) {
                String mechanism = key.substring(prefix.length(), key.indexOf('.', prefix.length()));
                add("the login with " + mechanism.toUpperCase(Locale.ROOT) + " of the Secret " + secret, used);
            }
        });
    }

    private void add(String offered, boolean used) {
        offers.add(offered);
        if (used) {
            uses.add(offered);
        }
    }

    private static Stream<String> entries(Map<String, String> settings, String key, String separator) {
        return Stream.of(settings.getOrDefault(key, "").split(separator, -1)).filter(entry -> !entry.isEmpty());
    }

    private static String name(String entry) {
        return entry.replaceFirst(":.*", "");
    }

    /** As {@code facts.properties} says them. */
    public Map<String, String> facts() {
        return Map.of(OFFERS, String.join(SEPARATOR, offers), USES, String.join(SEPARATOR, uses));
    }

    /** What {@link #facts} says; empty for older renderings, which lack these facts. */
    public static Optional<Connections> read(Map<String, String> facts) {
        return facts.containsKey(USES)
                ? Optional.of(new Connections(set(facts, OFFERS), set(facts, USES)))
                : Optional.empty();
    }

    private static Set<String> set(Map<String, String> facts, String key) {
        return entries(facts, key, SEPARATOR).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** What pods here need of others and do not find there. */
    public List<String> missingIn(Connections other) {
        return uses.stream()
                .filter(used -> !other.offers.isEmpty() && !other.offers.contains(used))
                .filter(used -> !(used.startsWith("User:") && other.offers.contains("User:")))
                .toList();
    }
}
