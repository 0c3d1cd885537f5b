package io.github.kafkak8s.takeover.comparison;

import io.fabric8.kubernetes.api.model.Service;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportProblems;
import io.github.kafkak8s.takeover.input.Outcome;
import io.github.kafkak8s.takeover.running.KafkaListeners;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.ArrayList;
import java.util.List;

/** Compares an old Service with the rendered Service of the same name. */
record ServiceComparison(KafkaSet set, Field old, Service rendered) {
    /** Returns a sentence for each lost port that leads to no listener for clients. */
    List<String> judge(ImportProblems findings) {
        Field addresses = old.at("spec", "externalIPs");
        if (addresses.isPresent()) {
            findings.add(
                    "service:" + old.name(),
                    addresses,
                    "the new Service lacks the external IPs "
                            + addresses.items().stream().map(Field::text).toList()
                            + ", so clients that use these addresses would find no broker. Add a listener with access(…); see docs/outside.md.");
        }
        List<String> lost = new ArrayList<>();
        for (Field port : old.items("spec", "ports")) {
            if (isListed(port) || findings.isAbout(port)) {
                continue;
            }
            String number = port.text("port");
            port.differs(Outcome.LEFT, "the new Service does not list this port");
            if (needsNoEntry(port)) {
                continue;
            }
            if (isForClients(port, findings)) {
                findings.add(
                        "service:" + old.name(),
                        port,
                        "the new Service does not forward the port " + number + " to " + set.target(port)
                                + ", so clients that use this port would find no broker. Switch these clients to one of the ports "
                                + rendered.getSpec().getPorts().stream()
                                        .map(one -> one.getPort())
                                        .toList() + ".");
            } else {
                lost.add("The Service " + old.name() + " loses the port " + number + ".");
            }
        }
        return lost;
    }

    /** A generated Service never translates a port. */
    private boolean isListed(Field port) {
        return !isTranslated(port)
                && rendered.getSpec().getPorts().stream().anyMatch(one -> one.getPort() == set.target(port));
    }

    /** The name of a headless Service leads to all ports of the pods. */
    private boolean needsNoEntry(Field port) {
        return old.text("spec", "clusterIP").equals("None")
                || ("None".equals(rendered.getSpec().getClusterIP()) && !isTranslated(port));
    }

    private boolean isTranslated(Field port) {
        return !port.text("port").equals(Integer.toString(set.target(port)));
    }

    /** A listener that the description leaves out has its own finding. */
    private boolean isForClients(Field port, ImportProblems findings) {
        KafkaListeners listeners = set.listeners();
        return listeners.ofClients().stream()
                .filter(name -> !findings.has("listener:" + name) && !findings.has("login:" + name))
                .anyMatch(name -> listeners.ports().get(name) == set.target(port));
    }
}
