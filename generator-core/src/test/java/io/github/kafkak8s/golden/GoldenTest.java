package io.github.kafkak8s.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.output.UnifiedDiff;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the samples render to is what golden/ holds: a pull request's golden diff is its review. */
class GoldenTest {
    private static final Refresh REFRESH = new Refresh("golden.refresh", GoldenTest.class);
    private static final String HOW = REFRESH.advice();

    /** The sample of the ready-made charts. Older releases refer to the copy of charts/kafka in golden/. */
    private static final String READY = "ready-chart";

    private static final Path CHARTS = Samples.root().resolve("charts");

    static Stream<Map.Entry<String, KafkaCluster>> samples() {
        return Samples.all().entrySet().stream();
    }

    @ParameterizedTest
    @MethodSource("samples")
    void sampleRendersItsGolden(Map.Entry<String, KafkaCluster> sample) throws IOException {
        Path golden = Samples.golden(sample.getKey(), sample.getValue());
        if (sample.getKey().equals(READY)) {
            compareReadyMadeCharts();
        }
        SortedMap<String, String> rendered = render(sample);
        if (isRefreshing()) {
            replace(golden, rendered);
        }

        String diff = UnifiedDiff.of(read(golden), rendered);

        assertThat(diff).as("from %s to its rendering. %s", golden, HOW).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("io.github.kafkak8s.golden.Samples#environments")
    void everyEnvironmentRenders(KafkaClusterDefinition environment) {
        assertThat(Generator.manifests(environment.define())).containsKey("kustomization.yaml");
    }

    private static SortedMap<String, String> render(Map.Entry<String, KafkaCluster> sample) {
        SortedMap<String, String> rendered = new TreeMap<>();
        Samples.render(sample.getKey(), sample.getValue())
                .forEach((folder, files) -> files.forEach((name, text) -> rendered.put(folder + "/" + name, text)));
        return rendered;
    }

    private static boolean isRefreshing() {
        assertThat(REFRESH.isRequested() && System.getenv("CI") != null)
                .as("refreshing goldens where CI is set")
                .isFalse();
        return REFRESH.isRequested();
    }

    private static void compareReadyMadeCharts() throws IOException {
        SortedMap<String, String> rendered = Samples.readyMadeCharts();
        if (isRefreshing()) {
            rendered = raiseVersion(rendered) ? Samples.readyMadeCharts() : rendered;
            replace(CHARTS, rendered);
        }
        assertThat(UnifiedDiff.of(read(CHARTS), rendered))
                .as("from %s to its rendering. %s", CHARTS, HOW)
                .isEmpty();
    }

    /** Flux and {@code helm dependency} notice a changed chart only by its version. Returns whether the charts needed a new one. */
    private static boolean raiseVersion(SortedMap<String, String> charts) throws IOException {
        SortedMap<String, String> before = read(CHARTS);
        String version = Samples.version(READY);
        if (before.equals(charts)
                || !before.getOrDefault("kafka/Chart.yaml", "").contains("\nversion: " + version + "\n")) {
            return false;
        }
        int patch = version.lastIndexOf('.') + 1;
        Samples.version(READY, version.substring(0, patch) + (Integer.parseInt(version.substring(patch)) + 1));
        return true;
    }

    @Test
    void everyFolderOfGoldenBelongsToASample() throws IOException {
        try (Stream<Path> folders = Files.list(Samples.root().resolve("golden"))) {
            assertThat(folders.filter(Files::isDirectory)
                            .map(folder -> folder.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(Samples.all().keySet());
        }
        try (Stream<Path> folders = Files.list(Samples.root().resolve("samples"))) {
            assertThat(folders.filter(Files::isDirectory)
                            .map(folder -> folder.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(Samples.all().keySet());
        }
    }

    private static void replace(Path folder, Map<String, String> files) throws IOException {
        for (String old : read(folder).keySet()) {
            Files.delete(folder.resolve(old));
        }
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
    }

    /** All files, unexpected ones included. */
    private static SortedMap<String, String> read(Path folder) throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> paths = Files.walk(folder)) {
                for (Path path : paths.filter(Files::isRegularFile).toList()) {
                    files.put(folder.relativize(path).toString(), Files.readString(path));
                }
            }
        }
        return files;
    }
}
