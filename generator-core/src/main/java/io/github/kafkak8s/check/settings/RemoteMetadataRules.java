package io.github.kafkak8s.check.settings;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.config.TieredStorage;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Replication;
import io.github.kafkak8s.model.broker.BrokerConfig;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Checks the {@code rlmm.config.} settings of Kafka's own manager, which lists the remote segments in a topic. The rules only advise, because
 * clusters may already run with such settings.
 */
final class RemoteMetadataRules {
    private static final String RETENTION = "remote.log.metadata.topic.retention.ms";

    /** The manager's numbers with their lowest values, from Kafka's {@code TopicBasedRemoteLogMetadataManagerConfig}. */
    private static final Map<String, Integer> LOWEST = Map.ofEntries(
            Map.entry(TieredStorage.FACTOR, 1),
            Map.entry(TieredStorage.MINIMUM, 1),
            Map.entry("remote.log.metadata.topic.num.partitions", 1),
            Map.entry("remote.log.metadata.consume.wait.ms", 0),
            Map.entry("remote.log.metadata.initialization.retry.max.timeout.ms", 0),
            Map.entry("remote.log.metadata.initialization.retry.interval.ms", 0));

    private RemoteMetadataRules() {}

    static void check(Layout layout, Problems problems) {
        BrokerConfig config = layout.cluster().brokers().config();
        if (!TieredStorage.isOn(config.settings()) || !TieredStorage.isStandard(config.settings())) {
            return;
        }
        Map<String, String> given = new TreeMap<>(config.pluginSettings());
        given.putAll(config.settings());
        String prefix = given.getOrDefault(TieredStorage.PREFIX_KEY, TieredStorage.PREFIX);
        long factor = number(given.getOrDefault(prefix + TieredStorage.FACTOR, ""))
                .orElse(Replication.factor(layout.brokerCount()));
        given.forEach((key, value) -> {
            // A config provider supplies its value only in the pod.
            if (key.startsWith(prefix) && !value.contains("${")) {
                String path =
                        "brokers.config" + (config.settings().containsKey(key) ? "" : ".plugin") + "[" + key + "]";
                setting(problems.at(path), key.substring(prefix.length()), value.strip(), factor);
            }
        });
    }

    private static void setting(Problems problems, String key, String value, long factor) {
        long number = number(value).orElse(Long.MIN_VALUE);
        problems.adviseIf(
                LOWEST.containsKey(key) && number < LOWEST.get(key),
                "\"" + value + "\" is not a whole number of at least " + LOWEST.get(key)
                        + ", so the brokers may not start. Correct or remove this setting.");
        problems.adviseIf(
                key.equals(RETENTION) && number != -1,
                "\"" + value
                        + "\" is not -1 (forever). Brokers cannot find remote segments that are older than this retention, so their"
                        + " records are lost. Remove this setting, unless every tiered topic has a shorter retention.");
        problems.adviseIf(
                key.equals(TieredStorage.MINIMUM) && number >= Math.max(2, factor),
                value + " must be less than the topic's replication factor, which is " + factor
                        + ". Otherwise, no segments are copied while one broker is down, and the disks can fill up. Use a smaller value.");
    }

    private static OptionalLong number(String text) {
        try {
            return OptionalLong.of(Long.parseLong(text.strip()));
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }
}
