package io.github.kafkak8s.config.security;

import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.listener.Inherited.Login;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.PlainUsers;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** How clients log in as the {@link PlainUsers} of listeners. Passwords are in environment variables only. */
public final class PlainLogins {
    /** A config provider of its own, because the description's provider {@code env} may hide variables. */
    public static final String PROVIDER = "plainusers";

    private static final Pattern NOT_IN_VARIABLES = Pattern.compile("[^A-Za-z0-9]");

    private PlainLogins() {}

    /** The variables of a container, with the keys of the Secrets that they come from. */
    public static SortedMap<String, EnvironmentSource> variables(PodSet podSet) {
        SortedMap<String, EnvironmentSource> variables = new TreeMap<>();
        for (Listener listener : listeners(podSet)) {
            PlainUsers users = listener.plainUsers().orElseThrow();
            if (users instanceof PlainUsers.Jaas jaas) {
                variables.put(entryVariable(listener), EnvironmentSource.secretKey(jaas.secret(), jaas.key()));
            }
            names(listener)
                    .forEach(user -> variables.put(
                            passwordVariable(listener, user), EnvironmentSource.secretKey(users.secret(), user)));
        }
        return variables;
    }

    /** The users of a listener that the description names. */
    public static List<String> names(Listener listener) {
        return listener.plainUsers().orElse(null) instanceof PlainUsers.InSecret listed ? listed.users() : List.of();
    }

    /** The setting in {@code server.properties} that defines the config provider. */
    static Map<String, String> provider(PodSet podSet) {
        return listeners(podSet).isEmpty()
                ? Map.of()
                : Map.of("config.providers." + PROVIDER + ".class", Jaas.FROM_ENVIRONMENT);
    }

    /**
     * The JAAS entry of a listener with such users.
     *
     * @param options further JAAS options, which cannot be added to an entry from a Secret
     */
    public static String entry(Listener listener, String options) {
        return hasJaasEntry(listener)
                ? reference(entryVariable(listener))
                : Jaas.entry(
                        Login.PLAIN,
                        names(listener).stream()
                                .map(user ->
                                        " user_" + user + "=\"" + reference(passwordVariable(listener, user)) + "\"")
                                .collect(Collectors.joining("", options, "")));
    }

    /** Whether a Secret contains the listener's whole JAAS entry, instead of one password for each user. */
    public static boolean hasJaasEntry(Listener listener) {
        return listener.plainUsers().orElse(null) instanceof PlainUsers.Jaas;
    }

    /** The listeners that have PLAIN users. */
    public static List<Listener> listeners(PodSet podSet) {
        return podSet.clientListeners().stream()
                .filter(listener -> listener.plainUsers().isPresent())
                .toList();
    }

    private static String reference(String variable) {
        return "${" + PROVIDER + ":" + variable + "}";
    }

    /** The environment variable with a listener's whole JAAS entry. */
    public static String entryVariable(Listener listener) {
        return "PLAIN_JAAS_" + listener.name();
    }

    /**
     * The environment variable with a user's password. It is named after the user and not after a position, because a container that
     * restarts during an update has the new settings and the old variables.
     */
    public static String passwordVariable(Listener listener, String user) {
        return "PLAIN_PASSWORD_" + listener.name() + "_"
                + NOT_IN_VARIABLES
                        .matcher(user)
                        .replaceAll(sign -> "_"
                                + HexFormat.of().toHexDigits((byte) sign.group().charAt(0)));
    }
}
