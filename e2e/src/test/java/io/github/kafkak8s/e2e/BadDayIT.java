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
        cluster.broker(1).awaitWarningOrStart(WAITS);
        cluster.broker(2).awaitWarningOrStart(WAITS);
        List<EmptyPod> empty = List.of(EmptyPod.of(cluster.broker(1)), EmptyPod.of(cluster.broker(2)));
        cluster.crash(0);

        cluster.checkRecovery(records);
        empty.forEach(EmptyPod::assertWaited);
    }

    @Test
    @DisplayName("the last leader loses its disk")
    void lastLeader(Records records) {
        loseLastLeader(records, dedicated("last-leader"));
    }

    @Test
    @DisplayName("the last leader loses its disk, with TLS")
    void lastLeaderWithTls(Records records) {
        loseLastLeader(
                records,
                dedicated("last-leader-tls")
                        .security(s -> s.certificates(Certificates.generated()))
                        .listeners(Listener.mutualTls("client", 9092)));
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

    /** Only broker 1 keeps all records. Kafka itself would elect the empty broker 2, and an unclean election would choose broker 0. */
    private void loseLastLeader(Records records, KafkaCluster description) {
        install(description);

        cluster.broker(0).freeze();
        ledger.awaitIsr(1, 2);
        ledger.awaitWrites();
        cluster.broker(1).freeze();
        ledger.awaitIsr(2);
        cluster.broker(2).loseDisk();
        cluster.broker(2).awaitWarningOrStart(WAITS);

        // For a while, the only replica that runs is the one that lacks records.
        cluster.crash(0);
        cluster.broker(0).awaitStart();
        EmptyPod empty = EmptyPod.of(cluster.broker(2));
        cluster.crash(1);

        cluster.checkRecovery(records);
        empty.assertWaited();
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
