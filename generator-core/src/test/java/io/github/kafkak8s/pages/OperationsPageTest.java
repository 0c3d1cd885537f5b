package io.github.kafkak8s.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.config.versions.FeatureLevels;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.ClaimRetention.Policy;
import io.github.kafkak8s.model.storage.LocalVolume;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands for a lost disk leave nothing behind on which the next apply fails. */
class OperationsPageTest {
    private static final Claim CLAIM = Storage.claim(Size.gibibytes(20));

    private static String page(Storage storage) {
        return Generator.manifests(KafkaCluster.named("shop")
                        .coordination(KRaft.dedicated(3))
                        .brokers(Brokers.of(3).storage(storage)))
                .get("OPERATIONS.md");
    }

    @Test
    void theControllerMakesTheClaimAgain() {
        assertThat(page(CLAIM)).contains("delete pod shop-broker-ORDINAL\n```\n");
    }

    /** The StatefulSet's controller makes it with the original size, and owns that. */
    @Test
    void aGrownClaimIsTakenOverAgain() {
        assertThat(page(CLAIM.grownFrom(Size.gibibytes(10))))
                .containsSubsequence(
                        "delete pod shop-broker-ORDINAL\n",
                        "wait pod shop-broker-ORDINAL --for=create ",
                        "wait pvc data-shop-broker-ORDINAL '--for=jsonpath={.status.phase}=Bound' --timeout=10m\n"
                                + "kubectl apply --server-side --force-conflicts -k . ")
                .contains("delete pod shop-controller-ORDINAL\n```\n");
    }

    @Test
    void manifestsMakeTheirClaimsAgain() {
        assertThat(page(CLAIM.asManifests()))
                .containsSubsequence(
                        "delete pod shop-broker-ORDINAL\n",
                        "wait pod shop-broker-ORDINAL --for=create --timeout=5m\nkubectl apply --server-side -k . ");
    }

    @Test
    void warnsBeforeHealthyDisksAreReplaced() {
        assertThat(page(Storage.jbod(CLAIM, CLAIM)))
                .containsSubsequence("including healthy ones", "delete pvc data-1-shop-broker-ORDINAL");
        assertThat(page(CLAIM)).doesNotContain("including healthy ones", "LocalVolume");
    }

    /** Without its local volume, the pod gets no node, and its other claim is never bound. */
    @Test
    void aLocalVolumeIsRecreatedBeforeAClaimGrows() {
        LocalVolume[] disks = IntStream.range(0, 3)
                .mapToObj(i -> new LocalVolume("node" + i, "/mnt/kafka"))
                .toArray(LocalVolume[]::new);

        assertThat(page(Storage.jbod(Storage.local(Size.gibibytes(20), disks), CLAIM.grownFrom(Size.gibibytes(10)))))
                .containsSubsequence(
                        "give its `LocalVolume` another node",
                        "delete pod shop-broker-ORDINAL\nkubectl wait pv ",
                        "-ORDINAL --for=delete --timeout=5m\nkubectl apply --server-side -k . ",
                        "Ignore a conflict",
                        "=Bound' --timeout=10m\nkubectl apply --server-side --force-conflicts -k . ");
    }

    @Test
    void noPastedCommandDeletesADisk() {
        assertThat(page(CLAIM).lines().filter(line -> line.contains("delete pv")))
                .isNotEmpty()
                .allMatch(line -> line.endsWith("-ORDINAL --wait=false"));
    }

    @Test
    void aBrokenPodLeadsToItsLastLog() {
        assertThat(page(CLAIM))
                .containsSubsequence("## A pod is not ready", "logs POD --previous", "do not restart other pods");
    }

    @Test
    void anExpiredCertificateRestartsAllPodsThatUseIt() {
        KafkaCluster shop = KafkaCluster.named("shop").security(s -> s.certificates(Certificates.generated()));
        String delete = "delete pods -l 'app.kubernetes.io/instance=shop,app.kubernetes.io/component in ";

        assertThat(page(CLAIM)).doesNotContain("expired");
        assertThat(Generator.manifests(shop.coordination(KRaft.dedicated(3))).get("OPERATIONS.md"))
                .containsSubsequence("rm -f /run/kafka/in-sync", delete + "(controller,broker)'\n")
                .doesNotContain("emptyDir");
        assertThat(Generator.manifests(shop.version(KafkaVersion.V3_9_1).coordination(ZooKeeper.ensemble(3)))
                        .get("OPERATIONS.md"))
                .contains(delete + "(broker)'\n");
        Brokers temporary = Brokers.of(1).storage(Storage.emptyDir().acceptDataLoss());
        assertThat(Generator.manifests(shop.brokers(temporary)).get("OPERATIONS.md"))
                .containsSubsequence("delete all data in `emptyDir` volumes", delete);
    }

    /** Kubernetes deletes claims of pods that are scaled away, if it is told to. */
    @ParameterizedTest
    @CsvSource({"RETAIN, RETAIN, true", "RETAIN, DELETE, false", "DELETE, RETAIN, false"})
    void onlyWhoKeepsClaimsIsToldToStopAll(Policy whenDeleted, Policy whenScaled, boolean isTold) {
        String page = Generator.manifests(KafkaCluster.named("shop")
                        .coordination(KRaft.dedicated(3))
                        .brokers(Brokers.of(3).storage(CLAIM).claimRetention(whenDeleted, whenScaled)))
                .get("OPERATIONS.md");
        assertThat(page.contains("--replicas=0")).isEqualTo(isTold);
    }

    @Test
    void onlyKRaftClustersFinalizeAnUpgrade() {
        KafkaCluster shop = KafkaCluster.named("shop").version(KafkaVersion.V3_9_1);
        assertThat(Generator.manifests(shop.version(KafkaVersion.V4_3_1)).get("OPERATIONS.md"))
                .containsSubsequence(
                        "## Finalize a Kafka upgrade",
                        "you cannot undo this step",
                        "kafka-features.sh --bootstrap-server localhost:9091 " + FeatureLevels.upgrade("4.3") + "\n");
        assertThat(Generator.manifests(shop.coordination(ZooKeeper.ensemble(3))).get("OPERATIONS.md"))
                .doesNotContain("Finalize");
    }
}
