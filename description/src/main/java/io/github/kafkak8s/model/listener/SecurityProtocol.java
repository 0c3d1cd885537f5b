package io.github.kafkak8s.model.listener;

/**
 * The security protocol of a listener, as named in {@code listener.security.protocol.map}.
 *
 * @see <a href="https://kafka.apache.org/documentation/#security_overview">Kafka: Security</a>
 */
public enum SecurityProtocol {
    /** Connections are neither encrypted nor authenticated. */
    PLAINTEXT,
    /** Clients log in with a user name and password, without encryption. Only for a cluster that you take over, see {@link Inherited}. */
    SASL_PLAINTEXT,
    /** Connections use mutual TLS, so each client authenticates with its own certificate. */
    SSL,
    /** Connections use TLS, and clients log in with a password or a token. */
    SASL_SSL
}
