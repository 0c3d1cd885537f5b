package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What people set in other Kafka charts can be said in one values file for the ready-made chart. */
@Tag("thorough")
class InstallationsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"installations.yaml", "once-missing.yaml", "unseen.yaml"})
    void theReadyMadeChartRendersTheirSettings(String file) throws IOException {
        ChartFolder newest = ChartFolder.of("ready-chart", folder);
        ChartFolder older = ChartFolder.ofKafka3(folder);
        int said = 0;
        int otherwise = 0;
        int missing = 0;

        for (Map<String, Object> installation : installations(file)) {
            ChartFolder chart = installation.containsKey("kafka-3") ? older : newest;
            HelmRun.Outcome outcome = chart.render("kafka", "kafka", Yaml.write(installation.get("values")));
            assertThat(outcome.refusal()).as("%s", installation.get("name")).isEmpty();
            for (String kind : List.of("said", "otherwise")) {
                Trees.textsAt(installation, kind)
                        .forEach((setting, text) -> assertThat(outcome.yaml().contains(text))
                                .as("%s, %s: %s", installation.get("name"), setting, text)
                                .isTrue());
            }
            said += Trees.textsAt(installation, "said").size();
            otherwise += Trees.textsAt(installation, "otherwise").size();
            missing += ((List<?>) installation.getOrDefault("missing", List.of())).size();
        }

        System.out.println(
                file + ": " + said + " settings said, " + otherwise + " in another way, " + missing + " missing");
    }

    private static List<Map<String, Object>> installations(String name) throws IOException {
        try (InputStream file = InstallationsTest.class.getResourceAsStream("/other-charts/" + name)) {
            return Trees.maps(Yaml.readAll(new String(file.readAllBytes(), StandardCharsets.UTF_8))
                    .get(0));
        }
    }
}
