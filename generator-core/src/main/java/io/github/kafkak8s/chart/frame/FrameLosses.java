package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.changes.settings.ClientLimits;
import io.github.kafkak8s.changes.settings.ClientLimits.Limit;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.model.KafkaVersion;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The settings that can delete records or turn away clients. Helm's notes warn if an upgrade changes them for the worse. */
final class FrameLosses {
    private static final List<Limit> RETENTION = List.of(
            new Limit("log.retention.ms", "retention.ms", "Kafka then deletes older records."),
            new Limit(
                    "log.retention.bytes",
                    "retention.bytes",
                    "Kafka then deletes the oldest records of larger partitions."),
            new Limit(
                    "log.cleaner.min.compaction.lag.ms",
                    "min.compaction.lag.ms",
                    "Compaction then deletes the older records of a key sooner."),
            new Limit(
                    "offsets.retention.minutes",
                    "",
                    "Consumer groups without members then lose their offsets sooner."));

    private static final String POLICY = "cleanup.policy";
    private static final String UNCLEAN = "unclean.leader.election.enable";

    /** These list their own defaults, because {@link BrokerKeys} has only the defaults that are numbers. */
    private static final List<Setting> WORDS = List.of(
            new Setting(
                    new Limit("log." + POLICY, POLICY, "Kafka then deletes all but the newest record of each key."),
                    "delete",
                    "compact"),
            new Setting(
                    new Limit("log." + POLICY, POLICY, "Kafka then deletes old records, even the newest of a key."),
                    "delete",
                    "delete"),
            new Setting(new Limit(UNCLEAN, UNCLEAN, "Acknowledged records can then be lost."), "false", "true"));

    /**
     * A setting that {@code _losses.tpl} compares.
     *
     * @param standard Kafka's default
     * @param word a value that gains this word loses records; empty for a number, whose lower values cause the loss
     */
    private record Setting(Limit limit, String standard, String word) {
        Map<String, String> variables() {
            return Map.of(
                    "key",
                    limit.key(),
                    "ofTopics",
                    limit.ofTopics(),
                    "standard",
                    standard,
                    "word",
                    word,
                    "effect",
                    limit.effect());
        }
    }

    private FrameLosses() {}

    static List<Map<String, String>> of(KafkaVersion version) {
        BrokerKeys keys = BrokerKeys.of(version);
        Stream<Setting> numbers = Stream.concat(RETENTION.stream(), ClientLimits.ALL.stream())
                .map(limit ->
                        new Setting(limit, keys.find(limit.key()).orElseThrow().standard(), ""));
        return Stream.concat(numbers, WORDS.stream()).map(Setting::variables).toList();
    }
}
