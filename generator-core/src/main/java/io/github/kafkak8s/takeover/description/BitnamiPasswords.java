package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.running.KafkaListeners;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The passwords of Bitnami's charts. Their Secret has the keys that {@link Inherited#passwords} expects, so new pods use it as it is. */
record BitnamiPasswords(KafkaSet brokers) {
    /** What variables with passwords refer to, in the Secret. */
    private static final Map<String, String> KEYS = Map.of(
            "KAFKA_CLIENT_PASSWORDS", "client-passwords",
            "KAFKA_CONTROLLER_PASSWORD", "controller-password",
            "KAFKA_INTER_BROKER_PASSWORD", "inter-broker-password");

    private static final Pattern USER = Pattern.compile("\\buser_([^\\s=]+)=");

    /**
     * The Secret, if it has the passwords of all who log in.
     *
     * @param withPlain the listeners without TLS at which clients log in with PLAIN
     */
    Optional<String> secret(List<String> withPlain) {
        boolean asExpected = KEYS.entrySet().stream().allMatch(key -> {
            Field variable = variable(key.getKey());
            return !variable.at("value").isPresent()
                    && variable.given("valueFrom", "secretKeyRef", "key")
                            .orElse(key.getValue())
                            .equals(key.getValue());
        });
        if (!asExpected || !withPlain.stream().allMatch(this::listsAllUsers)) {
            return Optional.empty();
        }
        return Stream.of("KAFKA_INTER_BROKER_PASSWORD", "KAFKA_CLIENT_PASSWORDS")
                .flatMap(name -> variable(name).given("valueFrom", "secretKeyRef", "name").stream())
                .findFirst()
                .or(this::mountedSecret);
    }

    /** People override the chart's JAAS entry to add users. */
    private boolean listsAllUsers(String listener) {
        String entry = brokers.setting(KafkaListeners.prefix(listener) + "plain.sasl.jaas.config")
                .orElse("");
        return !clientUsers().isEmpty()
                && USER.matcher(entry)
                        .results()
                        .map(user -> user.group(1))
                        .allMatch(user -> clientUsers().contains(user) || user.equals(brokerUser()));
    }

    /** Names of users and of the Secret; never a password. */
    JavaExpression<Inherited> addTo(JavaExpression<Inherited> inherited, String secret, boolean clientsLogIn) {
        variable("KAFKA_INTER_BROKER_PASSWORD").keep("valueFrom", "secretKeyRef", "name");
        Stream.of("KAFKA_INTER_BROKER_USER", "KAFKA_CONTROLLER_USER", "KAFKA_CLIENT_USERS")
                .forEach(name -> variable(name).keep("value"));
        return inherited
                .call(Inherited::passwords, secret)
                .call(
                        Inherited::users,
                        brokerUser(),
                        variable("KAFKA_CONTROLLER_USER")
                                .given("value")
                                .orElse(inherited.value().controllerUser()))
                .call(
                        Inherited::clientUsers,
                        (clientsLogIn ? clientUsers() : List.<String>of()).toArray(String[]::new));
    }

    private String brokerUser() {
        return variable("KAFKA_INTER_BROKER_USER")
                .given("value")
                .orElse(Inherited.between("ANY", 9094).brokerUser());
    }

    private List<String> clientUsers() {
        return variable("KAFKA_CLIENT_USERS")
                .given("value")
                .map(all -> List.of(all.split(" *[,;] *")))
                .orElse(List.of());
    }

    /** Since chart 32, Bitnami's pods have passwords as files. */
    private Optional<String> mountedSecret() {
        return brokers.pod().items("volumes").stream()
                .flatMap(volume -> Stream.concat(
                                volume.given("secret", "secretName").stream(),
                                volume.items("projected", "sources").stream()
                                        .flatMap(source -> source.given("secret", "name").stream()))
                        .filter(secret -> secret.endsWith("-user-passwords")
                                || volume.name().equals("kafka-sasl")))
                .findFirst();
    }

    /** Also of init containers, which prepare the settings in later charts of Bitnami. */
    private Field variable(String name) {
        return Stream.concat(Stream.of(brokers.container()), brokers.pod().items("initContainers").stream())
                .map(container -> container.at("env").named(name))
                .filter(Field::isPresent)
                .findFirst()
                .orElse(brokers.container().at("env").named(name));
    }
}
