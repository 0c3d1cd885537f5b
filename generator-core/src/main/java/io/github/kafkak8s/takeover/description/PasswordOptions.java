package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.PlainUsers;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.running.JaasEntries;
import io.github.kafkak8s.takeover.running.KafkaListeners;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.List;
import java.util.regex.Pattern;

/** Who logs in to a listener with a password. Kafka stores SCRAM users itself, but PLAIN users are in the old brokers' settings. */
public record PasswordOptions(KafkaSet brokers, JaasEntries entries, ImportProblems findings) {
    /** Names the clients that a listener of ours would lock out. */
    public void check(OldListener old) {
        List<String> others = old.mechanisms().stream()
                .filter(mechanism -> !KafkaListeners.WITH_PASSWORD.contains(mechanism))
                .toList();
        if (!others.isEmpty()) {
            findings.add(
                    "login:" + old.name(),
                    old.field(),
                    "clients can log in to the listener " + old.name() + " with " + String.join(" and ", others)
                            + ", which import does not carry over. For tokens, add Listener.oauth yourself; see docs/logins.md.");
        }
        if (old.hasPasswords() && old.asksForCertificate()) {
            findings.add(
                    "certificates:" + old.name(),
                    old.field(),
                    "clients of the listener " + old.name()
                            + " need a certificate in addition to their password, but the new brokers ask only for the password.");
        }
        brokers.settings().forEach((key, field) -> {
            if (old.hasPasswords()
                    && key.matches(Pattern.quote(KafkaListeners.prefix(old.name()))
                            + "(plain|scram[^.]*)\\.sasl\\.server\\.callback\\.handler\\.class")) {
                findings.add(
                        "users:" + old.name(),
                        field,
                        "this class checks the passwords of the listener " + old.name()
                                + ", but the new brokers do not use the class."
                                + " Its users would be locked out. List them with plainUsers(…); see docs/logins.md.");
            }
        });
    }

    /** The listener with the same PLAIN users, if the old one has any. */
    public JavaExpression<Listener> withPlainUsers(JavaExpression<Listener> listener, OldListener old) {
        if (!old.mechanisms().contains("PLAIN")) {
            return listener;
        }
        Field entry = brokers.settings().get(KafkaListeners.prefix(old.name()) + "plain.sasl.jaas.config");
        if (entry != null && entry.at("valueFrom", "secretKeyRef").isPresent()) {
            Field reference = entry.keep().at("valueFrom", "secretKeyRef");
            return listener.with(
                    Listener::plainUsers, JavaExpression.of(PlainUsers::jaas, reference.name(), reference.text("key")));
        }
        String key = old.describedName() + "-users";
        entries.copy(key, brokers, old.name(), "PLAIN");
        return listener.because("TAKEOVER.md copies the PLAIN users into this Secret.")
                .with(Listener::plainUsers, JavaExpression.of(PlainUsers::jaas, entries.secret(), key));
    }

    /** A listener with TLS that accepts the same kinds of SCRAM. */
    public static JavaExpression<Listener> scram(OldListener old, int port) {
        JavaExpression<Listener> listener = JavaExpression.of(Listener::scram, old.describedName(), port);
        return old.mechanisms().contains("SCRAM-SHA-256") ? listener.call(Listener::scramSha256) : listener;
    }
}
