package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Inherited.Login;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.KafkaListeners;
import io.github.kafkak8s.takeover.input.KafkaSet;
import io.github.kafkak8s.takeover.java.Expression;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** How pods talk to each other: as the old ones do, for as long as both run side by side, or it is an error. */
record InheritedOptions(KafkaSet brokers, Findings findings) {
    private static final String INSTEAD = " Copy the records to a new cluster instead; see docs/takeover.md.";

    /** What variables with passwords refer to, in the Secrets of Bitnami's charts. */
    private static final Map<String, String> KEYS = Map.of(
            "KAFKA_CLIENT_PASSWORDS", "client-passwords",
            "KAFKA_CONTROLLER_PASSWORD", "controller-password",
            "KAFKA_INTER_BROKER_PASSWORD", "inter-broker-password");

    /** @param clientsLogIn whether there is a listener at which clients log in without TLS */
    Expression<Inherited> of(boolean clientsLogIn) {
        KafkaListeners listeners = brokers.listeners();
        Map<String, Integer> ports = listeners.ports();
        String between = listeners.betweenBrokers();
        Expression<Inherited> inherited = Expression.of(Inherited::between, between, ports.getOrDefault(between, 9092));
        Login toBrokers = login(between, "sasl.mechanism.inter.broker.protocol");
        Login toControllers = inherited.value().controllerLogin();
        Optional<String> controllers = listeners.ofControllers().stream().findFirst();
        if (!brokers.isWithZooKeeper() && controllers.isPresent()) {
            toControllers = login(controllers.get(), "sasl.mechanism.controller.protocol");
            inherited = inherited.callIfPresent(
                    Inherited::controllerPort, Optional.ofNullable(ports.get(controllers.get())));
            if (brokers.setting("controller.quorum.bootstrap.servers").isPresent()
                    && !controllers.get().equals("CONTROLLER")) {
                findings.error("The controller listener is named " + controllers.get()
                        + ", but the new pods name it CONTROLLER, so old and new controllers would not find each other."
                        + INSTEAD);
            }
        }
        boolean podsLogIn = toBrokers != Login.NONE || (!brokers.isWithZooKeeper() && toControllers != Login.NONE);
        return podsLogIn || clientsLogIn ? passwords(inherited, clientsLogIn, toBrokers, toControllers) : inherited;
    }

    private Login login(String listener, String mechanism) {
        String protocol = brokers.listeners().protocol(listener);
        if (protocol.equals("PLAINTEXT")) {
            return Login.NONE;
        }
        if (!protocol.equals("SASL_PLAINTEXT")) {
            findings.error("The old pods connect to each other with TLS (" + listener + " is " + protocol
                    + "). The new pods use different certificates and could not join them." + INSTEAD);
            return Login.NONE;
        }
        String said = brokers.setting(mechanism).orElse(Login.PLAIN.toString()).toUpperCase(Locale.ROOT);
        return Stream.of(Login.values())
                .filter(login -> login != Login.NONE && login.toString().equals(said))
                .findFirst()
                .orElseGet(() -> {
                    findings.error("The old pods authenticate to each other with " + said + " (" + mechanism
                            + "), but the new pods support only PLAIN and SCRAM." + INSTEAD);
                    return Login.NONE;
                });
    }

    /** Names of users and of the Secret; never a password. */
    private Expression<Inherited> passwords(
            Expression<Inherited> inherited, boolean clientsLogIn, Login toBrokers, Login toControllers) {
        KEYS.forEach((name, key) -> {
            Field variable = variable(name);
            Field reference = variable.at("valueFrom", "secretKeyRef");
            if (variable.at("value").isPresent()
                    || (reference.isPresent() && !reference.text("key").equals(key))) {
                findings.error(variable + ": the new pods need this password in a Secret, under the key " + key
                        + ". Create the Secret as documented for Inherited.passwords(…)."
                        + " Then edit the input so that this environment variable refers to the Secret.");
            }
        });
        Field secret = variable("KAFKA_INTER_BROKER_PASSWORD").at("valueFrom", "secretKeyRef", "name");
        Field ofClients = variable("KAFKA_CLIENT_PASSWORDS").at("valueFrom", "secretKeyRef", "name");
        Optional<String> name = secret.given().or(ofClients::given).or(this::mountedSecret);
        if (name.isEmpty()) {
            findings.error(
                    "The old pods use passwords, but no environment variable names the Secret that contains"
                            + " them. Create the Secret as documented for Inherited.passwords(…)."
                            + " Then add the environment variable KAFKA_INTER_BROKER_PASSWORD to the input, with a valueFrom.secretKeyRef to that Secret.");
            return inherited;
        }
        secret.keep();
        Inherited ours = inherited.value();
        Expression<Inherited> logins = inherited
                .call(Inherited::passwords, name.get())
                .call(
                        Inherited::users,
                        user("KAFKA_INTER_BROKER_USER", ours.brokerUser()),
                        user("KAFKA_CONTROLLER_USER", ours.controllerUser()))
                .call(Inherited::logins, toBrokers, toControllers);
        Field users = variable("KAFKA_CLIENT_USERS").keep("value");
        return users.isPresent() && clientsLogIn
                ? logins.call(Inherited::clientUsers, users.text().split(" *[,;] *"))
                : logins;
    }

    private String user(String variable, String standard) {
        return variable(variable).keep("value").given().orElse(standard);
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
