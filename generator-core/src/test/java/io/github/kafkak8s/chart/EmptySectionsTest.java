package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.values.KnownValues;
import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** People put a # before each line of a section, and leave its name: YAML reads that as null. */
class EmptySectionsTest {
    @TempDir
    Path folder;

    static List<String> bases() {
        return Thorough.some(List.of("ready-chart", "kraft-production", "zookeeper-production"));
    }

    @ParameterizedTest
    @MethodSource("bases")
    void anEmptySectionSetsNothing(String base) throws IOException {
        ChartFolder chart = ChartFolder.of(base, folder);
        Collection<String> paths = new TreeSet<>();
        Object known =
                Yaml.readAll(ChartFolder.files(base).get(KnownValues.FILE)).get(0);
        Trees.map(Trees.map(known).get("defaults")).keySet().forEach(path -> {
            for (int dot = path.indexOf('.'); dot > 0; dot = path.indexOf('.', dot + 1)) {
                paths.add(path.substring(0, dot));
            }
        });
        String expected = chart.render("shop", "web", "{}").yaml();

        assertThat(paths).contains("image", "listeners", "listeners.client", "storage", "metrics.image");
        for (String path : Thorough.some(paths)) {
            String values = "{" + path.replace(".", ": {") + ": null" + "}".repeat(path.split("\\.").length);
            assertThat(chart.render("shop", "web", values)).as(values).isEqualTo(new HelmRun.Outcome(expected, ""));
        }
    }
}
