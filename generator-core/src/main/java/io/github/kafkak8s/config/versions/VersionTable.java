package io.github.kafkak8s.config.versions;

import io.github.kafkak8s.model.KafkaVersion;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The tables in the folder of this package. Most of them say what each line of Kafka has, and are written from its jars. */
public final class VersionTable {
    /** Each probe of a chart asks again. */
    private static final Map<String, List<String[]>> TABLES = new ConcurrentHashMap<>();

    private VersionTable() {}

    /**
     * The rows of one line of Kafka, without the column of lines.
     *
     * @param name of the file, e.g. {@code broker-config.tsv}
     */
    public static List<String[]> rows(String name, String line) {
        return rows(name).stream()
                .filter(row -> isOf(row[0], line))
                .map(row -> Arrays.copyOfRange(row, 1, row.length))
                .toList();
    }

    /** Whether a line is among those of a row: {@code 4.1-4.3}, or {@code 4.1-} up to the newest. */
    public static boolean isOf(String lines, String line) {
        String[] ends = lines.split("-", -1);
        int index = KafkaVersion.LINES.indexOf(line);
        return KafkaVersion.LINES.indexOf(ends[0]) <= index
                && (ends[1].isEmpty() || index <= KafkaVersion.LINES.indexOf(ends[1]));
    }

    /** All rows of a table. Columns that are missing at the end of a row are empty. */
    public static List<String[]> rows(String name) {
        return TABLES.computeIfAbsent(name, VersionTable::read);
    }

    private static List<String[]> read(String name) {
        try (BufferedReader table = new BufferedReader(
                new InputStreamReader(VersionTable.class.getResourceAsStream(name), StandardCharsets.UTF_8))) {
            return table.lines()
                    .filter(row -> !row.startsWith("#"))
                    .map(row -> (row + "\t\t\t").split("\t", -1))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
