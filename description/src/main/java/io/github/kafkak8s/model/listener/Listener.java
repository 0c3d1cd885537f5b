package io.github.kafkak8s.model.listener;

import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.records.Copy;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * A listener is a port that every broker opens for clients. Its clients log in with passwords, tokens or certificates, or not at all.
 *
 * @param name the lower-case name of the container port, of the chart values and of the client properties file. By default, Kafka's
 *     configuration uses this name in capital letters.
 * @param port the port number in the pods and their Services
 * @param protocol encryption and authentication of its connections
 * @param access how clients reach the brokers, which determines the addresses that brokers advertise
 * @param allowed the clients that NetworkPolicies allow; empty for the default, see {@link #peers()}
 * @param certificates the listener's own certificates; empty to use the cluster's certificates
 * @param openAccepted whether the listener may be exposed outside Kubernetes without encryption and authentication
 * @param tokens the access tokens that an OAuth listener accepts
 * @param plainUsers the users that may log in with the {@code PLAIN} mechanism
 * @param scramSha256Accepted whether a SCRAM listener also accepts {@code SCRAM-SHA-256}
 * @param kafkaName the name in Kafka's configuration; empty for {@code name} in capital letters
 * @param scramWithoutTlsAccepted whether the listener is a {@link #scramWithoutTls} listener
 * @see <a href="https://kafka.apache.org/documentation/#listener_configuration">Kafka: Listener Configuration</a>
 */
public record Listener(
        String name,
        int port,
        SecurityProtocol protocol,
        Access access,
        Optional<Peers> allowed,
        Optional<Certificates> certificates,
        boolean openAccepted,
        Optional<Tokens> tokens,
        Optional<PlainUsers> plainUsers,
        boolean scramSha256Accepted,
        Optional<String> kafkaName,
        boolean scramWithoutTlsAccepted) {
    /**
     * The clients that may connect to a listener.
     *
     * @param named the allowed clients; an empty list allows all clients
     */
    public record Peers(List<NetworkPeer> named) {
        public Peers {
            named.forEach(peer -> Objects.requireNonNull(peer, "one of listener.peers is null"));
            named = List.copyOf(named);
        }
    }

    /** For programs that were compiled without {@code scramWithoutTlsAccepted}. */
    public Listener(
            String name,
            int port,
            SecurityProtocol protocol,
            Access access,
            Optional<Peers> allowed,
            Optional<Certificates> certificates,
            boolean openAccepted,
            Optional<Tokens> tokens,
            Optional<PlainUsers> plainUsers,
            boolean scramSha256Accepted,
            Optional<String> kafkaName) {
        this(
                name,
                port,
                protocol,
                access,
                allowed,
                certificates,
                openAccepted,
                tokens,
                plainUsers,
                scramSha256Accepted,
                kafkaName,
                false);
    }

    /** For programs that were compiled without {@code plainUsers}. */
    public Listener(
            String name,
            int port,
            SecurityProtocol protocol,
            Access access,
            Optional<Peers> allowed,
            Optional<Certificates> certificates,
            boolean openAccepted,
            Optional<Tokens> tokens) {
        this(
                name,
                port,
                protocol,
                access,
                allowed,
                certificates,
                openAccepted,
                tokens,
                Optional.empty(),
                false,
                Optional.empty());
    }

    private Listener(String name, int port, SecurityProtocol protocol) {
        this(name, port, protocol, Access.inside(), Optional.empty(), Optional.empty(), false, Optional.empty());
    }

    /**
     * Defines a TLS listener on which clients log in with a user name and password ({@code SASL_SSL} with {@code SCRAM-SHA-512}). You
     * create users while the cluster runs, without a restart. The generated README.md shows the command.
     *
     * @param name at most 15 lower-case letters and digits, starting with a letter
     * @param port from 1024 to 65535
     */
    public static Listener scram(String name, int port) {
        return new Listener(name, port, SecurityProtocol.SASL_SSL);
    }

    /**
     * Defines a listener on which clients log in with a user name and password, without TLS ({@code SASL_PLAINTEXT} with
     * {@code SCRAM-SHA-512}). Clients need no CA certificate. The cluster still needs {@linkplain Security#certificates certificates}, with
     * which its own pods log in to each other.
     *
     * <p>Caution: use this listener only in a closed network. Anyone who can capture the traffic can read all records and {@code PLAIN}
     * passwords.
     *
     * @param name at most 15 lower-case letters and digits, starting with a letter
     * @param port from 1024 to 65535
     */
    public static Listener scramWithoutTls(String name, int port) {
        return Copy.with(inherited(name, port), Listener::scramWithoutTlsAccepted, true);
    }

    /**
     * Defines a TLS listener on which clients log in with an access token ({@code SASL_SSL} with {@code OAUTHBEARER}). The token comes from
     * an OAuth 2.0 or OpenID Connect server, such as Keycloak. By default, the token's subject is the user name in ACLs, see
     * {@link Tokens#principalClaim(String)}.
     *
     * <p>Caution: brokers load the OAuth server's keys at startup. While that server is unreachable, a broker that restarts cannot start.
     *
     * @param name at most 15 lower-case letters and digits, starting with a letter
     * @param port from 1024 to 65535
     * @param tokens the tokens that brokers accept
     */
    public static Listener oauth(String name, int port, Tokens tokens) {
        return Copy.withPresent(scram(name, port), Listener::tokens, tokens);
    }

    /**
     * Defines a TLS listener on which clients authenticate with a certificate ({@code SSL}). Brokers accept any certificate that the CA has
     * signed. The certificate's subject is the user name in ACLs.
     *
     * @param name at most 15 lower-case letters and digits, starting with a letter
     * @param port from 1024 to 65535
     */
    public static Listener mutualTls(String name, int port) {
        return new Listener(name, port, SecurityProtocol.SSL);
    }

    /**
     * Defines a listener without encryption or authentication ({@code PLAINTEXT}). In a cluster with ACLs, its clients have the user name
     * {@code User:ANONYMOUS}.
     *
     * @param name at most 15 lower-case letters and digits, starting with a letter
     * @param port from 1024 to 65535
     */
    public static Listener plaintext(String name, int port) {
        return new Listener(name, port, SecurityProtocol.PLAINTEXT);
    }

    /**
     * Defines a listener for the existing clients of a cluster that you take over. These clients log in with a user name and password,
     * without TLS ({@code SASL_PLAINTEXT} with {@code PLAIN} or {@code SCRAM}). Requires {@link Security#inherited}. Kafka stores the
     * {@code SCRAM} users itself. List the {@code PLAIN} users with {@link #plainUsers(PlainUsers)} or {@link Inherited#clientUsers}.
     *
     * <p>Caution: anyone who can capture the network traffic can read {@code PLAIN} passwords. Add a listener with TLS, move the clients to
     * it, and then remove the inherited listener.
     *
     * @param name at most 15 lower-case letters and digits, starting with a letter
     * @param port from 1024 to 65535
     */
    public static Listener inherited(String name, int port) {
        return new Listener(name, port, SecurityProtocol.SASL_PLAINTEXT);
    }

    /** Sets how clients reach this listener, for example through load balancers. Default: {@link Access#inside()}. */
    public Listener access(Access access) {
        boolean open = openAccepted && !(access instanceof Access.Inside);
        return Copy.with(Copy.with(this, Listener::access, access), Listener::openAccepted, open);
    }

    /**
     * Replaces the list of clients that may connect to this listener. The Kafka cluster's own pods may always connect. Writes {@code from} in the
     * brokers' NetworkPolicy.
     *
     * <p>By default, all pods in the cluster's namespace may connect. If the listener is exposed outside Kubernetes, all clients may
     * connect by default.
     *
     * <p>Caution: peers are not authentication. Anyone who can run a pod with matching labels can connect.
     */
    public Listener peers(NetworkPeer... peers) {
        return peers(Arrays.asList(peers));
    }

    /** Allows connections from every client that can reach the broker pods, including clients in all namespaces. */
    public Listener anyPeer() {
        return peers(List.of());
    }

    private Listener peers(List<NetworkPeer> peers) {
        return Copy.withPresent(this, Listener::allowed, new Peers(peers));
    }

    /** Returns the clients that may connect in addition to the cluster's own pods. An empty list means all clients. */
    public List<NetworkPeer> peers() {
        return allowed.map(Peers::named).orElse(isOutside() ? List.of() : List.of(NetworkPeer.ownNamespace()));
    }

    /**
     * Gives this listener its own certificates, for example from a public CA for clients outside Kubernetes. Default: the cluster's
     * certificates. If the listener uses mutual TLS, clients need a certificate from the CA in the listener's Secret.
     *
     * <p>In a cluster with {@link Security#inherited}, a listener with its own certificates does not require the cluster's certificates.
     */
    public Listener certificates(Certificates certificates) {
        return Copy.withPresent(this, Listener::certificates, certificates);
    }

    /**
     * Lets these users log in with the SASL mechanism {@code PLAIN}, in addition to the {@code SCRAM} users. Only for {@link #scram},
     * {@link #scramWithoutTls} and {@link #inherited}. ACLs and {@link Security#superUsers} apply to these users by name. Applications and companions still use
     * {@code SCRAM-SHA-512}. Default: no such users.
     *
     * <p>Caution: a {@code PLAIN} user and a {@code SCRAM} user with the same name have the same permissions.
     */
    public Listener plainUsers(PlainUsers users) {
        return Copy.withPresent(this, Listener::plainUsers, users);
    }

    /**
     * Makes a {@link #scram} listener accept {@code SCRAM-SHA-256} in addition to {@code SCRAM-SHA-512}. Kafka stores a user's password
     * separately for each mechanism. An {@link #inherited} listener always accepts both mechanisms.
     */
    public Listener scramSha256() {
        return Copy.with(this, Listener::scramSha256Accepted, true);
    }

    /**
     * Sets the listener's name in Kafka's configuration, for a listener of a cluster that you take over. Default: the listener's name in
     * capital letters.
     *
     * <p>Caution: a broker tells clients only about brokers that have a listener with the same name. While a change of this name rolls
     * out, clients therefore miss some brokers.
     *
     * @param name at most 64 capital letters, digits, {@code _} and {@code -}, such as {@code SASL_PLAINTEXT}
     */
    public Listener kafkaName(String name) {
        return Copy.withPresent(this, Listener::kafkaName, name);
    }

    /** The name in Kafka's configuration. */
    public String nameInKafka() {
        return kafkaName.orElse(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /**
     * Allows this listener to be exposed outside Kubernetes without encryption or authentication. Use this option only on laptops and in
     * closed networks.
     *
     * <p>In a cluster with ACLs, you can also use this option on a {@link #plaintext} listener inside Kubernetes. {@code User:ANONYMOUS} then
     * becomes a super user, so the clients of all plaintext listeners have full access. The other listeners keep their logins and ACLs.
     */
    public Listener acceptOpen() {
        return Copy.with(this, Listener::openAccepted, true);
    }

    /** The port that brokers advertise. If clients connect through a Gateway, this is the Gateway's port. */
    public int advertisedPort() {
        return access instanceof Access.Gateway gateway ? gateway.port() : port;
    }

    /** Whether its connections are encrypted. */
    public boolean isEncrypted() {
        return protocol == SecurityProtocol.SSL || protocol == SecurityProtocol.SASL_SSL;
    }

    /** Whether clients log in with the passwords of SCRAM users that the cluster manages. */
    public boolean isScram() {
        return scramWithoutTlsAccepted || (protocol == SecurityProtocol.SASL_SSL && tokens.isEmpty());
    }

    /** Whether clients log in as they did with a previous installation, without TLS. */
    public boolean isInherited() {
        return protocol == SecurityProtocol.SASL_PLAINTEXT && !scramWithoutTlsAccepted;
    }

    /** Whether clients outside of the Kubernetes cluster reach it. */
    public boolean isOutside() {
        return !(access instanceof Access.Inside);
    }

    /** The IP ranges among the listener's peers, to which load balancers restrict access. An empty list means no restriction. */
    public List<String> sourceRanges() {
        return peers().stream().map(NetworkPeer::cidr).flatMap(Optional::stream).toList();
    }
}
