package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.golden.GoTool;
import io.github.kafkak8s.golden.Kubeconform;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.mutation.RandomClusters;
import io.github.kafkak8s.output.ScratchFolder;
import io.github.kafkak8s.resources.ClusterResources;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterContainer;

/** Of whole descriptions with options at random, Kubernetes takes the manifests, and Helm renders the chart alike. */
@Tag("thorough")
class RandomClusterTest {
    private static final ScratchFolder MANIFESTS = ScratchFolder.of(Map.of());
    private static int valid;

    @Provide
    Arbitrary<KafkaCluster> clusters() {
        return RandomClusters.valid();
    }

    @Property(seed = "20261222", edgeCases = EdgeCasesMode.NONE)
    void isRenderedAlike(@ForAll("clusters") KafkaCluster cluster) throws IOException {
        Path folder = Files.createDirectory(MANIFESTS.path().resolve("" + valid++));
        for (Map.Entry<String, String> file : Generator.manifests(cluster).entrySet()) {
            if (file.getKey().matches("[0-9].*[.]yaml")) {
                Files.writeString(folder.resolve(file.getKey()), file.getValue());
            }
        }
        try (ScratchFolder chart = ScratchFolder.of(Map.of())) {
            Parity.assertChart(cluster, ClusterResources::of, chart.path());
        }
    }

    @AfterContainer
    static void kubernetesTakesThem() throws IOException, InterruptedException, URISyntaxException {
        try (MANIFESTS) {
            System.out.println("random clusters: " + valid + " accepted, " + RandomClusters.refused() + " refused");
            GoTool.Result result = Kubeconform.find(Path.of(
                            RandomClusterTest.class.getResource("/k8s-schemas").toURI()))
                    .validate("1.34.4", List.of(MANIFESTS.path()));
            assertThat(result.output()).contains("Invalid: 0, Errors: 0, Skipped: 0");
        }
    }
}
