package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.COMBINED;
import static io.github.kafkak8s.changes.ChangesFixture.DEDICATED;
import static io.github.kafkak8s.changes.ChangesFixture.ZOOKEEPER;
import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import org.junit.jupiter.api.Test;

/** Refusals and notes name the real consequence, and a fix that works. */
class AdviceTest {
    private static String refused(KafkaCluster before, KafkaCluster after) {
        return changes(before, after).refusals().toString();
    }

    private static String notes(KafkaCluster before, KafkaCluster after) {
        return changes(before, after).notes().toString();
    }

    private static KafkaCluster with(String key, String value) {
        return DEDICATED.brokers(Brokers.of(3).config(c -> c.set(key, value)));
    }

    @Test
    void theRestartOfAnOnlyPodIsAnOutage() {
        Brokers one = Brokers.of(1);
        assertThat(notes(COMBINED.brokers(one), COMBINED.brokers(one.env("A", "b"))))
                .contains("The cluster is unavailable meanwhile, because it has only one broker.");
        assertThat(notes(
                        COMBINED.coordination(KRaft.dedicated(1)),
                        COMBINED.coordination(KRaft.dedicated(1).env("A", "b"))))
                .contains("partly unavailable meanwhile, because it has only one controller.");
        assertThat(notes(
                        ZOOKEEPER.coordination(ZooKeeper.ensemble(1)),
                        ZOOKEEPER.coordination(ZooKeeper.ensemble(1).env("A", "b"))))
                .contains("partly unavailable meanwhile, because it has only one ZooKeeper server.");
        Brokers pool = one.firstNodeId(100);
        assertThat(notes(DEDICATED.brokerPool("hot", pool), DEDICATED.brokerPool("hot", pool.env("A", "b"))))
                .contains("its pod restarts")
                .doesNotContain("unavailable");
    }

    @Test
    void smallOverridesTheSize() {
        KafkaCluster ten = COMBINED.brokers(Brokers.of(3).storage(Storage.claim(Size.gibibytes(10))));
        assertThat(refused(ten, ten.small()))
                .contains("Keep Storage.claim(Size.gibibytes(10)). If you added small(), remove it.");
    }

    @Test
    void aCreatedNamespaceStaysCreated() {
        assertThat(refused(
                        COMBINED.namespace(Namespace.created("kafka")), COMBINED.namespace(Namespace.created("other"))))
                .contains("Keep the namespace \"kafka\".");
    }

    @Test
    void anotherFolderNamesItsOption() {
        assertThat(refused(DEDICATED, DEDICATED.brokers(Brokers.of(3).logFolder("q"))))
                .contains(
                        "from the folder \"logs\" in the claim data-shop-broker-0 to the folder \"q\" in",
                        "Keep logFolder(…) as it was.");
    }

    @Test
    void aDowngradeNamesTheColumn() {
        assertThat(refused(COMBINED.version(KafkaVersion.V4_3_1), COMBINED.version(KafkaVersion.V4_2_0)))
                .contains("in the column FinalizedVersionLevel. To check, run: kubectl exec");
    }

    @Test
    void portsAreGroupedByProtocol() {
        assertThat(refused(DEDICATED, DEDICATED.security(s -> s.certificates(Certificates.issuedBy("ca")))))
                .contains(
                        "from PLAINTEXT on ports 9091 and 9093 to SSL on ports 9191 and 9193 with certificates of Issuer ca.");
    }

    @Test
    void oneIsSingular() {
        assertThat(refused(DEDICATED.brokerPool("hot", Brokers.of(1).firstNodeId(100)), DEDICATED))
                .contains("with 1 pod to nothing");
        assertThat(notes(DEDICATED, with("log.retention.ms", "60000"))).contains("older than 1 minute are");
        assertThat(notes(DEDICATED, with("log.retention.ms", "30000"))).contains("older than 30 seconds are");
        assertThat(notes(DEDICATED, with("offsets.retention.minutes", "1"))).contains("after 1 minute without");
    }
}
