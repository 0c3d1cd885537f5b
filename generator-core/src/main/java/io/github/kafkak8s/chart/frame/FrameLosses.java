package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.changes.settings.ClientLimits;
import io.github.kafkak8s.changes.settings.ClientLimits.Limit;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.model.KafkaVersion;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The settings of whose lower or lossy values the notes of an upgrade warn. */
final class FrameLosses {
    private static final List<Limit> RETENTION = List.of(
            new Limit("log.retention.ms", "retention.ms", "Kafka then deletes older records."),
            new Limit(
                    "log.retention.bytes",
                    "retention.bytes",
                    "Kafka then deletes the oldest records of larger partitions."),
            new Limit(
                    "offsets.retention.minutes",
                    "",
                    "Consumer groups without members then lose their offsets sooner."));

    private static final String POLICY = "cleanup.policy";
    private static final String UNCLEAN = "unclean.leader.election.enable";

    /** Each with the word that makes its value lossy. */
    private static final List<Map.Entry<Limit, String>> WORDS = List.of(
            Map.entry(
                    new Limit("log." + POLICY, POLICY, "Kafka then deletes all but the newest record of each key."),
                    "compact"),
            Map.entry(
                    new Limit("log." + POLICY, POLICY, "Kafka then deletes old records, even the newest of a key."),
                    "delete"),
            Map.entry(new Limit(UNCLEAN, UNCLEAN, "Acknowledged records can then be lost."), "true"));

    private FrameLosses() {}

    /** Each setting with Kafka's default. */
    static List<Map<String, String>> of(KafkaVersion version) {
        Stream<Map.Entry<Limit, String>> numbers =
                Stream.concat(RETENTION.stream(), ClientLimits.ALL.stream()).map(limit -> Map.entry(limit, ""));
        return Stream.concat(numbers, WORDS.stream())
                .map(setting -> of(version, setting.getKey(), setting.getValue()))
                .toList();
    }

    private static Map<String, String> of(KafkaVersion version, Limit limit, String word) {
        String key = limit.key();
        // BrokerKeys has only the defaults that are numbers.
        String standard = word.isEmpty()
                ? BrokerKeys.of(version).find(key).orElseThrow().standard()
                : limit.ofTopics().equals(POLICY) ? "delete" : "false";
        return Map.of(
                "key", key, "ofTopics", limit.ofTopics(), "standard", standard, "word", word, "effect", limit.effect());
    }
}
