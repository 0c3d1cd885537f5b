package io.github.kafkak8s.model.listener;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * {@code PlainUsers} defines who may log in to a listener with the SASL mechanism {@code PLAIN}. The passwords stay in a Secret that you
 * create. The description contains only the names of the Secret and its keys.
 *
 * <p>Brokers read the Secret when they start. After you change the Secret, restart the brokers.
 *
 * @see <a href="https://kafka.apache.org/documentation/#security_sasl_plain">Kafka: Authentication using SASL/PLAIN</a>
 */
public sealed interface PlainUsers {
    /** Users whose passwords are in a Secret with one key for each user, see {@link #inSecret}. */
    record InSecret(String secret, List<String> users) implements PlainUsers {
        public InSecret {
            Objects.requireNonNull(secret, "the Secret of plainUsers is null");
            users.forEach(user -> Objects.requireNonNull(user, "one of plainUsers is null"));
            users = List.copyOf(users);
        }
    }

    /** Users in a JAAS entry, see {@link #jaas}. */
    record Jaas(String secret, String key) implements PlainUsers {
        public Jaas {
            Objects.requireNonNull(secret, "the Secret of plainUsers is null");
            Objects.requireNonNull(key, "the key of plainUsers is null");
        }
    }

    /** The name of the Secret, in the cluster's namespace. */
    String secret();

    /**
     * Reads each user's password from the Secret's key with the user's name. A password may contain any ASCII text, including quotes,
     * backslashes and spaces. If a password is empty or contains other characters, the broker does not start, and its log names the key.
     *
     * <p>Caution: a line break at the end of the value is part of the password. {@code echo} and most editors add such a line break.
     *
     * @param secret the name of an existing Secret in the cluster's namespace
     * @param users the user names, with letters, digits, {@code -}, {@code _} and {@code .}
     */
    static PlainUsers inSecret(String secret, String... users) {
        return new InSecret(secret, Arrays.asList(users));
    }

    /**
     * Reads a whole JAAS entry from one key of a Secret, and passes the entry to Kafka unchanged. An entry looks like
     * {@code org.apache.kafka.common.security.plain.PlainLoginModule required user_orders="…";}.
     *
     * <p>Caution: {@code generate} cannot see the users in the entry, so it does not warn you when you remove a user.
     *
     * @param secret the name of an existing Secret in the cluster's namespace
     * @param key the key that contains the entry
     */
    static PlainUsers jaas(String secret, String key) {
        return new Jaas(secret, key);
    }
}
