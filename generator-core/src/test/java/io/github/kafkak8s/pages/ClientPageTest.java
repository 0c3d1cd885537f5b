package io.github.kafkak8s.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.network.ServiceMesh;
import org.junit.jupiter.api.Test;

/** The review page says which connections are protected, and which are not. */
class ClientPageTest {
    private static final String OPEN = "- Connections to ZooKeeper are neither encrypted nor authenticated.\n";

    private static String page(ZooKeeper ensemble) {
        return Generator.manifests(KafkaCluster.named("shop")
                        .version(KafkaVersion.V3_9_1)
                        .coordination(ensemble)
                        .security(s -> s.certificates(Certificates.issuedBy("ca"))))
                .get("README.md");
    }

    private static String page(KafkaCluster cluster) {
        return Generator.manifests(cluster).get("README.md");
    }

    @Test
    void portsOfMetricsAndCompanions() {
        KafbatUi ui = KafbatUi.login("login");
        KafkaCluster shop = KafkaCluster.named("shop");

        assertThat(page(shop)).doesNotContain("serves metrics", "listens on");
        assertThat(page(shop.metrics(Metrics.javaAgent()).companions(KafkaExporter.standard(), ui)))
                .contains(
                        "`shop-broker` serves metrics on port 9404 to all clients, without TLS or a login.",
                        "`kafka-exporter` serves metrics on port 9308 to all clients",
                        "`kafbat-ui` listens on port 8080. Allowed clients: only `kubectl port-forward`.");
        assertThat(page(shop.metrics(Metrics.jmxSidecar()))).contains("serves metrics on port 9404");
        assertThat(page(shop.companions(ui.peers(NetworkPeer.namespace("edge")))))
                .contains("8080. Allowed clients: all pods in namespaces labelled `kubernetes.io/metadata.name=edge`.");
        assertThat(page(shop.companions(ui).networking(n -> n.networkPolicies(false))))
                .contains("8080. Allowed clients: all that can reach the pods.");
    }

    @Test
    void aMeshWithOnePort() {
        KafkaCluster shop = KafkaCluster.named("shop");

        assertThat(page(shop.networking(n -> n.mesh(ServiceMesh.LINKERD)))).contains("all ports of the brokers");
        assertThat(page(shop.networking(n -> n.mesh(ServiceMesh.ISTIO_SIDECAR))))
                .doesNotContain("all ports of the brokers");
    }

    @Test
    void anIssuerForAllNamespaces() {
        KafkaCluster shop = KafkaCluster.named("shop");

        assertThat(page(shop.security(s -> s.certificates(Certificates.issuedByClusterIssuer("ca")))))
                .contains("in any namespace can become a super user");
        assertThat(page(shop.security(s -> s.certificates(Certificates.issuedBy("ca")))))
                .doesNotContain("in any namespace");
    }

    @Test
    void connectionsToZooKeeper() {
        assertThat(page(ZooKeeper.ensemble(3))).contains("contains the certificates of the brokers.", OPEN);
        assertThat(page(ZooKeeper.ensemble(3).mutualTls()))
                .contains("contains the certificates of brokers and ZooKeeper servers.")
                .doesNotContain(OPEN);
    }
}
