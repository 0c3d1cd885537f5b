package io.github.kafkak8s.check.network;

import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.PlainUsers;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks the mechanisms that a listener accepts in addition to its own. */
final class LoginRules {
    /** A key of a Secret. Such a name also needs no escape in a JAAS entry. */
    private static final Pattern KEY = Pattern.compile(Grammar.DATA_KEY);

    private static final String KEY_RULE = "Use at most 253 letters, digits, \"-\", \"_\" and \".\"";

    private LoginRules() {}

    static void check(Layout layout, Problems problems, Listener listener) {
        boolean isInherited = listener.isInherited();
        problems.addIf(
                listener.scramSha256Accepted() && !listener.isScram(),
                ".scramSha256",
                isInherited
                        ? "has no effect, because Listener.inherited always accepts SCRAM-SHA-256. Remove it."
                        : "applies only to Listener.scram. Remove it, or use Listener.scram.");
        listener.plainUsers().ifPresent(users -> {
            Problems here = problems.at(".plainUsers");
            here.addIf(
                    !listener.isScram() && !isInherited,
                    "apply only to Listener.scram and Listener.inherited. Remove them, or use Listener.scram.");
            names(here, users);
            if (isInherited) {
                boolean isShared = layout.replication().stream()
                        .anyMatch(between ->
                                between.clients().filter(listener::equals).isPresent());
                layout.inherited().ifPresent(inherited -> inherited(here, users, inherited, isShared));
            }
        });
    }

    private static void names(Problems problems, PlainUsers users) {
        NameRules.object(problems.at(".secret"), "Secret", users.secret());
        if (users instanceof PlainUsers.Jaas jaas) {
            problems.addIf(
                    !KEY.matcher(jaas.key()).matches(),
                    ".key",
                    "\"" + jaas.key() + "\" is not a valid key of a Secret. " + KEY_RULE + ".");
        } else if (users instanceof PlainUsers.InSecret listed) {
            problems.addIf(listed.users().isEmpty(), "list no user. Add a user, or remove plainUsers(…).");
            Set<String> once = new HashSet<>();
            for (String user : listed.users()) {
                Problems here = problems.at("[" + user + "]");
                here.addIf(
                        !KEY.matcher(user).matches(),
                        "is not a valid key of a Secret. " + KEY_RULE + ", or use PlainUsers.jaas.");
                here.addIf(
                        user.equals("ANONYMOUS"), "stands for all unauthenticated clients. Use a different user name.");
                here.addIf(!once.add(user), "is listed twice. Remove one.");
            }
        }
    }

    /** Kafka takes one JAAS entry for each listener and mechanism. */
    private static void inherited(Problems problems, PlainUsers users, Inherited inherited, boolean isShared) {
        problems.addIf(
                !inherited.clientUsers().isEmpty(),
                "cannot be combined with clientUsers(…) in inherited(…). Remove one of the two.");
        if (!isShared) {
            return;
        }
        boolean isPlain = inherited.brokerLogin() == Inherited.Login.PLAIN;
        String shared = "cannot be added, because brokers also log in to this listener with PLAIN. ";
        if (inherited.jaas().isPresent()) {
            problems.addIf(
                    isPlain,
                    shared + "Remove plainUsers(…), and add the users to the key broker of the Secret "
                            + inherited.jaas().get() + ".");
        } else if (users instanceof PlainUsers.InSecret listed) {
            problems.addIf(
                    listed.users().contains(inherited.brokerUser()),
                    "[" + inherited.brokerUser() + "]",
                    "is the broker user, who can already log in on the shared listener. Remove it.");
        } else {
            problems.addIf(
                    isPlain && inherited.passwords().isPresent(),
                    shared + "Use PlainUsers.inSecret, or replace passwords(…) and plainUsers(…) with Inherited.jaas.");
        }
    }
}
