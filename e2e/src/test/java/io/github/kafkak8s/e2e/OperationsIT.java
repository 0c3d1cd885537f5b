package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What whoever runs a cluster does with it over the years, while records are written. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperationsIT {
    private static final String NAMESPACE = "kafka-k8s-e2e-operations";
    private static final String SIZE = ".spec.resources.requests.storage";
    private static final Pattern LOST_BROKER =
            Pattern.compile("kubectl .* delete pvc data-operations-broker-2 .*\n(kubectl .*\n)+");

    private PlannedCluster cluster;

    @BeforeAll
    void install(@TempDir Path folder) {
        cluster = PlannedCluster.install(
                KafkaCluster.named("operations")
                        .namespace(NAMESPACE)
                        .version(KafkaVersion.V4_0_0)
                        .coordination(KRaft.dedicated(3))
                        .brokers(Brokers.of(3).jvmOption("-XX:TieredStopAtLevel=1"))
                        .small(),
                folder,
                "");
    }

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(NAMESPACE);
    }

    @Test
    @Order(1)
    @DisplayName("Kafka 4.0 to 4.3")
    void anUpgrade(Records records) {
        cluster.step(records, cluster.now().version(KafkaVersion.V4_3_1));

        assertThat(cluster.client().tool("kafka-features.sh", "describe"))
                .containsPattern("metadata.version.*FinalizedVersionLevel: (4.3|UNKNOWN 30)")
                .containsPattern("kraft.version.*FinalizedVersionLevel: 0");
    }

    @Test
    @Order(2)
    @DisplayName("claims grow")
    void claimsGrow(Records records) {
        Brokers brokers = cluster.now().brokers();
        cluster.step(
                records,
                cluster.now()
                        .brokers(
                                brokers.storage(Storage.claim(Size.gibibytes(2)).grownFrom(Size.gibibytes(1)))));

        assertThat(claim(1, SIZE)).isEqualTo("2Gi");
    }

    @Test
    @Order(3)
    @DisplayName("a lost disk")
    void aLostDisk(Records records) {
        String page = Generator.manifests(cluster.now()).get("OPERATIONS.md");
        Matcher commands = LOST_BROKER.matcher(page.replace("ORDINAL", "2"));
        assertThat(commands.find()).isTrue();
        assertThat(commands.group()).containsSubsequence("delete pod operations-broker-2\n", "kubectl apply ");
        String lost = claim(2, ".metadata.uid");

        cluster.during(records, () -> cluster.shell().run("cd deploy\n" + commands.group()));

        assertThat(claim(2, ".metadata.uid")).isNotEqualTo(lost);
        assertThat(claim(2, SIZE)).isEqualTo("2Gi");
    }

    private String claim(int ordinal, String field) {
        return cluster.shell()
                .run("kubectl get pvc -n %s data-operations-broker-%d -o 'jsonpath={%s}'"
                        .formatted(NAMESPACE, ordinal, field));
    }

    @Test
    @Order(4)
    @DisplayName("a dynamic quorum")
    void aDynamicQuorum(Records records) {
        cluster.step(records, controllers(3));

        assertThat(voters()).hasSize(3);
    }

    @Test
    @Order(5)
    @DisplayName("3 to 5 controllers")
    void moreControllers(Records records) {
        cluster.step(records, controllers(5), "voters:operations-controller:5");

        Waits.await("five voters", Duration.ofMinutes(2)).until(() -> voters().size() == 5);
    }

    @Test
    @Order(6)
    @DisplayName("5 to 3 controllers")
    void fewerControllers(Records records) {
        cluster.step(
                records, controllers(3), "voters:operations-controller:3", "fewer-controllers:operations-controller:3");

        assertThat(voters()).hasSize(3);
    }

    private KafkaCluster controllers(int size) {
        KRaft.Dedicated now = (KRaft.Dedicated) cluster.now().coordination();
        return cluster.now()
                .coordination(KRaft.dedicated(size)
                        .dynamicQuorum()
                        .storage(now.storage())
                        .pods(now.pods()));
    }

    private List<String> voters() {
        return cluster.client()
                .tool("kafka-metadata-quorum.sh", "describe --replication")
                .lines()
                .filter(line -> line.matches(".*\\s(Leader|Follower)\\s*"))
                .toList();
    }
}
