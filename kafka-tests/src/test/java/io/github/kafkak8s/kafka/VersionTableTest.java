package io.github.kafkak8s.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.config.versions.VersionTable;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.output.UnifiedDiff;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The version tables match the jars of this release line of Kafka. {@code -Dtables.refresh} rewrites the tables. */
@Tag("settings")
class VersionTableTest {
    private static final String REFRESH = "tables.refresh";
    private static final Path FOLDER = Samples.root()
            .resolve("generator-core/src/main/resources")
            .resolve(VersionTable.class.getPackageName().replace('.', '/'));

    @Test
    void theTablesSayWhatTheJarsSay() throws IOException {
        Map<String, Collection<String>> jars = Map.of(
                "broker-config.tsv", KafkaJars.keys().values(),
                "topic-config.tsv", KafkaJars.topicKeys(),
                "features.tsv", KafkaJars.features());
        SortedMap<String, String> expected = new TreeMap<>();
        SortedMap<String, String> actual = new TreeMap<>();
        for (Map.Entry<String, Collection<String>> table : jars.entrySet()) {
            Path file = FOLDER.resolve(table.getKey());
            expected.put(table.getKey(), with(table.getValue(), Files.readAllLines(file)));
            if (System.getProperty(REFRESH) != null) {
                Files.writeString(file, expected.get(table.getKey()));
            }
            actual.put(table.getKey(), Files.readString(file));
        }

        assertThat(UnifiedDiff.of(actual, expected))
                .as("from the tables to the jars of Kafka %s; refreshed with -D%s", KafkaJars.version(), REFRESH)
                .isEmpty();
    }

    /** The table with the jars' rows for the tested release line, and its existing rows for the other lines. */
    private static String with(Collection<String> ofJars, List<String> table) {
        String tested = KafkaVersion.of(KafkaJars.version()).line();
        List<String> rows = new ArrayList<>();
        Map<String, String> since = new HashMap<>();
        List<String> lines = KafkaVersion.LINES;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            boolean isNewest = i == lines.size() - 1;
            Set<String> next = isNewest ? Set.of() : rows(tested, lines.get(i + 1), ofJars, table);
            for (String row : rows(tested, line, ofJars, table)) {
                since.putIfAbsent(row, line);
                if (!next.contains(row)) {
                    rows.add(since.remove(row) + "-" + (isNewest ? "" : line) + "\t" + row);
                }
            }
        }
        rows.sort(Comparator.comparing(row -> row.split("\t", -1)[1]));
        return table.get(0) + "\n" + String.join("\n", rows) + "\n";
    }

    private static Set<String> rows(String tested, String line, Collection<String> ofJars, List<String> table) {
        if (line.equals(tested)) {
            return new HashSet<>(ofJars);
        }
        Set<String> rows = new HashSet<>();
        for (String row : table.subList(1, table.size())) {
            String[] parts = row.split("\t", 2);
            if (VersionTable.isOf(parts[0], line)) {
                rows.add(parts[1]);
            }
        }
        return rows;
    }
}
