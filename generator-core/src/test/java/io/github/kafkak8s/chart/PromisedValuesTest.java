package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.switches.OfferedValues;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.KnownValues;
import io.github.kafkak8s.golden.Refresh;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.yaml.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Users keep their values when a chart is replaced by a later one, so no value is removed, and no default changes unseen. Each line of the
 * file has a description of the tests, a value of its chart and the default.
 */
class PromisedValuesTest {
    private static final Path FILE = Samples.root().resolve("generator-core/src/test/resources/promised-values.txt");
    private static final Refresh REFRESH = new Refresh("values.refresh", PromisedValuesTest.class);
    /** Before the default of today, and what this change does to running clusters. */
    private static final String CHANGED = " -> ";

    private final List<String> lines = new ArrayList<>(Files.readAllLines(FILE));

    PromisedValuesTest() throws IOException {}

    @Test
    void valuesAndDefaultsStay() {
        List<String> broken = new ArrayList<>();
        for (String line : lines) {
            String[] words = line.split(" ", 3);
            String now = now(words[0], words[1]);
            String[] change = words[2].split(CHANGED, 2);
            boolean isReviewed = change.length == 2 && change[1].matches("\\Q" + now + "\\E: .{20,}");
            if (now.isEmpty()) {
                broken.add(words[1] + " is gone from the chart of " + words[0]
                        + ". Bring it back, or make it an older name in KnownValues.");
            } else if (!now.equals(change[0]) && !isReviewed) {
                broken.add(words[1] + " has another default in the chart of " + words[0] + ", " + now
                        + ". Write what it does to running clusters: " + words[0] + " " + words[1] + " " + change[0]
                        + CHANGED
                        + now + ": Brokers restart once.");
            }
        }

        assertThat(broken).isEmpty();
    }

    @Test
    void everyValueIsPromised() throws IOException {
        Set<String> known = new HashSet<>();
        lines.forEach(line -> known.add(general(line.split(" ", 3)[1])));
        List<String> missing = new ArrayList<>();
        Set<String> bases = new LinkedHashSet<>(List.of("kraft-production", "zookeeper-production"));
        bases.addAll(ChartBases.all().keySet());
        for (String base : bases) {
            OfferedValues.all(ChartBases.all().get(base)).stream()
                    .filter(value -> known.add(general(value.path())))
                    .forEach(value -> missing.add(base + " " + value.path() + " " + standard(value)));
        }
        if (REFRESH.isRequested()) {
            Files.write(FILE, Stream.concat(lines.stream(), missing.stream()).toList());
            missing.clear();
        }

        assertThat(missing)
                .as("New chart values, which all later versions must keep. %s", REFRESH.advice())
                .isEmpty();
    }

    /** The default of today, also by an older name; empty if there is no such value. */
    private static String now(String base, String path) {
        List<ChartValue> values = OfferedValues.all(ChartBases.all().get(base));
        List<String> renamed = new KnownValues(values).renamed().getOrDefault(path, List.of(path));
        String today = renamed.get(0);
        return values.stream()
                .filter(value -> value.path().equals(today))
                .findFirst()
                .map(PromisedValuesTest::standard)
                .orElse("");
    }

    private static String standard(ChartValue value) {
        return Json.line(value.lens().standard());
    }

    private static String general(String path) {
        return path.replaceFirst("^listeners\\.[^.]+", "listeners.NAME");
    }
}
