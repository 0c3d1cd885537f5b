package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.decorate.Decorations;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.mutation.CombinedClusters;
import io.github.kafkak8s.resources.ClusterResources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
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

    /** The names of three Secrets contain the release's name, and values remove two of these Secrets. */
    @Test
    void companionsAndTestClients() throws IOException {
        KafkaCluster cluster = KafkaCluster.named("shop")
                .security(s -> s.certificates(Certificates.issuedBy("kafka-ca")))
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
