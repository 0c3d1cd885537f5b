package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.config.PropertiesText;
import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.containers.MeshProxy;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.Outside;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.SecretBackup;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.PlainUsers;
import io.github.kafkak8s.model.listener.ServiceSettings;
import io.github.kafkak8s.model.listener.Tokens;
import io.github.kafkak8s.model.network.ServiceMesh;
import io.github.kafkak8s.model.network.TrafficPolicy;
import io.github.kafkak8s.yaml.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Listeners and certificates for the templates of the frame. */
public final class FrameListeners {
    private final KafkaCluster cluster;
    private final Layout layout;
    private final String prefix;
    private final String fullname;

    private final boolean hasPortValue;

    FrameListeners(Layout layout, String prefix, HelmExpressions helm) {
        this.hasPortValue = helm.isValue("listeners.client.port");
        this.prefix = prefix;
        this.cluster = layout.cluster();
        this.layout = layout;
        this.fullname = "{{ include \"" + prefix + ".fullname\" . }}";
    }

    /**
     * The hosts for clients outside in each certificate that cert-manager or a Job makes, as Helm expressions by the owner. A certificate of a listener is
     * only there if its host can be an IP address.
     */
    public static Map<String, String> hosts(Layout layout) {
        Map<String, String> hosts = new LinkedHashMap<>();
        for (TlsSecret secret : TlsSecret.of(layout)) {
            boolean ofCluster = secret.owner().equals(TlsSecret.CLUSTER);
            String all = layout.clientListeners().stream()
                    .filter(listener -> ofCluster
                            ? TlsSecret.isOutside(listener)
                            : listener.name().equals(secret.owner()) && listener.access() instanceof Access.NodePorts)
                    .map(listener -> hosts(layout, listener))
                    .collect(Collectors.joining(" "));
            if (!secret.isGiven() && !all.isEmpty()) {
                hosts.put(secret.owner(), all);
            }
        }
        return hosts;
    }

    private static String hosts(Layout layout, Listener listener) {
        String values = ".Values.listeners." + listener.name();
        if (listener.access() instanceof Access.Addresses addresses) {
            return Outside.hosts(layout, addresses).stream()
                    .map(host -> "\"" + host + "\"")
                    .collect(Collectors.joining(" "));
        }
        return listener.access() instanceof Access.NodePorts
                ? values + ".host"
                : "(printf \"*.%s\" " + values + ".domain)";
    }

    /** What listeners need, and nobody else makes. */
    static List<String> needed(Layout layout) {
        List<String> needed = new ArrayList<>();
        for (Listener listener : layout.clientListeners()) {
            String of = " of the listener `" + listener.name() + "`";
            listener.plainUsers()
                    .ifPresent(users -> needed.add("the Secret `" + users.secret() + "`, with " + keys(users) + of
                            + ". After a change of this Secret, restart the brokers"));
            listener.certificates()
                    .filter(own -> !layout.hasCertificates())
                    .ifPresent(own -> needed.add(
                            own instanceof Certificates.OfSecret given
                                    ? "the Secret `" + given.name() + "`, with the certificates" + of
                                    : "cert-manager, and the issuer" + of));
        }
        return needed;
    }

    private static String keys(PlainUsers users) {
        return users instanceof PlainUsers.InSecret listed
                ? "the keys `" + String.join("`, `", listed.users()) + "`: the passwords of the only PLAIN users"
                : "the key `" + ((PlainUsers.Jaas) users).key() + "`: the JAAS entry with the PLAIN users";
    }

    /** @param bootstrap name of the bootstrap service, as a template */
    void putTo(Map<String, Object> context, String bootstrap) {
        List<Map<String, Object>> listeners = new ArrayList<>();
        for (Listener listener : layout.clientListeners()) {
            Map<String, Object> one = new LinkedHashMap<>();
            one.put("name", listener.name());
            one.put("port", hasPortValue ? "(int .Values.listeners.client.port)" : listener.port());
            one.put("address", address(listener, bootstrap));
            one.put("login", listener.protocol().toString());
            one.put("issuer", listener.tokens().map(Tokens::issuer).orElse(""));
            one.put(
                    "principalClaim",
                    listener.tokens().flatMap(Tokens::principalClaim).orElse("sub"));
            one.put("plainUsers", listener.plainUsers().map(PlainUsers::secret).orElse(""));
            one.put("index", listeners.size() + 1);
            one.put("access", listener.access().getClass().getSimpleName());
            one.put("via", Outside.via(listener).name());
            one.put(
                    "hidesClients",
                    Outside.via(listener) == Access.Via.LOAD_BALANCERS
                            && Outside.services(listener)
                                    .externalTrafficPolicy()
                                    .equals(Optional.of(TrafficPolicy.CLUSTER)));
            one.put("ownKeys", ownKeys(Outside.services(listener)));
            one.put("ofEachNode", listener.access() instanceof Access.NodePorts ports && ports.isOfEachNode());
            one.put("certificates", certificates(listener));
            listeners.add(one);
        }
        context.put("listeners", listeners);
        List<Object> accesses =
                new ArrayList<>(listeners.stream().map(one -> one.get("access")).toList());
        if (listeners.stream().anyMatch(one -> one.get("via").equals(Access.Via.LOAD_BALANCERS.name()))) {
            accesses.add(Access.LoadBalancers.class.getSimpleName());
        }
        context.put("accesses", accesses);
        context.put("hosts", hosts(layout));
        putMeshes(context);
        context.put("users", layout.clientListeners().stream().anyMatch(Listener::isScram));
        Certificates certificates = cluster.security().certificates().orElse(null);
        context.put(
                "subject",
                TlsSecret.subject(cluster)
                        .filter(subject -> certificates instanceof Certificates.OfSecret)
                        .map(subject -> "{{ " + Json.line(PropertiesText.escape(subject)) + " }}")
                        .orElse(TlsSecret.subject(fullname, "{{ .Release.Namespace }}")));
        context.put("producerOption", HelmTest.loginInNotes(layout, "producer"));
        context.put("consumerOption", HelmTest.loginInNotes(layout, "consumer"));
        context.put("adminServer", AdminConfig.server(layout));
        context.put("replicationPort", layout.replication().get(0).port().number());
        context.put("tlsSecret", clusterSecret());
        context.put("generatesCertificates", layout.generatesCertificates());
        String name = layout.cluster().name();
        context.put(
                "saveSecrets",
                String.join("\n", SecretBackup.save(layout.cluster().namespace().name(), name)));
        context.put("restoreSecrets", SecretBackup.restore(name));
        context.put(
                "certificateNames",
                certificates instanceof Certificates.OfSecret
                        ? "`" + String.join("`, `", TlsSecret.of(layout).get(0).hosts()) + "`"
                        : "");
        context.put(
                "issuer",
                certificates instanceof Certificates.Issued issued
                        ? (issued.clusterIssuer() ? "ClusterIssuer" : "Issuer")
                        : "");
    }

    /** The keys that the description sets on a listener's Services, by the value that must not set them again. */
    private static Map<String, List<String>> ownKeys(ServiceSettings services) {
        List<String> annotations = new ArrayList<>(services.annotations().keySet());
        annotations.addAll(services.bootstrapAnnotations().keySet());
        annotations.addAll(services.brokerAnnotations().keySet());
        return new TreeMap<>(Map.of(
                "commonAnnotations",
                annotations.stream().distinct().toList(),
                "commonLabels",
                List.copyOf(services.labels().keySet())));
    }

    private void putMeshes(Map<String, Object> context) {
        Map<String, Object> annotations = new LinkedHashMap<>();
        Map<String, Object> ports = new LinkedHashMap<>();
        Map<String, Object> tunnels = new LinkedHashMap<>();
        for (ServiceMesh mesh : ServiceMesh.values()) {
            PodSet brokers = Layout.of(cluster.networking(n -> n.mesh(mesh))).brokers();
            annotations.put(
                    mesh.toString(), List.copyOf(MeshProxy.annotations(brokers).keySet()));
            ports.put(mesh.toString(), MeshProxy.ports(mesh));
            MeshProxy.tunnel(mesh).ifPresent(port -> tunnels.put(mesh.toString(), port));
        }
        context.put("meshAnnotations", annotations);
        context.put("meshPorts", ports);
        context.put("meshTunnels", tunnels);
    }

    /** The Secret with the CA that clients trust, as a template. */
    private String certificates(Listener listener) {
        Certificates own = listener.certificates().orElse(null);
        return own instanceof Certificates.OfSecret given
                ? given.name()
                : own == null ? clusterSecret() : fullname + "-tls-" + listener.name();
    }

    private String clusterSecret() {
        return cluster.security().certificates().orElse(null) instanceof Certificates.OfSecret
                ? "{{ .Values.certificates.secret }}"
                : fullname + (layout.generatesCertificates() ? "-generated-tls" : "-tls");
    }

    /** The address with which clients start, as a template. */
    private String address(Listener listener, String bootstrap) {
        String values = ".Values.listeners." + listener.name();
        if (listener.access() instanceof Access.NodePorts) {
            return "{{ include \"" + prefix + ".beforePort\" " + values + ".host }}{{ " + values + ".firstNodePort }}";
        }
        if (listener.access() instanceof Access.Addresses) {
            return Names.bootstrapServers(layout, listener);
        }
        return (listener.access() instanceof Access.ByName
                        ? fullname + "-bootstrap.{{ " + values + ".domain }}"
                        : bootstrap + ".{{ .Release.Namespace }}.svc")
                + ":" + (hasPortValue ? "{{ int .Values.listeners.client.port }}" : listener.advertisedPort());
    }
}
