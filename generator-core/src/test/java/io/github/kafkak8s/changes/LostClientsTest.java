package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.DEDICATED;
import static io.github.kafkak8s.changes.ChangesFixture.ZOOKEEPER;
import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static io.github.kafkak8s.changes.ChangesFixture.tokens;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.Tokens;
import io.github.kafkak8s.model.network.NetworkPeer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A change that cuts off clients is refused, and the message says how to keep them. */
class LostClientsTest {
    private static final String TOKEN = "clients:shop-broker:client";
    private static final Listener CLIENT = Listener.plaintext("client", 9092);
    private static final Listener PUBLIC = Listener.scram("public", 9094);
    private static final KafkaCluster OPEN = to(CLIENT.anyPeer());
    private static final KafkaCluster WITHOUT_POLICIES = DEDICATED.networking(n -> n.networkPolicies(false));
    private static final KafkaCluster SECURED =
            DEDICATED.security(s -> s.certificates(Certificates.issuedBy("ca")).superUsers("ops"));

    private static KafkaCluster to(Listener... listeners) {
        return DEDICATED.listeners(listeners);
    }

    private static KafkaCluster to(NetworkPeer... peers) {
        return to(CLIENT.peers(peers));
    }

    private static String refusal(KafkaCluster before, KafkaCluster after) {
        assertThat(changes(before, after).refusals()).hasSize(1);
        return changes(before, after).refusals().get(0).toString();
    }

    private static void assertKept(KafkaCluster before, KafkaCluster after) {
        assertThat(changes(before, after).refusals()).isEmpty();
        assertThat(changes(before, after).remedies()).isEmpty();
    }

    @Test
    void everyoneCouldConnectAndNowOnlyTheNamespaceCan() {
        assertThat(refusal(OPEN, DEDICATED))
                .isEqualTo("listeners[client].peers (" + TOKEN
                        + "): changes from everyone to clients in the namespace kafka."
                        + " Clients in other namespaces would be cut off immediately. To keep them, use"
                        + " .listeners(Listener.plaintext(\"client\", 9092).anyPeer()).");
    }

    @Test
    void otherPeersThanBefore() {
        assertThat(refusal(
                        to(NetworkPeer.namespace("a"), NetworkPeer.pods("app", "x")), to(NetworkPeer.namespace("b"))))
                .contains("Clients in the namespace a and clients with the labels app=x"
                        + " in the namespace kafka would be cut off immediately.")
                .endsWith("use .listeners(Listener.plaintext(\"client\", 9092).peers(NetworkPeer.namespace(\"b\"),"
                        + " NetworkPeer.namespace(\"a\"), NetworkPeer.ownNamespace().podLabel(\"app\", \"x\"))).");
        assertThat(refusal(to(NetworkPeer.cidr("10.0.0.0/8")), to(NetworkPeer.cidr("10.1.0.0/16"))))
                .contains("Clients with addresses in 10.0.0.0/8 would be cut off");
        assertThat(refusal(
                        to(NetworkPeer.anyNamespace().namespaceLabel("team", "shop")), to(NetworkPeer.namespace("b"))))
                .endsWith("NetworkPeer.anyNamespace().namespaceLabel(\"team\", \"shop\"))).");
    }

    @Test
    void tokensInsteadOfPasswords() {
        Listener tokens = Listener.oauth(
                "public",
                9094,
                Tokens.issuedBy("https://login.example.com")
                        .jwks("https://login.example.com/certs")
                        .audience("kafka"));

        assertThat(refusal(SECURED.listeners(PUBLIC), SECURED.listeners(tokens)))
                .endsWith("from SCRAM-SHA-512 to OAUTHBEARER. Clients that use a removed"
                        + " SASL mechanism would be cut off. Keep the listener until no"
                        + " client uses it, and add a second listener for the new mechanism.");
        assertThat(refusal(SECURED.listeners(CLIENT, tokens), SECURED.listeners(CLIENT)))
                .endsWith("Keep Listener.oauth(\"public\", 9094, …) in listeners(…) until no client uses it.");
    }

    @Test
    void peersThatCoverTheOldOnes() {
        NetworkPeer shop = NetworkPeer.namespace("shop");

        assertKept(to(shop, NetworkPeer.ownNamespace()), to(NetworkPeer.ownNamespace(), shop));
        assertKept(to(shop.podLabel("app", "x")), to(shop));
        assertKept(to(shop, shop.podLabel("app", "x")), to(shop));
        assertKept(to(shop), to(NetworkPeer.anyNamespace()));
        assertKept(to(NetworkPeer.ownNamespace()), to(NetworkPeer.namespace("kafka")));
        assertKept(to(NetworkPeer.cidr("10.1.0.0/16")), to(NetworkPeer.cidr("10.0.0.0/8")));
        assertKept(to(NetworkPeer.cidr("2001:db8:1::/48")), to(NetworkPeer.cidr("2001:db8::/32")));
        assertThat(changes(DEDICATED, OPEN).notes()).contains("shop-broker, port client: all clients may now connect.");
        assertKept(DEDICATED, OPEN);
    }

    /** Whether a namespace has a label, nobody knows here. */
    @Test
    void whatMayCutOffClientsIsAWarning() {
        Map<String, String> labelled = new TreeMap<>(Generator.manifests(to(NetworkPeer.namespace("a"))));
        labelled.replaceAll((file, text) -> text.replace("kubernetes.io/metadata.name: a", "team: shop"));
        Changes changes = Changes.between(Generator.manifests(to(NetworkPeer.namespace("a"))), labelled);

        assertThat(changes.refusals()).isEmpty();
        assertThat(changes.remedies())
                .containsExactly("shop-broker, port client: clients in the namespace a may be cut off. Check that"
                        + " only clients in namespaces with the labels team=shop need to connect.");
        assertThat(changes(OPEN, to(NetworkPeer.anyNamespace())).remedies())
                .singleElement()
                .asString()
                .contains("clients outside the Kubernetes cluster may be cut off");
    }

    @Test
    void policiesWhereThereWereNone() {
        assertThat(tokens(WITHOUT_POLICIES, DEDICATED)).containsExactly(TOKEN);
        assertKept(WITHOUT_POLICIES, WITHOUT_POLICIES.listeners(CLIENT));
        assertThat(tokens(WITHOUT_POLICIES, OPEN)).isEmpty();
        assertThat(tokens(DEDICATED, WITHOUT_POLICIES)).isEmpty();
        assertThat(tokens(ZOOKEEPER.networking(n -> n.networkPolicies(false)), ZOOKEEPER))
                .containsExactlyInAnyOrder(TOKEN, "clients:shop-zookeeper:client");
    }

    /** It admits more than the generated one, before and after. */
    @Test
    void aPolicyOfTheUser() {
        Map<String, String> before = new TreeMap<>(Generator.manifests(OPEN));
        Map<String, String> after = new TreeMap<>(Generator.manifests(DEDICATED));
        String policy = Generator.manifests(OPEN)
                .get("40-networkpolicy-shop-broker.yaml")
                .replace("name: shop-broker", "name: mine");
        after.put("40-networkpolicy-mine.yaml", policy);

        assertThat(Changes.between(before, after).refusals()).isEmpty();
    }

    @Test
    void listenersThatGoAway() {
        Listener batch = Listener.plaintext("batch", 9096);

        assertThat(refusal(to(CLIENT, batch), DEDICATED))
                .isEqualTo("listeners[batch] (clients:shop-broker:batch): changes from 9096"
                        + " PLAINTEXT to no listener. Its clients would be cut off. Keep"
                        + " Listener.plaintext(\"batch\", 9096) in listeners(…) until no client uses it.");
        assertThat(refusal(DEDICATED, to(Listener.plaintext("client", 9099))))
                .contains("from 9092 PLAINTEXT to 9099 PLAINTEXT.", "give the new listener a different name and port.");
        assertThat(tokens(DEDICATED, to(Listener.plaintext("main", 9092)))).isEmpty();
        assertThat(tokens(DEDICATED, to(CLIENT, batch))).isEmpty();
    }

    @Test
    void aListenerWithAnotherNameAndOtherPeers() {
        assertThat(refusal(OPEN, to(Listener.plaintext("main", 9092))))
                .endsWith("use .listeners(Listener.plaintext(\"main\", 9092).anyPeer()).");
    }

    @Test
    void clientsOfCompanions() {
        KafkaCluster shop = DEDICATED.companions(KafbatUi.login("ui").peers(NetworkPeer.namespace("shop")));
        KafkaCluster nobody = DEDICATED.companions(KafbatUi.login("ui"));

        assertThat(refusal(shop, nobody))
                .contains("Clients in the namespace shop would be cut off immediately."
                        + " To keep them, add them to the companion's peers(…).");
        assertKept(nobody, shop);
    }

    @Test
    void anotherProtocolOrLogin() {
        assertThat(tokens(SECURED.listeners(PUBLIC), SECURED.listeners(Listener.mutualTls("public", 9094))))
                .containsExactly("clients:shop-broker:public");
        assertThat(tokens(DEDICATED, SECURED)).contains(TOKEN);
    }

    @ParameterizedTest
    @CsvSource({
        "old.example.com, new.example.com, true",
        "old.example.com, old.example.com, false",
    })
    void otherAddressesOutside(String before, String after, boolean isRefused) {
        assertThat(!tokens(outside(Access.loadBalancers(before)), outside(Access.loadBalancers(after)))
                        .isEmpty())
                .isEqualTo(isRefused);
    }

    @Test
    void noMoreAddressesOutside() {
        assertThat(changes(outside(Access.nodePorts("nodes.example.com", 30100)), SECURED.listeners(PUBLIC.anyPeer()))
                        .refusals())
                .singleElement()
                .asString()
                .contains(
                        "nodes.example.com:30100 and the following ports",
                        "to names inside the Kubernetes cluster. External clients that use the old addresses would be cut off");
        assertThat(tokens(
                        outside(Access.nodePorts("nodes.example.com", 30100)),
                        outside(Access.nodePorts("nodes.example.com", 30200))))
                .containsExactly("clients:shop-broker:public");
    }

    @Test
    void mirrorMakerComesAndGoes() {
        KafkaCluster mirrored = DEDICATED.companions(MirrorMaker.from("old:9092"));

        assertKept(DEDICATED, mirrored);
        assertThat(changes(mirrored, DEDICATED).refusals()).isEmpty();
    }

    private static KafkaCluster outside(Access access) {
        return SECURED.listeners(PUBLIC.access(access));
    }

    @Test
    void anotherBootstrapService() {
        KafkaCluster renamed = DEDICATED.networking(n -> n.bootstrapService("kafka"));

        assertThat(refusal(DEDICATED, renamed))
                .startsWith(
                        "networking.bootstrapService (clients:shop-bootstrap): changes from shop-bootstrap to kafka.")
                .endsWith("To keep the name, use .networking(n -> n.bootstrapService(\"shop-bootstrap\")).");
        assertThat(tokens(
                        outside(Access.loadBalancers("example.com")),
                        outside(Access.loadBalancers("example.com")).networking(n -> n.bootstrapService("kafka"))))
                .containsExactly("clients:shop-bootstrap");
    }

    /** As older versions rendered it. */
    @Test
    void theLoadBalancerOfTheBootstrapService() {
        Map<String, String> before = new TreeMap<>(Generator.manifests(DEDICATED));
        before.computeIfPresent(
                "30-service-shop-bootstrap.yaml", (file, text) -> text.replace("ClusterIP", "LoadBalancer"));

        assertThat(Changes.between(before, Generator.manifests(DEDICATED)).refusals())
                .singleElement()
                .asString()
                .contains("(clients:shop-bootstrap): changes from LoadBalancer to ClusterIP. External clients");
        assertThat(Changes.between(Generator.manifests(DEDICATED), before).refusals())
                .isEmpty();
    }

    @Test
    void addressesThatALoadBalancerLetsIn() {
        Listener balanced = PUBLIC.access(Access.loadBalancers("example.com"));
        KafkaCluster open = SECURED.networking(n -> n.networkPolicies(false));

        assertThat(tokens(
                        open.listeners(balanced.peers(NetworkPeer.cidr("10.0.0.0/8"))),
                        open.listeners(balanced.peers(NetworkPeer.cidr("10.0.0.0/16")))))
                .containsExactly("clients:shop-bootstrap-public");
        assertThat(tokens(open.listeners(balanced.peers(NetworkPeer.cidr("10.0.0.0/8"))), open.listeners(balanced)))
                .isEmpty();
    }

    @Test
    void theFirstInstallationCutsOffNobody() {
        assertThat(Changes.between(Map.of(), Generator.manifests(DEDICATED)).refusals())
                .isEqualTo(List.of());
    }
}
