package io.github.kafkak8s.takeover.running;

import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import io.github.kafkak8s.takeover.running.Installations.Workloads;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which listeners a takeover keeps open. Through the headless Service, clients can also use the inter-broker listener. */
public final class ClientListeners {
    private ClientListeners() {}

    /** The names of the listeners. */
    public static List<String> of(Workloads running) {
        KafkaSet brokers = running.brokers().get(0);
        KafkaListeners listeners = brokers.listeners();
        List<String> names = new ArrayList<>(listeners.ofClients());
        String between = listeners.betweenBrokers();
        Integer port = listeners.ports().get(between);
        if (port != null
                && !names.contains(between)
                && listeners.loopback(between).isEmpty()
                && ((!isPrivate(brokers, between) && bypassesNoLogin(listeners, between))
                        || hasClient(running, port))) {
            names.add(between);
        }
        return names;
    }

    /** Bitnami's charts reserve the listener INTERNAL for brokers, and send all clients to CLIENT. */
    public static boolean isPrivate(KafkaSet brokers, String listener) {
        return isOfBitnamisChart(brokers)
                && listener.equals("INTERNAL")
                && brokers.listeners().ports().containsKey("CLIENT");
    }

    /** Hand-written manifests use the same image and the same names of listeners, but their clients may use INTERNAL. */
    private static boolean isOfBitnamisChart(KafkaSet brokers) {
        Field object = brokers.object();
        Field labels = object.at("spec", "template", "metadata", "labels");
        boolean isOfHelm = object.at("metadata", "annotations", "meta.helm.sh/release-name")
                        .isPresent()
                || labels.text("app.kubernetes.io/managed-by").equals("Helm");
        boolean isRelease = isOfHelm
                && labels.at("app.kubernetes.io/instance").isPresent()
                && object.text("spec", "serviceName").endsWith("-headless");
        // Charts up to 23 start this script, which also marks a rendered chart without Helm's labels.
        return brokers.distribution() == Distribution.BITNAMI
                && (isRelease || Commands.of(brokers).name("/scripts/setup.sh"));
    }

    /** An old NetworkPolicy may guard a port without a login. Policies add up, so a new rule for all peers would end that protection. */
    private static boolean bypassesNoLogin(KafkaListeners listeners, String between) {
        return listeners.protocol(between).startsWith("SASL")
                || listeners.ofClients().stream()
                        .anyMatch(name -> listeners.protocol(name).equals("PLAINTEXT"));
    }

    /** Whether another workload or its ConfigMap contains an address of the brokers with this port. */
    private static boolean hasClient(Workloads running, int port) {
        String services = running.brokers().stream()
                .map(set ->
                        Pattern.quote(set.object().given("spec", "serviceName").orElse(set.name())))
                .collect(Collectors.joining("|"));
        Pattern address = Pattern.compile("(?<![\\w-])(" + services + ")([.][\\w.-]{0,253})?:" + port + "\\b");
        return Stream.of("Deployment", "StatefulSet", "ConfigMap")
                .flatMap(running.objects()::ofKind)
                .filter(object -> !KubernetesObjects.isGenerated(object))
                .filter(object -> running.sets().stream().noneMatch(set -> set.object() == object || set.uses(object)))
                .anyMatch(object -> address.matcher(object.tree().toString()).find());
    }
}
