package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.config.versions.VersionTable;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Constraints on broker settings beyond Kafka's {@code ConfigDef}, mostly checked by Kafka at startup. One table covers all release lines.
 */
final class BrokerChecks {
    private static final List<String[]> ROWS = VersionTable.rows("broker-checks.tsv");

    /** The valid values by key, for keys whose ConfigDef allows any value or any number from 0. */
    static final Map<String, String> VALID = values("in");

    /** The usable values by key, which override the values that the key's ConfigDef allows. */
    static final Map<String, String> WITHIN = values("within");

    static final List<KeyComparison> COMPARISONS = ROWS.stream()
            .filter(row -> row[1].startsWith("<"))
            .map(row -> new KeyComparison(
                    row[0],
                    row[1].equals("<"),
                    row[2],
                    Optional.of(row[3]).filter(from -> !from.isEmpty()).map(BigDecimal::new)))
            .toList();

    /** For each key that can be overridden, the keys that override it. */
    static final Map<String, List<String>> WINNERS = ROWS.stream()
            .filter(row -> row[1].equals("beats"))
            .collect(Collectors.groupingBy(row -> row[2], Collectors.mapping(row -> row[0], Collectors.toList())));

    private static final Map<String, String[]> PATTERNS = ROWS.stream()
            .filter(row -> row[1].equals("like"))
            .collect(Collectors.toUnmodifiableMap(row -> row[0], row -> row));

    private BrokerChecks() {}

    /** The regular expression that the value of a key must match, if there is one. */
    static Optional<String> pattern(String key) {
        return Optional.ofNullable(PATTERNS.get(key)).map(row -> row[2]);
    }

    /** The complaint about a value that does not match its key's pattern; otherwise empty. */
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
