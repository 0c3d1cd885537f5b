package io.github.kafkak8s.takeover.comparison;

import io.github.kafkak8s.check.settings.BrokerKey;
import io.github.kafkak8s.check.settings.BrokerKeys;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.takeover.running.ImageVersion;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The values that Kafka uses for settings that nobody states.
 *
 * @param supported the version whose table of keys has the numeric defaults
 * @param running the version of the old brokers, which can be older than all tables
 */
public record KafkaDefaults(KafkaVersion supported, Optional<ImageVersion> running) {
    /** Defaults that the tables lack, and that are equal in all supported versions. */
    private static final Map<String, String> NOT_NUMERIC = Map.ofEntries(
            Map.entry(Acls.EVERYONE, "false"),
            Map.entry("auto.create.topics.enable", "true"),
            Map.entry("auto.leader.rebalance.enable", "true"),
            Map.entry("compression.type", "producer"),
            Map.entry("controlled.shutdown.enable", "true"),
            Map.entry("delete.topic.enable", "true"),
            Map.entry("log.cleaner.enable", "true"),
            Map.entry("log.cleanup.policy", "delete"),
            Map.entry("log.message.timestamp.type", "CreateTime"),
            Map.entry("log.preallocate", "false"),
            Map.entry(
                    "principal.builder.class",
                    "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder"),
            Map.entry("remote.log.storage.system.enable", "false"),
            Map.entry("unclean.leader.election.enable", "false"));

    /** From {@code KafkaConfig.scala} of the releases since 0.11. Each change made brokers accept more, or wait longer. */
    private static final Map<String, Former> FORMER = Map.of(
            "delete.topic.enable", new Former("false", 1, 0),
            "offsets.retention.minutes", new Former("1440", 2, 0),
            "group.max.session.timeout.ms", new Former("300000", 2, 3),
            "message.max.bytes", new Former("1000012", 2, 5),
            "replica.lag.time.max.ms", new Former("10000", 2, 5),
            "zookeeper.session.timeout.ms", new Former("6000", 2, 5));

    /** A former default, and the version that changed it. */
    private record Former(String value, int major, int minor) {}

    public static KafkaDefaults of(KafkaVersion version) {
        return new KafkaDefaults(version, Optional.empty());
    }

    /** The keys whose default depends on the version of the old brokers. */
    static Set<String> changedKeys() {
        return FORMER.keySet();
    }

    /** The empty text if the key has no default, or if its default is unknown. */
    public String get(String key) {
        Former former = FORMER.get(key);
        if (former != null
                && running.filter(version -> version.isBefore(former.major(), former.minor()))
                        .isPresent()) {
            return former.value();
        }
        // A listener's own setting falls back to the broker's setting, and not to a default.
        return NOT_NUMERIC.getOrDefault(
                key,
                BrokerKeys.of(supported)
                        .find(key)
                        .filter(row -> row.name().equals(key))
                        .map(BrokerKey::standard)
                        .orElse(""));
    }
}
