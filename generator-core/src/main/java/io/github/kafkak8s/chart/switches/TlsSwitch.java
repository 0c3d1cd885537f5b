package io.github.kafkak8s.chart.switches;

import io.github.kafkak8s.chart.discovery.Derived.Use;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.ListenerValues;
import io.github.kafkak8s.chart.values.Rows;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.chart.values.trees.Users;
import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.network.ListenerRules;
import io.github.kafkak8s.check.provisioning.ApplicationRules;
import io.github.kafkak8s.check.settings.SecurityKeys;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.ClusterAccess;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.model.listener.TlsStep;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.records.Copy;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** {@code tls.enabled}: TLS, SCRAM logins and ACLs, with values for the certificate and for users. */
final class TlsSwitch implements Switch {
    static final String ENABLED = "tls.enabled";

    /** The variables of the notes that differ with TLS. */
    private static final List<String> BY_TLS =
            List.of("adminServer", "producerOption", "consumerOption", "replicationPort");

    private static final Obstacle LOGINS = new Obstacle(
            "applications or test clients", layout -> !layout.logins().isEmpty());
    private static final Obstacle COMPANIONS =
            new Obstacle("companions", layout -> !layout.cluster().companions().isEmpty());

    @Override
    public List<Obstacle> obstacles() {
        return List.of(
                Obstacle.INHERITED,
                Obstacle.ZOOKEEPER,
                Obstacle.POOLS,
                Obstacle.OUTSIDE,
                Obstacle.CERTIFICATES,
                Obstacle.LISTENERS,
                LOGINS,
                COMPANIONS);
    }

    @Override
    public KafkaCluster on(KafkaCluster cluster) {
        return ListenerValues.withListeners(
                        cluster,
                        all -> all.stream()
                                .map(listener -> Copy.with(listener, Listener::protocol, SecurityProtocol.SASL_SSL))
                                .map(listener -> Copy.with(listener, Listener::openAccepted, false))
                                .toList())
                .security(security -> security.certificates(Certificates.issuedBy("")));
    }

    @Override
    public KafkaCluster example(KafkaCluster cluster) {
        return on(cluster).security(security -> security.certificates(Certificates.issuedBy("ca")));
    }

    @Override
    public KafkaCluster acceptingAllSettings(KafkaCluster fully) {
        return fully.security(security -> security.acls(false).step(TlsStep.USED));
    }

    @Override
    public void rows(Rows ordinary, KafkaCluster fully) {
        Rows all = ordinary.after("certificates");
        ordinary.remove("certificates");
        ordinary.require("superUsers", ENABLED);
        all.at(ENABLED, "TLS")
                .doc(
                        "Whether to turn on TLS, logins and ACLs. Also set generated, issuer or existingSecret. By default, all connections are then encrypted,"
                                + " and clients log in with SCRAM-SHA-512. For other logins, set the protocol of a listener.")
                .offered(this::on);
        Rows rows = all.needing(ENABLED);
        rows.at("tls.issuer", "issuer of certificates")
                .doc(
                        "Name of the cert-manager issuer that signs the certificate of the pods. The issuer must provide ca.crt.")
                .schema(Schemas.OPTIONAL_DNS_NAME)
                .probes("issuer-a", "issuer-b.example")
                .text(
                        Type.TEXT,
                        "",
                        certificates(
                                Certificates.Issued.class,
                                (before, name) -> new Certificates.Issued(name, before.clusterIssuer())));
        rows.at("tls.issuerKind", "kind of the issuer")
                .doc(
                        "Issuer, which must be in the release's namespace, or ClusterIssuer. Prefer an Issuer. With a"
                                + " ClusterIssuer, anyone who can create a Certificate in any namespace can become a super user.")
                .schema(Schemas.choice(List.of("Issuer", "ClusterIssuer")))
                .probes("ClusterIssuer")
                .text(
                        Type.CHOICE,
                        "Issuer",
                        certificates(
                                Certificates.Issued.class,
                                (before, kind) ->
                                        new Certificates.Issued(before.issuer(), kind.equals("ClusterIssuer"))));
        rows.at("tls.generated", "generated certificates")
                .doc(
                        "Whether a Job creates a private CA and the certificate, which a CronJob renews. You then need no cert-manager, and issuer is"
                                + " ignored. Back up the Secret RELEASE-generated-ca, which stays when you uninstall the release.")
                .switches()
                .flag(false, certificates(Certificates.class, (before, on) -> on ? Certificates.generated() : before));
        rows.at("tls.existingSecret", "existing Secret with certificates")
                .doc(
                        "Existing Secret with tls.key (PKCS#8, not encrypted), tls.crt and ca.crt, to use instead of cert-manager. If you set it,"
                                + " generated and issuer are ignored. The chart's README.md lists what the certificate must contain.")
                .switches()
                .schema(Schemas.OPTIONAL_DNS_NAME)
                .probes("tls-a", "tls-b.example")
                .optional(
                        Optional.empty(),
                        certificates(
                                Certificates.class,
                                (before, name) -> name.<Certificates>map(secret ->
                                                Certificates.secret(secret).subject(""))
                                        .orElse(before)));
        all.needing("tls.existingSecret")
                .at("tls.subject", "subject of the certificate")
                .doc(
                        "Subject of the certificate in existingSecret, such as CN=kafka. The pods log in to each other as this user."
                                + " To see it, run openssl x509 -in tls.crt -noout -subject -nameopt RFC2253.")
                .schema(Schemas.pattern(
                        "^(" + Grammar.SUBJECT + ")?$",
                        "a certificate subject such as CN=kafka,O=shop, without spaces after commas. It can have the attributes CN, OU, O,"
                                + " L, ST, C, DC, UID and STREET, made of letters, digits, spaces and *._@-"))
                .probes("CN=subject-a", "CN=subject-b,O=probe")
                .text(Type.TEXT, "", certificates(Certificates.OfSecret.class, Certificates.OfSecret::subject));
        rows.at("users", "users")
                .doc(
                        "Users that a Job creates, each with ACLs and a Secret. The Secret NAME-kafka-credentials contains a generated password. Each entry has a name, and lists"
                                + " topics under produces, consumes, describes or owns, or has fullAccess: true. A * at the end makes a prefix. An entry can also have groups,"
                                + " transactionalIds, namespace (an existing namespace for the Secret), secret (another name for the Secret), and passwordSecret (an existing Secret with the key password)."
                                + " With external: true, the user connects from outside Kubernetes. On a listener with the protocol SSL, subject names the user's certificate, by default CN=NAME."
                                + " Its quota can have produceRate and consumeRate (bytes per second and broker), requestPercent and mutationRate."
                                + " If you remove an entry, the Job deletes the user. For that, topics or users must still have an entry.")
                .schema(Users.schema())
                .probes(Users.probes().toArray())
                .trees(List.of(), (before, users) -> before.applications(Users.of(users)));
        LoginValues.client(all);
        LoginValues.plainUsers(ordinary.after("podDisruptionBudget"));
    }

    /** Changes nothing where the cluster has no such certificates. */
    private static <C extends Certificates, T> BiFunction<KafkaCluster, T, KafkaCluster> certificates(
            Class<C> type, BiFunction<C, T, Certificates> change) {
        return (cluster, setting) -> cluster.security(security -> security.certificates()
                .filter(type::isInstance)
                .map(before -> security.certificates(change.apply(type.cast(before), setting)))
                .orElse(security));
    }

    @Override
    public Map<String, String> sections() {
        return Map.of(
                "listeners.client", "The listener for clients inside Kubernetes.",
                "plainUsers", "Logins for clients that do not support SCRAM.",
                "tls", "TLS, logins and ACLs. Decide before you install, because a later change needs a short break.");
    }

    @Override
    public void derived(DerivedRows rows) {
        LoginValues.derived(rows);
        rows.add(
                rows.include("generatesCertificates", "$"),
                "generated certificates",
                Type.FLAG,
                Use.FALLBACK,
                Layout::generatesCertificates);
        rows.add(
                "and $.Values.tls.enabled (not $.Values.tls.generated) (not $.Values.tls.existingSecret)",
                "certificates from cert-manager",
                Type.FLAG,
                Use.FALLBACK,
                layout -> TlsSecret.of(layout).stream()
                        .anyMatch(secret -> secret.issuer().isPresent()));
    }

    @Override
    public void variables(Variables variables) {
        Map<String, Object> context = variables.ofTemplates();
        Map<String, Object> described = variables.ofPages();
        described.put("tlsAdminServer", context.get("adminServer"));
        described.put(
                "switchedNames",
                "`" + String.join("`, `", TlsSecret.of(variables.on()).get(0).hosts()) + "`");
        context.put("refusedWithTls", SecurityKeys.refused(variables.on()));
        context.put("refusedWithoutTls", SecurityKeys.refused(variables.off()));
        BY_TLS.forEach(name -> context.put(name, either(ENABLED, context.get(name), described.get(name))));
        context.put("subject", either("tls.existingSecret", "{{ .Values.tls.subject }}", context.get("subject")));
        context.put("authority", TlsConfig.CA);
        context.put("takenPorts", new TreeSet<>(ListenerRules.TAKEN_PORTS.keySet()));
        context.put("credentialsDir", ClusterAccess.CREDENTIALS);
        context.put(
                "uses",
                Stream.of(Application.Use.values())
                        .map(use -> Map.of(
                                "field", use.toString(),
                                "key", use.name().toLowerCase(Locale.ROOT).replace('_', '.'),
                                "isShared", ApplicationRules.SHARED.contains(use)))
                        .toList());
    }

    private static String either(String path, Object then, Object otherwise) {
        return "{{ if .Values." + path + " }}" + then + (otherwise.equals("") ? "" : "{{ else }}" + otherwise)
                + "{{ end }}";
    }

    @Override
    public boolean asksForForgottenValues() {
        return true;
    }

    @Override
    public Map<String, Object> fixedValues(Layout layout) {
        Map<String, Object> fixed = new TreeMap<>(Map.of(ENABLED, layout.hasCertificates()));
        layout.clientListeners().stream()
                .filter(listener -> listener.name().equals("client"))
                .forEach(listener ->
                        fixed.put("client.protocol", listener.protocol().toString()));
        return fixed;
    }
}
