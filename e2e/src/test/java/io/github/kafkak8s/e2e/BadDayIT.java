package io.github.kafkak8s.e2e;

import static io.github.kafkak8s.e2e.TroubledCluster.combined;
import static io.github.kafkak8s.e2e.TroubledCluster.frugal;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.storage.Volume;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Lost disks and wrong files cost no acknowledged record. Each case checks its records before the pods' messages, so that a run with
 * {@code -De2e.unguarded} shows the harm.
 */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BadDayIT implements Recovering {
    private static final String WAITS = "has an empty disk, and waits";

    private TroubledCluster cluster;
    private Ledger ledger;

    /** Each case installs its own cluster. */
    @Override
    public void recover() {}

    @AfterEach
    void cleanUp() {
        cluster.cleanUp();
    }

    @Test
    @DisplayName("combined pods refuse the files of dedicated controllers, and a revert repairs them")
    void otherControllers(Records records) {
        // The new NetworkPolicy would close the controller port of the pods that still run.
        KafkaCluster before = combined("other-controllers").networking(n -> n.networkPolicies(false));
        // Brokers would cut their metadata at the end of the new controller's log.
        // Without idle records, that log stays too short to include the topic.
        KafkaCluster dedicated = before.coordination(frugal(KRaft.dedicated(1)))
                .brokers(before.brokers().config(c -> c.set("metadata.max.idle.interval.ms", "0")));
        install(before);
        List<String> messages = new ArrayList<>();

        cluster.broker(2).awaitReplacedBy(() -> cluster.apply(dedicated));
        messages.add(cluster.broker(2).awaitExitOrStart());
        ledger.awaitWrites();

        cluster.crash(0, 1);
        messages.add(cluster.broker(0).awaitExitOrStart());
        messages.add(cluster.broker(1).awaitExitOrStart());

        cluster.revert();
        cluster.deleteControllers();
        cluster.crash(0, 1, 2);

        cluster.checkRecovery(records);
        assertThat(messages)
                .as("termination messages")
                .allSatisfy(message -> assertThat(message).contains("belongs to the controllers"));
    }

    @Test
    @DisplayName("an update is stuck on a bad setting, and a healthy pod restarts: writes continue")
    void badSetting(Records records) {
        KafkaCluster good = combined("bad-setting");
        KafkaCluster bad = good.brokers(good.brokers().config(c -> c.set("metric.reporters", "com.example.Missing")));
        install(good);
        String untouched = cluster.pods().uids().get(cluster.broker(0).pod());

        cluster.broker(2).awaitReplacedBy(() -> cluster.apply(bad));
        cluster.broker(2).awaitExitOrStart();
        cluster.crash(1);

        ledger.awaitWrites();
        ledger.awaitIsr(0, 1, 2);
        for (TroubledBroker fallenBack : List.of(cluster.broker(1), cluster.broker(2))) {
            fallenBack.awaitProbe("runs with its last good settings");
            assertThat(fallenBack.isReady()).as(fallenBack.pod() + " is ready").isFalse();
        }
        assertThat(cluster.pods().uids())
                .as("pods of the stopped update")
                .containsEntry(cluster.broker(0).pod(), untouched);

        cluster.revert();
        cluster.checkRecovery(records);
    }

    @Test
    @DisplayName("one of three combined pods loses its disk: it joins, but elects no voter that lags")
    void oneDisk(Records records) {
        install(combined("one-disk"));
        cluster.broker(2).loseDisk();
        cluster.awaitWhole();

        // Pod 0 misses records, and its own removal from the ISR. The vote of an empty pod would let pod 0 lead.
        cluster.broker(0).freeze();
        ledger.awaitIsr(1, 2);
        ledger.awaitWrites();
        cluster.broker(2).freeze();
        cluster.broker(1).loseDisk();
        cluster.broker(0).thaw();
        cluster.broker(1).awaitWarningOrStart(WAITS);
        EmptyPod empty = EmptyPod.of(cluster.broker(1));
        cluster.broker(2).thaw();

        cluster.checkRecovery(records);
        empty.assertWaited();
    }

    @Test
    @DisplayName("two of three combined pods lose their disks while the third is frozen")
    void twoDisks(Records records) {
        install(combined("two-disks"));

        // The survivor freezes last, so it has every acknowledged record.
        cluster.broker(1).freeze();
        cluster.broker(2).freeze();
        cluster.broker(0).freeze();
        cluster.broker(1).loseDisk();
        cluster.broker(2).loseDisk();
        List<EmptyPod> empty = awaitEmpty(cluster.broker(1), cluster.broker(2));
        cluster.crash(0);

        cluster.checkRecovery(records);
        empty.forEach(EmptyPod::assertWaited);
    }

    @Test
    @DisplayName("two of three combined pods with emptyDir are replaced while the third is frozen")
    void twoEmptyDirs(Records records) {
        KafkaCluster description = combined("two-empty-dirs");
        install(description.brokers(description.brokers().storage(Storage.emptyDir())));

        cluster.broker(1).freeze();
        cluster.broker(2).freeze();
        cluster.broker(0).freeze();
        cluster.crash(1, 2);
        List<EmptyPod> empty = awaitEmpty(cluster.broker(1), cluster.broker(2));
        // An emptyDir survives the restart of its container.
        cluster.broker(0).kill();

        cluster.checkRecovery(records);
        empty.forEach(EmptyPod::assertWaited);
    }

    @Test
    @DisplayName("two of three dedicated controllers lose their disks while the third is frozen")
    void twoControllers(Records records) {
        install(combined("two-controllers").coordination(frugal(KRaft.dedicated(3))));

        cluster.controller(1).freeze();
        cluster.controller(2).freeze();
        cluster.controller(0).freeze();
        cluster.controller(1).loseDisk();
        cluster.controller(2).loseDisk();
        List<EmptyPod> empty = awaitEmpty(cluster.controller(1), cluster.controller(2));
        TroubledBroker.crash(List.of(cluster.controller(0)));

        cluster.checkRecovery(records);
        empty.forEach(EmptyPod::assertWaited);
    }

    @Test
    @DisplayName("with a dynamic quorum, a controller loses its disk, and then the last leader does")
    void dynamicQuorum(Records records) {
        install(combined("dynamic-quorum")
                .coordination(frugal(KRaft.dedicated(3).dynamicQuorum())));
        cluster.pods()
                .run(
                        cluster.broker(0).pod(),
                        "/opt/kafka/bin/kafka-features.sh --bootstrap-server localhost:9091 upgrade --feature kraft.version=1");
        cluster.controller(1).loseDisk();
        cluster.awaitWhole();

        // The quorum now needs the vote of the new disk.
        cluster.controller(0).freeze();
        failInTurn("data");
        cluster.controller(0).thaw();
        recoverFromLastLeader(records);
    }

    @Test
    @DisplayName("with TLS, a broker whose request handlers hang becomes unready")
    void hangingHandlers(Records records) {
        KafkaCluster description = withTls(combined("hanging-handlers"));
        install(description.brokers(description.brokers().config(c -> c.set("num.io.threads", "1"))));

        cluster.broker(2).blockRequestHandler();
        cluster.broker(2).awaitUnready();

        assertThat(cluster.broker(2).shakesHands()).as("the JVM still runs").isTrue();
        assertThat(cluster.broker(2).warnings()).contains("Kafka has not answered");
        assertThat(cluster.broker(0).isReady()).as("a healthy broker is ready").isTrue();
        cluster.broker(2).kill();
        cluster.checkRecovery(records);
    }

    @Test
    @DisplayName("the last leader loses one of its two disks")
    void lastLeaderWithJbod(Records records) {
        KafkaCluster description = dedicated("last-leader-jbod");
        Volume disk = description.brokers().storage().volumes().get(0);
        install(description.brokers(description.brokers().storage(Storage.jbod(disk, disk))));
        failInTurn("data-1");
        recoverFromLastLeader(records);
    }

    @Test
    @DisplayName("the last leader loses its disk")
    void lastLeader(Records records) {
        loseLastLeader(records, dedicated("last-leader"));
    }

    @Test
    @DisplayName("the last leader loses its disk, with TLS")
    void lastLeaderWithTls(Records records) {
        loseLastLeader(records, withTls(dedicated("last-leader-tls")));
    }

    @Test
    @DisplayName("the last leader loses its disk, with Kafka 3.9")
    void lastLeaderWithKafka39(Records records) {
        loseLastLeader(records, dedicated("last-leader-39").version(KafkaVersion.V3_9_1));
    }

    @Test
    @DisplayName("the last leader loses its disk, with ZooKeeper")
    void lastLeaderWithZooKeeper(Records records) {
        loseLastLeader(
                records,
                combined("last-leader-zk").version(KafkaVersion.V3_9_1).coordination(frugal(ZooKeeper.ensemble(1))));
    }

    private void loseLastLeader(Records records, KafkaCluster description) {
        install(description);
        failInTurn("data");
        recoverFromLastLeader(records);
    }

    /** Only broker 1 keeps all records. Kafka itself would elect the empty broker 2, and an unclean election would choose broker 0. */
    private void failInTurn(String lostVolume) {
        cluster.broker(0).freeze();
        ledger.awaitIsr(1, 2);
        ledger.awaitWrites();
        cluster.broker(1).freeze();
        ledger.awaitIsr(2);
        cluster.broker(2).loseDisk(lostVolume);
        cluster.broker(2).awaitWarningOrStart(WAITS);
    }

    private void recoverFromLastLeader(Records records) {
        // For a while, the only replica that runs is the one that lacks records.
        cluster.crash(0);
        cluster.broker(0).awaitStart();
        EmptyPod empty = EmptyPod.of(cluster.broker(2));
        cluster.crash(1);

        cluster.checkRecovery(records);
        empty.assertWaited();
    }

    private static List<EmptyPod> awaitEmpty(TroubledBroker first, TroubledBroker second) {
        first.awaitWarningOrStart(WAITS);
        second.awaitWarningOrStart(WAITS);
        return List.of(EmptyPod.of(first), EmptyPod.of(second));
    }

    private static KafkaCluster withTls(KafkaCluster description) {
        return description
                .security(s -> s.certificates(Certificates.generated()))
                .listeners(Listener.mutualTls("client", 9092));
    }

    private static KafkaCluster dedicated(String name) {
        return combined(name).coordination(frugal(KRaft.dedicated(1)));
    }

    private void install(KafkaCluster description) {
        cluster = new TroubledCluster(description);
        cluster.install();
        ledger = cluster.ledger();
    }

    /** What a pod with an empty disk reported while a survivor was frozen. */
    private record EmptyPod(String name, boolean started, String log, String warnings) {
        static EmptyPod of(TroubledBroker broker) {
            return new EmptyPod(broker.pod(), broker.hasStarted(), broker.log(), broker.warnings());
        }

        void assertWaited() {
            assertThat(started)
                    .as("Kafka started in " + name + " while a survivor was frozen")
                    .isFalse();
            assertThat(log).as("log of " + name).contains(WAITS);
            assertThat(warnings).as("events of " + name).contains(WAITS);
        }
    }
}
