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

    /** Here and not in {@code server.properties}, where a chart's values can replace the list. */
    private static final String ADD_PROVIDER = """
            # Kafka reads the users of SASL PLAIN from the environment, with one more config provider.
            providers=$(sed -n 's/^config[.]providers=\\(..*\\)/\\1,/p' "$config" | tail -n 1)
            printf 'config.providers=%%s\\n' "${providers}%s" >>"$config"
            # A container that restarts before its turn in an update lacks new variables. These users cannot log in until then.
            """.formatted(PROVIDER);

    /**
     * Kafka resolves references again in what it has resolved, so not even a dollar sign may stay. Octal escapes end at 255, and how Java
     * decodes other characters in variables depends on the image. Kafka lets nobody log in with an empty password.
     */
    private static final String ESCAPE = """
            # password VARIABLE PLACE: escapes each byte, so that JAAS reads quotes and line breaks as they are.
            password() {
              bytes=$(printenv "$1" | od -An -v -to1)
              bytes=$(printf %s "$bytes" | tr -dc 0-7 | sed 's/.../ &/g')
              case $bytes in
                " 012") echo "The password in $2 is empty." >&2; exit 1 ;;
                *" "[23]*) echo "The password in $2 contains characters other than ASCII." >&2; exit 1 ;;
              esac
              export "$1=$(printf %s "${bytes% 012}" | tr ' ' '\\134')"
            }
            """;

    private PlainLogins() {}

    /** The variables of a container, with the keys of the Secrets that they come from. */
    public static SortedMap<String, EnvironmentSource> variables(PodSet podSet) {
        SortedMap<String, EnvironmentSource> variables = new TreeMap<>();
        for (Listener listener : listeners(podSet)) {
            PlainUsers users = listener.plainUsers().orElseThrow();
            if (users instanceof PlainUsers.Jaas jaas) {
                variables.put(ofEntry(listener), EnvironmentSource.secretKey(jaas.secret(), jaas.key()));
            }
            names(listener)
                    .forEach(user ->
                            variables.put(ofUser(listener, user), EnvironmentSource.secretKey(users.secret(), user)));
        }
        return variables;
    }

    /** The lines of {@code start.sh} that prepare the variables for Kafka; none without such users. */
    public static String script(PodSet podSet) {
        List<Listener> listeners = listeners(podSet);
        if (listeners.isEmpty()) {
            return "";
        }
        StringBuilder lines = new StringBuilder(ADD_PROVIDER);
        if (listeners.stream().anyMatch(listener -> !isWhole(listener))) {
            lines.append(ESCAPE);
        }
        for (Listener listener : listeners) {
            if (isWhole(listener)) {
                lines.append(
                        "export %1$s=\"${%1$s-%2$s}\"\n".formatted(ofEntry(listener), Jaas.entry(Login.PLAIN, "")));
            }
            String secret = listener.plainUsers().orElseThrow().secret();
            names(listener)
                    .forEach(user -> lines.append("password %s \"the key %s of the Secret %s\"\n"
                            .formatted(ofUser(listener, user), user, secret)));
        }
        return lines.toString();
    }

    /** The users of a listener that the description names. */
    public static List<String> names(Listener listener) {
        return listener.plainUsers().orElse(null) instanceof PlainUsers.InSecret listed ? listed.users() : List.of();
    }

    /** What {@code server.properties} says about the provider. */
    static Map<String, String> provider(PodSet podSet) {
        return listeners(podSet).isEmpty()
                ? Map.of()
                : Map.of("config.providers." + PROVIDER + ".class", Jaas.FROM_ENVIRONMENT);
    }

    /**
     * The JAAS entry of a listener with such users.
     *
     * @param options further ones, for which an entry from a Secret has no place
     */
    static String entry(Listener listener, String options) {
        return isWhole(listener)
                ? reference(ofEntry(listener))
                : Jaas.entry(
                        Login.PLAIN,
                        names(listener).stream()
                                .map(user -> " user_" + user + "=\"" + reference(ofUser(listener, user)) + "\"")
                                .collect(Collectors.joining("", options, "")));
    }

    private static boolean isWhole(Listener listener) {
        return listener.plainUsers().orElse(null) instanceof PlainUsers.Jaas;
    }

    private static List<Listener> listeners(PodSet podSet) {
        return podSet.clientListeners().stream()
                .filter(listener -> listener.plainUsers().isPresent())
                .toList();
    }

    private static String reference(String variable) {
        return "${" + PROVIDER + ":" + variable + "}";
    }

    private static String ofEntry(Listener listener) {
        return "PLAIN_JAAS_" + listener.name();
    }

    /** By name and not by position: a container that restarts during an update has the new settings and the old variables. */
    private static String ofUser(Listener listener, String user) {
        return "PLAIN_PASSWORD_" + listener.name() + "_"
                + NOT_IN_VARIABLES
                        .matcher(user)
                        .replaceAll(sign -> "_"
                                + HexFormat.of().toHexDigits((byte) sign.group().charAt(0)));
    }
}
