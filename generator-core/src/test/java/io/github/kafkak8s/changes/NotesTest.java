package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.DEDICATED;
import static io.github.kafkak8s.changes.ChangesFixture.ZOOKEEPER;
import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Finding.Time;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.LogLevel;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is worth knowing before the manifests are applied. */
class NotesTest {
    private static final String COPIES = " Topics with 2 replicas then reject writes with acks=all while one"
            + " of their brokers restarts. Keep minInsyncReplicas(1) until all"
            + " existing topics, including internal ones, have 3 replicas.";

    private static List<String> notes(KafkaCluster before, KafkaCluster after) {
        return changes(before, after).notes();
    }

    @Test
    void whatRestartsAndWhy() {
        KafkaCluster busier = DEDICATED.brokers(
                Brokers.of(3).config(c -> c.set("num.io.threads", "16")).label("team", "a"));

        assertThat(notes(DEDICATED, busier))
                .contains("shop-broker: its 3 pods restart one after another, because"
                        + " of changes to server.properties (num.io.threads),"
                        + " the label team.");
        assertThat(notes(DEDICATED, DEDICATED.brokers(Brokers.of(3).env("TZ", "UTC"))))
                .containsExactly("shop-broker: its 3 pods restart one after another, because of"
                        + " changes to the container kafka (environment variables).");
    }

    /** Kubernetes evicts no pod that two budgets select, and a policy that stays keeps closing ports. */
    @Test
    void budgetsAndPoliciesThatStayForPodsThatStay() {
        KafkaCluster pools = DEDICATED.brokerPool("hot", Brokers.of(2).firstNodeId(100));

        assertThat(notes(DEDICATED, DEDICATED.disruptionBudgets(false)))
                .containsExactly(
                        "PodDisruptionBudget shop-broker: is no longer in the manifests,"
                                + " but kubectl apply does not remove it. Delete it yourself.\n"
                                + "    kubectl delete poddisruptionbudget -n kafka shop-broker",
                        "PodDisruptionBudget shop-controller: is no longer in the manifests,"
                                + " but kubectl apply does not remove it. Delete it yourself.\n"
                                + "    kubectl delete poddisruptionbudget -n kafka shop-controller");
        assertThat(notes(DEDICATED, DEDICATED.networking(n -> n.networkPolicies(false))))
                .anyMatch(note -> note.endsWith("kubectl delete networkpolicy -n kafka shop-broker"));
        assertThat(notes(pools, DEDICATED)).noneMatch(note -> note.contains("Delete it yourself."));
    }

    @Test
    void thePolicyOfACompanionThatStays() {
        KafkaCluster before = DEDICATED.companions(KafbatUi.login("people"));

        assertThat(notes(before, before.networking(n -> n.networkPolicies(false))))
                .anyMatch(note -> note.endsWith("kubectl delete networkpolicy -n kafka shop-kafbat-ui"));
    }

    /** The pods of a removed set are gone when the command is due, and its claims hold the old node ids. */
    @Test
    void whatARemovedPoolLeavesBehind() {
        assertThat(notes(DEDICATED.brokerPool("hot", Brokers.of(2).firstNodeId(100)), DEDICATED))
                .anyMatch(note -> note.contains("kubectl exec -n kafka shop-broker-0 ")
                        && note.contains("unregister --bootstrap-server localhost:9091 --id 100\n")
                        && note.endsWith("unregister --bootstrap-server localhost:9091 --id 101"))
                .anyMatch(note ->
                        note.endsWith("kubectl delete pvc data-shop-broker-hot-0 data-shop-broker-hot-1 -n kafka"));
    }

    @Test
    void whoLosesItsEmptyDir() {
        KafkaCluster before = DEDICATED.brokers(Brokers.of(3).storage(Storage.emptyDir()));

        assertThat(notes(before, before.logLevel(LogLevel.DEBUG)))
                .contains("shop-broker: its data is in emptyDirs, which are deleted with their"
                        + " pods, so each restarted pod copies the data from the other pods.");
    }

    /** Before anybody applies it, and at level WARN. */
    @Test
    void theOnlyCopyOfRecordsGoesWithItsPod() {
        KafkaCluster one =
                DEDICATED.brokers(Brokers.of(1).storage(Storage.emptyDir().acceptDataLoss()));
        KafkaCluster three = DEDICATED.brokers(
                Brokers.of(3).storage(Storage.emptyDir().acceptDataLoss()).config(c -> c.defaultReplicationFactor(1)));

        assertThat(changes(one, one.logLevel(LogLevel.DEBUG)).others())
                .anyMatch(finding -> finding.effect() == Effect.ONE_WAY
                        && finding.time() == Time.FIRST
                        && finding.text().contains("you lose all records."));
        assertThat(changes(three, three.logLevel(LogLevel.DEBUG)).remedies())
                .singleElement()
                .asString()
                .contains("you lose all records of topics with one replica");
    }

    @Test
    void aDirectoryOfThatNameStays() {
        KafkaCluster before =
                DEDICATED.brokers(Brokers.of(1).storage(Storage.hostPath(Size.gibibytes(1), "/srv/emptyDir")));

        assertThat(notes(before, before.logLevel(LogLevel.DEBUG))).noneMatch(note -> note.contains("emptyDirs"));
    }

    /** Its port for clients has the same name, and lets in the brokers of all pools. */
    @Test
    void thePoolsOfAClusterAreNoOtherClientsOfZooKeeper() {
        KafkaCluster cluster = ZOOKEEPER.brokers(Brokers.of(3));

        assertThat(notes(cluster, cluster.brokerPool("hot", Brokers.of(1).firstNodeId(100))))
                .noneMatch(note -> note.contains("clients"));
    }

    /** KIP-966: the file says 2, and Kafka uses 1. */
    @Test
    void aMinimumThatKafkaKeptFromItsFirstStart() {
        KafkaCluster one = DEDICATED.brokers(Brokers.of(1));

        assertThat(notes(one, DEDICATED))
                .contains("min.insync.replicas changes from 1 to 2." + COPIES
                        + " If the cluster was created with Kafka 4.1 or newer, or its features were"
                        + " upgraded to that level, it keeps the original value. To change the value, run:"
                        + " kubectl exec -n kafka shop-broker-0 -c kafka --"
                        + " /opt/kafka/bin/kafka-configs.sh --bootstrap-server localhost:9091 --alter --entity-type brokers"
                        + " --entity-default --add-config min.insync.replicas=2");
        assertThat(notes(one.version(KafkaVersion.V3_9_1), DEDICATED.version(KafkaVersion.V3_9_1)))
                .contains("min.insync.replicas changes from 1 to 2." + COPIES);
        assertThat(notes(DEDICATED.version(KafkaVersion.V3_9_1), one.version(KafkaVersion.V3_9_1)))
                .noneMatch(note -> note.startsWith("min.insync.replicas"));
    }

    @Test
    void newBrokersAreEmptyAndOldTopicsKeepTheirCopies() {
        assertThat(notes(DEDICATED.brokers(Brokers.of(1)), DEDICATED))
                .contains("shop-broker: brokers 1 and 2 will receive only new topics. To move existing replicas"
                        + " there, add provisioning(p -> p.rebalancing(Size.mebibytes(50))) or use"
                        + " kafka-reassign-partitions.sh; see docs/scaling.md. If you emptied a broker with the"
                        + " same id earlier, delete its setting cordoned.log.dirs, or it receives no replicas.")
                .anyMatch(note -> note.startsWith(
                                "These changes apply only to new topics: default.replication.factor from 1 to 3")
                        && note.endsWith(". Existing topics, including internal ones, do not change."));
    }

    @Test
    void aShorterRetentionDeletes() {
        KafkaCluster shorter = DEDICATED.brokers(Brokers.of(3).config(c -> c.logRetention(Duration.ofHours(3))));

        assertThat(notes(DEDICATED, shorter)).anyMatch(note -> note.contains("records older than 3 hours are deleted"));
        assertThat(notes(shorter, DEDICATED)).noneMatch(note -> note.contains("are deleted"));
    }

    @Test
    void aLimitAndCompactionDelete() {
        KafkaCluster less = DEDICATED.brokers(Brokers.of(3)
                .config(c -> c.set("log.retention.bytes", "1073741824").set("log.cleanup.policy", "compact,delete")));

        assertThat(notes(DEDICATED, less))
                .anyMatch(note -> note.contains("all but the newest 1073741824 bytes of each partition are deleted"))
                .anyMatch(note -> note.startsWith(
                        "shop-broker: with the new log.cleanup.policy, all but the newest record of each key"));
        assertThat(notes(less, DEDICATED)).noneMatch(note -> note.contains("are deleted"));
    }

    @Test
    void compactedTopicsThatDeleteLoseTheNewestOfEachKeyToo() {
        KafkaCluster compact = DEDICATED.brokers(Brokers.of(3).config(c -> c.set("log.cleanup.policy", "compact")));

        assertThat(notes(compact, compact.brokers(compact.brokers().config(c -> c.set("log.retention.hours", "1")))))
                .noneMatch(note -> note.contains("are deleted"));
        assertThat(notes(compact, DEDICATED)).anyMatch(note -> note.contains("even the newest record of a key"));
        assertThat(notes(DEDICATED, DEDICATED.logLevel(LogLevel.DEBUG)))
                .noneMatch(note -> note.contains("log.cleanup.policy"));
    }

    @Test
    void aPoolHasARetentionOfItsOwn() {
        Brokers pool = Brokers.of(2).firstNodeId(100);

        assertThat(notes(
                        DEDICATED.brokerPool("hot", pool),
                        DEDICATED.brokerPool("hot", pool.config(c -> c.logRetention(Duration.ofHours(3))))))
                .anyMatch(note ->
                        note.startsWith("shop-broker-hot: with the new log.retention, records older than 3 hours"))
                .noneMatch(note -> note.startsWith("shop-broker: with the new log.retention"));
    }

    @Test
    void acknowledgedRecordsAndOffsetsMayBeLost() {
        KafkaCluster lossy = DEDICATED.brokers(Brokers.of(3)
                .config(c -> c.set("unclean.leader.election.enable", "true").set("offsets.retention.minutes", "60")));

        assertThat(notes(DEDICATED, lossy))
                .anyMatch(note -> note.startsWith("shop-broker: with unclean.leader.election.enable, "))
                .anyMatch(note -> note.contains("groups lose their offsets after 60 minutes without members"));
        assertThat(notes(lossy, DEDICATED)).noneMatch(note -> note.contains("lose"));
    }

    @Test
    void servicesOfOldNamesAreNeededForAWhile() {
        assertThat(notes(DEDICATED, DEDICATED.brokers(Brokers.of(3).serviceName("kafka"))))
                .filteredOn(note -> note.startsWith("Service "))
                .singleElement()
                .asString()
                .startsWith("Service shop-broker-headless: pods that have not restarted need it");
        assertThat(notes(DEDICATED, DEDICATED.networking(n -> n.bootstrapService("kafka"))))
                .filteredOn(note -> note.startsWith("Service "))
                .singleElement()
                .asString()
                .contains("clients may still connect to this name");
        Listener outside = Listener.scram("public", 9094).access(Access.loadBalancers("example.com"));
        KafkaCluster secured = DEDICATED
                .security(s -> s.certificates(Certificates.issuedBy("ca")))
                .listeners(outside);
        assertThat(notes(secured.brokers(Brokers.of(4)), secured))
                .contains(
                        "Delete the Services whose broker or port was removed, because kubectl apply leaves them in place.\n"
                                + "    kubectl delete service -n kafka shop-broker-3-public");
    }

    @Test
    void aNewerKafkaNeedsItsFeatureStep() {
        assertThat(notes(DEDICATED.version(KafkaVersion.V4_1_1), DEDICATED.version(KafkaVersion.V4_3_1)))
                .anyMatch(note -> note.endsWith(
                        "kafka-features.sh --bootstrap-server localhost:9091 upgrade --feature eligible.leader.replicas.version=1"
                                + " --feature group.version=1 --feature metadata.version=30 --feature share.version=1"
                                + " --feature streams.version=1 --feature transaction.version=2"));
    }

    /** Whoever follows the steps of a plan must not lose the way back in the same hour. */
    @Test
    void finalizingCanWait() {
        assertThat(notes(DEDICATED.version(KafkaVersion.V3_9_1), DEDICATED.version(KafkaVersion.V4_3_1)))
                .filteredOn(note -> note.contains("kafka-features.sh"))
                .singleElement()
                .asString()
                .startsWith("Later, when you are sure that you will not downgrade, finalize Kafka 4.3.");
    }

    /** From Kafka 4.0 on, records with a time in the future are refused. */
    @Test
    void aNewerKafkaHasOtherDefaults() {
        assertThat(notes(DEDICATED.version(KafkaVersion.V3_9_1), DEDICATED.version(KafkaVersion.V4_3_1)))
                .anyMatch(note -> note.startsWith("Kafka 4.3.1 changes these defaults: ")
                        && note.contains("log.message.timestamp.after.max.ms from 9223372036854775807 to 3600000"));
    }

    @Test
    void theWayBackEndsWithTheOldProtocol() {
        KafkaCluster before =
                ZOOKEEPER.brokers(Brokers.of(3).config(c -> c.set("inter.broker.protocol.version", "3.5")));

        assertThat(notes(before, ZOOKEEPER))
                .contains("shop-broker: inter.broker.protocol.version changes from 3.5 to the default of"
                        + " Kafka 3.9.1. After that, older Kafka versions cannot start with this data.");
    }
}
