package io.github.kafkak8s.changes.network;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.yaml.Part;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients that could connect to pods, and cannot after a change.
 *
 * @param was the pods that run
 * @param is what they become
 */
record ClientChanges(RunningCluster before, RunningSet was, RunningCluster after, RunningSet is, Findings findings) {
    private static final String INSIDE = RunningListeners.INSIDE;
    private static final String WHICH = "listeners[";
    private static final Set<String> BETWEEN_SERVERS =
            Set.of(Port.ZOOKEEPER_SERVER.name(), Port.ZOOKEEPER_ELECTION.name());

    void check() {
        if (was.isBroker()) {
            brokers();
        } else if (!was.isController()) {
            others(
                    "Clients of ZooKeeper ",
                    "networking.networkPolicies",
                    "To keep them, use .networking(n -> n.networkPolicies(false)).");
        }
    }

    static void companions(RunningCluster before, RunningCluster after, Findings findings) {
        before.objects().ofKind("Deployment").forEach(companion -> {
            RunningSet was = RunningSet.of(companion, before.objects());
            RunningSet is = RunningSet.of(after.objects().same(companion), after.objects());
            if (!is.object().isEmpty()) {
                new ClientChanges(before, was, after, is, findings)
                        .others("Clients ", "companions", "To keep them, add them to the companion's peers(…).");
            }
        });
    }

    private void brokers() {
        RunningListeners earlier = RunningListeners.of(was);
        RunningListeners now = RunningListeners.of(is);
        if (now.clients().isEmpty()) {
            return;
        }
        earlier.clients().forEach((listener, port) -> {
            Admission admission = Admission.of(before, was, port(was, port));
            Optional<String> same = now.clients().entrySet().stream()
                    .filter(one -> one.getValue().equals(port))
                    .map(Map.Entry::getKey)
                    .findFirst();
            if (admission.isNobody()) {
                return;
            }
            if (same.isPresent()) {
                String next = same.get();
                if (!next.equals(listener)) {
                    // Services find ports by their names.
                    findings.note(
                            Effect.ROLLING_RESTART,
                            is.name() + ", listener " + listener
                                    + ": is renamed. Connected clients are not affected, but new clients"
                                    + " cannot connect through a Service until a broker has restarted.");
                }
                peers(next, port, admission, now);
                addresses(next, earlier.address(listener), now.address(next));
                logins(next, logins(was, listener), logins(is, next));
            } else {
                String next = now.clients().get(listener);
                refuse(
                        listener,
                        WHICH + listener + "]",
                        port,
                        next == null ? "no listener" : next,
                        "Its clients would be cut off.",
                        "Keep " + source(listener, port) + " in listeners(…) until no client uses it"
                                + (next == null ? "." : ", and give the new listener a different name and port."));
            }
        });
    }

    private void refuse(String listener, String path, String from, String to, String effect, String instead) {
        findings.refuse(new Refusal(Harm.CLIENTS, was.name() + ":" + listener, path, from, to, effect, instead));
    }

    /** Who may connect, where NetworkPolicies are enforced. */
    private void peers(String listener, String port, Admission admitted, RunningListeners listeners) {
        Admission now = Admission.of(after, is, port(is, port));
        boolean isOutside = !listeners.address(listener).equals(INSIDE);
        Map<Boolean, List<Peer>> lost = now.lost(admitted, is.namespace(), isOutside);
        if (!lost.get(true).isEmpty()) {
            Optional<String> peers =
                    admitted.everyone() ? Optional.of(".anyPeer()") : now.java(lost.get(true), is.namespace());
            boolean isWhole = listeners.clients().size() == 1
                    && !isOutside
                    && CertificateNames.volume(is, listener).isEmpty();
            refuse(
                    listener,
                    WHICH + listener + "].peers",
                    admitted.toString(),
                    now.toString(),
                    "Clients " + words(lost.get(true)) + " would be cut off immediately.",
                    peers.map(these -> isWhole
                                    ? "To keep them, use .listeners(" + source(listener, port) + these + ")."
                                    : "To keep them, add " + these + " to " + source(listener, port) + ".")
                            .orElse("Keep the listener's previous peers."));
        } else if (!lost.get(false).isEmpty()) {
            findings.first(
                    Effect.ONE_WAY,
                    is.name() + ", port " + listener + ": clients " + words(lost.get(false))
                            + " may be cut off. Check that only " + now + " need to connect.");
        } else if (!admitted.everyone() && now.everyone()) {
            findings.note(Effect.DYNAMIC, is.name() + ", port " + listener + ": all clients may now connect.");
        }
    }

    private static String words(List<Peer> peers) {
        return peers.stream().map(Peer::toString).collect(Collectors.joining(" and clients "));
    }

    /** Where brokers send clients, once these have connected. */
    private void addresses(String listener, String other, String address) {
        List<String> earlier = RunningListeners.ofEachPod(other, was);
        List<String> now = RunningListeners.ofEachPod(address, is);
        // With the same script, a template only yields more or fewer addresses.
        if (other.equals(address) || earlier.equals(now) || was.script().equals(is.script())) {
            return;
        }
        // A shifted range of node ports overlaps the old range, but no broker keeps its address.
        boolean isOther = Collections.disjoint(List.of(address.split(", ", -1)), List.of(other.split(", ", -1)))
                && IntStream.range(0, Math.min(earlier.size(), now.size()))
                        .noneMatch(pod -> earlier.get(pod).equals(now.get(pod)));
        if (other.equals(INSIDE) || !isOther) {
            findings.first(
                    Effect.ONE_WAY,
                    is.name() + ", listener " + listener + ": brokers advertise " + address + " instead of " + other
                            + ". Check that all clients can reach the new addresses.");
        } else {
            refuse(
                    listener,
                    WHICH + listener + "].access",
                    other,
                    address,
                    "External clients that use the old addresses would be cut off.",
                    "Keep the listener's access(…), and add a second listener for the new addresses.");
        }
    }

    /** How clients may log in. */
    private static List<String> logins(RunningSet brokers, String listener) {
        String all = brokers.setting("listener.name." + listener + ".sasl.enabled.mechanisms");
        return Stream.of(all.split(",", -1)).filter(one -> !one.isEmpty()).toList();
    }

    private void logins(String listener, List<String> earlier, List<String> now) {
        // PlainUserChanges names the users of PLAIN.
        if (!earlier.stream().allMatch(mechanism -> now.contains(mechanism) || mechanism.equals("PLAIN"))) {
            refuse(
                    listener,
                    WHICH + listener + "]",
                    String.join(", ", earlier),
                    String.join(", ", now),
                    "Clients that use a removed SASL mechanism would be cut off.",
                    hasTokens(was, listener) || hasTokens(is, listener)
                            ? "Keep the listener until no client uses it, and add a second listener for the new mechanism."
                            : "Keep scramSha256() until no client uses SCRAM-SHA-256.");
        }
    }

    private static boolean hasTokens(RunningSet brokers, String listener) {
        return logins(brokers, listener).contains("OAUTHBEARER");
    }

    /** Ports that are no listeners: of ZooKeeper, and of companions with a pod of their own. */
    private void others(String who, String path, String instead) {
        for (Part port : was.ports()) {
            Admission admitted = Admission.of(before, was, port);
            Admission now = Admission.of(after, is, port);
            List<Peer> lost = now.lost(admitted, is.namespace(), false).get(true);
            if (!lost.isEmpty() && !BETWEEN_SERVERS.contains(port.at("name").text())) {
                refuse(
                        port.at("name").text(),
                        path,
                        admitted.toString(),
                        now.toString(),
                        who + words(lost) + " would be cut off immediately.",
                        instead);
            }
        }
    }

    /** @param port number and protocol */
    private static Part port(RunningSet brokers, String port) {
        return brokers.ports().stream()
                .filter(one -> port.startsWith(one.at("containerPort").text() + " "))
                .findFirst()
                .orElse(new Part(Map.of("containerPort", port.replaceFirst(" .*", ""))));
    }

    /** As descriptions say it. */
    private String source(String listener, String port) {
        String factory = switch (port.replaceFirst(".* ", "")) {
            case "SASL_SSL" -> hasTokens(was, listener) ? "oauth" : "scram";
            case "SSL" -> "mutualTls";
            // An inherited listener offers SCRAM-SHA-256 first, or PLAIN.
            case "SASL_PLAINTEXT" ->
                logins(was, listener).indexOf("SCRAM-SHA-512") == 0 ? "scramWithoutTls" : "inherited";
            default -> "plaintext";
        };
        return "Listener." + factory + "(\"" + listener + "\", " + port.replaceFirst(" .*", "")
                + (factory.equals("oauth") ? ", …)" : ")");
    }
}
