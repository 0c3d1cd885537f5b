package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.discovery.Derived;
import io.github.kafkak8s.chart.discovery.Derived.Use;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.containers.ProvisioningPods;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Certificates;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The values of certificates and administrators. */
public final class SecurityValues {
    private SecurityValues() {}

    static void addTo(Rows rows, KafkaCluster cluster) {
        Certificates certificates = cluster.security().certificates().orElse(null);
        if (certificates instanceof Certificates.Issued issued) {
            rows.at("certificates.issuer", "issuer of certificates")
                    .doc(
                            "Name of the cert-manager "
                                    + (issued.clusterIssuer() ? "ClusterIssuer" : "Issuer in the release's namespace")
                                    + " that signs the certificates of brokers and controllers. The issuer must provide ca.crt.")
                    .schema(Schemas.DNS_NAME)
                    .probes("issuer-a", "issuer-b.example")
                    .text(
                            Type.TEXT,
                            issued.issuer(),
                            (before, name) -> before.security(security ->
                                    security.certificates(new Certificates.Issued(name, issued.clusterIssuer()))));
        } else if (certificates instanceof Certificates.OfSecret given) {
            rows.at("certificates.secret", "Secret with certificates")
                    .doc(
                            "Existing Secret with tls.key (PKCS#8, not encrypted), tls.crt and ca.crt. The certificate must allow"
                                    + " both server and client authentication"
                                    + given.subject()
                                            .map(subject -> ", and have the subject " + subject)
                                            .orElse("")
                                    + ". The chart's README.md lists the required DNS names under Install.")
                    .schema(Schemas.DNS_NAME)
                    .probes("tls-a", "tls-b.example")
                    .text(
                            Type.TEXT,
                            given.name(),
                            (before, name) -> before.security(security ->
                                    security.certificates(new Certificates.OfSecret(name, given.subject()))));
        }
        if (Layout.of(cluster).hasAcls()) {
            List<String> superUsers = cluster.security().superUsers();
            rows.at("superUsers", "administrators")
                    .doc(
                            "Users with full access, regardless of ACLs. Each entry is a certificate subject, such as CN=ops, or"
                                    + " the name of a SCRAM user. Leave out the \"User:\" prefix.")
                    .schema(users(superUsers))
                    .probes(List.of("CN=probe-a", "probe-b"), List.of("probe-c"), List.of())
                    .list(
                            superUsers,
                            (before, users) ->
                                    before.security(security -> security.superUsers(users.toArray(String[]::new))));
        }
    }

    /**
     * The hosts that a generated certificate has in addition to the names of the pods and Services.
     *
     * @param outside the template with either the IP addresses or the names for clients outside
     */
    public static Derived<KafkaCluster> otherHosts(Function<Boolean, String> outside) {
        return new Derived<>(
                "concat (list \"localhost\") (" + outside.apply(false) + " | fromJsonArray) (" + outside.apply(true)
                        + " | fromJsonArray) | join \" \"",
                "hosts of the generated certificate",
                Type.TEXT,
                Use.CONTENT,
                cluster -> ProvisioningPods.otherHosts(Layout.of(cluster)));
    }

    /** As the description has them, or of a kind that needs no escapes. */
    private static Map<String, Object> users(List<String> described) {
        String pattern = "^([A-Za-z0-9._@+-]+|" + Grammar.SUBJECT + ")$";
        List<String> others =
                described.stream().filter(name -> !name.matches(pattern)).toList();
        Map<String, Object> user = Schemas.except(
                Schemas.ordered("enum", List.of("ANONYMOUS")),
                "an authenticated user, not ANONYMOUS",
                Schemas.pattern(
                        pattern,
                        "a certificate subject such as CN=ops,O=shop, or the name of a SCRAM user, without the \"User:\" prefix"));
        return Schemas.setOf(
                others.isEmpty() ? user : Schemas.ordered("if", Schemas.ordered("enum", others), "else", user));
    }
}
