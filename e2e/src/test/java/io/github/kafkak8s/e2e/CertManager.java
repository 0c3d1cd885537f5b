package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The cert-manager that runs in the test cluster.
 *
 * @param namespace contains the Issuer and the Certificates
 */
record CertManager(String namespace) {
    /** The name of the Issuer in charts/kafka/README.md. */
    static final String ISSUER = "kafka-ca";

    private static final Pattern YAML = Pattern.compile("(?s)```yaml\n(.*?)```");
    private static final Duration ISSUANCE = Duration.ofMinutes(3);

    /** Skips the test if the cluster has no cert-manager. */
    static void assumeInstalled() {
        if (!client().hasApiGroup("cert-manager.io", true)) {
            String reason = "CertManagerIT is skipped, because the cluster has no cert-manager. See e2e/README.md.";
            System.out.println(reason);
            abort(reason);
        }
    }

    /** Applies the recipe for a private CA from charts/kafka/README.md. */
    void createIssuer() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("rootDirectory"), "charts/kafka/README.md"));
        List<String> recipes = YAML.matcher(page)
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains("kind: Issuer"))
                .toList();
        assertThat(recipes).as("recipes for an Issuer").hasSize(1);
        client().resourceList(recipes.get(0)).inNamespace(namespace).create();
    }

    /** Requests a renewal as {@code cmctl renew} does, and waits until the Secret contains the new certificate. */
    void renew(String name) {
        X509Certificate before = issued(name);
        resource(name).editStatus(certificate -> {
            conditions(certificate)
                    .add(Map.of(
                            "type", "Issuing",
                            "status", "True",
                            "reason", "ManuallyTriggered",
                            "message", "Certificate re-issuance manually triggered",
                            "observedGeneration", certificate.getMetadata().getGeneration(),
                            "lastTransitionTime",
                                    Instant.now()
                                            .truncatedTo(ChronoUnit.SECONDS)
                                            .toString()));
            return certificate;
        });
        Waits.await("the renewal of " + name, ISSUANCE)
                .until(() -> !issued(name).equals(before));
    }

    /** Waits until cert-manager has served the newest version of a Certificate, and returns the certificate in its Secret. */
    X509Certificate issued(String name) {
        Waits.await("the Certificate " + name, ISSUANCE).untilAsserted(() -> {
            GenericKubernetesResource certificate = resource(name).require();
            assertThat(conditions(certificate))
                    .singleElement()
                    .satisfies(condition -> assertThat(condition)
                            .containsEntry("type", "Ready")
                            .containsEntry("status", "True")
                            .containsEntry(
                                    "observedGeneration",
                                    certificate.getMetadata().getGeneration().intValue()));
        });
        return parse(RunningSample.secret(namespace, name).get("tls.crt"));
    }

    Instant nextRenewal(String name) {
        return Instant.parse(resource(name).require().<String>get("status", "renewalTime"));
    }

    /** The first certificate in a PEM text. */
    static X509Certificate parse(String pem) {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)));
        } catch (CertificateException e) {
            throw new AssertionError("no certificate: " + pem, e);
        }
    }

    private static List<Map<String, Object>> conditions(GenericKubernetesResource certificate) {
        return certificate.get("status", "conditions");
    }

    private Resource<GenericKubernetesResource> resource(String name) {
        return client().genericKubernetesResources("cert-manager.io/v1", "Certificate")
                .inNamespace(namespace)
                .withName(name);
    }

    private static KubernetesClient client() {
        return Kubernetes.get().client();
    }
}
