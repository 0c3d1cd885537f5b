package io.github.kafkak8s.model.broker;

import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.records.Masking;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;

/**
 * A {@code BrokerConfig} contains your settings for {@code server.properties}. They add to or override the settings
 * that kafka-k8s derives. Pass them to {@link io.github.kafkak8s.model.Brokers#config}, for example
 * {@code Brokers.of(3).config(c -> c.numPartitions(6))}.
 *
 * <p>Common settings have a typed method, which is named after the setting and checks its argument immediately. For all
 * other settings, use {@link Settings#set} or {@link Settings#properties}. {@code generate} checks every key against the cluster's
 * Kafka version, because Kafka itself silently ignores a misspelled key.
 *
 * <p>Dedicated controllers also get the settings that apply to them. For example, they need the default replication
 * factor to create topics.
 *
 * @param settings Kafka's settings, by key
 * @param pluginSettings the settings of plugins, by key
 * @see <a href="https://kafka.apache.org/documentation/#brokerconfigs">Kafka: Broker Configs</a>
 */
public record BrokerConfig(SortedMap<String, String> settings, SortedMap<String, String> pluginSettings)
        implements TopicSettings<BrokerConfig>,
                InternalTopicSettings<BrokerConfig>,
                LogSettings<BrokerConfig>,
                LogCleanerSettings<BrokerConfig>,
                ReplicaSettings<BrokerConfig>,
                NetworkSettings<BrokerConfig>,
                ThreadSettings<BrokerConfig>,
                QuotaSettings<BrokerConfig> {

    public BrokerConfig {
        settings = Copy.of(settings);
        pluginSettings = Copy.of(pluginSettings);
    }

    /** Returns an empty configuration, with which brokers get only the settings that kafka-k8s derives. */
    public static BrokerConfig empty() {
        return new BrokerConfig(Collections.emptySortedMap(), Collections.emptySortedMap());
    }

    @Override
    public BrokerConfig set(String key, String value) {
        return WrongSettings.isLeftOut(value)
                ? this
                : Copy.with(this, BrokerConfig::settings, with(settings, key, value));
    }

    /**
     * Adds a setting for a plugin on the brokers' class path, such as
     * {@code cruise.control.metrics.reporter.bootstrap.servers}. The key is not checked against Kafka's settings.
     *
     * @throws IllegalArgumentException if the value contains a line break or another control character
     */
    public BrokerConfig plugin(String key, String value) {
        return Copy.with(this, BrokerConfig::pluginSettings, with(pluginSettings, key, value));
    }

    private static SortedMap<String, String> with(SortedMap<String, String> map, String key, String value) {
        Objects.requireNonNull(key, "a key of config is null");
        SortedMap<String, String> more = Copy.plus("config", map, key, value);
        if (value.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("config[" + Masking.mask(key)
                    + "]: the value has a line break or another control character; write one line");
        }
        return more;
    }
}
