package io.github.kafkak8s.check.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.chart.StorageBases;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.ClaimRetention.Policy;
import io.github.kafkak8s.model.storage.EmptyDir;
import io.github.kafkak8s.model.storage.LocalVolume;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.storage.StorageClass;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each rule about storage with the exact message that users see. */
class StorageRulesTest {
    private static final Size GI = Size.gibibytes(1);
    private static final Claim CLAIM = Storage.claim(GI);
    private static final StorageClass SSD = StorageClass.of("ssd", "ebs.csi.aws.com");
    private static final Placement APART = Placement.separate(Topology.HOST);

    @Test
    void everyKindOfStorageCanBeDescribedWithoutAProblem() {
        assertThat(StorageBases.all())
                .allSatisfy(
                        (name, cluster) -> assertThat(Check.problems(cluster)).isEmpty());
    }

    @ParameterizedTest
    @MethodSource({"classes", "claims", "growth", "existing", "directories", "disks", "volumes", "budgets"})
    void aBrokenRuleSaysWhereWhatAndHowToFixIt(KafkaCluster cluster, String expected) {
        assertThat(Check.problems(cluster).stream().map(Problem::toString).collect(Collectors.joining("\n")))
                .isEqualTo(expected);
    }

    static Stream<Arguments> classes() {
        String secret = "looks like a secret, and would end up in Git. Store it in a Kubernetes Secret, and refer to"
                + " it, e.g. with csi.storage.k8s.io/provisioner-secret-name."
                + " All users of the Kubernetes cluster can read a StorageClass.";
        return Stream.of(
                arguments(
                        ssd(one -> StorageClass.of("Fast SSD", one.provisioner())),
                        "storageClass[Fast SSD]: \"Fast SSD\" is not a valid StorageClass name. Use at most 253"
                                + " lower-case letters, digits, \"-\" and \".\", starting and ending with a letter or digit."
                                + "\nstorageClass[Fast SSD]: is not used by any volume claim. Add storageClass(\"Fast SSD\")"
                                + " to a claim, or remove the StorageClass."),
                arguments(
                        ssd(one -> one).storageClass(SSD.expansion(false)),
                        "storageClass[ssd]: is listed twice. Give each StorageClass a unique name."),
                arguments(
                        ssd(one -> StorageClass.of("ssd", "")),
                        "storageClass[ssd].provisioner: \"\" is not a valid provisioner name. Use e.g. \"ebs.csi.aws.com\"."),
                arguments(ssd(one -> StorageClass.of("ssd", "Example.com/Disks")), ""),
                arguments(
                        ssd(one -> one.parameter("adminPassword", "x").parameter("csi.storage.k8s.io/token", "x")),
                        "storageClass[ssd].parameter[adminPassword]: " + secret
                                + "\nstorageClass[ssd].parameter[csi.storage.k8s.io/token]: " + secret),
                arguments(
                        ssd(one -> one.parameter("csi.storage.k8s.io/node-stage-secret-name", "x")
                                .parameter("csi.storage.k8s.io/node-stage-secret-namespace", "x")
                                .parameter("secretName", "x")),
                        ""),
                arguments(
                        ssd(one -> one.parameter(" ", "x")),
                        "storageClass[ssd].parameter[ ]: the key is empty. Use one of the provisioner's parameter names."),
                arguments(
                        ssd(one -> one.mountOption("rw noatime")
                                .mountOption("")
                                .mountOption("ro")
                                .mountOption("ro")),
                        "storageClass[ssd].mountOption: \"rw noatime\" is not a single word."
                                + " Call mountOption once for each option, e.g. \"noatime\".\nstorageClass[ssd].mountOption:"
                                + " \"\" is not a single word. Call mountOption once for each option, e.g."
                                + " \"noatime\".\nstorageClass[ssd].mountOption: \"ro\" is listed twice. Remove one."),
                arguments(
                        brokers(b -> b.storage(CLAIM.storageClass("hdd"))).storageClass(SSD),
                        "storageClass[ssd]: is not used by any volume claim."
                                + " Add storageClass(\"ssd\") to a claim, or remove the StorageClass."),
                arguments(
                        brokers(b -> b.metadataStorage(CLAIM.storageClass("ssd")))
                                .storageClass(SSD),
                        ""));
    }

    static Stream<Arguments> claims() {
        Claim selecting = CLAIM.selector("disk", "nvme");
        return Stream.of(
                arguments(brokers(b -> b.storage(CLAIM.named("datadir"))), ""),
                arguments(
                        brokers(b -> b.storage(CLAIM.named("config"))),
                        "brokers.storage.named: \"config\" is already the name of another volume in these pods."
                                + " You cannot take over a volume claim with this name."),
                arguments(
                        brokers(b -> b.metadataStorage(CLAIM.named("metadir"))),
                        "brokers.metadataStorage.named: has no effect, because the metadata log's volume is always"
                                + " named metadata. Remove it."),
                arguments(brokers(b -> b.storage(CLAIM.withoutStorageClass())), ""),
                arguments(
                        brokers(b -> b.storage(selecting)),
                        "brokers.storage.selector: the default StorageClass does not provision volumes for a claim"
                                + " with a selector. Use withoutStorageClass(), or specify the class of the existing volumes."),
                arguments(brokers(b -> b.storage(selecting.withoutStorageClass())), ""),
                arguments(brokers(b -> b.storage(selecting.storageClass("by-hand"))), ""),
                arguments(
                        brokers(b -> b.storage(selecting.storageClass("ssd"))).storageClass(SSD),
                        "brokers.storage.selector: the provisioner ebs.csi.aws.com of the StorageClass \"ssd\" does"
                                + " not create volumes for a claim with a selector."
                                + " Remove the selector, or use withoutStorageClass()."),
                arguments(
                        brokers(b -> b.storage(selecting.storageClass("ssd")))
                                .storageClass(StorageClass.of("ssd", "kubernetes.io/no-provisioner")),
                        ""),
                arguments(
                        brokers(b -> b.storage(CLAIM.label("app.kubernetes.io/part-of", "shop")
                                .annotation("helm.sh/resource-policy", "keep")
                                .annotation("volume.beta.kubernetes.io/storage-class", "ebs"))),
                        "brokers.storage.label[app.kubernetes.io/part-of]: the prefix app.kubernetes.io is reserved"
                                + " for the generator. Use a different"
                                + " prefix.\nbrokers.storage.annotation[helm.sh/resource-policy]: is reserved for Helm or Argo"
                                + " CD. Use a different"
                                + " prefix.\nbrokers.storage.annotation[volume.beta.kubernetes.io/storage-class]: is the"
                                + " deprecated form of storageClassName, and would override that field. Use storageClass(\"ebs\")."),
                arguments(
                        brokers(b -> b.storage(Storage.jbod(CLAIM, CLAIM.storageClass("A b")))),
                        "brokers.storage.volumes[1].storageClass: \"A b\" is not a valid StorageClass name. Use at"
                                + " most 253 lower-case letters, digits, \"-\" and \".\", starting and ending with a letter or"
                                + " digit. For the default class, omit the name."),
                arguments(brokers(b -> b.claimRetention(Policy.RETAIN, Policy.DELETE)), ""),
                arguments(
                        brokers(b -> b.storage(Storage.emptyDir()).claimRetention(Policy.RETAIN, Policy.DELETE)),
                        "brokers.claimRetention: has no effect, because the StatefulSet has no volume claim"
                                + " templates. Remove it."));
    }

    static Stream<Arguments> growth() {
        return Stream.of(
                arguments(brokers(b -> b.storage(CLAIM.grownFrom(Size.mebibytes(1023)))), ""),
                arguments(
                        brokers(b -> b.storage(CLAIM.grownFrom(GI))),
                        "brokers.storage.grownFrom: 1Gi is not larger than the original 1Gi, and volume claims can"
                                + " only grow. Use a larger size, or remove grownFrom(…)."),
                arguments(
                        brokers(b -> b.storage(CLAIM.storageClass("ssd").grownFrom(Size.mebibytes(9))))
                                .storageClass(SSD.expansion(false)),
                        "brokers.storage.grownFrom: the StorageClass \"ssd\" has expansion(false), so its volume"
                                + " claims cannot grow. Use expansion(true)."),
                arguments(
                        brokers(b -> b.storage(CLAIM.withoutStorageClass().grownFrom(Size.mebibytes(9)))),
                        "brokers.storage.grownFrom: volume claims without a StorageClass cannot grow. Remove grownFrom(…)."),
                arguments(
                        brokers(b -> b.storage(new Claim(
                                GI,
                                Optional.empty(),
                                CLAIM.accessMode(),
                                CLAIM.selector(),
                                CLAIM.labels(),
                                CLAIM.annotations(),
                                Claim.Made.BY_STATEFUL_SET,
                                Optional.of(Size.mebibytes(9)),
                                Optional.empty()))),
                        "brokers.storage.grownFrom: has no effect on volume claims that the StatefulSet creates."
                                + " Use asManifests()."));
    }

    static Stream<Arguments> existing() {
        Brokers one = Brokers.of(1).storage(Storage.existingClaim("records"));
        return Stream.of(
                arguments(dedicated(one), ""),
                arguments(
                        dedicated(one.count(3)),
                        "brokers.storage: the volume claim \"records\" can serve only one pod, but there are 3 pods."
                                + " They would overwrite each other's logs. Use Storage.claim."),
                arguments(
                        dedicated(one.storage(Storage.existingClaim("My Records"))),
                        "brokers.storage: \"My Records\" is not a valid PersistentVolumeClaim name. Use at most 253"
                                + " lower-case letters, digits, \"-\" and \".\", starting and ending with a letter or digit."),
                arguments(
                        dedicated(one.metadataStorage(Storage.existingClaim("records"))),
                        "brokers.metadataStorage: the volume claim \"records\" is already used by brokers.storage."
                                + " Give each volume its own claim."));
    }

    static Stream<Arguments> directories() {
        return Stream.of(
                arguments(brokers(b -> b.storage(Storage.hostPath(GI, "/mnt/a", "/mnt/b", "/mnt/c"))), ""),
                arguments(
                        brokers(b -> b.storage(Storage.hostPath(GI, "/mnt/a", "/mnt/b"))),
                        "brokers.storage: lists 2 directories, but there are 3 pods. Each pod needs its own, so list 3."),
                arguments(
                        brokers(b -> b.storage(Storage.hostPath(GI, "mnt/a", "/mnt/../b", "/mnt/c/"))),
                        "brokers.storage.path: \"mnt/a\" is not an absolute path. Use e.g. \"/mnt/kafka-0\".\n"
                                + "brokers.storage.path: \"/mnt/../b\" is not a valid path. Folder names may contain only ASCII letters,"
                                + " digits, \".\", \"_\" and \"-\", and must not start with \".\" or \"-\". Use e.g. \"/mnt/kafka-0\".\n"
                                + "brokers.storage.path: \"/mnt/c/\" ends with a slash. Remove the slash."),
                arguments(
                        brokers(b -> b.storage(Storage.hostPath(GI, "/etc/kafka", "/var/lib", "/sys"))),
                        Stream.of("/etc/kafka", "/var/lib", "/sys")
                                .map(path -> "brokers.storage.path: \"" + path
                                        + "\" overlaps with a system directory of the node. Use e.g. \"/mnt/kafka-0\".")
                                .collect(Collectors.joining("\n"))),
                arguments(
                        brokers(b -> b.storage(Storage.hostPath(GI, "/mnt/a", "/mnt/b", "/mnt/a/c"))),
                        "brokers.storage.path: \"/mnt/a/c\" and \"/mnt/a\" overlap. Use separate directories."),
                arguments(
                        brokers(b -> b.storage(Storage.hostPath(GI, "/mnt/a", "/mnt/b", "/mnt/c"))
                                .placement(APART)),
                        "brokers.storage: hostPath directories require a single node, but the placement requires a"
                                + " separate node for each pod. All pods but one would stay Pending."
                                + " Use Storage.local, or Placement.preferSeparate(Topology.HOST)."));
    }

    static Stream<Arguments> disks() {
        LocalVolume first = LocalVolume.on("node-1", "/mnt/a");
        LocalVolume second = LocalVolume.on("node-2", "/mnt/a");
        LocalVolume third = LocalVolume.on("node-3", "/mnt/a");
        return Stream.of(
                arguments(
                        brokers(b -> b.storage(Storage.local(GI, first, second, third))
                                .placement(APART)),
                        ""),
                arguments(
                        brokers(b -> b.storage(Storage.local(GI, first))),
                        "brokers.storage: lists 1 disk, but there are 3 pods. Each pod needs its own, so list 3."),
                arguments(
                        brokers(b -> b.storage(Storage.local(GI, first, second, first))),
                        "brokers.storage.path: \"/mnt/a\" on node-1 and \"/mnt/a\" on node-1 overlap. Use separate directories."),
                arguments(
                        brokers(b -> b.storage(Storage.local(GI, first, second, third))
                                .metadataStorage(Storage.hostPath(GI, "/mnt/b", "/mnt/c", "/mnt/a/d"))),
                        Stream.of("node-1", "node-2", "node-3")
                                .map(node -> "brokers.metadataStorage.path: \"/mnt/a/d\" and \"/mnt/a\" on " + node
                                        + " overlap. Use separate directories.")
                                .collect(Collectors.joining("\n"))),
                arguments(
                        brokers(b -> b.storage(Storage.local(
                                GI, LocalVolume.on("", "/mnt/a"), second, LocalVolume.on("a b", "/mnt/a")))),
                        "brokers.storage.node: is empty. Use the value of the node's kubernetes.io/hostname label, e.g. \"worker-1\".\nbrokers.storage.path: \"/mnt/a\" on node-2 and \"/mnt/a\" overlap. Use separate directories.\nbrokers.storage.node: \"a b\" is not a valid label value. Use at most 63 letters, digits, \"-\", \"_\" and \".\", starting and ending with a letter or digit. Use an annotation for other text.\nbrokers.storage.path: \"/mnt/a\" on a b and"
                                + " \"/mnt/a\" overlap. Use separate directories."),
                arguments(
                        brokers(b -> b.storage(Storage.local(GI, first, second, LocalVolume.on("node-1", "/mnt/b")))
                                .placement(APART)),
                        "brokers.storage: pods 0 and 2 both have disks on node-1, but the placement requires"
                                + " separate nodes. One pod would stay Pending. Use disks on separate nodes, or"
                                + " Placement.preferSeparate(Topology.HOST)."),
                arguments(
                        dedicated(Brokers.of(1)
                                .storage(Storage.local(GI, first))
                                .metadataStorage(Storage.local(GI, second))),
                        "brokers.metadataStorage: pod 0 has disks on both node-2 and node-1, but can run on only one"
                                + " node. Put all disks of a pod on the same node."));
    }

    static Stream<Arguments> volumes() {
        return Stream.of(
                arguments(
                        brokers(b -> b.storage(Storage.jbod(CLAIM.size(Size.gibibytes(8)), CLAIM))
                                .config(c -> c.logRetention(Size.gibibytes(5)))),
                        "brokers.storage.volumes[1]: 1Gi is less than a single partition may use"
                                + " (log.retention.bytes=5368709120). The disk would fill up before Kafka deletes any records."
                                + " Use a larger volume, or set log.retention.bytes=536870912."),
                arguments(brokers(b -> b.storage(CLAIM.size(Size.gibibytes(2))).config(c -> c.logRetention(GI))), ""),
                arguments(
                        brokers(b -> b.storage(CLAIM)
                                .config(c -> c.set("log.retention.bytes", Long.toString(Long.MAX_VALUE)))),
                        ""),
                arguments(
                        brokers(b -> b.storage(Storage.jbod(CLAIM, CLAIM))
                                .config(c -> c.set("log.dirs", "/var/lib/kafka/data/a,/var/lib/kafka/data-1/b"))),
                        ""),
                arguments(
                        brokers(b -> b.storage(Storage.jbod(CLAIM, CLAIM))
                                .config(c -> c.set("log.dirs", "/var/lib/kafka/data/a,/var/lib/kafka/data-2/b"))),
                        "brokers.config[log.dirs]: \"/var/lib/kafka/data-2/b\" is not inside the mounted volume"
                                + " /var/lib/kafka/data or /var/lib/kafka/data-1."
                                + " Data written to this folder is lost when the pod is deleted."
                                + " Use \"/var/lib/kafka/data/logs\".\nbrokers.config[log.dirs]: lists no folder inside the"
                                + " mounted volume /var/lib/kafka/data-1, which would stay empty. Add \"/var/lib/kafka/data-1/logs\"."),
                arguments(
                        brokers(b -> b.storage(Storage.jbod(CLAIM))),
                        "brokers.storage: JBOD requires at least 2 volumes, but has 1."
                                + " Add volumes, or use a single volume without JBOD."),
                arguments(
                        brokers(b -> b.storage(Storage.jbod(CLAIM, Storage.emptyDir()))),
                        "brokers.storage.volumes[1]: all emptyDir volumes share the same disk of the node, so JBOD"
                                + " gains nothing. Use Storage.claim or Storage.local."),
                arguments(
                        cluster().coordination(KRaft.dedicated(3).storage(Storage.jbod(CLAIM, CLAIM))),
                        "coordination.storage: JBOD is only for brokers. These pods keep a single log. Use one volume."),
                arguments(
                        cluster()
                                .version(KafkaVersion.V3_9_1)
                                .coordination(ZooKeeper.ensemble(3))
                                .brokers(Brokers.of(3).metadataStorage(CLAIM)),
                        "brokers.metadataStorage: has no effect, because brokers with ZooKeeper have no metadata"
                                + " log. Remove it."),
                arguments(
                        brokers(b -> b.mountPath("/var/lib/kafka/metadata/x").metadataStorage(CLAIM)),
                        "brokers.mountPath: \"/var/lib/kafka/metadata/x\" collides with /var/lib/kafka/metadata,"
                                + " which contains the metadata log. Use e.g. \"/var/lib/kafka/data\"."),
                arguments(
                        brokers(b -> b.metadataStorage(Storage.emptyDir())),
                        "brokers.metadataStorage: in combined mode, a broker with an emptyDir loses its replica of"
                                + " the metadata when its pod is deleted. Use Storage.claim, or acceptDataLoss()."),
                arguments(dedicated(Brokers.of(3).metadataStorage(Storage.emptyDir())), ""),
                arguments(
                        dedicated(Brokers.of(3)
                                .storage(inMemory(700))
                                .metadataStorage(inMemory(400))
                                .resources(Resources.of(Cpu.cores(1), Size.gibibytes(2)))),
                        "brokers.metadataStorage.sizeLimit: 400Mi for a volume with medium MEMORY and a heap of 1Gi"
                                + " do not fit into the memory of 2Gi. Use less than 324Mi."));
    }

    static Stream<Arguments> budgets() {
        EmptyDir two = Storage.emptyDir().survivesLossOf(2);
        EmptyDir one = Storage.emptyDir().survivesLossOf(1);
        return Stream.of(
                arguments(dedicated(Brokers.of(3).storage(two).placement(APART)), ""),
                arguments(
                        dedicated(Brokers.of(3).storage(one)),
                        "brokers.storage.survivesLossOf: two pods may share a node, so one node failure could lose"
                                + " the data of both. Use placement(Placement.separate(Topology.HOST)…)."),
                arguments(
                        dedicated(Brokers.of(3)
                                .storage(two)
                                .placement(APART)
                                .config(c ->
                                        c.defaultReplicationFactor(2).set("offsets.topic.replication.factor", "1"))),
                        "brokers.storage.survivesLossOf: 2 pods could hold all replicas of a partition, because"
                                + " default.replication.factor=2, offsets.topic.replication.factor=1."
                                + " Raise these settings to at least 3, or use Storage.claim."),
                arguments(
                        brokers(b -> b.storage(two).placement(APART)),
                        "brokers.storage.survivesLossOf: 1 of 3 pods would keep their metadata, which is not a"
                                + " majority. Use survivesLossOf(1), or 5 pods."),
                arguments(
                        cluster()
                                .version(KafkaVersion.V3_9_1)
                                .coordination(ZooKeeper.ensemble(5).storage(two).placement(APART)),
                        ""),
                arguments(
                        cluster()
                                .coordination(KRaft.dedicated(1)
                                        .storage(Storage.emptyDir()
                                                .acceptDataLoss()
                                                .survivesLossOf(1))),
                        "coordination.storage.survivesLossOf: contradicts acceptDataLoss(). Remove one of the"
                                + " two.\ncoordination.storage.survivesLossOf: the only pod would lose its metadata. Use 3"
                                + " pods."),
                arguments(
                        dedicated(Brokers.of(3).storage(Storage.emptyDir().survivesLossOf(0))),
                        "brokers.storage.survivesLossOf: 0 is less than 1. Remove this option."),
                arguments(
                        dedicated(Brokers.of(3).metadataStorage(one)),
                        "brokers.metadataStorage.survivesLossOf: has no effect, because brokers restore lost"
                                + " metadata from the controllers. Remove it."));
    }

    private static EmptyDir inMemory(long mebibytes) {
        return Storage.emptyDir().medium(EmptyDir.Medium.MEMORY).sizeLimit(Size.mebibytes(mebibytes));
    }

    private static KafkaCluster cluster() {
        return KafkaCluster.named("orders");
    }

    private static KafkaCluster brokers(UnaryOperator<Brokers> change) {
        return cluster().brokers(change.apply(Brokers.of(3)));
    }

    private static KafkaCluster dedicated(Brokers brokers) {
        return cluster().coordination(KRaft.dedicated(3)).brokers(brokers);
    }

    private static KafkaCluster ssd(UnaryOperator<StorageClass> change) {
        return brokers(b -> b.storage(CLAIM.storageClass("ssd"))).storageClass(change.apply(SSD));
    }
}
