package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.COMBINED;
import static io.github.kafkak8s.changes.ChangesFixture.DEDICATED;
import static io.github.kafkak8s.changes.ChangesFixture.ZOOKEEPER;
import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static io.github.kafkak8s.changes.ChangesFixture.tokens;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.broker.BrokerConfig;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.ClaimRetention.Policy;
import io.github.kafkak8s.model.storage.LocalVolume;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What puts records at risk is refused once, by the token that users write to accept it. */
class RefusalsTest {
    private static final Claim CLAIM = Storage.claim(Size.gibibytes(10));

    static Stream<Arguments> harmful() {
        KafkaCluster external = ZOOKEEPER.coordination(ZooKeeper.external("zk-0:2181,zk-1:2181/a"));
        // Renamed, their pods stay, and their addresses do not.
        KafkaCluster fixed = COMBINED.clusterId("AAAAAAAAAAAAAAAAAAAAAA")
                .brokers(Brokers.of(3).name("kafka"));
        Brokers pool = Brokers.of(2).firstNodeId(100).name("kafka-hot");
        return Stream.of(
                arguments(COMBINED, DEDICATED, "coordination:shop"),
                arguments(DEDICATED, COMBINED, "coordination:shop"),
                arguments(ZOOKEEPER, COMBINED.version(KafkaVersion.V3_9_1), "coordination:shop"),
                arguments(ZOOKEEPER, external, "coordination:shop"),
                arguments(external, ZOOKEEPER.coordination(ZooKeeper.external("zk-0:2181/b")), "coordination:shop"),
                arguments(COMBINED.brokers(Brokers.of(1)), COMBINED, "voters:shop-broker:3"),
                arguments(DEDICATED, DEDICATED.coordination(KRaft.dedicated(5)), "voters:shop-controller:5"),
                arguments(ZOOKEEPER, ZOOKEEPER.coordination(ZooKeeper.ensemble(5)), "voters:shop-zookeeper:5"),
                arguments(
                        DEDICATED,
                        DEDICATED.coordination(KRaft.dedicated(3).serviceName("quorum")),
                        "voters:shop-controller"),
                arguments(DEDICATED, DEDICATED.clusterId("AAAAAAAAAAAAAAAAAAAAAA"), "cluster-id:shop"),
                arguments(DEDICATED, brokers(Brokers.of(3).firstNodeId(100)), "node-ids:shop-broker"),
                arguments(
                        brokers(Brokers.of(3).nodeIds(12, 11, 13)),
                        brokers(Brokers.of(3).nodeIds(12, 13, 11)),
                        "node-ids:shop-broker"),
                arguments(brokers(Brokers.of(4)), DEDICATED, "fewer-brokers:shop-broker:3"),
                arguments(
                        DEDICATED.brokerPool("hot", Brokers.of(2).firstNodeId(100)),
                        DEDICATED,
                        "removed:shop-broker-hot"),
                arguments(DEDICATED, brokers(Brokers.of(3).name("kafka")), "removed:shop-broker"),
                arguments(DEDICATED, DEDICATED.namespace("other"), "removed:shop"),
                arguments(DEDICATED, DEDICATED.name("store"), "removed:shop"),
                arguments(fixed, fixed.name("store"), "removed:shop"),
                arguments(DEDICATED.brokerPool("hot", pool), DEDICATED.brokerPool("warm", pool), "removed:kafka-hot"),
                arguments(DEDICATED, DEDICATED.version(KafkaVersion.V4_1_1), "older-kafka:shop"));
    }

    static Stream<Arguments> harmfulForStorage() {
        return Stream.of(
                arguments(
                        brokers(Brokers.of(3).storage(CLAIM)),
                        brokers(Brokers.of(3).storage(Storage.emptyDir()))),
                arguments(
                        brokers(Brokers.of(3).storage(Storage.emptyDir())),
                        brokers(Brokers.of(3).storage(CLAIM))),
                arguments(
                        brokers(Brokers.of(3).storage(Storage.jbod(CLAIM, CLAIM))),
                        brokers(Brokers.of(3).storage(CLAIM))),
                arguments(
                        brokers(Brokers.of(3)),
                        brokers(Brokers.of(3).config(c -> c.set("log.dirs", "/var/lib/kafka/data/other")))),
                arguments(DEDICATED, brokers(Brokers.of(3).logFolder(""))),
                arguments(brokers(Brokers.of(3).logFolder("")), DEDICATED),
                arguments(COMBINED, COMBINED.brokers(Brokers.of(3).metadataStorage(CLAIM))),
                arguments(DEDICATED, brokers(Brokers.of(3).metadataStorage(CLAIM))),
                arguments(
                        brokers(Brokers.of(1).storage(Storage.existingClaim("one"))),
                        brokers(Brokers.of(1).storage(Storage.existingClaim("two")))),
                arguments(
                        brokers(Brokers.of(1).storage(Storage.hostPath(Size.gibibytes(1), "/one"))),
                        brokers(Brokers.of(1).storage(Storage.hostPath(Size.gibibytes(1), "/two")))),
                arguments(
                        brokers(Brokers.of(1).storage(Storage.local(Size.gibibytes(1), LocalVolume.on("a", "/disk")))),
                        brokers(Brokers.of(1)
                                .storage(Storage.local(Size.gibibytes(1), LocalVolume.on("b", "/disk"))))));
    }

    static Stream<Arguments> harmless() {
        return Stream.of(
                arguments(DEDICATED, DEDICATED),
                arguments(DEDICATED, brokers(Brokers.of(5))),
                arguments(
                        brokers(Brokers.of(3).nodeIds(12, 11, 13)),
                        brokers(Brokers.of(4).nodeIds(12, 11, 13, 14))),
                arguments(DEDICATED, brokers(Brokers.of(3).nodeIds(0, 1, 2))),
                arguments(DEDICATED, brokers(Brokers.of(3).mountPath("/records"))),
                arguments(brokers(Brokers.of(3).metadataStorage(CLAIM)), DEDICATED),
                arguments(
                        brokers(Brokers.of(3).storage(CLAIM)),
                        brokers(Brokers.of(3).storage(Storage.jbod(CLAIM, CLAIM)))),
                arguments(
                        brokers(Brokers.of(3).storage(CLAIM)),
                        brokers(Brokers.of(3).storage(CLAIM.asManifests()))),
                arguments(COMBINED, COMBINED.brokerPool("more", Brokers.of(2).firstNodeId(100))),
                arguments(DEDICATED.version(KafkaVersion.V4_1_1), DEDICATED),
                arguments(
                        ZOOKEEPER.coordination(ZooKeeper.external("zk-0:2181/a")),
                        ZOOKEEPER.coordination(ZooKeeper.external("zk-0:2181,zk-1:2181/a"))));
    }

    private static KafkaCluster brokers(Brokers brokers) {
        return DEDICATED.brokers(brokers);
    }

    @ParameterizedTest
    @MethodSource("harmful")
    void harmfulChangesAreRefusedOnce(KafkaCluster before, KafkaCluster after, String token) {
        assertThat(tokens(before, after)).containsExactly(token);
        assertThat(changes(before, after).accepting(Set.of(token)).refusals()).isEmpty();
    }

    @Test
    void aRefusalNamesBothKindsOfControllers() {
        assertThat(changes(COMBINED, DEDICATED).refusals())
                .singleElement()
                .asString()
                .contains("changes from combined mode to dedicated controllers. ");
    }

    @ParameterizedTest
    @MethodSource("harmfulForStorage")
    void podsThatDoNotFindTheirFoldersAreRefused(KafkaCluster before, KafkaCluster after) {
        assertThat(tokens(before, after)).containsExactly("storage:shop-broker");
    }

    @ParameterizedTest
    @MethodSource("harmless")
    void podsThatFindAllTheyHadAreNot(KafkaCluster before, KafkaCluster after) {
        assertThat(tokens(before, after)).isSubsetOf("new-disk:shop-broker");
    }

    static Stream<Arguments> elsewhere() {
        return Stream.of(
                arguments("rsm.config.storage.s3.bucket.name", "other"),
                arguments("rsm.config.storage.s3.path.prefix", "other"),
                arguments("rlmm.config.remote.log.metadata.topic.num.partitions", "10"));
    }

    /** Kafka 4.3.1 read none of the records that it had moved, and did not start with other partitions of its index. */
    @ParameterizedTest
    @MethodSource("elsewhere")
    void recordsInRemoteStorageMustBeFound(String key, String value) {
        UnaryOperator<BrokerConfig> tiered = c -> c.set("remote.log.storage.system.enable", "true")
                .set("remote.log.storage.manager.class.name", "com.example.Manager")
                .plugin("rsm.config.storage.s3.bucket.name", "records");
        KafkaCluster before = brokers(Brokers.of(3).config(tiered));
        KafkaCluster after = brokers(Brokers.of(3).config(tiered).config(c -> c.plugin(key, value)));

        assertThat(tokens(before, after)).containsExactly("remote-storage:shop-broker");
        assertThat(tokens(before, DEDICATED)).containsExactly("remote-storage:shop-broker");
        assertThat(tokens(DEDICATED, before)).isEmpty();
        assertThat(tokens(before, brokers(Brokers.of(3).config(tiered).config(c -> c.numPartitions(6)))))
                .isEmpty();
    }

    /** Two brokers of one id cannot run side by side, as the steps for a removed pool have it. */
    @Test
    void aPoolOfTheSameIdsIsNoNewOne() {
        Brokers pool = Brokers.of(2).firstNodeId(100);
        Changes renamed = changes(DEDICATED.brokerPool("hot", pool), DEDICATED.brokerPool("warm", pool));

        assertThat(renamed.refusals())
                .singleElement()
                .asString()
                .contains(
                        "Both StatefulSets contain brokers 100 and 101", "add a pool with a different firstNodeId(…)");
        assertThat(renamed.notes()).noneMatch(note -> note.contains("unregister"));
    }

    /** Kubernetes takes the new log.dirs, and refuses the disk. */
    @Test
    void aNewDiskIsRefusedBeforeItsSettingsAreApplied() {
        assertThat(tokens(
                        brokers(Brokers.of(3).storage(CLAIM)),
                        brokers(Brokers.of(3).storage(Storage.jbod(CLAIM, CLAIM)))))
                .containsExactly("new-disk:shop-broker");
    }

    @Test
    void claimsThatWouldBeDeletedAreRefused() {
        KafkaCluster deleting = brokers(Brokers.of(3).claimRetention(Policy.RETAIN, Policy.DELETE));

        assertThat(tokens(DEDICATED, deleting)).containsExactly("claims-deleted:shop-broker");
        assertThat(tokens(deleting, DEDICATED)).isEmpty();
    }

    /** A namespace that left the folder was deleted by Flux and Argo CD, with all claims. */
    @Test
    void aGeneratedNamespaceMustNotBePruned() {
        KafkaCluster created = DEDICATED.namespace(Namespace.created("kafka"));
        var before = new java.util.TreeMap<>(io.github.kafkak8s.Generator.manifests(created));
        before.replaceAll(
                (file, text) -> text.replaceAll("(?m)^ +(kustomize.toolkit.fluxcd.io|argocd.argoproj.io).*\n", ""));

        assertThat(Changes.between(before, io.github.kafkak8s.Generator.manifests(DEDICATED))
                        .refusals())
                .extracting(Refusal::token)
                .isEqualTo(List.of("claims-deleted:shop"));
    }

    /** It may be the same one by other names. */
    @Test
    void anotherAddressOfZooKeeperIsNotCalledAnotherEnsemble() {
        KafkaCluster before = ZOOKEEPER.coordination(ZooKeeper.external("zk-0:2181/a"));

        assertThat(changes(before, ZOOKEEPER.coordination(ZooKeeper.external("zk.example.com:2181/a")))
                        .refusals())
                .singleElement()
                .asString()
                .contains(
                        "may be a different ensemble",
                        "Accept this change only if the new names point to the same ensemble.");
        assertThat(changes(before, ZOOKEEPER.coordination(ZooKeeper.external("zk-0:2181/b")))
                        .refusals())
                .singleElement()
                .asString()
                .contains("The cluster would lose the metadata of all topics");
    }

    @Test
    void votersAreCountedWhereTheDescriptionCountsThem() {
        assertThat(changes(COMBINED.brokers(Brokers.of(1)), COMBINED).refusals())
                .singleElement()
                .asString()
                .startsWith("coordination.voters (voters:shop-broker:3): changes from 1 to 3. ")
                .endsWith(" Use coordination(KRaft.combined().voters(1)), so that the other pods are plain brokers.");
        assertThat(changes(DEDICATED, DEDICATED.coordination(KRaft.dedicated(5)))
                        .refusals())
                .singleElement()
                .asString()
                .startsWith("coordination.size (voters:shop-controller:5): changes from 3 to 5. ")
                .endsWith(" Keep KRaft.dedicated(3), or first apply dynamicQuorum() in a"
                        + " separate update (Kafka 4.2 or newer); see docs/scaling.md.");
    }

    /** dynamicQuorum() needs a majority that stays, and leaving(…) is refused for voters. */
    @Test
    void noOptionIsAdvisedThatWouldBeRefused() {
        assertThat(changes(DEDICATED.coordination(KRaft.dedicated(1)), DEDICATED)
                        .refusals())
                .singleElement()
                .asString()
                .endsWith(" Keep KRaft.dedicated(1). To change from or to a single"
                        + " controller, create a new cluster and copy the topics.");
        assertThat(changes(COMBINED.brokers(Brokers.of(5)), COMBINED).refusals())
                .extracting(Refusal::instead)
                .containsExactly(
                        "Keep at least Brokers.of(5).",
                        "Keep at least Brokers.of(5), because you cannot remove brokers that are also controllers.");
    }

    @Test
    void plainBrokersLeaveACombinedClusterAsAnyOtherCluster() {
        KafkaCluster grown = COMBINED.coordination(KRaft.combined().voters(3))
                .brokers(Brokers.of(5))
                .provisioning(p -> p.rebalancing(Size.mebibytes(50)));

        assertThat(changes(grown, COMBINED).refusals())
                .singleElement()
                .asString()
                .contains("First keep the brokers, and add leaving(2)");
        assertThat(changes(grown.brokers(Brokers.of(5).leaving(2)), grown.brokers(Brokers.of(3)))
                        .refusals())
                .isEmpty();
        assertThat(changes(grown, grown.coordination(KRaft.combined())).refusals())
                .singleElement()
                .asString()
                .contains("Use coordination(KRaft.combined().voters(3))");
    }

    /** Only a pool can be emptied as a whole. */
    @Test
    void aPoolGetsOtherDisksByLeaving() {
        Brokers pool = Brokers.of(3).firstNodeId(100);
        assertThat(changes(
                                DEDICATED.brokerPool("hot", pool),
                                DEDICATED.brokerPool("hot", pool.storage(CLAIM.storageClass("ssd"))))
                        .refusals())
                .singleElement()
                .asString()
                .endsWith("move the replicas there with leaving(…).");
    }

    /** They stay for their votes; other brokers can have their replicas. */
    @Test
    void brokersWithVotesGetOtherDisksByAPool() {
        KafkaCluster other = COMBINED.brokers(Brokers.of(3).storage(Storage.emptyDir()));

        assertThat(changes(COMBINED, other).refusals())
                .singleElement()
                .asString()
                .contains("add a brokerPool(…)");
    }

    @Test
    void aRefusalSaysWhatWouldHappenAndWhatToDo() {
        assertThat(changes(brokers(Brokers.of(5)), DEDICATED).refusals())
                .singleElement()
                .hasToString("brokers.count (fewer-brokers:shop-broker:3): changes from 5 to 3. You would lose"
                        + " the replicas on the removed brokers, and some partitions may have no other"
                        + " replica. First keep the brokers, and add leaving(2) and provisioning(p ->"
                        + " p.rebalancing(Size.mebibytes(50))), so that a Job moves the replicas; see"
                        + " docs/scaling.md. Or empty brokers 3 and 4 yourself with"
                        + " kafka-reassign-partitions.sh, until the following command succeeds: kubectl exec"
                        + " -n kafka shop-broker-0"
                        + " -c kafka -- /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9091 --describe"
                        + " >topics.txt && ! grep -E 'Replicas: ([0-9]+,)*(3|4)(,|[[:space:]])' topics.txt");
    }
}
