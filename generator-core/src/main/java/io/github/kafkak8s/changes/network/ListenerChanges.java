package io.github.kafkak8s.changes.network;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.facts.Connections;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.yaml.Part;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who can still connect after a change: brokers to each other, and clients. */
public final class ListenerChanges {

    private static final Pattern CLIENT =
            Pattern.compile(" user_([^=]+)=\"\\$\\{env:INHERITED_CLIENT_PASSWORD_([0-9]+)}");

    private ListenerChanges() {}

    public static void check(RunningCluster before, RunningCluster after, Findings findings) {
        encryption(before, after, findings);
        before.commonBrokers(after).ifPresent(sets -> rights(sets.getKey(), sets.getValue(), findings));
        outside(before, after, findings);
        CertificateNames.check(before, after, findings);
        LostNames.check(before, after, findings);
        before.common(after).forEach((was, is) -> {
            if (is.isBroker()) {
                users(was, is, findings);
                PlainUserChanges.check(was, is, findings);
                certificates(was, is, findings);
                LoginChanges.check(was, is, findings);
            }
            new ClientChanges(before, was, after, is, findings).check();
        });
        ClientChanges.companions(before, after, findings);
        ServiceChanges.check(before, after, findings);
        EgressChanges.check(before, after, findings);
    }

    /** While pods restart one by one, old and new ones must offer what the others use. */
    private static void encryption(RunningCluster before, RunningCluster after, Findings findings) {
        Set<String> old = new LinkedHashSet<>();
        Set<String> now = new LinkedHashSet<>();
        before.common(after).forEach((was, is) -> {
            old.addAll(was.connections().missingIn(is.connections()));
            now.addAll(is.connections().missingIn(was.connections()));
        });
        if ((old.isEmpty() && now.isEmpty()) || findings.refuses(Harm.COORDINATION, before.name())) {
            return;
        }
        findings.refuse(new Refusal(
                Harm.ENCRYPTION,
                before.name(),
                "security",
                side(old, now),
                side(now, old),
                "Old and new pods cannot connect to each other. In a rolling update, the first"
                        + " restarted pod would never become ready, and the brokers would stop accepting records.",
                instead(old, now) + " " + FullStop.ADVICE));
    }

    /** What only the pods of one side use; if that is nothing, what they lack. */
    private static String side(Set<String> used, Set<String> byOthers) {
        if (used.isEmpty()) {
            return "pods without " + inWords(byOthers);
        }
        return (byOthers.isEmpty() ? "pods that need " : "") + inWords(used);
    }

    /** E.g. {@code SSL on ports 9191 and 9193 with certificates of Issuer ca}. */
    private static String inWords(Set<String> used) {
        Map<String, List<String>> ports = new TreeMap<>();
        List<String> others = new ArrayList<>();
        for (String each : used) {
            String[] words = each.split(" ", 2);
            if (each.matches("[0-9]+ .+")) {
                ports.computeIfAbsent(words[1], protocol -> new ArrayList<>()).add(words[0]);
            } else {
                others.add(each.replaceFirst("^Certificates", "certificates"));
            }
        }
        String protocols = ports.entrySet().stream()
                .map(of -> of.getKey()
                        + (of.getValue().size() == 1 ? " on port " : " on ports ")
                        + String.join(" and ", of.getValue()))
                .collect(Collectors.joining(", "));
        return protocols + (ports.isEmpty() || others.isEmpty() ? "" : " with ") + String.join(" and ", others);
    }

    private static boolean isOpen(String used) {
        return used.endsWith("PLAINTEXT");
    }

    /** What lets pods restart one by one nevertheless. */
    private static String instead(Set<String> old, Set<String> now) {
        boolean hadTls = old.stream().anyMatch(used -> used.endsWith(" SSL"));
        boolean hasTls = now.stream().anyMatch(used -> used.endsWith(" SSL"));
        if (hadTls != hasTls) {
            return hasTls
                    ? "Turn on TLS in three updates: use step(TlsStep.OFFERED), then step(TlsStep.USED), then remove step(…)."
                    : "Turn off TLS in three updates: use step(TlsStep.USED), then"
                            + " step(TlsStep.OFFERED), then remove the certificates.";
        }
        if (now.stream().anyMatch(used -> used.startsWith("User:"))) {
            return "First add the new subject to superUsers(…) in a separate update. Then keep"
                    + " the old subject in superUsers(…) until all pods have restarted.";
        }
        if (now.stream().anyMatch(Connections::isCertificates)) {
            return "If the same CA signs both certificates, you can safely accept this change.";
        }
        if (Stream.concat(old.stream(), now.stream()).anyMatch(used -> used.startsWith("the "))) {
            return "Keep inherited(…) as it was until the cluster has TLS.";
        }
        return Stream.concat(old.stream(), now.stream()).anyMatch(ListenerChanges::isOpen)
                ? "Apply step(TlsStep.USED) first."
                : "Keep security(…) as it was.";
    }

    /** Who may do less, or more, than before. */
    private static void rights(RunningSet was, RunningSet is, Findings findings) {
        if (!restricts(was) && restricts(is)) {
            findings.note(
                    Effect.ONE_WAY,
                    "ACLs now apply to all clients, so clients without an ACL lose all access."
                            + " On a listener without authentication, clients are User:ANONYMOUS. "
                            + (hasAcls(was)
                                    ? "Create the ACLs before you apply this change."
                                    : "You cannot create ACLs before this change, so apply it with the users of all clients in"
                                            + " superUsers(…). Then create their ACLs, and remove the users from superUsers(…)."));
        } else if (restricts(was) && !restricts(is)) {
            findings.note(
                    Effect.ROLLING_RESTART,
                    hasAcls(is)
                            ? "ACLs no longer apply to clients without a login. While step(…) or acceptOpen() is set, any"
                                    + " such client that can connect may read, write and delete everything."
                            : "ACLs are now turned off. Any client that can connect may read, write and delete everything.");
        }
        firstAcls(was, is, findings);
        Set<String> users = superUsers(was);
        users.removeAll(superUsers(is));
        if (restricts(was) && restricts(is) && !users.isEmpty()) {
            findings.note(
                    Effect.ONE_WAY, "ACLs now restrict these former super users: " + String.join(", ", users) + ".");
        }
    }

    /** The first step to TLS spares only clients without a login, but listeners with their own certificates have users already. */
    private static void firstAcls(RunningSet was, RunningSet is, Findings findings) {
        boolean getsCertificates =
                CertificateNames.volume(was, TlsSecret.CLUSTER).isEmpty()
                        && !CertificateNames.volume(is, TlsSecret.CLUSTER).isEmpty();
        boolean hasUsers = RunningListeners.of(was).clients().values().stream().anyMatch(port -> port.endsWith("SSL"));
        if (getsCertificates && hasUsers && !hasAcls(was) && hasAcls(is) && !restricts(is)) {
            findings.refuse(new Refusal(
                    Harm.CLIENTS,
                    is.name(),
                    "security.acls",
                    "off",
                    "on",
                    "No ACLs exist yet, so the clients of listeners with TLS would lose all access.",
                    "Add acls(false), and keep it until the cluster uses TLS."));
        }
    }

    private static boolean restricts(RunningSet brokers) {
        return hasAcls(brokers) && !superUsers(brokers).contains("User:ANONYMOUS");
    }

    private static boolean hasAcls(RunningSet brokers) {
        return brokers.settings().containsKey("authorizer.class.name");
    }

    private static Set<String> superUsers(RunningSet brokers) {
        return new LinkedHashSet<>(List.of(brokers.setting("super.users").split(";", -1)));
    }

    /** Who logs in with a password of the list that the installation before had: its place in the list counts. */
    private static void users(RunningSet was, RunningSet is, Findings findings) {
        List<String> now = users(is);
        List<String> lost =
                users(was).stream().filter(user -> !now.contains(user)).toList();
        if (!lost.isEmpty()) {
            findings.refuse(new Refusal(
                    Harm.CLIENTS,
                    is.name(),
                    "security.inherited",
                    "",
                    "",
                    String.join(", ", lost) + " could no longer log in, or would need another user's password.",
                    "Keep clientUsers(…) in the order of the passwords."));
        }
    }

    private static List<String> users(RunningSet brokers) {
        return brokers.settings().entrySet().stream()
                .filter(setting -> setting.getKey().endsWith(".plain.sasl.jaas.config"))
                .flatMap(setting -> CLIENT.matcher(setting.getValue()).results())
                .map(user -> user.group(1) + " (password " + user.group(2) + ")")
                .distinct()
                .toList();
    }

    /** Who needs other certificates than before. */
    private static void certificates(RunningSet was, RunningSet is, Findings findings) {
        RunningListeners earlier = RunningListeners.of(was);
        RunningListeners.of(is).clients().keySet().stream()
                .filter(listener -> earlier.clients().containsKey(listener))
                .filter(listener -> hasOwnUsers(was, listener) != hasOwnUsers(is, listener))
                .forEach(listener -> findings.first(
                        Effect.ONE_WAY,
                        is.name() + ", listener " + listener
                                + ": clients now need certificates from a different CA, and their"
                                + " user names change. Update the ACLs to the new names."));
    }

    /** Users of another CA begin with the name of their listener. */
    private static boolean hasOwnUsers(RunningSet brokers, String listener) {
        return brokers.settings().containsKey("listener.name." + listener + ".ssl.principal.mapping.rules");
    }

    /** Where clients outside are sent, and whom they must trust. */
    private static void outside(RunningCluster before, RunningCluster after, Findings findings) {
        // Of the cluster's own certificate, more is said elsewhere.
        String certificates = changed(before, after, "Certificate", spec -> spec.at("issuerRef"))
                .filter(name -> !name.equals(before.name() + "-tls"))
                .collect(Collectors.joining(", "));
        if (!certificates.isEmpty()) {
            findings.note(
                    Effect.ONE_WAY,
                    certificates
                            + ": the certificate issuer changes. Clients that trust only the old issuer can no longer connect.");
        }
        String routes =
                changed(before, after, "TLSRoute", ListenerChanges::gateways).collect(Collectors.joining(", "));
        if (!routes.isEmpty()) {
            findings.note(
                    Effect.ONE_WAY,
                    "TLSRoutes " + routes
                            + ": now belong to a different Gateway. Point their DNS names to that Gateway.");
        }
        if (before.objects().ofKind("TLSRoute").findAny().isPresent()
                && after.objects().ofKind("TLSRoute").findAny().isEmpty()) {
            findings.note(
                    Effect.ONE_WAY,
                    "The TLSRoutes leave the manifests. When they are deleted, clients can no longer connect through the Gateway.");
        }
        String services = changed(before, after, "Service", spec -> spec.at("loadBalancerSourceRanges"))
                .collect(Collectors.joining(", "));
        if (!services.isEmpty()) {
            findings.note(Effect.DYNAMIC, "Load balancers " + services + ": the allowed client addresses change.");
        }
    }

    /** Older versions left other fields to the API server. */
    private static Object gateways(Part route) {
        return route.at("parentRefs").items().stream()
                .map(parent -> List.of(parent.at("namespace"), parent.at("name")))
                .toList();
    }

    private static Stream<String> changed(
            RunningCluster before, RunningCluster after, String kind, Function<Part, Object> field) {
        return after.objects()
                .ofKind(kind)
                .filter(object -> {
                    Part old = before.objects().same(object).at("spec");
                    return !old.isEmpty() && !field.apply(old).equals(field.apply(object.at("spec")));
                })
                .map(Part::name);
    }
}
