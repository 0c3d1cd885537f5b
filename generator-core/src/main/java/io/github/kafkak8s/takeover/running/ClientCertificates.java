package io.github.kafkak8s.takeover.running;

import java.util.Optional;

/** Finds the {@code ssl.client.auth} of a listener, which Bitnami's entrypoint derives from variables of its own. */
public record ClientCertificates(KafkaSet set, String listener) {
    private static final String KEY = "ssl.client.auth";
    private static final String REQUIRED = "required";

    /** With SASL, Kafka reads only the listener's own setting. */
    public boolean areRequired() {
        String protocol = set.listeners().protocol(listener);
        Optional<String> own = set.setting(KafkaListeners.prefix(listener) + KEY)
                .or(() -> variable("KAFKA_TLS_" + listener + "_CLIENT_AUTH"));
        Optional<String> value =
                protocol.equals("SSL") ? own.or(() -> set.setting(KEY)).or(this::ofAllListeners) : own;
        return protocol.endsWith("SSL")
                && value.filter(REQUIRED::equalsIgnoreCase).isPresent();
    }

    /** Images before Kafka 3.6 may apply the variable and its default only to listeners with the names of Bitnami's chart. */
    private Optional<String> ofAllListeners() {
        boolean applies = set.listeners().protocol("CLIENT").equals("SSL")
                || set.version().filter(version -> !version.isBefore(3, 6)).isPresent();
        return applies && readsVariables()
                ? Optional.of(variable("KAFKA_TLS_CLIENT_AUTH").orElse(REQUIRED))
                : Optional.empty();
    }

    private Optional<String> variable(String name) {
        return Optional.of(set.variable(name))
                .filter(field -> field.isPresent() && readsVariables())
                .map(KafkaSettings::value)
                .map(set::expanded);
    }

    private boolean readsVariables() {
        return !set.isCollected()
                && KafkaSettings.areVariables(set)
                && Entrypoint.of(set, Commands.of(set)).ofVariable("KAFKA_CFG_SSL_CLIENT_AUTH")
                        == StatedSetting.Effect.READ;
    }
}
