package io.github.kafkak8s.changes.network;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.facts.Connections;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.yaml.Part;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Clients that log in as the {@code plainUsers} of a listener, and cannot after a change. */
final class PlainUserChanges {
    /** One user with a password, or a whole entry. */
    private static final Pattern SOURCE = Pattern.compile("(?: user_([^=]+)=\")?\\$\\{plainusers:([^}]+)}");

    /** Stands for the users that only the Secret knows. */
    private static final String UNKNOWN = "the users of a JAAS entry";

    private PlainUserChanges() {}

    /** Also of a listener that brokers share with clients. {@link ClientChanges} reports listeners that are gone. */
    static void check(RunningSet was, RunningSet is, Findings findings) {
        Map<String, String> now = Connections.listeners(is.settings());
        Connections.listeners(was.settings())
                .forEach((listener, port) -> now.forEach((next, same) -> {
                    if (same.equals(port)) {
                        String name = next.toLowerCase(Locale.ROOT);
                        compare(is.name(), name, users(was, listener), users(is, next), findings);
                    }
                }));
    }

    private static void compare(
            String set, String listener, Map<String, Part> earlier, Map<String, Part> now, Findings findings) {
        List<String> lost =
                earlier.keySet().stream().filter(user -> !now.containsKey(user)).toList();
        boolean mayStay = now.containsKey(UNKNOWN) || (earlier.containsKey(UNKNOWN) && !now.isEmpty());
        if (!lost.isEmpty() && !mayStay) {
            findings.refuse(new Refusal(
                    Harm.CLIENTS,
                    set + ":" + listener,
                    "listeners[" + listener + "].plainUsers",
                    String.join(", ", earlier.keySet()),
                    now.isEmpty() ? "no users" : String.join(", ", now.keySet()),
                    "Clients that log in with PLAIN as " + String.join(", ", lost) + " would be cut off.",
                    "Keep these users in plainUsers(…) until no client uses them."));
        } else if (!now.entrySet().containsAll(earlier.entrySet())) {
            findings.first(
                    Effect.ONE_WAY,
                    set + ", listener " + listener + ": the PLAIN users now come from a different Secret or key."
                            + " Check that all users and their passwords are there.");
        }
    }

    /** Each with the Secret and the key of its password. */
    private static SortedMap<String, Part> users(RunningSet brokers, String listener) {
        String entry =
                brokers.setting("listener.name." + listener.toLowerCase(Locale.ROOT) + ".plain.sasl.jaas.config");
        Part variables = brokers.podSpec().at("containers").named("kafka").at("env");
        SortedMap<String, Part> users = new TreeMap<>();
        SOURCE.matcher(entry)
                .results()
                .forEach(source -> users.put(
                        source.group(1) == null ? UNKNOWN : source.group(1),
                        variables.named(source.group(2)).at("valueFrom")));
        return users;
    }
}
