package io.github.kafkak8s.model.listener;

import io.github.kafkak8s.records.Copy;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * When you take over an installation, {@code Inherited} describes how its pods connect to each other. The new pods connect in the same way,
 * so that old and new pods can run side by side.
 *
 * <p>These connections do not use TLS, and are meant to be temporary. When you turn on TLS, remove {@code inherited(…)} in the same change
 * that removes {@link Security#step}. Without TLS, you can remove it only while all pods are stopped.
 *
 * @param listener the name of the inter-broker listener, {@code inter.broker.listener.name}
 * @param port the port of the inter-broker listener
 * @param controllerPort the port of the KRaft controller listener
 * @param passwords the Secret with the passwords, if pods log in to each other
 * @param brokerUser the user name for connections to brokers
 * @param controllerUser the user name for connections to controllers
 * @param clientUsers the users that may log in with the {@code PLAIN} mechanism
 * @param brokerLogin how pods log in to brokers
 * @param controllerLogin how pods log in to controllers
 * @param jaas the Secret with whole JAAS entries, if pods log in to each other with these entries instead of {@code passwords}
 */
public record Inherited(
        String listener,
        int port,
        int controllerPort,
        Optional<String> passwords,
        String brokerUser,
        String controllerUser,
        List<String> clientUsers,
        Login brokerLogin,
        Login controllerLogin,
        Optional<String> jaas) {
    /** The SASL mechanism with which pods log in to each other, if {@link Inherited#passwords} or {@link Inherited#jaas} is set. */
    public enum Login {
        /** Pods do not log in, and use the protocol {@code PLAINTEXT}. */
        NONE,
        /** Pods log in with the SASL mechanism {@code PLAIN}. */
        PLAIN,
        /** Pods log in with the SASL mechanism {@code SCRAM-SHA-256}. */
        SCRAM_SHA_256,
        /** Pods log in with the SASL mechanism {@code SCRAM-SHA-512}. */
        SCRAM_SHA_512;

        /** Kafka's name of the mechanism. */
        @Override
        public String toString() {
            return name().replace('_', '-');
        }
    }

    public Inherited {
        clientUsers = List.copyOf(clientUsers);
    }

    /** For programs that were compiled without {@code jaas}. */
    public Inherited(
            String listener,
            int port,
            int controllerPort,
            Optional<String> passwords,
            String brokerUser,
            String controllerUser,
            List<String> clientUsers,
            Login brokerLogin,
            Login controllerLogin) {
        this(
                listener,
                port,
                controllerPort,
                passwords,
                brokerUser,
                controllerUser,
                clientUsers,
                brokerLogin,
                controllerLogin,
                Optional.empty());
    }

    /**
     * Describes the inter-broker listener of the existing installation. The listener is not encrypted, and requires a login only if you set
     * {@link #passwords} or {@link #jaas}. If clients also use this listener, add a {@link Listener} with the same port and {@linkplain
     * Listener#kafkaName name}.
     *
     * <p>Caution: if old and new brokers have no listener in common, replication between them stops, even though all pods are ready.
     *
     * @param listener the listener's name, such as {@code INTERNAL}. Use at most 64 capital letters, digits, {@code _} and {@code -}.
     * @param port the listener's port, such as 9094
     */
    public static Inherited between(String listener, int port) {
        return new Inherited(
                listener,
                port,
                9093,
                Optional.empty(),
                "inter_broker_user",
                "controller_user",
                List.of(),
                Login.PLAIN,
                Login.PLAIN);
    }

    /** Sets the port of the KRaft controllers. Old and new pods must have the same port in {@code controller.quorum.voters}. Default: 9093. */
    public Inherited controllerPort(int controllerPort) {
        return Copy.with(this, Inherited::controllerPort, controllerPort);
    }

    /**
     * Makes the pods log in to each other with passwords, without TLS ({@code SASL_PLAINTEXT} with the {@code PLAIN} mechanism). The Secret
     * must have the same keys as in Bitnami's charts:
     *
     * <ul>
     *   <li>{@code inter-broker-password}
     *   <li>{@code controller-password}, if the cluster uses KRaft
     *   <li>{@code client-passwords}, if you set {@link #clientUsers}
     * </ul>
     *
     * <p>Caution: keep the Secret when you remove the old installation. Anyone who can capture the network traffic can read the passwords.
     *
     * @param secret the name of an existing Secret in the cluster's namespace
     */
    public Inherited passwords(String secret) {
        return Copy.withPresent(this, Inherited::passwords, secret);
    }

    /**
     * Makes the pods log in to each other with the JAAS entries of the old pods, without TLS. Use this option instead of {@link #passwords}
     * and {@link #users} if Bitnami's chart did not install your cluster. The Secret must have these keys:
     *
     * <ul>
     *   <li>{@code broker}, unless brokers have no login
     *   <li>{@code controller}, if the cluster uses KRaft and controllers have a login
     * </ul>
     *
     * <p>Each key contains a whole entry for the mechanism in {@link #logins}, with {@code username} and {@code password}. For
     * {@code PLAIN}, the entry also contains every {@code user_NAME}. This includes the clients, if they use the inter-broker listener.
     *
     * <p>Caution: anyone who can capture the network traffic can read {@code PLAIN} passwords.
     *
     * @param secret the name of an existing Secret in the cluster's namespace
     */
    public Inherited jaas(String secret) {
        return Copy.withPresent(this, Inherited::jaas, secret);
    }

    /**
     * Sets the user names with which pods log in to brokers and to controllers. Defaults: {@code inter_broker_user} and
     * {@code controller_user}.
     */
    public Inherited users(String brokerUser, String controllerUser) {
        return Copy.with(Copy.with(this, Inherited::brokerUser, brokerUser), Inherited::controllerUser, controllerUser);
    }

    /**
     * Lists the users that log in to an {@linkplain Listener#inherited inherited listener} with the {@code PLAIN} mechanism. List them in
     * the same order as the comma-separated passwords in the Secret's key {@code client-passwords}. You do not need to list {@code SCRAM}
     * users, because Kafka stores them itself.
     */
    public Inherited clientUsers(String... users) {
        return Copy.with(this, Inherited::clientUsers, Arrays.asList(users));
    }

    /**
     * Sets the SASL mechanisms with which pods log in to brokers and to controllers, using {@link #passwords} or {@link #jaas}.
     * Default: {@code PLAIN} for both. If one of these connections has no login, pass {@link Login#NONE} for it. The Secret then needs no password for that
     * connection.
     *
     * @param brokers the mechanism between brokers, {@code sasl.mechanism.inter.broker.protocol}
     * @param controllers the mechanism for connections to KRaft controllers, {@code sasl.mechanism.controller.protocol}
     */
    public Inherited logins(Login brokers, Login controllers) {
        return Copy.with(Copy.with(this, Inherited::brokerLogin, brokers), Inherited::controllerLogin, controllers);
    }
}
