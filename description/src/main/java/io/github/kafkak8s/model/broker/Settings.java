package io.github.kafkak8s.model.broker;

import java.util.Map;

/**
 * Kafka settings, by key.
 *
 * @param <S> the type that has these settings
 */
public interface Settings<S extends Settings<S>> {
    /**
     * Sets any broker setting of the cluster's Kafka version. The value must be one line of printable text. It is
     * escaped automatically for {@code server.properties}.
     *
     * @throws IllegalArgumentException if the value contains a line break or another control character
     */
    S set(String key, String value);

    /**
     * Sets several broker settings from text in the {@link java.util.Properties} format, for example
     * {@code properties("num.partitions=32\nnum.io.threads=16")}. The text may contain comments, escapes and
     * continuation lines. Each setting is passed to {@link #set}, without the white space around its value.
     *
     * <p>Caution: use broker settings only. Brokers ignore topic settings such as {@code retention.ms}, so
     * {@code generate} refuses them and suggests the matching broker setting.
     *
     * @throws IllegalArgumentException if the text contains no setting, a duplicate key, a key without a value, a
     *     control character or an invalid escape. The message includes the line number
     */
    default S properties(String text) {
        Settings<S> settings = this;
        S changed = null;
        for (Map.Entry<String, String> setting : PropertiesBlock.parse(text).entrySet()) {
            changed = settings.set(setting.getKey(), setting.getValue());
            settings = changed;
        }
        return changed;
    }
}
