package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.config.versions.VersionTable;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What Kafka checks at its start beside its {@code ConfigDef}, all lines together. */
final class BrokerChecks {
    private static final List<String[]> ROWS = VersionTable.rows("broker-checks.tsv");

    /** Valid values by key, where its ConfigDef allows anything. */
    static final Map<String, String> VALID = values("in");

    /** Valid values by key, whatever its ConfigDef allows. */
    static final Map<String, String> WITHIN = values("within");

    static final List<KeyComparison> COMPARISONS = ROWS.stream()
            .filter(row -> row[1].startsWith("<"))
            .map(row -> new KeyComparison(
                    row[0],
                    row[1].equals("<"),
                    row[2],
                    Optional.of(row[3]).filter(from -> !from.isEmpty()).map(BigDecimal::new)))
            .toList();

    /** Keys by the key that has no effect beside them. */
    static final Map<String, List<String>> WINNERS = ROWS.stream()
            .filter(row -> row[1].equals("beats"))
            .collect(Collectors.groupingBy(row -> row[2], Collectors.mapping(row -> row[0], Collectors.toList())));

    private static final Map<String, String[]> PATTERNS = ROWS.stream()
            .filter(row -> row[1].equals("like"))
            .collect(Collectors.toUnmodifiableMap(row -> row[0], row -> row));

    private BrokerChecks() {}

    /** What a value must match. */
    static Optional<String> pattern(String key) {
        return Optional.ofNullable(PATTERNS.get(key)).map(row -> row[2]);
    }

    /** What is wrong with a value that its type allows. */
    static Optional<String> complaint(String key, String value) {
        return Optional.ofNullable(PATTERNS.get(key))
                .filter(row -> !value.matches(row[2]))
                .map(row -> "is not " + row[3]);
    }

    private static Map<String, String> values(String relation) {
        return ROWS.stream()
                .filter(row -> row[1].equals(relation))
                .collect(Collectors.toUnmodifiableMap(row -> row[0], row -> row[2]));
    }
}
