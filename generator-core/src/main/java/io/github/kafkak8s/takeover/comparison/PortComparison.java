package io.github.kafkak8s.takeover.comparison;

import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.takeover.comparison.Rendering.Reach;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.running.AdvertisedAddresses;
import io.github.kafkak8s.takeover.running.ClientListeners;
import io.github.kafkak8s.takeover.running.KafkaListeners;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Finds the ports of the old pods that the rendered NetworkPolicy closes to clients, or opens to other pods. */
final class PortComparison {
    private PortComparison() {}

    /**
     * Returns a sentence for each port that closes.
     *
     * @param stillAdmitting the names of the old NetworkPolicies that stay, and admit some peer to a port
     */
    static List<String> judge(
            KafkaSet set, IntFunction<Reach> reach, IntFunction<List<String>> stillAdmitting, ImportProblems findings) {
        Map<Integer, String> names = containerPorts(set);
        List<String> closed = new ArrayList<>();
        set.listeners().ports().forEach((name, port) -> {
            if (set.listeners().loopback(name).isPresent()) {
                names.remove(port);
                loopback(set, name, reach.apply(port), exception(stillAdmitting.apply(port)), findings);
            } else {
                names.put(port, name);
                listener(set, name, port, reach.apply(port), findings);
            }
        });
        names.forEach((port, name) -> {
            String subject = "The port " + port + " (" + name + ") of " + set.name();
            Reach peers = reach.apply(port);
            if (peers == Reach.OWN_PODS) {
                closed.add(
                        subject + " closes to all but the cluster's own pods." + exception(stillAdmitting.apply(port)));
            } else if (peers == Reach.NOBODY) {
                closed.add(subject + " closes.");
            }
        });
        return closed;
    }

    /** Policies add up, so a generated policy cannot close a port that an old policy opens. */
    private static String exception(List<String> policies) {
        return policies.isEmpty()
                ? ""
                : " Exception: until you change the NetworkPolicy " + String.join(" and ", policies)
                        + ", its peers can connect too.";
    }

    /** Asks for consent if the new brokers advertise another port. Only listeners for outside clients keep their addresses. */
    static void judgeAdvertised(KafkaSet set, List<Listener> described, ImportProblems findings) {
        for (Listener listener : described) {
            String name = listener.nameInKafka();
            if (set.isBroker() && !listener.isOutside() && !findings.has("listener:" + name)) {
                new AdvertisedAddresses(set, name)
                        .withOtherPort(listener.port())
                        .ifPresent(
                                address -> findings.add(
                                        "listener:" + name,
                                        OldSettings.of(set).field("advertised.listeners"),
                                        "the listener " + name + " advertises " + address
                                                + ", but the new brokers advertise their DNS names with the port "
                                                + listener.port()
                                                + ". If clients can reach only the old address, add access(Access.addresses(…)) to the listener; see docs/outside.md."));
            }
        }
    }

    /** A description cannot bind a listener to loopback, and such a listener often grants everything without a login. */
    private static void loopback(KafkaSet set, String name, Reach peers, String exception, ImportProblems findings) {
        Field field = OldSettings.of(set).field("listeners");
        String bound = "the listener " + name + " is bound to "
                + set.listeners().loopback(name).orElseThrow() + ", which only its own pod can reach. ";
        String consequence = switch (peers) {
            case NOBODY ->
                "The new pods cannot bind a listener to loopback, so the description leaves this listener out."
                        + " Switch sidecars and scripts that use this port to another listener.";
            case OWN_PODS ->
                "The new pods listen on all addresses, so only the NetworkPolicy protects this port."
                        + " Check that your network plugin enforces NetworkPolicies." + exception;
            case CLIENTS ->
                "The takeover would open this port to other pods. In the description, restrict the listener with peers(…).";
        };
        findings.add("listener:" + name, field, bound + consequence);
    }

    private static void listener(KafkaSet set, String name, int port, Reach peers, ImportProblems findings) {
        KafkaListeners listeners = set.listeners();
        Field field = OldSettings.of(set).field("listeners");
        boolean isPrivate =
                !set.isBroker() || listeners.ofControllers().contains(name) || ClientListeners.isPrivate(set, name);
        if (peers != Reach.CLIENTS
                && !isPrivate
                && !findings.has("listener:" + name)
                && !findings.has("login:" + name)) {
            findings.add(
                    "listener:" + name,
                    field,
                    "the new NetworkPolicy closes the port " + port + " of the listener " + name
                            + " to clients, and import cannot tell whether clients use this port."
                            + " If they do, switch them to another listener. Or add the port to the bootstrap Service, and export the objects again.");
        }
    }

    /** These include the ports for JMX, and the ports of sidecars. */
    private static Map<Integer, String> containerPorts(KafkaSet set) {
        Map<Integer, String> names = new TreeMap<>();
        for (Field container : set.pod().items("containers")) {
            for (Field port : container.items("ports")) {
                port.given("containerPort")
                        .filter(number -> number.matches("[0-9]{1,5}"))
                        .ifPresent(number -> names.put(
                                Integer.valueOf(number), port.given("name").orElse(container.name())));
            }
        }
        return names;
    }
}
