package io.github.kafkak8s.layout;

import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.OAuthClient;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.model.listener.Tokens;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Provisioning;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How an application connects.
 *
 * @param key of its file: its name, but for the test clients, whose name is that of the cluster
 * @param layout of its cluster
 * @param application the described one
 * @param listener where it connects
 */
public record Login(String key, Layout layout, Application application, Listener listener) {
    /** The key of the test clients, which no application can have. */
    public static final String TEST_CLIENTS = "test.clients";

    /** What the keys of companions begin with, and no application's does. */
    private static final String COMPANION = "companion.";

    /** What the name of an application's Secret ends in. */
    private static final String SECRET = "-kafka-credentials";

    static List<Login> of(Layout layout) {
        Provisioning provisioning = layout.cluster().provisioning();
        return Stream.of(
                        provisioning.applications().stream()
                                .map(application -> of(application.name(), layout, application)),
                        layout.cluster().companions().stream()
                                .map(companion -> of(layout, companion))
                                .filter(Login::isNeeded),
                        provisioning.testTopic().stream()
                                .map(topic -> of(TEST_CLIENTS, layout, testClients(layout, topic))))
                .flatMap(logins -> logins)
                .toList();
    }

    private static Application testClients(Layout layout, String topic) {
        Application clients = Application.named(layout.cluster().name() + "-test")
                .produces(topic)
                .consumes(topic);
        for (Listener listener : layout.clientListeners()) {
            Optional<OAuthClient> client = listener.tokens().flatMap(Tokens::testClient);
            if (client.isPresent()) {
                return clients.listener(listener.name()).oauthClient(client.get());
            }
        }
        return clients;
    }

    /** How a companion connects that has a pod of its own. */
    public static Login of(Layout layout, Companion<?> companion) {
        String name = Names.companion(layout.cluster(), companion.name());
        return of(COMPANION + companion.name(), layout, companion.access(Application.named(name)));
    }

    /** Whether a companion has a user: not if it never asks Kafka, or nobody logs in. */
    public boolean isNeeded() {
        return application.hasPermissions() && (user().isPresent() || layout.deniesAnonymous());
    }

    private static Login of(String key, Layout layout, Application application) {
        return new Login(key, layout, application, listener(layout, application));
    }

    /** The listener that the application names; rules report one that does not exist. */
    private static Listener listener(Layout layout, Application application) {
        List<Listener> listeners = layout.clientListeners();
        return application
                .listener()
                .flatMap(name -> listeners.stream()
                        .filter(listener -> listener.name().equals(name))
                        .findFirst())
                .or(() -> application
                        .oauthClient()
                        .flatMap(client -> listeners.stream()
                                .filter(listener -> !listener.isOutside()
                                        && listener.tokens().isPresent())
                                .findFirst()))
                .or(() -> listeners.stream()
                        .filter(listener -> !listener.isOutside() && !listener.isInherited())
                        // Where there are ACLs, clients without a login may do nothing.
                        // Without an OAuth client, the Job cannot complete a login with tokens.
                        .max(Comparator.<Listener, Boolean>comparing(
                                        listener -> layout.hasAcls() == (listener.isEncrypted() || listener.isScram()))
                                .thenComparing(listener -> listener.tokens().isEmpty())
                                .thenComparing(listener -> !listener.scramWithoutTlsAccepted())))
                .orElse(listeners.get(0));
    }

    /** Whether it would have to log in without TLS, for which there are no Secrets of applications. */
    public boolean isInherited() {
        return listener.isInherited();
    }

    /** The Secret that the application mounts. */
    public String secret() {
        return application.secret().orElse(application.name() + SECRET);
    }

    /** The namespace of its Secrets. */
    public String namespace() {
        return application.namespace().orElse(layout.cluster().namespace().name());
    }

    /** Whether it names its namespace. That may be the cluster's, but not in each release of a chart. */
    public boolean hasOwnNamespace() {
        return application.namespace().isPresent();
    }

    /** The existing Secret from which the Job takes its credentials. */
    public Optional<String> sourceSecret() {
        return application.passwordSecret().or(this::oauthSecret);
    }

    /** The existing Secret with the credentials of its OAuth client. */
    public Optional<String> oauthSecret() {
        return application.oauthClient().flatMap(OAuthClient::secret);
    }

    /** The namespaces that the applications of a listener name, in the order of the alphabet. */
    public static List<String> namespaces(Layout layout, Listener listener) {
        return layout.cluster().provisioning().applications().stream()
                .filter(application -> application.namespace().isPresent() && !listener.isOutside())
                .filter(application -> listener(layout, application).name().equals(listener.name()))
                .map(application -> application.namespace().orElseThrow())
                .distinct()
                .sorted()
                .toList();
    }

    /** Who may connect to a listener. The default peers include the namespaces of its applications. */
    public static List<NetworkPeer> peers(Layout layout, Listener listener) {
        List<NetworkPeer> peers = listener.peers();
        // By value, because the values of a chart cannot tell the default from the same list.
        return peers.equals(List.of(NetworkPeer.ownNamespace()))
                ? Stream.concat(
                                peers.stream(),
                                namespaces(layout, listener).stream().map(NetworkPeer::namespace))
                        .toList()
                : peers;
    }

    /** Where it is described, as messages show it. */
    public String path() {
        return path(key);
    }

    /** Where the application with such a file is described. */
    public static String path(String key) {
        if (key.startsWith(COMPANION)) {
            return "companions[" + key.substring(COMPANION.length()) + "]";
        }
        return key.equals(TEST_CLIENTS) ? "provisioning.testClients" : "applications[" + key + "]";
    }

    public boolean isCompanion() {
        return key.startsWith(COMPANION);
    }

    public boolean isWithPassword() {
        return listener.isScram();
    }

    /** Who makes its certificate, if anybody is asked to: whoever makes those of the listener. */
    public Optional<Certificates.Issued> issuer() {
        return listener.protocol() == SecurityProtocol.SSL
                        && application.subject().isEmpty()
                ? listener.certificates()
                        .or(() -> layout.cluster().security().certificates())
                        .filter(Certificates.Issued.class::isInstance)
                        .map(Certificates.Issued.class::cast)
                : Optional.empty();
    }

    /** Its user, as ACLs name it; none where nobody logs in. */
    public Optional<String> user() {
        return switch (listener.protocol()) {
            case PLAINTEXT -> Optional.empty();
            // Rules refuse applications at listeners with inherited logins.
            case SASL_PLAINTEXT -> Optional.of(application.name()).filter(name -> listener.isScram());
            case SASL_SSL ->
                application.oauthClient().flatMap(OAuthClient::user).or(() -> Optional.of(application.name()));
            // Another CA may sign for any subject: TlsConfig sets its users apart.
            case SSL ->
                Optional.of(listener.certificates().isPresent() ? listener.name() + ":" + subject() : subject());
        };
    }

    /** The subject of its certificate. No cluster has one of this form, whatever their names are. */
    private String subject() {
        return application
                .subject()
                .orElseGet(() -> "CN=" + application.name() + ",OU="
                        + layout.cluster().namespace().name() + ",O=" + organization(layout));
    }

    /** The organization in certificates of applications. */
    public static String organization(Layout layout) {
        return layout.cluster().name() + "-applications";
    }
}
