package io.github.kafkak8s.goals;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.ChartInfo;
import io.github.kafkak8s.decorate.DecoratedClusterDefinition;
import io.github.kafkak8s.decorate.Decorations;
import io.github.kafkak8s.definitions.DefinitionCall;
import io.github.kafkak8s.definitions.DefinitionException;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.mutation.Mutants;
import io.github.kafkak8s.output.OutputFolder;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A chart is made again unless nothing has changed on which it depends. */
class ChartCacheTest {
    private static final KafkaCluster CLUSTER = KafkaCluster.named("shop");
    private static final ChartInfo INFO = ChartInfo.of("1.0.0");

    @TempDir
    Path folder;

    private int made;

    @Test
    void everyMutantHasAnotherKey() {
        Map<String, Mutants.Pair> pairs = Mutants.pairs();

        assertThat(pairs)
                .hasSizeGreaterThan(300)
                .allSatisfy((name, pair) -> assertThat(key(pair.before()).equals(key(pair.after())))
                        .as(name)
                        .isEqualTo(pair.before().equals(pair.after())));
    }

    private static String key(KafkaCluster cluster) {
        return ChartKey.of("code", cluster, INFO).orElseThrow();
    }

    @Test
    void theKeyCoversTheCodeTheVersionAndTheMaintainers() {
        ChartInfo maintained =
                new ChartInfo("1.0.0", List.of(new ChartInfo.Maintainer("a", Optional.empty(), Optional.empty())));

        assertThat(List.of(
                        ChartKey.of("code", CLUSTER, INFO),
                        ChartKey.of("other", CLUSTER, INFO),
                        ChartKey.of("code", CLUSTER, ChartInfo.of("1.0.1")),
                        ChartKey.of("code", CLUSTER, maintained),
                        ChartKey.of("code", CLUSTER.label("a", "bc"), INFO),
                        ChartKey.of("code", CLUSTER.label("ab", "c"), INFO)))
                .doesNotHaveDuplicates()
                .allMatch(Optional::isPresent);
        assertThat(key(KafkaCluster.named("shop"))).isEqualTo(key(CLUSTER));
    }

    @Test
    void decorationsAreCodeOfTheUser() throws DefinitionException {
        DecoratedClusterDefinition decorated = new DecoratedClusterDefinition() {
            @Override
            public KafkaCluster define() {
                return CLUSTER;
            }

            @Override
            public Decorations decorations(KafkaCluster cluster) {
                return Decorations.none();
            }
        };

        assertThat(ChartKey.of("code", DefinitionCall.of(decorated, new ArrayList<>()), INFO))
                .isEmpty();
        assertThat(ChartKey.of("code", DefinitionCall.of(() -> CLUSTER, new ArrayList<>()), INFO))
                .contains(key(CLUSTER));
    }

    @Test
    void eachByteOfEachJarCounts() throws IOException {
        Path own = jar("own.jar", "io/github/kafkak8s/", "a");
        Optional<String> first = code(own, jar("library.jar", "org/", "a"));

        assertThat(first).isPresent().isEqualTo(code(own, folder.resolve("library.jar")));
        assertThat(code(own, jar("library.jar", "org/", "b"))).isPresent().isNotEqualTo(first);
        assertThat(code(jar("own.jar", "io/github/kafkak8s/", "b"), jar("library.jar", "org/", "a")))
                .isPresent()
                .isNotEqualTo(first);
    }

    @Test
    void classesInAFolderHaveNoDigest() throws IOException {
        Files.createDirectories(folder.resolve("classes/io/github/kafkak8s"));

        assertThat(code(folder.resolve("classes"), jar("own.jar", "io/github/kafkak8s/", "a")))
                .isEmpty();
    }

    private Path jar(String name, String directory, String content) throws IOException {
        Path jar = folder.resolve(name);
        try (ZipOutputStream entries = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String entry : List.of(directory, "META-INF/MANIFEST.MF", directory + content)) {
                ZipEntry timeless = new ZipEntry(entry);
                timeless.setTime(0);
                entries.putNextEntry(timeless);
            }
        }
        return jar;
    }

    private static Optional<String> code(Path first, Path second) throws IOException {
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {first.toUri().toURL(), second.toUri().toURL()}, null)) {
            return CodeDigest.of(loader);
        }
    }

    @Test
    void onlyTheSameKeyWithUntouchedFilesIsAHit() throws IOException {
        assertThat(generate("a")).isTrue();
        assertThat(generate("a")).isFalse();
        assertThat(generate("b")).isTrue();

        Files.writeString(folder.resolve("chart/values.yaml"), "edited\n");
        assertThat(generate("b")).isTrue();
        Files.delete(folder.resolve("chart/values.yaml"));
        assertThat(generate("b")).isTrue();
        Files.write(folder.resolve("digest"), new byte[] {0, -1});
        assertThat(generate("b")).isTrue();
        assertThat(generate("b")).isFalse();

        assertThat(List.of(generate(null), generate(null))).containsOnly(true);
    }

    /** Returns whether the chart had to be made. */
    private boolean generate(String key) {
        int before = made;
        OutputFolder output = new OutputFolder(folder.resolve("chart"));
        SortedMap<String, String> expected =
                new TreeMap<>(Map.of("Chart.yaml", "name: shop\n", "values.yaml", key + "\n"));
        SortedMap<String, String> chart = new ChartCache(folder.resolve("digest"))
                .chart(Optional.ofNullable(key), output, () -> {
                    made++;
                    return expected;
                });
        assertThat(chart).isEqualTo(expected);
        output.write(CLUSTER, chart, true);
        return made > before;
    }
}
