package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.config.versions.VersionTable;
import io.github.kafkak8s.model.KafkaVersion;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The topic keys. Most take their default from a broker key, which often has another name. */
public final class TopicKeys {
    private static final List<Row> ROWS = VersionTable.rows("topic-config.tsv").stream()
            .map(row -> new Row(row[0], row[1], row[2], row[3]))
            .toList();

    /**
     * A row of the table.
     *
     * @param lines the release lines of Kafka that have the key
     * @param ofBrokers the broker key that sets the default; empty if there is none
     */
    private record Row(String lines, String name, String type, String ofBrokers) {}

    private TopicKeys() {}

    /** The type and valid values of a topic key in a version of Kafka; empty if the key is unknown, internal, or set only by tools. */
    public static Optional<BrokerKey> find(String topicKey, KafkaVersion version) {
        return rows(topicKey)
                .filter(row -> VersionTable.isOf(row.lines(), version.line()))
                .filter(row -> !isOfTools(topicKey) && !topicKey.startsWith("internal."))
                .findFirst()
                .flatMap(row -> row.ofBrokers().isEmpty()
                        ? Optional.of(new BrokerKey(topicKey, row.type(), "", ""))
                        : BrokerKeys.of(version).find(row.ofBrokers()));
    }

    /** Whether only tools set a key, while they move replicas. */
    public static boolean isOfTools(String topicKey) {
        return topicKey.endsWith(".replication.throttled.replicas");
    }

    /** The equivalent topic setting: {@code retention.ms=604800000} for {@code retention.days} or {@code log.retention.hours}. */
    public static Optional<String> inOwnUnit(String wrong, String value, KafkaVersion version) {
        return ROWS.stream()
                .filter(row -> find(row.name(), version).isPresent())
                .flatMap(row ->
                        Units.convert(wrong, value, key -> key.equals(row.name()) || key.equals(row.ofBrokers()))
                                .map(setting -> row.name() + setting.substring(setting.indexOf('=')))
                                .stream())
                .findFirst();
    }

    /** The topic key that a wrong key probably means, if the wrong key is a broker key or nearly right. */
    public static Optional<String> nearest(String wrong, KafkaVersion version) {
        return ROWS.stream()
                .filter(row -> row.ofBrokers().equals(wrong))
                .map(Row::name)
                .findFirst()
                .or(() -> ROWS.stream()
                        .filter(row -> find(row.name(), version).isPresent())
                        .filter(row -> Units.inOtherUnit(
                                        wrong, key -> key.equals(row.name()) || key.equals(row.ofBrokers()))
                                .isPresent())
                        .map(Row::name)
                        .findFirst())
                .or(() -> BrokerKeys.nearest(
                        wrong, all().stream().filter(key -> find(key, version).isPresent())));
    }

    /** The keys of all versions. */
    static SortedSet<String> all() {
        return new TreeSet<>(ROWS.stream().map(Row::name).toList());
    }

    /** The broker key with a topic key's default, if the names differ: {@code log.retention.ms} for {@code retention.ms}. */
    public static Optional<String> brokerKey(String topicKey) {
        return rows(topicKey)
                .map(Row::ofBrokers)
                .filter(key -> !key.isEmpty() && !key.equals(topicKey))
                .findFirst();
    }

    /** Whether no broker key sets a default for this topic key. */
    public static boolean isOfTopicsOnly(String key) {
        return rows(key).anyMatch(row -> row.ofBrokers().isEmpty());
    }

    private static Stream<Row> rows(String key) {
        return ROWS.stream().filter(row -> row.name().equals(key));
    }
}
