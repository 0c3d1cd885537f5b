package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.changes.settings.ClientLimits;
import io.github.kafkak8s.changes.settings.ClientLimits.Limit;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.model.KafkaVersion;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The settings of whose lower values the notes of an upgrade warn. */
final class FrameLimits {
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

    private FrameLimits() {}

    /** Each limit with Kafka's default. */
    static List<Map<String, String>> of(KafkaVersion version) {
        return Stream.concat(RETENTION.stream(), ClientLimits.ALL.stream())
                .map(limit -> Map.of(
                        "key", limit.key(),
                        "ofTopics", limit.ofTopics(),
                        "standard",
                                BrokerKeys.of(version)
                                        .find(limit.key())
                                        .orElseThrow()
                                        .standard(),
                        "effect", limit.effect()))
                .toList();
    }
}
