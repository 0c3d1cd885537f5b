package io.github.kafkak8s.layout;

import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.Security;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.model.listener.TlsStep;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a Kafka pod listens to.
 *
 * @param name in Kafka's settings
 * @param port of the pod
 * @param protocol how Kafka talks there
 * @param clients the described listener; absent for the cluster's own connections
 */
public record Endpoint(String name, Port port, SecurityProtocol protocol, Optional<Listener> clients) {
    /** One with the name of its port, in capital letters. */
    private Endpoint(Port port, SecurityProtocol protocol, Optional<Listener> clients) {
        this(port.name().toUpperCase(Locale.ROOT).replace('-', '_'), port, protocol, clients);
    }

    /** Those for the cluster's own connections of one kind, the one that pods use first. */
    static List<Endpoint> internal(Security security, Port port, Port withTls, boolean login) {
        Endpoint open = new Endpoint(
                port, login ? SecurityProtocol.SASL_PLAINTEXT : SecurityProtocol.PLAINTEXT, Optional.empty());
        Endpoint encrypted = new Endpoint(withTls, SecurityProtocol.SSL, Optional.empty());
        if (security.certificates().isEmpty()) {
            return List.of(open);
        }
        return security.step()
                .map(step -> step == TlsStep.USED ? List.of(encrypted, open) : List.of(open, encrypted))
                .orElse(List.of(encrypted));
    }

    public static Endpoint of(Listener listener) {
        return new Endpoint(listener.nameInKafka(), Port.of(listener), listener.protocol(), Optional.of(listener));
    }

    /** The same under another name. */
    Endpoint named(String other) {
        return new Endpoint(other, port, protocol, clients);
    }

    /** Its entry in {@code listeners}: without a host it is bound to all addresses, IPv6 included. */
    public String bound() {
        return name() + "://:" + port.number();
    }

    /** What the keys of its own settings begin with. */
    public String prefix() {
        return "listener.name." + name().toLowerCase(Locale.ROOT) + ".";
    }
}
