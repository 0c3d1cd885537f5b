package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.check.network.ListenerRules;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.policy.OldAdmission;
import io.github.kafkak8s.takeover.policy.OldPods;
import io.github.kafkak8s.takeover.running.ClientCertificates;
import io.github.kafkak8s.takeover.running.ClusterDomain;
import io.github.kafkak8s.takeover.running.KafkaListeners;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.OutsideServices;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A listener of the old cluster, as its clients see it.
 *
 * @param field where the input defines it
 * @param mechanisms of SASL; empty if clients do not log in that way
 * @param asksForCertificate whether clients log in with mutual TLS
 * @param address where clients inside Kubernetes start
 * @param admissions the clients that may connect, for each group of brokers
 */
public record OldListener(
        Field field,
        String name,
        int port,
        boolean tls,
        List<String> mechanisms,
        boolean asksForCertificate,
        boolean isOutside,
        String address,
        List<OldAdmission> admissions) {
    /** One of the brokers of a StatefulSet or Deployment. */
    public static OldListener of(KafkaSet brokers, OutsideServices outside, String name) {
        KafkaListeners listeners = brokers.listeners();
        int port = listeners.ports().getOrDefault(name, 9092);
        String protocol = listeners.protocol(name);
        boolean tls = protocol.endsWith("SSL");
        boolean sasl = protocol.startsWith("SASL");
        boolean toEachPod = !brokers.isDeployment()
                && outside.leadingTo(port)
                        .anyMatch(service -> OutsideServices.pod(service).isPresent());
        return new OldListener(
                Stream.of("listener.security.protocol.map", "listeners")
                        .map(key -> brokers.settings().get(key))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(brokers.container()),
                name,
                port,
                tls,
                sasl ? listeners.mechanisms(name) : List.of(),
                new ClientCertificates(brokers, name).areRequired(),
                toEachPod || listeners.isAdvertisedOutside(name),
                address(brokers, port, tls),
                outside.sets().stream()
                        .flatMap(set -> OldAdmission.of(OldPods.of(set), name, port).stream())
                        .toList());
    }

    /** With TLS, a pod's own name comes first: the certificate must contain it, but need not contain that of a Service. */
    private static String address(KafkaSet brokers, int port, boolean tls) {
        String domain =
                "." + brokers.namespace() + ".svc." + ClusterDomain.of(brokers).orElse("cluster.local") + ":";
        Optional<String> pod = brokers.service().map(service -> brokers.name() + "-0." + service + domain + port);
        Optional<String> service = brokers.objects()
                .ofKind("Service")
                .filter(brokers::isSelectedBy)
                .flatMap(one -> one.items("spec", "ports").stream()
                        .filter(leading -> brokers.target(leading) == port)
                        // A headless Service names the pods themselves, and translates no port.
                        .map(leading -> one.name()
                                + domain
                                + (one.text("spec", "clusterIP").equals("None") ? port : leading.text("port"))))
                .min(Comparator.comparing(String::length));
        return (tls ? pod.or(() -> service) : service.or(() -> pod)).orElse(brokers.name() + domain + port);
    }

    /** Its name in a description, which is also that of a port. */
    public String describedName() {
        String letters =
                name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "").replaceFirst("^[0-9]+", "");
        // Long names often differ only at their end, as in PLAINTEXT_INTERNAL and PLAINTEXT_INTERNET.
        String own = letters.length() <= 15 ? letters : letters.substring(0, 10) + port;
        return own.isEmpty() || ListenerRules.TAKEN.contains(own) ? "clients" + port : own;
    }

    public boolean hasPasswords() {
        return mechanisms.stream().anyMatch(KafkaListeners.WITH_PASSWORD::contains);
    }

    public boolean hasLogin() {
        return asksForCertificate || !mechanisms.isEmpty();
    }
}
