package io.github.kafkak8s.changes;

import static io.github.kafkak8s.changes.ChangesFixture.DEDICATED;
import static io.github.kafkak8s.changes.ChangesFixture.changes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Claims of another size are refused with the line that works, whatever was written or grown before. */
class ClaimSizesTest {
    private static final Claim TEN = claim(10);
    private static final String GROW = "Write Storage.claim(Size.gibibytes(20)).grownFrom(Size.gibibytes(10)).";
    private static final String UNDO = "Accept this change only if the running StatefulSet still has 10Gi.";

    private static Claim claim(long gibibytes) {
        return Storage.claim(Size.gibibytes(gibibytes));
    }

    private static KafkaCluster with(Storage storage) {
        return DEDICATED.brokers(Brokers.of(3).storage(storage));
    }

    static Stream<Arguments> resized() {
        Claim grown = claim(20).grownFrom(Size.gibibytes(10));
        return Stream.of(
                arguments(TEN, claim(20), GROW),
                arguments(TEN.asManifests(), claim(20).asManifests(), GROW),
                // With another immutable field, too.
                arguments(TEN, claim(20).label("team", "a"), GROW),
                arguments(TEN, Storage.jbod(claim(20), TEN), GROW),
                // The template still has the first size.
                arguments(
                        grown,
                        claim(30).grownFrom(Size.gibibytes(20)),
                        "Write Storage.claim(Size.gibibytes(30)).grownFrom(Size.gibibytes(10))."),
                arguments(grown, claim(20), GROW),
                arguments(grown, TEN, GROW),
                arguments(
                        claim(30).grownFrom(Size.gibibytes(10)),
                        grown,
                        "Write Storage.claim(Size.gibibytes(30)).grownFrom(Size.gibibytes(10))."),
                arguments(claim(20), TEN, "Keep Storage.claim(Size.gibibytes(20)). " + UNDO),
                // Accepted, refused by Kubernetes, then described as it should have been.
                arguments(claim(20), grown, "Keep Storage.claim(Size.gibibytes(20)). " + UNDO));
    }

    @ParameterizedTest
    @MethodSource("resized")
    void theLineForTheDescriptionWorks(Storage before, Storage after, String advice) {
        assertThat(changes(with(before), with(after)).refusals())
                .filteredOn(refusal -> refusal.token().equals("claim-size:shop-broker"))
                .singleElement()
                .asString()
                .endsWith(" " + advice);
    }

    @Test
    void theOnlyBrokerIsToldTheSame() {
        KafkaCluster one = DEDICATED.brokers(Brokers.of(1).storage(TEN.asManifests()));
        KafkaCluster larger = DEDICATED.brokers(Brokers.of(1).storage(claim(20).asManifests()));

        assertThat(changes(one, larger).refusals()).singleElement().asString().endsWith(" " + GROW);
    }

    @Test
    void theDiskOfTheMetadataHasItsOwnPath() {
        assertThat(changes(
                                DEDICATED.brokers(Brokers.of(3).metadataStorage(TEN)),
                                DEDICATED.brokers(Brokers.of(3).metadataStorage(claim(20))))
                        .refusals())
                .singleElement()
                .asString()
                .startsWith("brokers.metadataStorage (claim-size:shop-broker): changes from 10Gi to 20Gi. ");
    }

    @Test
    void claimsThatGrowAreTakenOverOnce() {
        Changes first = changes(with(TEN), with(claim(20).grownFrom(Size.gibibytes(10))));
        Changes second = changes(
                with(claim(20).grownFrom(Size.gibibytes(10))), with(claim(30).grownFrom(Size.gibibytes(10))));

        assertThat(first.refusals()).isEmpty();
        assertThat(first.remedies())
                .containsExactly(
                        "The volume claims of shop-broker become part of the manifests. For this one update, use"
                                + " kubectl apply --server-side --force-conflicts, or helm upgrade --take-ownership (with Helm"
                                + " 4, add --server-side=true --force-conflicts). The StorageClass must have"
                                + " allowVolumeExpansion: true. From now on, kubectl delete -k also deletes these claims and their data.");
        assertThat(second.refusals()).isEmpty();
        assertThat(second.remedies()).isEmpty();
    }

    @Test
    void anotherClassIsForNewBrokers() {
        assertThat(changes(with(TEN), with(TEN.storageClass("ssd"))).refusals())
                .singleElement()
                .hasToString(
                        "brokers.storage (claim-size:shop-broker): changes from the default StorageClass to the StorageClass"
                                + " ssd. Kubernetes does not update volume claim templates, so the existing claims would"
                                + " not change. Keep the storage as it was. To use different disks, add a brokerPool(…)"
                                + " with those disks, and move the replicas there with kafka-reassign-partitions.sh.");
    }

    /** A directory has no size that could grow. */
    @Test
    void aDirectoryKeepsItsSize() {
        KafkaCluster one = DEDICATED.brokers(Brokers.of(1).storage(Storage.hostPath(Size.gibibytes(1), "/one")));
        KafkaCluster two = DEDICATED.brokers(Brokers.of(1).storage(Storage.hostPath(Size.gibibytes(2), "/one")));

        assertThat(changes(one, two).refusals()).singleElement().asString().endsWith(" Keep Size.gibibytes(1).");
    }
}
