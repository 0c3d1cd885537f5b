package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.check.network.PeerRules;
import io.github.kafkak8s.layout.RenderedFormat;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.ClaimRetention.Policy;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code helm upgrade} refuses, without a cluster: a description says what runs, and a chart is compared with it. */
class UpgradeGuardTest {
    private static final String ORDERS = "zookeeper-production";
    private static final String PAYMENTS = "kraft-production";
    private static final Claim CLAIM = Storage.claim(Size.gibibytes(100));

    @TempDir
    Path folder;

    @Test
    void fewerBrokers() throws IOException {
        assertThat(upgrade(ORDERS, Map.of("replicaCount", 4L)))
                .containsExactly(harm(
                        "fewer-brokers",
                        "orders-broker",
                        "would scale down from 5 to 4 brokers. The replicas on the removed brokers would be lost, and some"
                                + " partitions may have no other replica. First keep replicaCount at 5, and set leavingBrokers to 1 and"
                                + " rebalancing to 50Mi, so that a Job moves the replicas",
                        ":4"));
        assertThat(upgrade(ORDERS, Map.of("replicaCount", 7L))).isEmpty();
    }

    @Test
    void fewerBrokersOnceAJobHasEmptiedThem() throws IOException {
        List<HasMetadata> running = running(ORDERS, UnaryOperator.identity());
        Upgrade fewer = to(ORDERS, Map.of("replicaCount", 4L));
        Map<String, Object> moved = Map.of("ids", List.of("4"), "job", "orders-replicas-0", "complete", true);

        assertThat(fewer.problemsOfEmptied(running, moved)).isEmpty();
        assertThat(fewer.problemsOfEmptied(
                        running, Map.of("ids", List.of("4"), "job", "orders-replicas-0", "complete", false)))
                .singleElement()
                .asString()
                .contains("The Job that moves the replicas is not complete. Wait for it with \"kubectl wait -n kafka"
                        + " job/orders-replicas-0 --for=condition=complete --timeout=24h\", then upgrade again");
        assertThat(to(ORDERS, Map.of("replicaCount", 3L)).problemsOfEmptied(running, moved))
                .singleElement()
                .asString()
                .startsWith("orders-broker: would scale down from 5 to 3 brokers.");
    }

    @Test
    void theNotesSayWhosePodsRestart() throws IOException {
        List<HasMetadata> running = installed();

        assertThat(to(PAYMENTS, Map.of()).restarts(running)).isEmpty();
        assertThat(to(PAYMENTS, Map.of("env", Map.of("TZ", "UTC"))).restarts(running))
                .isEqualTo("payments-broker");
        assertThat(to(PAYMENTS, Map.of("podLabels", Map.of("team", "a"))).restarts(running))
                .isEqualTo("payments-broker, payments-controller");
        assertThat(to(PAYMENTS, Map.of("resources.limits.memory", "9Gi")).restarts(running))
                .isEqualTo("payments-broker");
        assertThat(to(PAYMENTS, Map.of("logLevel", "WARN")).restarts(running))
                .isEqualTo("payments-broker, payments-controller");
    }

    @Test
    void whatKubernetesAddsOrRewritesRestartsNoPod() throws IOException {
        List<HasMetadata> running = installed();
        PodTemplateSpec pod = spec(running, "payments-broker").getTemplate();
        pod.getMetadata().getAnnotations().put("kubectl.kubernetes.io/restartedAt", "2026-01-01T00:00:00Z");
        pod.getSpec().setDnsPolicy("ClusterFirst");
        Container kafka = pod.getSpec().getContainers().get(0);
        kafka.getEnv().add(0, new EnvVar("INJECTED", "x", null));
        kafka.getResources().getRequests().put("cpu", new Quantity("500m"));

        assertThat(to(PAYMENTS, Map.of("resources.requests.cpu", "0.5")).restarts(running))
                .isEmpty();
        assertThat(to(PAYMENTS, Map.of("resources.requests.cpu", "0.6")).restarts(running))
                .isEqualTo("payments-broker");
    }

    /** The fields are as the API server records them. Helm leaves those of other managers alone. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            env            | {f:spec: {f:containers: {'k:{"name":"kafka"}': {f:env: {'k:{"name":"A"}': {}}}}}}
            podLabels      | {f:metadata: {f:labels: {.: {}, f:team: {}}}}
            tolerations    | {f:spec: {f:tolerations: {}}}
            topologySpread | {f:spec: {f:topologySpreadConstraints: {}}}
            """)
    @Tag("thorough")
    void removingWhatHelmHasAddedRestartsPods(String value, String fields) throws IOException {
        List<HasMetadata> running = installed();
        PodTemplateSpec pod = spec(running, "payments-broker").getTemplate();
        switch (value) {
            case "env" -> pod.getSpec().getContainers().get(0).getEnv().add(new EnvVar("A", "1", null));
            case "podLabels" -> pod.getMetadata().getLabels().put("team", "a");
            case "tolerations" -> pod.getSpec().getTolerations().add(new Toleration(null, "a", "Exists", null, null));
            default -> {}
        }
        Upgrade upgrade = to(PAYMENTS, value.equals("topologySpread") ? Map.of(value, false) : Map.of());
        ManagedFieldsEntry managed = new ManagedFieldsEntry();
        managed.setFieldsV1(new FieldsV1());
        managed.getFieldsV1()
                .setAdditionalProperty(
                        "f:spec", Map.of("f:template", Yaml.readAll(fields).get(0)));
        running.forEach(object -> object.getMetadata()
                .setManagedFields(
                        object.getMetadata().getName().equals("payments-broker") ? List.of(managed) : List.of()));

        managed.setManager("helm");
        assertThat(upgrade.restarts(running)).isEqualTo("payments-broker");
        managed.setManager("kubectl-edit");
        assertThat(upgrade.restarts(running)).isEmpty();
    }

    /** Values of an upgrade stay for the next one. */
    @Test
    void fewerBrokersAreAcceptedForOneNumber() throws IOException {
        List<HasMetadata> running = running(ORDERS, UnaryOperator.identity());

        assertThat(to(ORDERS, Map.of("replicaCount", 4L)).problems(running, "fewer-brokers:orders-broker:4", ""))
                .isEmpty();
        assertThat(to(ORDERS, Map.of("replicaCount", 3L))
                        .problems(running, "fewer-brokers:orders-broker:4", "fewer-brokers:orders-broker"))
                .singleElement()
                .asString()
                .endsWith("add fewer-brokers:orders-broker:3 to acceptedChanges");
    }

    @Test
    void brokersThatAreScaledToZeroAreCountedByTheirClaims() throws IOException {
        Upgrade upgrade = to(PAYMENTS, Map.of());
        List<HasMetadata> running = running(PAYMENTS, UnaryOperator.identity());

        assertThat(upgrade.problemsAtZero(running, claims("data-payments-broker-", 3)))
                .isEmpty();
        assertThat(upgrade.problemsAtZero(running, claims("data-payments-broker-", 5)))
                .singleElement()
                .asString()
                .startsWith("payments-broker: would scale down from 5 to 3 brokers.");
        assertThat(upgrade.problemsAtZero(running, claims("data-other-payments-broker-", 5)))
                .isEmpty();
    }

    /** Any pod will do: the first may be the one that is gone. */
    @Test
    void podsWithoutTheirStatefulSetAreCompared() throws IOException {
        Upgrade upgrade = to(PAYMENTS, Map.of());
        List<HasMetadata> running =
                running(PAYMENTS, brokers(before -> before.config(c -> c.set("log.dirs", "/var/lib/kafka/data/x"))));

        assertThat(upgrade.problemsOfOrphans(running, List.of(pod(running, "payments-broker", 4)), List.of()))
                .hasSize(2)
                .anyMatch(problem -> problem.startsWith("payments-broker: would scale down from 5 to 3 brokers."))
                .anyMatch(problem -> problem.contains("existing data in /x on claim data-payments-broker-0"));
        assertThat(upgrade.problemsOfOrphans(running, List.of(), claims("data-payments-broker-", 4)))
                .anyMatch(problem -> problem.startsWith("payments-broker: would scale down from 4 to 3 brokers."));
        assertThat(upgrade.problemsOfOrphans(running, List.of(), List.of())).isEmpty();
    }

    @Test
    void theImageOfPodsSaysTheirVersion() throws IOException {
        List<HasMetadata> running = running("memory", cluster -> cluster.version(KafkaVersion.V4_3_1));

        assertThat(to("memory", Map.of())
                        .problemsOfOrphans(running, List.of(pod(running, "memory-broker", 0)), List.of()))
                .anyMatch(problem -> problem.startsWith("memory: would downgrade from Kafka 4.3 to 4.0."));
    }

    /** Voters and their metadata follow, and need no words of their own. */
    @Test
    void anotherCoordination() throws IOException {
        String effect =
                " The cluster would start without your topics. To move from ZooKeeper to KRaft, describe a migration."
                        + " For any other change, install a second release and copy the topics";

        assertThat(from(PAYMENTS, running -> running.coordination(KRaft.combined())))
                .containsExactly(harm(
                        "coordination",
                        "payments",
                        "would change from combined mode to dedicated controllers." + effect));
        assertThat(from(ORDERS, running -> running.coordination(ZooKeeper.external("zk.a:2181,zk.b:2181/x"))))
                .containsExactly(harm(
                        "coordination", "orders", "would change from an external ZooKeeper to ZooKeeper." + effect));
    }

    @Test
    void otherVoters() throws IOException {
        String effect =
                ". During the restart, two leaders could be elected, and topics could be lost. KRaft pods refuse other ids too,"
                        + " unless their environment variable ACCEPTED_VOTERS lists them";
        ZooKeeper.Ensemble five = ZooKeeper.ensemble(5).storage(CLAIM.storageClass("ssd"));

        assertThat(from(
                        PAYMENTS,
                        running -> running.coordination(
                                KRaft.dedicated(1).firstNodeId(1000).storage(Storage.claim(Size.gibibytes(10))))))
                .containsExactly(harm(
                        "voters",
                        "payments-controller",
                        "the quorum members would change from ids 1000 to ids 1000, 1001, 1002" + effect,
                        ":3"));
        assertThat(from(ORDERS, running -> running.coordination(five)))
                .contains(harm(
                        "voters",
                        "orders-zookeeper",
                        "the quorum members would change from ids 1, 2, 3, 4, 5 to ids 1, 2, 3" + effect,
                        ":3"));
    }

    /** As {@code generate} does. */
    @Test
    void otherAddressesOfVoters() throws IOException {
        assertThat(from(PAYMENTS, running -> running.networking(to -> to.clusterDomain("old.example"))))
                .containsExactly(harm(
                        "voters",
                        "payments-controller",
                        "the addresses of the quorum members would change, for example from"
                                + " payments-controller-0.payments-controller-headless.kafka.svc.old.example to"
                                + " payments-controller-0.payments-controller-headless.kafka.svc.cluster.local. During the"
                                + " restart, members with old and new addresses could not find each other"));
        assertThat(from(ORDERS, running -> running.networking(to -> to.clusterDomain("old.example"))))
                .singleElement()
                .asString()
                .contains("add voters:orders-zookeeper to");
    }

    @Test
    void otherIds() throws IOException {
        assertThat(from(PAYMENTS, running -> running.clusterId("Q3Jvc3MtcGxhdGZvcm0tMQ")))
                .containsExactly(harm(
                        "cluster-id",
                        "payments",
                        "cluster id would change from Q3Jvc3MtcGxhdGZvcm0tMQ to cc186e9a6d048052f2d4bA. Kafka rejects data with"
                                + " a different cluster id, so restarted pods would fail"));
        assertThat(from(ORDERS, brokers(running -> running.firstNodeId(10))))
                .containsExactly(
                        harm(
                                "node-ids",
                                "orders-broker",
                                "node ids would change from 10, 11, 12, 13, 14 to 0, 1, 2, 3, 4. Kafka rejects data with a different node id, so restarted pods would fail"));
    }

    @Test
    void dataLeftBehind() throws IOException {
        String unseen = "the new pods would not find the existing data in ";

        assertThat(from(PAYMENTS, brokers(running -> running.config(c -> c.set("log.dirs", "/var/lib/kafka/data/x")))))
                .containsExactly(harm("storage", "payments-broker", unseen + "/x on claim data-payments-broker-0"));
        assertThat(from(PAYMENTS, brokers(running -> running.storage(Storage.jbod(CLAIM, CLAIM)))))
                .containsExactly(
                        harm("storage", "payments-broker", unseen + "/logs on claim data-1-payments-broker-0"),
                        immutable("payments-broker", "the list of claim templates"));
        assertThat(from(PAYMENTS, brokers(running -> running.storage(Storage.emptyDir()))))
                .contains(harm("storage", "payments-broker", unseen + "/logs on emptyDir data"));
    }

    @Test
    void metadataLeftBehind() throws IOException {
        assertThat(from("combined", brokers(running -> running.metadataStorage(CLAIM))))
                .contains(harm(
                        "storage",
                        "combined-broker",
                        "the metadata log would move from /logs on claim metadata-combined-broker-0 to"
                                + " /logs on claim data-combined-broker-0."
                                + " Controllers would start with an empty log. After a majority has restarted, Kafka would no"
                                + " longer find your topics"));
        assertThat(from("storage-disks", brokers(running -> Brokers.of(2).storage(running.storage()))))
                .contains(harm(
                        "storage",
                        "disks-broker",
                        "the metadata log would move from /logs on claim data-disks-broker-0 to"
                                + " /logs on claim metadata-disks-broker-0."
                                + " Kafka would find the old log next to the records, and would not start"));
    }

    /** With what Kubernetes refuses: a volume keeps its directory. */
    @Test
    void anotherDirectory() throws IOException {
        assertThat(from(
                        "minikube-hostpath",
                        brokers(running ->
                                running.storage(Storage.hostPath(Size.gibibytes(5), "/data/kafka/kafka-0", "/other")))))
                .containsExactly(
                        harm("storage", "kafka", "the new pods would not find the existing data in directory /other"),
                        "kafka: Kubernetes does not update the directory of a volume. Keep the directory, or change one"
                                + " volume per upgrade. Before each upgrade, delete the volume and its claim, so that the pod starts"
                                + " with an empty volume: \"kubectl delete pv"
                                + " ns-kafka-pv.data-kafka-1 --wait=false && kubectl delete pvc data-kafka-1 -n kafka --wait=false"
                                + " && kubectl delete pod kafka-1 -n kafka\"");
    }

    /** Wherever it is mounted. */
    @Test
    void dataThatIsFoundAgain() throws IOException {
        assertThat(from(PAYMENTS, brokers(running -> running.mountPath("/elsewhere"))))
                .isEmpty();
    }

    @Test
    void whatIsGone() throws IOException {
        String effect = "the StatefulSet would be deleted, and no pod would use the data on its volume claims."
                + " Keep its name, or first move its replicas to other brokers";

        assertThat(from(PAYMENTS, brokers(running -> running.name("kafka"))))
                .containsExactly(harm("removed", "kafka", effect));
        assertThat(from(
                        PAYMENTS,
                        running -> running.brokerPool("bulk", Brokers.of(2).firstNodeId(50))))
                .containsExactly(harm("removed", "payments-broker-bulk", effect));
    }

    @Test
    void anOlderKafka() throws IOException {
        String effect =
                "would downgrade from Kafka 4.3 to 4.0. An older Kafka does not start if the metadata version is"
                        + " newer than it supports";

        assertThat(from("memory", running -> running.version(KafkaVersion.V4_3_1)))
                .containsExactly(harm("older-kafka", "memory", effect));
        assertThat(from("memory", running -> running.version(KafkaVersion.V3_9_1)))
                .isEmpty();
    }

    /** A release of an older version, which did not say its format, is no harm. */
    @Test
    void aNewerVersionOfTheGenerator() throws IOException {
        List<HasMetadata> running = running(PAYMENTS, UnaryOperator.identity());
        Upgrade upgrade = to(PAYMENTS, Map.of());

        files(running).forEach(files -> files.put("facts.properties", "format=" + (RenderedFormat.CURRENT + 1) + "\n"));
        assertThat(upgrade.problems(running))
                .containsExactly(harm(
                        "older-format",
                        "payments",
                        "format would change from " + (RenderedFormat.CURRENT + 1) + " to " + RenderedFormat.CURRENT
                                + ". The running cluster was generated by a newer version of kafka-k8s. Its pods may lack scripts and"
                                + " settings until they restart"));

        files(running).forEach(files -> files.remove("facts.properties"));
        assertThat(upgrade.problems(running)).isEmpty();
    }

    @Test
    void claimsThatWillBeDeleted() throws IOException {
        assertThat(from("storage-classes", brokers(running -> running.claimRetention(Policy.RETAIN, Policy.RETAIN))))
                .containsExactly(harm(
                        "claims-deleted",
                        "classes-broker",
                        "claims of a deleted StatefulSet would change from Retain to Delete. Deleting the StatefulSet or its Helm release"
                                + " would also delete the volume claims and their records"));
    }

    @Test
    void clientsThatWouldBeCutOff() throws IOException {
        Listener client = Listener.plaintext("client", 9092);

        assertThat(from(ORDERS, running -> running.listeners(client.anyPeer())))
                .containsExactly(harm(
                        "clients",
                        "orders-broker",
                        "listener client would immediately be closed to clients in other namespaces. To keep their access,"
                                + " add --set-json 'listeners.client.peers=[]'",
                        ":client"));
        assertThat(from(
                        ORDERS,
                        running -> running.listeners(
                                client.peers(NetworkPeer.namespace("shop"), NetworkPeer.cidr("10.0.0.0/8")))))
                .singleElement()
                .asString()
                .contains(
                        "closed to clients in the namespace shop, and to clients with addresses in 10.0.0.0/8.",
                        "'listeners.client.peers=[{\"podSelector\":{}},{\"namespaceSelector\":{\"matchLabels\":"
                                + "{\"kubernetes.io/metadata.name\":\"shop\"}}},{\"ipBlock\":{\"cidr\":\"10.0.0.0/8\"}}]'");
        assertThat(from(ORDERS, running -> running.listeners(client, Listener.plaintext("batch", 9096))))
                .singleElement()
                .asString()
                .contains(
                        "listener batch would change from 9096 PLAINTEXT to no listener, so its clients would be cut off.");
    }

    /** Whoever may not read policies has none in the chart. */
    @Test
    void withoutPolicies() throws IOException {
        List<HasMetadata> running = running(ORDERS, before -> before.networking(n -> n.networkPolicies(false)));

        assertThat(to(ORDERS, Map.of("networkPolicy.enabled", false)).problems(running))
                .isEmpty();
        assertThat(to(ORDERS, Map.of()).problems(running))
                .hasSize(2)
                .anyMatch(problem ->
                        problem.contains("listener client would immediately be closed to clients in other namespaces"))
                .anyMatch(problem -> problem.contains("To keep their access, add --set networkPolicy.enabled=false."));
    }

    /** With today's name beside it, the chart would refuse both. */
    @Test
    void peersKeepTheOlderNameThatTheirValueHas() throws IOException {
        Map<String, Object> others = Map.of("podSelector", Map.of("matchLabels", Map.of("app", "shop")));
        Map<String, Object> older = Map.of("networkPolicy", Map.of("clientPeers", List.of(others)));
        Listener all = Listener.plaintext("client", 9092).peers(NetworkPeer.ownNamespace());

        assertThat(to(ORDERS, Map.of()).problemsOfOlder(older, running(ORDERS, before -> before.listeners(all))))
                .singleElement()
                .asString()
                .contains("To keep their access, add --set-json 'networkPolicy.clientPeers=[{");
    }

    @Test
    void clientsThatCanStillConnect() throws IOException {
        Listener client = Listener.plaintext("client", 9092);
        NetworkPeer all = NetworkPeer.ownNamespace();

        assertThat(from(ORDERS, running -> running.listeners(client.peers(all.podLabel("app", "x")))))
                .isEmpty();
        assertThat(from(ORDERS, running -> running.listeners(client.peers(all, NetworkPeer.namespace("kafka")))))
                .isEmpty();
        assertThat(upgrade(ORDERS, Map.of("listeners.client.peers", List.of()))).isEmpty();
        assertThat(upgrade(ORDERS, Map.of("networkPolicy.enabled", false))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.1.0.0/16, true",
        "10.1.0.0/16, 10.0.0.0/8, false",
        "10.1.0.0/16, 10.2.0.0/16, false",
        "192.168.4.0/22, 192.168.7.128/25, true",
        "0.0.0.0/0, 198.51.100.7/32, true",
        "2001:db8::/32, 2001:db8::/32, true",
        "2001:db8::/32, 10.0.0.0/8, false",
    })
    void rangesOfAddresses(String now, String before, boolean isCovered) throws IOException {
        Listener client = Listener.plaintext("client", 9092);
        Map<String, Object> values = Map.of("listeners.client.peers", List.of(Map.of("ipBlock", Map.of("cidr", now))));

        assertThat(to(ORDERS, values)
                        .problems(running(ORDERS, running -> running.listeners(client.peers(NetworkPeer.cidr(before)))))
                        .isEmpty())
                .isEqualTo(isCovered)
                .isEqualTo(PeerRules.contains(now, before));
    }

    /** With all problems at once: there is nobody to compare with after the StatefulSet is gone. */
    @Test
    void whatKubernetesRefusesHasItsRemedy() throws IOException {
        assertThat(upgrade(ORDERS, Map.of("storage.size", "300Gi", "storage.className", "", "replicaCount", 3L)))
                .hasSize(2)
                .contains(
                        "orders-broker: Kubernetes does not update the StorageClass of claim template data or the size of"
                                + " claim template data from 250Gi to 300Gi. Keep the size at 250Gi. To make the change anyway, delete the"
                                + " StatefulSet but not its pods with this command, then upgrade again:"
                                + " \"kubectl delete statefulset orders-broker -n kafka --cascade=orphan\""
                                + ". Only new volume claims use the new StorageClass."
                                + " Existing volume claims keep their size until you expand them");
        assertThat(upgrade(ORDERS, Map.of("storage.size", "256000Mi"))).isEmpty();
        assertThat(upgrade(ORDERS, Map.of("storage.size", "200Gi")))
                .singleElement()
                .asString()
                .contains("from 250Gi to 200Gi. Keep the size at 250Gi.")
                .endsWith(". Existing volume claims cannot shrink");
    }

    /** Helm deletes it, although the pods that run have their addresses from it. */
    @Test
    void theOldHeadlessServiceIsKept() throws IOException {
        assertThat(from(PAYMENTS, brokers(running -> running.serviceName("old"))))
                .containsExactly(immutable("payments-broker", "the service name")
                        + ". The old Service must exist until all pods have restarted. To keep it, first run"
                        + " \"kubectl annotate service -n kafka"
                        + " old helm.sh/resource-policy=keep\"");
    }

    /** Nothing would find the pods that run: no StatefulSet, no Service and no other broker. */
    @Test
    void podsGetTheLabelsOfAnotherSelector() throws IOException {
        String labels =
                "app.kubernetes.io/component=%1$s%3$sapp.kubernetes.io/instance=%2$s%3$sapp.kubernetes.io/name=kafka";

        assertThat(from("named", running -> running.name("before")))
                .hasSize(2)
                .contains("kafka: Kubernetes does not update the selector. Delete the StatefulSet"
                        + " but not its pods with this command, then upgrade again: \"kubectl delete statefulset kafka -n kafka --cascade=orphan"
                        + " && kubectl label pods -n kafka -l " + labels.formatted("broker", "before", ",")
                        + " --overwrite "
                        + labels.formatted("broker", "named", " ")
                        + "\". Or, to keep the cluster's name, add --set fullnameOverride=before");
    }

    /** The API server returns what is no whole number of bytes in thousandths. */
    @Test
    void theSameSizeIsNoChange() throws IOException {
        for (Map.Entry<String, String> size : Map.of(
                        "2.3Gi", "2469606195200m", "0.1Ti", "109951162777600m", "1.5Gi", "1536Mi")
                .entrySet()) {
            List<HasMetadata> running = running(PAYMENTS, UnaryOperator.identity());
            claimTemplates(running, "payments-broker")
                    .forEach(claim -> claim.getSpec()
                            .getResources()
                            .setRequests(Map.of("storage", new Quantity(size.getValue()))));

            assertThat(to(PAYMENTS, Map.of("storage.size", size.getKey())).problems(running))
                    .as(size.getKey())
                    .isEmpty();
        }
    }

    /** All names follow that of the release, or the value that replaces it. */
    @Test
    void otherNamesComeWithTheValueThatKeepsThem() throws IOException {
        String names = "the StatefulSet would be deleted, and no pod would use the data on its volume claims."
                + " All names would begin with payments"
                + " instead of before. To keep the current names, add --set fullnameOverride=before";

        assertThat(from(PAYMENTS, running -> running.name("before")))
                .containsExactly(harm("removed", "before-broker", names), harm("removed", "before-controller", names));
    }

    @Test
    void whatIsMeantPasses() throws IOException {
        UnaryOperator<KafkaCluster> before = running -> running.coordination(KRaft.dedicated(3))
                .brokers(running.brokers().count(7).firstNodeId(10));
        Upgrade upgrade = to(ORDERS, Map.of());
        List<HasMetadata> running = running(ORDERS, before);

        assertThat(upgrade.problems(running)).hasSize(3);
        assertThat(upgrade.problems(running, "fewer-brokers:orders-broker:5", "coordination:orders"))
                .singleElement()
                .asString()
                .endsWith("add node-ids:orders-broker to acceptedChanges");
        assertThat(upgrade.problems(
                        running, "fewer-brokers:orders-broker:5", "coordination:orders", "node-ids:orders-broker"))
                .isEmpty();
    }

    private static String harm(String kind, String name, String text) {
        return harm(kind, name, text, "");
    }

    private static String harm(String kind, String name, String text, String target) {
        return name + ": " + text + ". To make this change anyway, add " + kind + ":" + name + target
                + " to acceptedChanges";
    }

    private static List<HasMetadata> claims(String prefix, int count) {
        return IntStream.range(0, count)
                .<HasMetadata>mapToObj(ordinal -> new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName(prefix + ordinal)
                        .endMetadata()
                        .build())
                .toList();
    }

    /** As the StatefulSet controller makes it. */
    static HasMetadata pod(List<HasMetadata> running, String name, int ordinal) {
        StatefulSetSpec set = spec(running, name);
        PodBuilder pod = new PodBuilder()
                .withNewMetadata()
                .withName(name + "-" + ordinal)
                .withLabels(set.getTemplate().getMetadata().getLabels())
                .endMetadata()
                .withSpec(set.getTemplate().getSpec());
        set.getVolumeClaimTemplates()
                .forEach(claim -> pod.editSpec()
                        .addNewVolume()
                        .withName(claim.getMetadata().getName())
                        .withNewPersistentVolumeClaim(claim.getMetadata().getName() + "-" + name + "-" + ordinal, false)
                        .endVolume()
                        .endSpec());
        return pod.build();
    }

    private static Stream<Map<String, String>> files(List<HasMetadata> running) {
        return running.stream()
                .filter(ConfigMap.class::isInstance)
                .map(ConfigMap.class::cast)
                .map(ConfigMap::getData);
    }

    private static StatefulSetSpec spec(List<HasMetadata> running, String name) {
        return running.stream()
                .filter(StatefulSet.class::isInstance)
                .map(StatefulSet.class::cast)
                .filter(set -> set.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow()
                .getSpec();
    }

    private static List<PersistentVolumeClaim> claimTemplates(List<HasMetadata> running, String name) {
        return spec(running, name).getVolumeClaimTemplates();
    }

    private static String immutable(String name, String fields) {
        return name + ": Kubernetes does not update " + fields
                + ". Delete the StatefulSet but not its pods with this command,"
                + " then upgrade again: \"kubectl delete statefulset " + name
                + " -n kafka --cascade=orphan\"";
    }

    private static UnaryOperator<KafkaCluster> brokers(UnaryOperator<Brokers> change) {
        return cluster -> cluster.brokers(change.apply(cluster.brokers()));
    }

    /** From the defaults of a chart to these values. */
    private List<String> upgrade(String base, Map<String, Object> values) throws IOException {
        return to(base, values).problems(running(base, UnaryOperator.identity()));
    }

    /** From another description to the chart of a base. */
    private List<String> from(String base, UnaryOperator<KafkaCluster> before) throws IOException {
        return to(base, Map.of()).problems(running(base, before));
    }

    private static List<HasMetadata> running(String base, UnaryOperator<KafkaCluster> before) {
        return ClusterResources.of(before.apply(ChartBases.all().get(base))).objects();
    }

    /** With the label that pods have if Helm has installed them. */
    private static List<HasMetadata> installed() {
        List<HasMetadata> running = running(PAYMENTS, UnaryOperator.identity());
        for (String name : List.of("payments-broker", "payments-controller")) {
            spec(running, name).getTemplate().getMetadata().getLabels().put("app.kubernetes.io/managed-by", "Helm");
        }
        return running;
    }

    private Upgrade to(String base, Map<String, Object> values) throws IOException {
        Combination to = Combination.defaults(ChartBases.all().get(base));
        for (ChartValue value : to.values()) {
            if (values.containsKey(value.path())) {
                to = to.with(value, values.get(value.path()));
            }
        }
        return new Upgrade(to, ChartFolder.files(base), folder.resolve(base));
    }
}
