package io.github.kafkak8s.check.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.broker.BrokerConfig;
import io.github.kafkak8s.model.broker.CleanupPolicy;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Kafka deletes records by their age, and not because a disk is full. */
class FillingDisksTest {
    private static final KafkaCluster SHOP = KafkaCluster.named("shop");

    @Test
    void aNewClusterIsToldHowMuchItsClientsCanWrite() {
        assertThat(Generator.adviceForNew(SHOP))
                .extracting(Problem::toString)
                .containsExactly(
                        "brokers.storage: has room for 7 days of records if producers write less than 17 KiB per"
                                + " second in total. For more traffic, use larger disks or a shorter retention, because a"
                                + " broker stops when its disk is full. Set the retention with Brokers.of(…).config(c ->"
                                + " c.logRetention(Duration.ofDays(2))), or limit a topic with diskShare(…).");
        assertThat(Generator.adviceForNew(SHOP.brokers(Brokers.of(6).storage(Storage.claim(Size.tebibytes(10))))))
                .singleElement()
                .asString()
                .contains(" less than 34.7 MiB per second in total.");
    }

    /** Kafka gives a broker with small disks as many partitions as any other broker. */
    @Test
    void theSmallestDiskIsFullFirst() {
        Claim small = Storage.claim(Size.gibibytes(10));
        Claim large = Storage.claim(Size.tebibytes(1));
        KafkaCluster six = SHOP.brokers(Brokers.of(6).storage(small));

        assertThat(Generator.adviceForNew(SHOP.brokers(Brokers.of(3).storage(large))
                        .brokerPool("small", Brokers.of(3).firstNodeId(100).storage(small))))
                .isEqualTo(Generator.adviceForNew(six));
        assertThat(Generator.adviceForNew(SHOP.brokers(Brokers.of(3).storage(Storage.jbod(large, small)))))
                .isEqualTo(Generator.adviceForNew(six));
    }

    @Test
    void whoeverHasChosenHowLongRecordsStayIsToldNothing() {
        assertThat(Generator.adviceForNew(with(c -> c.logRetention(Duration.ofDays(7)))))
                .isEmpty();
        assertThat(Generator.adviceForNew(with(c -> c.logRetention(Size.gibibytes(1)))))
                .isEmpty();
        assertThat(Generator.adviceForNew(SHOP.topics(Topic.named("a").diskShare(40))))
                .isEmpty();
        assertThat(Generator.adviceForNew(with(c -> c.set("log.cleanup.policy", ""))))
                .isEmpty();
        assertThat(Generator.adviceForNew(SHOP.topics(Topic.named("a").config("cleanup.policy", ""))))
                .isEmpty();
        assertThat(Generator.adviceForNew(SHOP.topics(
                        Topic.named("a").retention(Duration.ofDays(7)),
                        Topic.named("b").cleanupPolicy(CleanupPolicy.COMPACT))))
                .isEmpty();
        assertThat(Generator.adviceForNew(SHOP.topics(Topic.named("a").diskShare(40), Topic.named("b"))))
                .hasSize(1);
    }

    /** The generated pages state each cluster's own retention time. */
    @Test
    void thePagesNextToTheManifestsSayHowLongRecordsStay() {
        assertThat(Generator.manifests(with(c -> c.logRetention(Duration.ofHours(36))))
                        .get("README.md"))
                .contains("- Kafka keeps records for 36 hours, even if the disks fill up. See");
        assertThat(Generator.manifests(with(c -> c.set("log.cleanup.policy", "")))
                        .get("README.md"))
                .doesNotContain("Kafka keeps records for");
        assertThat(Generator.manifests(SHOP).get("OPERATIONS.md"))
                .contains("kubectl -n kafka exec shop-broker-0 -c kafka -- df -h /var/lib/kafka/data")
                .contains("kubectl -n kafka patch pvc data-shop-broker-0 ");
    }

    private static KafkaCluster with(UnaryOperator<BrokerConfig> config) {
        return SHOP.brokers(Brokers.of(3).config(config));
    }
}
