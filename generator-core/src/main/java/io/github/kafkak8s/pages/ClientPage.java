package io.github.kafkak8s.pages;

import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.config.security.ClientProperties;
import io.github.kafkak8s.config.security.PlainLogins;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.Outside;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.PlainUsers;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.text.TextFile;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The section of the review page that shows which clients can connect, and how they log in. */
final class ClientPage {
    private static final Map<SecurityProtocol, String> LOGINS = Map.of(
            SecurityProtocol.PLAINTEXT, "none (unencrypted)",
            SecurityProtocol.SASL_PLAINTEXT, "user and password (unencrypted)",
            SecurityProtocol.SSL, "client certificate",
            SecurityProtocol.SASL_SSL, "user and password");

    private ClientPage() {}

    static void section(Page page, Layout layout) {
        page.section("Connect clients").table("Listener", "`bootstrap.servers`", "Authentication", "Allowed clients");
        for (Listener listener : layout.clientListeners()) {
            page.row(
                    listener.name(),
                    "`" + Names.bootstrapServers(layout, listener) + "`",
                    listener.tokens().isPresent() ? "access token" : LOGINS.get(listener.protocol()),
                    peers(layout, listener));
        }
        layout.clientListeners().forEach(listener -> access(page, layout, listener));
        layout.clientListeners().forEach(listener -> mechanisms(page, listener));
        if (layout.hasAnyCertificates()) {
            properties(page, layout);
            users(page, layout);
        }
    }

    private static void mechanisms(Page page, Listener listener) {
        if (listener.scramSha256Accepted()) {
            page.text("The listener `" + listener.name() + "` also accepts `SCRAM-SHA-256`.");
        }
        listener.plainUsers()
                .ifPresent(users -> page.text("On the listener `" + listener.name() + "`, "
                        + (users instanceof PlainUsers.Jaas jaas
                                ? "the users in the key `" + jaas.key() + "`"
                                : Page.names(PlainLogins.names(listener)))
                        + " can log in with the mechanism `PLAIN`. The passwords are in the Secret `" + users.secret()
                        + "`. After you change this Secret, restart the brokers."));
    }

    private static void access(Page page, Layout layout, Listener listener) {
        boolean isLimited = !listener.sourceRanges().isEmpty();
        if (listener.access() instanceof Access.Gateway gateway) {
            page.text(
                    "DNS names in the domain `" + gateway.domain() + "` must resolve to the Gateway `" + gateway.name()
                            + "`, which routes TLS connections by host name (passthrough). NetworkPolicies see the Gateway's pods as the source, not the clients.");
        } else if (listener.access() instanceof Access.LoadBalancers balancers) {
            page.text("ExternalDNS creates the DNS records in the domain `" + balancers.domain()
                            + "`. If you do not run ExternalDNS, create the records that this command lists:")
                    .commands("kubectl -n " + layout.cluster().namespace().name()
                            + " get service -l app.kubernetes.io/instance="
                            + layout.cluster().name()
                            + " -o 'custom-columns=HOST:.metadata.annotations.external-dns\\.alpha\\.kubernetes\\.io/hostname,ADDRESS:.status.loadBalancer.ingress[0]'"
                            + " | grep -v \"^<none>\"");
            if (isLimited) {
                page.text(
                        "The load balancers must preserve the clients' IP addresses. Some replace these addresses by default, and then the"
                                + " allowed IP ranges of `" + listener.name() + "` block every client.");
            }
        } else if (listener.access() instanceof Access.Addresses addresses) {
            boolean hasServices = addresses.via() != Access.Via.NOTHING;
            page.text(routing(listener, addresses.via()));
            for (PodSet brokers : layout.allBrokers()) {
                int ordinal = 0;
                for (String address : Outside.of(brokers, addresses.each())) {
                    String pod = brokers.pod(ordinal++);
                    page.item("`" + address + "` to `" + (hasServices ? Names.service(pod, listener) : pod) + "`");
                }
            }
            addresses
                    .bootstrap()
                    .ifPresent(address -> page.item("`" + address + "` to "
                            + (hasServices
                                    ? "`" + Names.bootstrapService(layout.cluster(), listener) + "`"
                                    : "any broker")));
        }
        if (listener.access() instanceof Access.NodePorts ports && ports.isOfEachNode()) {
            page.text(
                    "For the listener `" + listener.name() + "`, replace `" + ports.host()
                            + "` with the address of any node. Each broker then advertises the internal IP address of its own node.");
        }
        if (listener.access() instanceof Access.NodePorts && isLimited) {
            page.text(
                    "Node ports may hide the clients' IP addresses. NetworkPolicies then see the nodes' addresses, so the allowed IP ranges of `"
                            + listener.name() + "` match too few or too many clients.");
        }
    }

    private static String routing(Listener listener, Access.Via via) {
        String addresses = "addresses of the listener `" + listener.name() + "`";
        return switch (via) {
            case NOTHING ->
                "You provide the " + addresses + ". Route each address to port " + listener.port() + " of its pod:";
            case SERVICES ->
                "You provide the " + addresses + ". Route each address to port " + listener.port() + " of its Service:";
            case NODE_PORTS ->
                "The hosts in the " + addresses + " must lead to nodes, which forward each port to a Service:";
            case LOAD_BALANCERS ->
                "The " + addresses
                        + " must lead to the load balancers of these Services. ExternalDNS creates the DNS records, or you create them yourself:";
            case GATEWAY -> "The " + addresses + " must lead to the Gateway, which routes each host name to a Service:";
        };
    }

    private static void properties(Page page, Layout layout) {
        Set<String> authorities =
                encrypted(layout).map(ClientProperties::authority).collect(Collectors.toSet());
        if (!authorities.isEmpty()) {
            page.text(
                            "Clients need their listener's properties file from the folder `clients`, and the CA certificate. Do not give clients"
                                    + " access to the Secret, because its private key "
                                    + (layout.hasCertificates()
                                            ? "grants full access to the cluster"
                                            : "lets anyone pose as a broker")
                                    + ". To export the CA certificate:")
                    .commands(TlsSecret.of(layout).stream()
                            .filter(secret -> authorities.contains(ClientProperties.authority(secret)))
                            .map(secret ->
                                    "kubectl -n " + layout.cluster().namespace().name() + " get secret "
                                            + secret.name() + " -o 'jsonpath={.data.ca\\.crt}' | base64 -d >"
                                            + ClientProperties.authority(secret))
                            .toList());
        }
    }

    private static Stream<Listener> encrypted(Layout layout) {
        return layout.clientListeners().stream().filter(Listener::isEncrypted);
    }

    private static void users(Page page, Layout layout) {
        PodSet brokers = layout.brokers();
        String commands = TextFile.of(ClientPage.class, "users.md")
                .when("SCRAM", layout.clientListeners().stream().anyMatch(Listener::isScram))
                .when("ACLS", layout.hasAcls())
                .with("NAMESPACE", layout.cluster().namespace().name())
                .with("BROKER", brokers.pod(0))
                .with("KAFKA_CONFIGS", brokers.scripts().path("kafka-configs"))
                .with("KAFKA_ACLS", brokers.scripts().path("kafka-acls"))
                .with("SERVER_OPTIONS", AdminConfig.server(layout))
                .text();
        if (!commands.isEmpty()) {
            page.text(commands);
        }
        if (!layout.hasAcls()) {
            return;
        }
        if (layout.exemptsAnonymous()) {
            page.text("ACLs do not restrict the clients of listeners without authentication.");
        }
        for (Listener listener : layout.clientListeners()) {
            if (listener.protocol() == SecurityProtocol.SSL
                    && listener.certificates().isPresent()) {
                page.text("The listener `" + listener.name()
                        + "` has its own CA, so its user names begin with the listener's name, such as `User:"
                        + listener.name()
                        + ":CN=orders,O=shop`.");
            }
        }
        for (Listener listener : layout.clientListeners()) {
            listener.tokens()
                    .ifPresent(tokens ->
                            page.text("On the listener `" + listener.name() + "`, the user name is the access token's `"
                                    + tokens.principalClaim().orElse("sub") + "` claim."));
        }
    }

    private static String peers(Layout layout, Listener listener) {
        return listener.peers().isEmpty() || !layout.cluster().networking().networkPolicies()
                ? listener.isOutside()
                        ? "all clients, including those outside Kubernetes"
                        : "all clients that can reach the pods"
                : Login.peers(layout, listener).stream()
                        .map(peer -> peer(layout, peer))
                        .collect(Collectors.joining("; "));
    }

    static String peer(Layout layout, NetworkPeer peer) {
        if (peer.cidr().isPresent()) {
            return "`" + peer.cidr().get() + "`";
        }
        String pods = peer.podLabels().isEmpty() ? "all pods" : "pods labelled " + labels(peer.podLabels());
        return pods
                + peer.namespaceLabels()
                        .map(labels ->
                                labels.isEmpty() ? " in all namespaces" : " in namespaces labelled " + labels(labels))
                        .orElse(" in the namespace `"
                                + layout.cluster().namespace().name() + "`");
    }

    private static String labels(Map<String, String> labels) {
        return Page.names(labels.entrySet().stream().map(Object::toString).toList());
    }
}
