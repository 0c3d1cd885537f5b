package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Inherited.Login;
import io.github.kafkak8s.takeover.java.JavaExpression;
import io.github.kafkak8s.takeover.running.Installations.Workloads;
import io.github.kafkak8s.takeover.running.JaasEntries;
import io.github.kafkak8s.takeover.running.KafkaListeners;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** How pods talk to each other: as the old ones do, for as long as both run side by side. {@link Obstacles} names what cannot be kept. */
record InheritedOptions(Workloads running, List<String> clientListeners, JaasEntries entries) {
    static final String TO_BROKERS = "sasl.mechanism.inter.broker.protocol";
    static final String TO_CONTROLLERS = "sasl.mechanism.controller.protocol";

    /** The value of one of the two settings. If the manifests lack it, the image sets it, since hardly anybody runs Kerberos here. */
    static String mechanism(KafkaSet brokers, String key) {
        return brokers.setting(key)
                .orElse(brokers.isCollected() ? KafkaListeners.DEFAULT_MECHANISM : "PLAIN")
                .toUpperCase(Locale.ROOT);
    }

    JavaExpression<Inherited> of() {
        KafkaListeners listeners = brokers().listeners();
        Map<String, Integer> ports = listeners.ports();
        String between = listeners.betweenBrokers();
        JavaExpression<Inherited> inherited =
                JavaExpression.of(Inherited::between, between, ports.getOrDefault(between, 9092));
        Optional<String> control = listeners.ofControllers().stream()
                .filter(name -> !brokers().isWithZooKeeper())
                .findFirst();
        KafkaSet controllers = running.sets().stream()
                .filter(KafkaSet::isController)
                .findFirst()
                .orElse(brokers());
        inherited = inherited.callIfPresent(
                Inherited::controllerPort, control.map(controllers.listeners().ports()::get));

        Login toBrokers = login(between, TO_BROKERS);
        Login toControllers = control.map(name -> login(name, TO_CONTROLLERS))
                .orElse(inherited.value().controllerLogin());
        boolean controllersAsk = control.isPresent() && toControllers != Login.NONE;
        boolean podsLogIn = toBrokers != Login.NONE || controllersAsk;
        Optional<String> passwords = passwords();
        if (passwords.isPresent() && (podsLogIn || !withPlain().isEmpty())) {
            return new BitnamiPasswords(brokers())
                    .addTo(inherited, passwords.get(), !withPlain().isEmpty())
                    .call(Inherited::logins, toBrokers, toControllers);
        }
        if (toBrokers != Login.NONE) {
            entries.copy("broker", brokers(), between, toBrokers.toString());
        }
        if (controllersAsk) {
            entries.copy("controller", controllers, control.get(), toControllers.toString());
        }
        return podsLogIn
                ? inherited.call(Inherited::jaas, entries.secret()).call(Inherited::logins, toBrokers, toControllers)
                : inherited;
    }

    /** Whether {@link #of} already says which users log in to a listener with PLAIN. */
    boolean hasUsersOf(String listener) {
        boolean isOfBrokers =
                listener.equals(brokers().listeners().betweenBrokers()) && login(listener, TO_BROKERS) == Login.PLAIN;
        return isOfBrokers || (passwords().isPresent() && withPlain().contains(listener));
    }

    private KafkaSet brokers() {
        return running.brokers().get(0);
    }

    private Optional<String> passwords() {
        return new BitnamiPasswords(brokers()).secret(withPlain());
    }

    /** The listeners without TLS at which clients log in with PLAIN. */
    private List<String> withPlain() {
        KafkaListeners listeners = brokers().listeners();
        return clientListeners.stream()
                .filter(name -> listeners.protocol(name).equals("SASL_PLAINTEXT"))
                .filter(name -> listeners.mechanisms(name).contains("PLAIN"))
                .toList();
    }

    private Login login(String listener, String key) {
        return brokers().listeners().protocol(listener).equals("PLAINTEXT")
                ? Login.NONE
                : Login.valueOf(mechanism(brokers(), key).replace('-', '_'));
    }
}
