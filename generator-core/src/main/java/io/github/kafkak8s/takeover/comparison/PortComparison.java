package io.github.kafkak8s.takeover.comparison;

import io.github.kafkak8s.takeover.comparison.Rendering.Reach;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.running.ClientListeners;
import io.github.kafkak8s.takeover.running.KafkaListeners;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Compares the ports of the old pods with the rendered NetworkPolicy. The input has no policies, so each old port counts as open. */
final class PortComparison {
    private PortComparison() {}

    /** Returns a sentence for each port that closes. */
    static List<String> judge(KafkaSet set, IntFunction<Reach> reach, ImportProblems findings) {
        Map<Integer, String> names = containerPorts(set);
        set.listeners().ports().forEach((name, port) -> {
            names.put(port, name);
            listener(set, name, port, reach.apply(port), findings);
        });
        List<String> closed = new ArrayList<>();
        names.forEach((port, name) -> {
            Reach peers = reach.apply(port);
            if (peers != Reach.ANYONE) {
                closed.add("The port " + port + " (" + name + ") of " + set.name() + " closes"
                        + (peers == Reach.OWN_PODS ? " to all but the cluster's own pods." : "."));
            }
        });
        return closed;
    }

    private static void listener(KafkaSet set, String name, int port, Reach peers, ImportProblems findings) {
        KafkaListeners listeners = set.listeners();
        Field field = set.settings()
                .getOrDefault("listeners", Field.missing(set.object().toString()));
        boolean isPrivate =
                !set.isBroker() || listeners.ofControllers().contains(name) || ClientListeners.isPrivate(set, name);
        if (peers != Reach.ANYONE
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
