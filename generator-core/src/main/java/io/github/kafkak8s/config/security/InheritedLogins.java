package io.github.kafkak8s.config.security;

import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Inherited.Login;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The logins with which new pods connect to the pods of the old installation, and with which existing clients still connect. Passwords are
 * only in environment variables, and Kafka inserts them into its settings.
 */
public final class InheritedLogins {
    /** The prefix of the environment variables with passwords. */
    public static final String VARIABLE = "INHERITED_";

    /** The environment variable with the list of all clients' passwords. */
    public static final String OF_CLIENTS = VARIABLE + "CLIENT_PASSWORDS";

    private static final String OF_CLIENT = VARIABLE + "CLIENT_PASSWORD_";

    private static final String PROVIDERS = "config.providers";

    private InheritedLogins() {}

    /** The variables of a container, with the keys of the Secret that they come from; none without such logins. */
    public static SortedMap<String, EnvironmentSource> variables(PodSet podSet) {
        SortedMap<String, EnvironmentSource> variables = new TreeMap<>();
        Layout layout = podSet.layout();
        logins(layout).filter(inherited -> podSet.isKafka()).ifPresent(inherited -> {
            String secret = layout.inheritedSecret().orElseThrow();
            List<PodLogin> all = layout.isWithKRaft()
                    ? List.of(PodLogin.toBrokers(inherited), PodLogin.toControllers(inherited))
                    : List.of(PodLogin.toBrokers(inherited));
            all.stream()
                    .filter(login -> login.mechanism() != Login.NONE)
                    .forEach(
                            login -> variables.put(login.variable(), EnvironmentSource.secretKey(secret, login.key())));
            if (hasClients(podSet, inherited)) {
                variables.put(OF_CLIENTS, EnvironmentSource.secretKey(secret, "client-passwords"));
            }
        });
        return variables;
    }

    /** Names of the variables that a container or its script sets. */
    public static Set<String> names(PodSet podSet) {
        Set<String> names = new TreeSet<>(variables(podSet).keySet());
        names.addAll(clientVariables(podSet));
        return names;
    }

    /** The variables into which {@code start.sh} splits {@link #OF_CLIENTS}, one for each client. */
    public static List<String> clientVariables(PodSet podSet) {
        int clients = logins(podSet.layout())
                .filter(inherited -> hasClients(podSet, inherited))
                .map(inherited -> inherited.clientUsers().size())
                .orElse(0);
        return IntStream.rangeClosed(1, clients)
                .mapToObj(user -> OF_CLIENT + user)
                .toList();
    }

    /** The settings in {@code server.properties} for these logins. */
    static Map<String, String> of(PodSet podSet) {
        Map<String, String> lines = new LinkedHashMap<>();
        Layout layout = podSet.layout();
        logins(layout).ifPresent(inherited -> {
            lines.putAll(provider());
            if (inherited.brokerLogin() != Login.NONE) {
                lines.put(
                        "sasl.mechanism.inter.broker.protocol",
                        inherited.brokerLogin().toString());
            }
            Login toControllers = inherited.controllerLogin();
            if (layout.isWithKRaft() && toControllers != Login.NONE) {
                lines.put("sasl.mechanism.controller.protocol", toControllers.toString());
                layout.control().stream().filter(InheritedLogins::isOne).forEach(endpoint -> {
                    lines.put(endpoint.prefix() + "sasl.enabled.mechanisms", toControllers.toString());
                    lines.put(
                            endpoint.prefix() + Jaas.key(toControllers),
                            PodLogin.toControllers(inherited).ofServer());
                });
            }
        });
        layout.inherited()
                .ifPresent(inherited -> podSet.endpoints().stream()
                        .filter(endpoint -> isOne(endpoint) && !layout.control().contains(endpoint))
                        .forEach(endpoint -> lines.putAll(ofBrokers(
                                endpoint, inherited, layout.replication().contains(endpoint)))));
        return lines;
    }

    private static Map<String, String> ofBrokers(Endpoint endpoint, Inherited inherited, boolean between) {
        Map<Login, String> entries = new EnumMap<>(Login.class);
        plain(endpoint, inherited, between).ifPresent(entry -> entries.put(Login.PLAIN, entry));
        for (Login scram : List.of(Login.SCRAM_SHA_256, Login.SCRAM_SHA_512)) {
            boolean isOwn = between && inherited.brokerLogin() == scram;
            entries.put(scram, isOwn ? PodLogin.toBrokers(inherited).ofServer() : Jaas.entry(scram, ""));
        }
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put(endpoint.prefix() + "sasl.enabled.mechanisms", Jaas.mechanisms(entries.keySet()));
        entries.forEach((mechanism, entry) -> lines.put(endpoint.prefix() + Jaas.key(mechanism), entry));
        return lines;
    }

    /** The entry with all users of PLAIN at a listener; absent if nothing defines such users. */
    private static Optional<String> plain(Endpoint endpoint, Inherited inherited, boolean between) {
        PodLogin brokers = PodLogin.toBrokers(inherited);
        if (between && brokers.isWhole() && brokers.mechanism() == Login.PLAIN) {
            return Optional.of(brokers.ofServer());
        }
        String own = between && !brokers.isWhole() ? brokers.plainOptions() : "";
        return endpoint.clients()
                .filter(listener -> listener.plainUsers().isPresent())
                .map(listener -> PlainLogins.entry(listener, own))
                .or(() -> inherited
                        .passwords()
                        .map(secret -> Jaas.entry(
                                Login.PLAIN, own + (endpoint.clients().isPresent() ? clients(inherited) : ""))));
    }

    private static String clients(Inherited inherited) {
        StringBuilder options = new StringBuilder();
        List<String> users = inherited.clientUsers();
        for (int i = 0; i < users.size(); i++) {
            options.append(" user_" + users.get(i) + "=\"${env:" + OF_CLIENT + (i + 1) + "}\"");
        }
        return options.toString();
    }

    /** How Kafka's tools log in from the pods of a set. A controller's tools may connect to a controller of the old installation. */
    static Map<String, String> ofTools(PodSet podSet) {
        Map<String, String> lines =
                new LinkedHashMap<>(Map.of("security.protocol", SecurityProtocol.SASL_PLAINTEXT.toString()));
        Map<String, String> login = ofClient(podSet);
        lines.put("sasl.mechanism", login.get("sasl.mechanism"));
        lines.putAll(provider());
        lines.putAll(login);
        return lines;
    }

    /** How a client logs in that runs in the pods of a set. */
    static Map<String, String> ofClient(PodSet podSet) {
        Inherited inherited = logins(podSet.layout()).orElseThrow();
        PodLogin login =
                podSet.kind() == PodSet.Kind.BROKER ? PodLogin.toBrokers(inherited) : PodLogin.toControllers(inherited);
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("sasl.mechanism", login.mechanism().toString());
        lines.put("sasl.jaas.config", login.ofClient());
        return lines;
    }

    private static Optional<Inherited> logins(Layout layout) {
        return layout.inherited().filter(inherited -> layout.inheritedSecret().isPresent());
    }

    private static boolean hasClients(PodSet podSet, Inherited inherited) {
        return inherited.passwords().isPresent()
                && !inherited.clientUsers().isEmpty()
                && podSet.endpoints().stream()
                        .anyMatch(endpoint ->
                                isOne(endpoint) && endpoint.clients().isPresent());
    }

    private static boolean isOne(Endpoint endpoint) {
        return endpoint.protocol() == SecurityProtocol.SASL_PLAINTEXT;
    }

    private static Map<String, String> provider() {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put(PROVIDERS, "env");
        lines.put(PROVIDERS + ".env.class", Jaas.FROM_ENVIRONMENT);
        return lines;
    }
}
