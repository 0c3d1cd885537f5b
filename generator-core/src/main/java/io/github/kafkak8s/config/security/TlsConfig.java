package io.github.kafkak8s.config.security;

import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.listener.Inherited.Login;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code server.properties} says about TLS, logins and ACLs. */
public final class TlsConfig {
    /** Where the Secrets are mounted, each in a folder with the name of its owner. */
    public static final String SECRETS_DIR = "/etc/kafka-tls";
    /** Where each key is in one file with its certificates, as Kafka wants them. */
    public static final String STORES_DIR = "/run/kafka-tls";

    /** The cluster's own key and certificates. */
    public static final String STORE = STORES_DIR + "/" + TlsSecret.CLUSTER + ".pem";

    public static final String CA = SECRETS_DIR + "/" + TlsSecret.CLUSTER + "/ca.crt";

    /** The authorizer that keeps its ACLs in the metadata log. */
    public static final String ACLS_IN_KRAFT = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    /** The one that keeps them in ZooKeeper. */
    public static final String ACLS_IN_ZOOKEEPER = "kafka.security.authorizer.AclAuthorizer";

    /** Keys that follow from certificates and listeners, also behind the name of one. */
    public static final String OWNED = "(listener\\.name\\.[^.]+\\.)?"
            + "(ssl\\.((key|trust)store\\..*|key\\.password|client\\.auth|principal\\.mapping\\.rules|protocol|provider"
            + "|endpoint\\.identification\\.algorithm|engine\\.factory\\.class|(key|trust)manager\\.algorithm"
            + "|secure\\.random\\.implementation)"
            + "|sasl\\.(enabled\\.mechanisms|mechanism\\.(inter\\.broker|controller)\\.protocol)"
            + "|(.+\\.)?sasl\\.jaas\\.config|principal\\.builder\\.class|connections\\.max\\.reauth\\.ms)";

    /** Those about a generated ZooKeeper with TLS. */
    public static final String OF_ZOOKEEPER =
            "zookeeper\\.(ssl\\.(client\\.enable|protocol|(key|trust)store\\..*)|clientCnxnSocket|set\\.acl)";

    private TlsConfig() {}

    /** The settings of a pod set; none without certificates and logins. */
    public static Map<String, String> of(PodSet podSet) {
        Layout layout = podSet.layout();
        Map<String, String> lines = new LinkedHashMap<>();
        if (layout.hasCertificates()) {
            keys(lines, "", TlsSecret.CLUSTER);
            authorities(lines, "", TlsSecret.CLUSTER);
            lines.put("ssl.client.auth", "required");
        }
        podSet.clientListeners().forEach(listener -> ofListener(lines, layout, listener));
        podSet.endpoints().stream()
                .filter(endpoint -> endpoint.protocol() == SecurityProtocol.SASL_SSL
                        || endpoint.clients().filter(Listener::isScram).isPresent())
                .forEach(endpoint -> login(lines, endpoint));
        if (layout.isZooKeeperEncrypted() && (!podSet.isWithKRaft() || podSet.isMigrating())) {
            zooKeeper(lines);
        }
        lines.putAll(InheritedLogins.of(podSet));
        lines.putAll(PlainLogins.provider(podSet));
        if (layout.hasAcls()) {
            lines.put("authorizer.class.name", podSet.isWithKRaft() ? ACLS_IN_KRAFT : ACLS_IN_ZOOKEEPER);
            lines.put("super.users", superUsers(layout));
        }
        return lines;
    }

    /**
     * The switches without which Kafka refuses a renewed certificate that has lost a name, and then every later certificate. A listener's own
     * certificate may also change its subject, which public CAs take from one of the names. The subject of the cluster's certificate must
     * stay: it is the user of all pods, and all pods would lose their permissions at the same time.
     */
    public static List<String> renewalSwitches(PodSet podSet) {
        Stream<String> subjects = podSet.clientListeners().stream()
                .filter(listener -> listener.certificates().isPresent())
                .map(listener -> Endpoint.of(listener).prefix() + RenderedKeys.OTHER_SUBJECT);
        return podSet.mountsCertificates()
                ? Stream.concat(Stream.of(RenderedKeys.FEWER_NAMES), subjects).toList()
                : List.of();
    }

    /** How a client in a broker connects to the brokers as the cluster itself, without its {@code security.protocol}. */
    public static Map<String, String> ofClient(Layout layout) {
        Map<String, String> lines = new LinkedHashMap<>();
        SecurityProtocol protocol = layout.replication().get(0).protocol();
        if (protocol == SecurityProtocol.SSL) {
            keys(lines, "", TlsSecret.CLUSTER);
            authorities(lines, "", TlsSecret.CLUSTER);
        }
        if (protocol == SecurityProtocol.SASL_PLAINTEXT) {
            lines.putAll(InheritedLogins.ofClient(layout.brokers()));
        }
        return lines;
    }

    /** Brokers and controllers themselves, then administrators, then the clients of an open listener. */
    public static String superUsers(Layout layout) {
        // Until all use TLS, brokers cannot be told from others.
        Stream<String> own = Stream.concat(
                layout.cluster().security().step().stream().map(step -> "ANONYMOUS"),
                TlsSecret.subject(layout.cluster()).stream());
        Stream<String> open = Stream.of("ANONYMOUS")
                .filter(user -> layout.exemptsAnonymous()
                        && layout.cluster().security().step().isEmpty());
        return Stream.of(own, layout.cluster().security().superUsers().stream(), open)
                .flatMap(users -> users)
                .map("User:"::concat)
                .collect(Collectors.joining(";"));
    }

    /** A public CA signs for servers, and leaves no CA in the Secret: only clients with certificates need one. */
    private static void ofListener(Map<String, String> lines, Layout layout, Listener listener) {
        String prefix = Endpoint.of(listener).prefix();
        if (listener.certificates().isPresent()) {
            keys(lines, prefix, listener.name());
            if (listener.protocol() == SecurityProtocol.SSL) {
                authorities(lines, prefix, listener.name());
                if (!layout.hasCertificates()) {
                    // Kafka's default lets clients in without a certificate.
                    lines.put(prefix + "ssl.client.auth", "required");
                }
                // Another CA may sign for any subject, also for that of a super user.
                lines.put(prefix + "ssl.principal.mapping.rules", "RULE:^(.*)$/" + listener.name() + ":$1/");
            }
        }
    }

    /** In files, and not in the settings themselves: then Kafka reads them again when it is told to. */
    private static void keys(Map<String, String> lines, String prefix, String owner) {
        lines.put(prefix + "ssl.keystore.type", "PEM");
        lines.put(prefix + "ssl.keystore.location", STORES_DIR + "/" + owner + ".pem");
    }

    private static void authorities(Map<String, String> lines, String prefix, String owner) {
        lines.put(prefix + "ssl.truststore.type", "PEM");
        lines.put(prefix + "ssl.truststore.location", SECRETS_DIR + "/" + owner + "/ca.crt");
    }

    /** Kafka's client asks for TLS 1.2 otherwise, which ZooKeeper does not have there. */
    private static void zooKeeper(Map<String, String> lines) {
        lines.put("zookeeper.ssl.client.enable", "true");
        lines.put("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        lines.put("zookeeper.ssl.protocol", "TLSv1.3");
        keys(lines, "zookeeper.", TlsSecret.CLUSTER);
        authorities(lines, "zookeeper.", TlsSecret.CLUSTER);
    }

    private static void login(Map<String, String> lines, Endpoint endpoint) {
        String prefix = endpoint.prefix();
        Listener listener = endpoint.clients().orElseThrow();
        if (listener.isEncrypted()) {
            lines.put(prefix + "ssl.client.auth", "none");
        }
        if (listener.tokens().isPresent()) {
            lines.put(prefix + "sasl.enabled.mechanisms", TokenLogins.MECHANISM);
            mechanism(
                    lines,
                    prefix,
                    TokenLogins.MECHANISM,
                    TokenLogins.of(listener.tokens().get()));
            return;
        }
        List<Login> mechanisms = mechanisms(listener);
        lines.put(prefix + "sasl.enabled.mechanisms", Jaas.mechanisms(mechanisms));
        for (Login one : mechanisms) {
            if (one == Login.PLAIN) {
                // These users change only with a restart, which ends their connections anyway.
                lines.put(prefix + Jaas.key(one), PlainLogins.entry(listener, ""));
            } else {
                mechanism(lines, prefix, one.toString(), Map.of("sasl.jaas.config", Jaas.entry(one, "")));
            }
        }
    }

    private static List<Login> mechanisms(Listener scram) {
        List<Login> mechanisms = new ArrayList<>(List.of(Login.SCRAM_SHA_512));
        if (scram.scramSha256Accepted()) {
            mechanisms.add(Login.SCRAM_SHA_256);
        }
        scram.plainUsers().ifPresent(users -> mechanisms.add(Login.PLAIN));
        return mechanisms;
    }

    private static void mechanism(Map<String, String> lines, String prefix, String name, Map<String, String> settings) {
        String mechanism = prefix + name.toLowerCase(Locale.ROOT) + ".";
        settings.forEach((key, value) -> lines.put(mechanism + key, value));
        // Otherwise users who were deleted stay connected for ever.
        lines.put(mechanism + "connections.max.reauth.ms", "3600000");
    }
}
