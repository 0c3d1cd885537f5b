package io.github.kafkak8s.changes.settings;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.running.KafkaCommand;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.yaml.Part;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What to do when the credentials of applications move or end. */
public final class ApplicationMoves {
    private static final List<String> KINDS = List.of("Certificate", "Secret", "Role", "RoleBinding");

    private ApplicationMoves() {}

    public static void check(RunningCluster before, RunningCluster after, Findings findings) {
        if (!before.name().equals(after.name()) || !before.namespace().equals(after.namespace())) {
            // Another cluster, which other rules refuse.
            return;
        }
        Part old = TopicChanges.files(before, "applications");
        Part now = TopicChanges.files(after, "applications");
        Set<String> namespaces = new TreeSet<>();
        for (String key : old.keys()) {
            Part was = old.at(key);
            Part is = now.at(key);
            String from = namespace(before, was);
            String to = namespace(after, is);
            boolean moves = !is.isEmpty() && !from.equals(to);
            if (moves) {
                move(
                        Login.path(key) + ".namespace: changes from " + from + " to " + to + ". ",
                        was,
                        is,
                        from,
                        to,
                        findings);
            }
            if (!was.at("oauth.secret").isEmpty()
                    && is.at("oauth.secret").isEmpty()
                    && !is.at("client.sasl.mechanism").isEmpty()) {
                findings.note(
                        Effect.ONE_WAY,
                        Login.path(key) + ": its client.properties loses the credentials of the OAuth client."
                                + " Pods that restart cannot log in unless they get their tokens in another way.");
            }
            if (!was.at("scram").isEmpty()
                    && is.at("scram").isEmpty()
                    && was.at("user").equals(is.at("user"))) {
                password(after, key, was.at("user").text(), findings);
            }
            if (!moves && was.at("secret").equals(is.at("secret"))) {
                staleKeys(after, key, was, is, findings);
            }
            if (moves || !was.at("namespace").isEmpty()) {
                namespaces.add(from);
            }
        }
        namespaces.forEach(namespace -> leftBehind(before, after, namespace, findings));
    }

    /**
     * The Job keeps the password, because pods that have not restarted still log in with it. The command removes it as the Job's class
     * Passwords does, because a deletion can make Kafka drop the passwords of other users.
     */
    private static void password(RunningCluster after, String key, String user, Findings findings) {
        after.brokers()
                .ifPresent(
                        brokers -> findings.afterwards(
                                Effect.DYNAMIC,
                                Login.path(key)
                                        + ": now logs in with tokens, but its password stays valid. Overwrite the password when all its pods have restarted.",
                                KafkaCommand.of(
                                        brokers,
                                        "kafka-configs",
                                        KafkaCommand.server(brokers) + " --alter --entity-type users --entity-name "
                                                + user
                                                + " --add-config \"SCRAM-SHA-512=[iterations=4099,password=$(openssl rand -hex 16)]\"")));
    }

    /** The Job removes no key, because a pod that still refers to the key could not start. */
    private static void staleKeys(RunningCluster after, String key, Part was, Part is, Findings findings) {
        String kind = was.at("scram").isEmpty() ? "oauth.secret" : "scram";
        List<String> keys = kind.equals("scram") ? List.of("password") : List.of("java.options", "sasl.jaas.config");
        String namespace = namespace(after, is);
        String secret = is.at("secret").text();
        if (!was.at(kind).isEmpty()
                && is.at(kind).isEmpty()
                && !after.objects().find("Secret", namespace, secret).isEmpty()) {
            findings.afterwards(
                    Effect.NONE,
                    Login.path(key) + ": its Secret keeps " + String.join(" and ", keys)
                            + " from the previous login. When no pod needs the previous login, run the command.",
                    "kubectl -n " + namespace + " patch secret " + secret + " --type merge -p '{\"data\":{\""
                            + String.join("\":null,\"", keys) + "\":null}}'");
        }
    }

    private static String namespace(RunningCluster cluster, Part application) {
        String own = application.at("namespace").text();
        return own.isEmpty() ? cluster.namespace() : own;
    }

    private static void move(String change, Part was, Part is, String from, String to, Findings findings) {
        String source = is.at("password.secret").text() + is.at("oauth.secret").text();
        if (!source.isEmpty()) {
            findings.first(
                    Effect.ONE_WAY,
                    change + "The Job now reads the Secret " + source + " in " + to
                            + ". Create that Secret first, with the credentials that running clients use.");
        } else if (!was.at("scram").isEmpty() && !is.at("scram").isEmpty()) {
            findings.first(
                    Effect.ONE_WAY,
                    change + "The Job would create a new password, so running clients could not log in again."
                            + " To keep the password, copy it first. With the chart, then upgrade with --take-ownership.",
                    "kubectl -n " + from + " get secret " + was.at("secret").text()
                            + " -o 'jsonpath={.data.password}' | base64 -d | kubectl -n " + to
                            + " create secret generic " + is.at("secret").text() + " --from-file=password=/dev/stdin");
        } else {
            findings.note(Effect.DYNAMIC, change + "The Job no longer updates the Secret in " + from + ".");
        }
    }

    /** Credentials, and rights of the Job, that nobody would look for in that namespace. */
    private static void leftBehind(RunningCluster before, RunningCluster after, String namespace, Findings findings) {
        List<Part> gone = KINDS.stream()
                .flatMap(before.objects()::ofKind)
                .filter(object -> object.at("metadata", "namespace").text().equals(namespace))
                .filter(object ->
                        object.at("metadata", "labels", Labels.COMPONENT).text().equals(Labels.TOPICS))
                .filter(object -> after.objects().same(object).isEmpty())
                .toList();
        Set<String> replaced = new TreeSet<>();
        Set<String> removed = new TreeSet<>();
        for (Part object : gone) {
            String kind = object.at("kind").text().toLowerCase(Locale.ROOT);
            boolean isReplaced = !kind.startsWith("role")
                    && Stream.of("Secret", "Certificate")
                            .anyMatch(other -> !after.objects()
                                    .find(other, namespace, object.name())
                                    .isEmpty());
            Set<String> names = isReplaced ? replaced : removed;
            names.add(kind + "/" + object.name());
            if (kind.equals("certificate")) {
                // cert-manager leaves it.
                names.add("secret/" + object.name());
            }
        }
        // TopicChanges says the same for the cluster's namespace.
        if (!replaced.isEmpty() && !namespace.equals(after.namespace())) {
            findings.first(
                    Effect.RECREATION,
                    "namespace " + namespace
                            + ": the type of a Secret changes, which Kubernetes rejects. Delete the Secret first.",
                    delete(namespace, replaced));
        }
        if (!removed.isEmpty()) {
            findings.afterwards(
                    Effect.NONE,
                    "namespace " + namespace + ": kubectl apply does not remove the objects of applications that left."
                            + " Delete them when no pod there needs them.",
                    delete(namespace, removed));
        }
    }

    private static String delete(String namespace, Set<String> objects) {
        return "kubectl -n " + namespace + " delete " + String.join(" ", objects) + " --ignore-not-found";
    }
}
