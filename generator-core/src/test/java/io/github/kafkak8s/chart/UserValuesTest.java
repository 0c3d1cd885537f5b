package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the chart says about the namespaces of users. */
class UserValuesTest {
    private static final String BASE = "ready-chart";
    private static final String TLS = "tls: {enabled: true, issuer: ca}\n";
    private static final String IN_SHOP = TLS + "users: [{name: cart, owns: [cart], namespace: shop}]\n";
    private static final String ONLY_WEB =
            "listeners: {client: {peers: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: web}}}]}}\n";

    @TempDir
    Path folder;

    private String refusal(Map<String, String> files, String values) throws IOException {
        return ChartFolder.of(files, folder).render("kafka", "kafka", values).refusal();
    }

    @Test
    void peersMustIncludeTheUser() throws IOException {
        assertThat(refusal(ChartFolder.files(BASE), IN_SHOP + ONLY_WEB))
                .contains(
                        "1 problem(s)\n  listeners.client.peers: select no pod in the namespace shop, so the user cart"
                                + " could not connect. Add {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}.");
        assertThat(refusal(ChartFolder.files(BASE), IN_SHOP + ONLY_WEB.replace("web", "shop")))
                .isEmpty();
    }

    @Test
    @Tag("thorough")
    void peersMustIncludeDescribedApplications() throws IOException {
        assertThat(refusal(ChartFolder.files("tenants"), ONLY_WEB.replace("web", "shop")))
                .contains(
                        "1 problem(s)", "select no pod in the namespace finance, so the application billing could not");
    }
}
