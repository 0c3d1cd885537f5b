package io.github.kafkak8s.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.storage.LocalVolume;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.storage.StorageClass;
import io.github.kafkak8s.model.unit.Size;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Two clusters of one module that would take each other's objects. */
class SharedObjectsTest {
    private static final KafkaCluster ALPHA = KafkaCluster.named("alpha").namespace("team");
    private static final KafkaCluster BETA = KafkaCluster.named("beta").namespace("team");

    @Test
    void namesOfACommonBaseClassMakeOneClusterOfTwo() {
        Brokers brokers = Brokers.of(3).name("kafka");

        assertThat(problems(ALPHA.brokers(brokers), BETA.brokers(brokers)))
                .containsExactly("alpha and beta both render StatefulSet team/kafka, PodDisruptionBudget team/kafka,"
                        + " NetworkPolicy team/kafka and 3 more: applying one cluster would overwrite the other cluster's objects."
                        + " Give one cluster different names or a different namespace. If they run in different Kubernetes clusters, override"
                        + " kubernetesCluster() in both descriptions.");
        assertThat(problems(ALPHA.brokers(brokers), BETA.brokers(brokers).namespace("other")))
                .isEmpty();
    }

    @Test
    void aPoolMayHaveTheNamesOfAnotherCluster() {
        KafkaCluster shop = KafkaCluster.named("shop").coordination(KRaft.dedicated(3));

        assertThat(problems(shop.brokerPool("broker", Brokers.of(3).firstNodeId(10)), shop.name("shop-broker")))
                .singleElement()
                .asString()
                .startsWith("shop and shop-broker both render StatefulSet kafka/shop-broker-broker, ");
        assertThat(problems(shop, shop.name("shop-broker"))).isEmpty();
    }

    @Test
    void aClassForAllNamespacesIsSharedIfItIsTheSame() {
        StorageClass fast = StorageClass.of("fast", "example.com/disks").parameter("type", "ssd");

        Brokers brokers = Brokers.of(3).storage(Storage.claim(Size.gibibytes(1)).storageClass("fast"));
        KafkaCluster alpha = ALPHA.brokers(brokers).storageClass(fast);
        KafkaCluster beta = BETA.brokers(brokers);

        assertThat(problems(alpha, beta.storageClass(fast))).isEmpty();
        assertThat(problems(alpha, beta.storageClass(fast.parameter("type", "hdd"))))
                .containsExactly(
                        "alpha and beta render the StorageClass fast differently, but a Kubernetes cluster can have only one"
                                + " with that name. Describe it identically in both, or rename one.");
    }

    @Test
    void aNamespaceIsDeletedWithWhoeverCreatesIt() {
        KafkaCluster creating = ALPHA.namespace(Namespace.created("team"));

        assertThat(problems(creating, BETA.namespace(Namespace.created("team"))))
                .containsExactly("alpha and beta both create the Namespace team: deleting one cluster would also delete"
                        + " the other cluster's volume claims. Create the Namespace separately, and use"
                        + " Namespace.existing(\"team\") in both descriptions.");
        assertThat(problems(creating, BETA)).isEmpty();
    }

    @Test
    void environmentsOfOneDescriptionNeedAddressesOfTheirOwn() {
        KafkaCluster production = KafkaCluster.named("shop").security(s -> s.certificates(Certificates.issuedBy("ca")));
        KafkaCluster staging = production.namespace("staging");
        Listener inside = Listener.scram("client", 9092);
        Listener outside = Listener.scram("public", 9094);

        assertThat(problems(
                        "staging",
                        production.listeners(inside, outside.access(Access.loadBalancers("example.com"))),
                        staging.listeners(inside, outside.access(Access.gateway("edge", "example.com")))))
                .containsExactly("production and staging both use the host name shop-bootstrap.example.com,"
                        + " shop-broker-0.example.com, shop-broker-1.example.com and 1 more: clients would reach the wrong"
                        + " cluster's brokers. Give each cluster its own domain. If they run in different Kubernetes"
                        + " clusters, override kubernetesCluster() in both descriptions.");
        assertThat(problems(
                        "staging",
                        production.listeners(inside, outside.access(Access.nodePorts("example.com", 30010))),
                        staging.listeners(inside, outside.access(Access.nodePorts("example.com", 30012)))))
                .singleElement()
                .asString()
                .startsWith(
                        "production and staging both use the node port 30012: Kubernetes would reject the Services");
    }

    /** The claims have other names, and lead to the same records. */
    @Test
    void twoClustersDoNotWriteToOneDisk() {
        Size size = Size.gibibytes(1);

        for (Storage storage : List.of(Storage.hostPath(size, "/a"), Storage.local(size, LocalVolume.on("x", "/a")))) {
            KafkaCluster one = ALPHA.brokers(Brokers.of(1).storage(storage));

            assertThat(problems(one, one.name("beta").namespace("other")))
                    .singleElement()
                    .asString()
                    .startsWith("alpha and beta both use the directory /a")
                    .contains("they would overwrite each other's records");
        }
        Brokers existing = Brokers.of(1).storage(Storage.existingClaim("records"));
        assertThat(problems(ALPHA.brokers(existing), BETA.brokers(existing)))
                .singleElement()
                .asString()
                .startsWith("alpha and beta both use the volume claim team/records: ");
        assertThat(problems(
                        ALPHA.brokers(Brokers.of(1).storage(Storage.local(size, LocalVolume.on("x", "/a")))),
                        BETA.brokers(Brokers.of(1).storage(Storage.local(size, LocalVolume.on("y", "/a"))))))
                .isEmpty();
    }

    @Test
    void eachPairIsNamed() {
        Brokers brokers = Brokers.of(3).name("kafka");

        assertThat(problems(
                        ALPHA.brokers(brokers),
                        BETA.brokers(brokers),
                        ALPHA.name("gamma").brokers(brokers)))
                .extracting(problem -> problem.substring(0, problem.indexOf(" both")))
                .containsExactly("alpha and beta", "alpha and gamma", "beta and gamma");
    }

    private static List<String> problems(String title, KafkaCluster production, KafkaCluster other) {
        return SharedObjects.problems(new TreeMap<>(
                Map.of("production", Generator.manifests(production), title, Generator.manifests(other))));
    }

    private static List<String> problems(KafkaCluster... clusters) {
        Map<String, Map<String, String>> manifests = new LinkedHashMap<>();
        for (KafkaCluster cluster : clusters) {
            manifests.put(cluster.name(), Generator.manifests(cluster));
        }
        return SharedObjects.problems(manifests);
    }
}
