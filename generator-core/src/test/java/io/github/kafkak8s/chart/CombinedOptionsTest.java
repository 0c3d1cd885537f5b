package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.decorate.Decorations;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.mutation.CombinedClusters;
import io.github.kafkak8s.resources.ClusterResources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each valid description gets a chart, and Helm renders the same objects from the chart as the manifests contain. */
class CombinedOptionsTest {
    /** To try more descriptions, or others, set {@code -Dcombined.count=300} or {@code -Dcombined.seed=1000}. */
    private static final int COUNT = Integer.getInteger("combined.count", Thorough.rounds(2, 100));

    private static final long FIRST_SEED = Long.getLong("combined.seed", 0);

    /** Helm doubles the time. */
    private static final int HELM_FOR_ONE_OF = 10;

    @TempDir
    Path folder;

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + COUNT);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aRandomDescriptionGetsAChart(long seed) throws IOException {
        KafkaCluster cluster = CombinedClusters.of(seed);

        assertThat(Generator.problems(cluster, any -> Decorations.none())).isEmpty();
        if (seed % HELM_FOR_ONE_OF == 0) {
            Parity.assertChart(cluster, ClusterResources::of, folder);
        } else {
            assertThat(Generator.chart(cluster, ChartFolder.INFO)).containsKey("templates/broker/statefulset.yaml");
        }
    }

    /** Combinations that are too rare for a few random descriptions, and that each need a rule of their own. */
    static Stream<KafkaCluster> rareCombinations() {
        return Stream.of(
                KafkaCluster.named("counted-node-ports").chartSwitches(ChartSwitch.EXTERNAL_ACCESS),
                KafkaCluster.named("taken-over")
                        .security(s -> s.inherited(Inherited.between("INTERNAL", 9094)))
                        .chartSwitches(ChartSwitch.POD_EXTRAS),
                withCertificates("one-host")
                        .listeners(
                                Listener.scram("client", 9092),
                                Listener.scram("lan", 9094).access(Access.nodePorts("192.0.2.21", 30100))),
                withCertificates("own-peers")
                        .listeners(Listener.scram("client", 9092).peers(NetworkPeer.namespace("shop")))
                        .applications(Application.named("cart").owns("cart-*").namespace("shop")),
                withCertificates("pool")
                        .coordination(KRaft.dedicated(3))
                        .brokerPool(
                                "bulk",
                                Brokers.of(2)
                                        .firstNodeId(100)
                                        .config(config -> config.set("log.dirs", "/var/lib/kafka/data/a")))
                        .listeners(
                                Listener.scram("client", 9092),
                                Listener.scram("gate", 9094).access(Access.gateway("gate", "example.com"))));
    }

    private static KafkaCluster withCertificates(String name) {
        return KafkaCluster.named(name).security(s -> s.certificates(Certificates.issuedBy("kafka-ca")));
    }

    @ParameterizedTest(name = "{index}")
    @Tag("thorough")
    @MethodSource("rareCombinations")
    void aRareCombinationGetsAChart(KafkaCluster cluster) throws IOException {
        Parity.assertChart(cluster, ClusterResources::of, folder);
    }

    /** The names of three Secrets contain the release's name, and values remove two of these Secrets. */
    @Test
    void companionsAndTestClients() throws IOException {
        KafkaCluster cluster = withCertificates("shop")
                .companions(KafkaExporter.standard(), KafbatUi.login("kafka-ui-login"))
                .topics(Topic.named("chaos"))
                .provisioning(p -> p.testClients("chaos"));
        Parity parity = new Parity(ChartFolder.of(Generator.chart(cluster, ChartFolder.INFO), folder));

        for (boolean exporter : new boolean[] {true, false}) {
            for (boolean ui : new boolean[] {true, false}) {
                assertThat(parity.compare(Combination.defaults(cluster)
                                .release(exporter == ui ? "shop" : "a")
                                .with("companions.kafkaExporter.enabled", exporter)
                                .with("companions.kafbatUi.enabled", ui)))
                        .isTrue();
            }
        }

        parity.assertParity();
    }
}
