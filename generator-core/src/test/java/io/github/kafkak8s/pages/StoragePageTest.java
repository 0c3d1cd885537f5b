package io.github.kafkak8s.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.chart.StorageBases;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.pod.PodSecurity;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.ClaimRetention.Policy;
import io.github.kafkak8s.model.storage.EmptyDir;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.storage.StorageClass;
import io.github.kafkak8s.model.storage.StorageClass.ReclaimPolicy;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import org.junit.jupiter.api.Test;

/** The review page warns about risks of the storage, and lists the manual steps. */
class StoragePageTest {
    @Test
    void deletedClaimsAreInBold() {
        assertThat(page(retaining(Policy.RETAIN, Policy.RETAIN)))
                .contains("The claims are kept when you delete pods or the StatefulSet.\n")
                .doesNotContain("**");
        assertThat(page(retaining(Policy.RETAIN, Policy.DELETE)))
                .contains(
                        "kept when you delete the StatefulSet, but **scaling down deletes the claims and data of the removed pods**.\n");
        assertThat(page(retaining(Policy.DELETE, Policy.RETAIN)))
                .contains(
                        "**Deleting the StatefulSet deletes the claims and all their data**. Scaling down keeps the claims.\n");
        assertThat(page(retaining(Policy.DELETE, Policy.DELETE)))
                .contains(
                        "**Deleting the StatefulSet deletes the claims and all their data**. **Scaling down deletes the claims and"
                                + " data of the removed pods**.\n");
    }

    @Test
    void whatTheClaimsAskForIsCountedAsItIsAndNotAsItWas() {
        assertThat(page(base("grown")))
                .contains("| `kafka` | 3 | 1 | 2Gi | 250Gi |\n", "| total for `grown` | 6 | 4500m | 9Gi | 753Gi |\n")
                .contains(
                        "PersistentVolumeClaim of 250Gi (expanded from 100Gi) with the StorageClass `ssd`. The claims are part of"
                                + " these manifests, so `kubectl delete -k .` deletes them. Argo CD and Flux do not delete them.");
        assertThat(page(base("disks"))).contains("| `disks-broker` | 2 | 1 | 2Gi | 253Gi |\n");
    }

    @Test
    void grownClaimsAreTakenOverOnce() {
        assertThat(page(base("grown")))
                .contains("## Expand the volumes\n", "kubectl apply --server-side --force-conflicts -k .\n")
                .contains("With Helm 4, also add\n`--server-side=true --force-conflicts`.");
        assertThat(page(base("classes"))).doesNotContain("--force-conflicts");
    }

    @Test
    void directoriesAreMadeForTheUserOfTheContainers() {
        KafkaCluster paths = base("paths");

        assertThat(page(paths)).contains("""
                ## Before you apply

                Create the directories for `paths-broker` on the node. Set their owner and group yourself, because Kubernetes does not:

                ```sh
                sudo mkdir -p /data/kafka-0 /data/kafka-1 /data/kafka-2
                sudo chown 1000:1000 /data/kafka-0 /data/kafka-1 /data/kafka-2
                ```

                ## Apply the manifests
                """);
        assertThat(page(paths.brokers(paths.brokers().security(PodSecurity.of(1001, 0)))))
                .contains("sudo chown 1001:0 /data/kafka-0");
    }

    @Test
    void whatStaysOfStaticVolumesIsDeletedByHand() {
        assertThat(page(base("disks"))).contains("- `node-2`: `/mnt/disks/a`\n").endsWith("""
                        `kubectl delete -k .` also deletes the PersistentVolumes. The command waits until you delete their claims:

                        ```sh
                        kubectl -n kafka delete pvc data-disks-controller-0 data-disks-controller-1 data-disks-controller-2
                        ```

                        The records stay on the nodes.

                        If you delete only the namespace `kafka` or the claims, the volumes stay `Released`, and no other claim can bind to them.
                        To delete the volumes:

                        ```sh
                        kubectl delete pv ns-kafka-pv.data-disks-controller-0 ns-kafka-pv.data-disks-controller-1 ns-kafka-pv.data-disks-controller-2
                        ```

                        To let the same pod reuse a volume and its records instead:

                        ```sh
                        kubectl patch pv ns-kafka-pv.data-disks-controller-0 --type json -p '[{"op": "remove", "path": "/spec/claimRef/uid"}]'
                        ```
                        """);
    }

    @Test
    void aGeneratedNamespaceTakesTheClaimsOfStaticVolumesWithIt() {
        assertThat(page(base("disks").namespace(Namespace.created("disks"))))
                .contains(
                        "and the Namespace, which contains their claims. Kubernetes removes the volumes only after the claims.")
                .doesNotContain("delete pvc");
    }

    @Test
    void directoriesOfOneNodeAreLostWithIt() {
        assertThat(page(base("paths")))
                .contains("- All `paths-broker` pods run on one node. If you lose that node, you lose all replicas.\n");
        assertThat(page(base("disks"))).doesNotContain("run on one node");
    }

    @Test
    void aLimitOfEmptyDirEvictsWhereItIsOnDisk() {
        EmptyDir limited = Storage.emptyDir().sizeLimit(Size.gibibytes(400));

        assertThat(page(dedicated(Brokers.of(3).storage(limited))))
                .contains(
                        "emptyDir of at most 400Gi on the node's disk. Kubernetes evicts a pod that exceeds this limit."
                                + " A pod that is evicted, deleted or moved loses its data.\n");
        assertThat(page(dedicated(Brokers.of(3).storage(Storage.emptyDir()))))
                .contains("emptyDir on the node's disk. A pod that is deleted or moved loses its data.\n");
        assertThat(page(dedicated(Brokers.of(1)
                        .resources(Resources.of(Cpu.cores(1), Size.gibibytes(8)))
                        .storage(Storage.emptyDir()
                                .medium(EmptyDir.Medium.MEMORY)
                                .sizeLimit(Size.gibibytes(1))
                                .acceptDataLoss()))))
                .contains("emptyDir of at most 1Gi in the node's memory. A pod that is deleted or moved loses its data."
                        + " The description accepts this loss.\n");
    }

    @Test
    void otherPoolsMayHaveCopies() {
        KafkaCluster cluster = dedicated(Brokers.of(3).storage(Storage.emptyDir()));
        String all = "pods at once, by scaling to 0 or deleting the StatefulSet, you lose all their data";

        assertThat(page(cluster)).contains(all + ".\n");
        assertThat(page(cluster.brokerPool("bulk", Brokers.of(3).firstNodeId(100))))
                .contains(all + ". Only replicas on other brokers survive.\n");
    }

    @Test
    void theBudgetOfEmptyDirFollowsFromCopiesAndVotes() {
        assertThat(page(base("budget")))
                .contains("- The description requires `budget-broker` to survive the loss of 2 pods at once.\n")
                .contains(
                        "New topics have 3 replicas. If all replicas are in sync, records survive the loss of any 2 pods"
                                + " at once. Topics with fewer replicas tolerate fewer losses.\n")
                .contains("is on at least 1 broker (`min.insync.replicas`)")
                .contains("can write with up to 2 of 3 replicas down.\n")
                .contains(
                        "Each `budget-broker` pod runs on a different node, so a node failure affects only one of them.\n")
                .contains("2 of the 3 `budget-controller` pods must keep their metadata. You can lose 1 pod at a time")
                .contains("empties one pod after another, and continues when the new pod is in sync.")
                .contains("patch statefulset budget-broker -p"
                        + " '{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":4}}}}'");
    }

    /** The fifth seed: five brokers with two copies can lose one. */
    @Test
    void twoCopiesOnFiveBrokersSurviveOnePod() {
        String page =
                page(dedicated(Brokers.of(5).storage(Storage.emptyDir()).config(c -> c.defaultReplicationFactor(2))));

        assertThat(page)
                .contains("New topics have 2 replicas. If all replicas are in sync, records survive the loss of any one"
                        + " pod.")
                .contains("-broker` pods may share a node, so one node failure can affect all replicas of a partition")
                .doesNotContain("The description requires");
    }

    /** Three copies of each record are of no use without two of three controllers. */
    @Test
    void disksOfCombinedNodesHoldVotes() {
        KafkaCluster combined =
                KafkaCluster.named("budget").brokers(Brokers.of(3).storage(Storage.claim(Size.gibibytes(10))));

        assertThat(page(combined)).contains("New topics have 3 replicas. You can lose 1 disk without losing data.");
        assertThat(page(combined.coordination(KRaft.dedicated(3))))
                .contains(
                        "3 replicas. If all replicas are in sync, you can lose 2 disks without losing data. Otherwise, you can safely lose only 1 disk.");
    }

    /** With two of three controllers down, no replica leaves the ISR, and no partition gets a new leader. */
    @Test
    void combinedNodesThatAreDownCostVotes() {
        KafkaCluster combined =
                KafkaCluster.named("budget").brokers(Brokers.of(3).config(c -> c.minInsyncReplicas(1)));

        assertThat(page(combined)).contains("- One broker can be down, and producers");
        assertThat(page(combined.coordination(KRaft.dedicated(3))))
                .contains("- 2 brokers can be down at once, and producers");
        assertThat(page(combined.brokers(combined.brokers().storage(Storage.emptyDir()))))
                .contains("records survive the loss of any one pod.", "can write with up to 1 of 3 replicas down.");
    }

    @Test
    void acceptedLossNeedsNoBudget() {
        assertThat(page(dedicated(Brokers.of(1).storage(Storage.emptyDir().acceptDataLoss()))))
                .doesNotContain("## Data loss with emptyDir");
    }

    @Test
    void withoutSuchStorageNothingIsSaidAboutIt() {
        assertThat(page(retaining(Policy.RETAIN, Policy.RETAIN)))
                .doesNotContain("## Data loss", "## Before you apply", "## Expand the volumes");
    }

    @Test
    void claimsThatStayAreDeletedByHand() {
        assertThat(page(retaining(Policy.RETAIN, Policy.RETAIN))).endsWith("""
                kubectl delete -k .
                ```

                The claims of `orders-controller`, `orders-broker` are kept, with their data. To delete these claims:

                ```sh
                kubectl -n kafka delete pvc -l app.kubernetes.io/instance=orders,app.kubernetes.io/name=kafka
                ```
                """);
    }

    /** The warning stands beside the command that deletes. */
    @Test
    void whatIsLostWithTheClusterIsSaid() {
        String lost = "kubectl delete -k .\n```\n\nCaution: this command also deletes the following.\n\n";
        KafkaCluster orders = KafkaCluster.named("orders");
        KafkaCluster deleted = orders.brokers(Brokers.of(3).claimRetention(Policy.DELETE, Policy.RETAIN));

        assertThat(page(deleted)).endsWith(lost + "- All data of `orders-broker`\n");
        assertThat(page(orders.namespace(Namespace.created("kafka"))))
                .endsWith(
                        lost
                                + "- The Namespace `kafka` and everything in it, including other Kafka clusters\n- All data of `orders-broker`\n");
        assertThat(page(dedicated(Brokers.of(3).storage(Storage.emptyDir()))))
                .contains(lost + "- All data of `orders-broker`\n\nThe claims of `orders-controller` are kept")
                .contains("delete them before you install this cluster again:");
    }

    /** Whoever deletes claims would go on paying for their volumes. */
    @Test
    void volumesThatOutliveTheirClaimsAreNamed() {
        StorageClass retains = StorageClass.of("ssd", "pd.csi.storage.gke.io").reclaimPolicy(ReclaimPolicy.RETAIN);
        KafkaCluster cluster = KafkaCluster.named("orders")
                .storageClass(retains)
                .brokers(Brokers.of(3).storage(Storage.claim(Size.gibibytes(1)).storageClass("ssd")));

        assertThat(page(cluster))
                .contains("- The StorageClass `ssd`, which other applications may be using\n")
                .doesNotContain("All data of")
                .endsWith("until you delete them. `kubectl get pv` lists them.\n");
    }

    private static KafkaCluster retaining(Policy whenDeleted, Policy whenScaled) {
        return dedicated(
                Brokers.of(3).storage(Storage.claim(Size.gibibytes(1))).claimRetention(whenDeleted, whenScaled));
    }

    private static KafkaCluster dedicated(Brokers brokers) {
        return KafkaCluster.named("orders").coordination(KRaft.dedicated(3)).brokers(brokers);
    }

    private static KafkaCluster base(String name) {
        return StorageBases.all().get("storage-" + name);
    }

    private static String page(KafkaCluster cluster) {
        return Generator.manifests(cluster).get("README.md");
    }
}
