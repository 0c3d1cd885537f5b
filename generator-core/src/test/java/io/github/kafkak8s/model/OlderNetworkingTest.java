package io.github.kafkak8s.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.network.Networking;
import io.github.kafkak8s.model.network.ServiceType;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Options of descriptions that were written before there were listeners. */
@SuppressWarnings("deprecation")
class OlderNetworkingTest {
    private static final KafkaCluster CLUSTER = KafkaCluster.named("orders");

    @Test
    void clientPeersAreThePeersOfTheListener() {
        KafkaCluster listeners = CLUSTER.listeners(Listener.plaintext("client", 9092)
                .peers(NetworkPeer.namespace("shop"), NetworkPeer.cidr("10.0.0.0/8")));

        assertThat(manifests(n -> n.clientPeers(NetworkPeer.namespace("shop"), NetworkPeer.cidr("10.0.0.0/8"))))
                .isEqualTo(Generator.manifests(listeners).toString());
    }

    @Test
    void noPeersAreEveryone() {
        assertThat(manifests(n -> n.clientPeers(new NetworkPeer[0])))
                .isEqualTo(Generator.manifests(CLUSTER.listeners(
                                Listener.plaintext("client", 9092).anyPeer()))
                        .toString());
    }

    @Test
    void peersHaveOnePlace() {
        assertThat(Check.problems(CLUSTER.listeners(Listener.plaintext("client", 9092))
                        .networking(n -> n.clientPeers(NetworkPeer.namespace("shop")))))
                .singleElement()
                .hasToString("networking.clientPeers: has no effect when listeners(…) is set."
                        + " Move these peers to the listener's peers(…).");
    }

    @Test
    void thePublishedServiceIsOpenToItsClients() {
        var files = Generator.manifests(CLUSTER.networking(n -> n.bootstrapServiceType(ServiceType.LOAD_BALANCER)));

        assertThat(files.get("30-service-orders-bootstrap.yaml")).contains("type: LoadBalancer");
        assertThat(files.get("40-networkpolicy-orders-broker.yaml")).doesNotContain("podSelector: {}");
        assertThat(files.get("README.md")).contains("The Service `orders-bootstrap` is a LoadBalancer");
    }

    @Test
    void gettersAnswerAsBefore() {
        Networking networking = Networking.standard();

        assertThat(networking.clientPeers()).isEmpty();
        assertThat(networking.bootstrapServiceType()).isEqualTo(ServiceType.CLUSTER_IP);
        assertThat(networking.bootstrapServiceType(ServiceType.NODE_PORT).bootstrapServiceType())
                .isEqualTo(ServiceType.NODE_PORT);
    }

    private static String manifests(UnaryOperator<Networking> change) {
        return Generator.manifests(CLUSTER.networking(change)).toString();
    }
}
