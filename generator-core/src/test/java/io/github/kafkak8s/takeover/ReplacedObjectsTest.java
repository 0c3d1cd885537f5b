package io.github.kafkak8s.takeover;

import static io.github.kafkak8s.takeover.ComparisonTest.STATED;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The import names the fields that the new Services and pods lack. */
class ReplacedObjectsTest {
    private static Attempt service(String port, String more) {
        return STATED.plus("{apiVersion: v1, kind: Service, metadata: {name: events, namespace: shop},"
                + " spec: {selector: {app: events}, ports: [{name: kafka, port: 9092}" + port + "]" + more + "}}");
    }

    private static Attempt pods(String metadata) {
        return STATED.replace("metadata: {labels: {app: events}}", "metadata: {" + metadata + "}");
    }

    @Test
    void aSecondPortForClientsNeedsConsent() {
        assertThat(service(", {name: old, port: 29092, targetPort: 9092}", "").refusal())
                .contains("ports[old]", "29092")
                .endsWith("accept=service:events");
    }

    @Test
    void aPortForMetricsIsNamed() {
        assertThat(service(", {name: jmx, port: 5555}", "").run().page())
                .contains("The Service events loses the port 5555.", "ports[jmx]` | not carried over");
    }

    @Test
    void externalIpsNeedConsent() {
        Attempt outside = service("", ", externalIPs: [192.0.2.1]");

        assertThat(outside.refusal()).contains("192.0.2.1").endsWith("accept=service:events");
        assertThat(outside.mirror().consents()).containsExactly("service:events");
    }

    @Test
    void aLostGroupNeedsConsent() {
        Attempt groups = STATED.replace(
                "      containers:",
                "      securityContext: {supplementalGroups: [5555], sysctls: [{name: a}]}\n      containers:");

        assertThat(groups.refusal()).contains("5555").endsWith("accept=user:events");
        assertThat(groups.replace("5555", "1001").run().page()).contains("sysctls` | not carried over");
    }

    @Test
    void aLostSwitchOfAMeshNeedsConsent() {
        Attempt mesh = pods("labels: {app: events}, annotations: {sidecar.istio.io/inject: 'false'}");

        assertThat(mesh.refusal()).contains("sidecar.istio.io/inject").endsWith("accept=mesh:events");
        assertThat(mesh.mirror().consents()).containsExactly("mesh:events");
    }

    @Test
    void otherLabelsAndAnnotationsAreNamed() {
        assertThat(pods("labels: {app: events, zk-client: 'true'}, annotations: {token: HUNTER, checksum/a: b}")
                        .run()
                        .page())
                .containsSubsequence("Resolve these", "label zk-client=true", "annotation token", "## 2.")
                .contains(
                        "labels.zk-client` | not carried over",
                        "labels.app` | not carried over",
                        "checksum/a` | handled automatically")
                .doesNotContain("HUNTER");
    }
}
