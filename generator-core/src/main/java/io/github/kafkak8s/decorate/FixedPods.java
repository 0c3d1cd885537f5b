package io.github.kafkak8s.decorate;

import io.github.kafkak8s.yaml.Part;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports decorations that remove or change what generated pods need. Without a mount of data, for example, records are lost, and nothing
 * says so before a pod restarts. Additions are free.
 */
final class FixedPods {
    private static final String RELIES =
            ", which Kafka relies on. Keep it and only add to the pod, or change it in the description.";

    private final List<String> messages = new ArrayList<>();

    private FixedPods() {}

    /** A message for each breach. Both pods have a spec. */
    static List<String> changes(PodTree generated, PodTree decorated) {
        FixedPods pods = new FixedPods();
        if (generated.annotations().differences(decorated.annotations()).stream()
                .anyMatch(name -> name.startsWith("checksum/"))) {
            pods.messages.add(
                    "changes the checksum annotations, which restart the pods when a file changes. Remove this change.");
        }
        Part labels = generated.labels();
        for (String label : labels.keys()) {
            pods.refuseIf(!labels.at(label).equals(decorated.labels().at(label)), "changes the pods' label " + label);
        }
        for (String kind : List.of("initContainers", "containers")) {
            Part containers = decorated.spec().at(kind);
            for (Part container : generated.spec().at(kind).items()) {
                String name = container.at("name").text();
                Part now = containers.named(name);
                if (now.isEmpty()) {
                    pods.refuseIf(true, "removes or renames container " + name);
                } else {
                    pods.container(container, now, " of container " + name);
                }
            }
        }
        pods.items(generated.spec(), decorated.spec(), "volumes", "volume ", "");
        return pods.messages;
    }

    private void container(Part generated, Part decorated, String of) {
        for (String field : List.of("command", "args")) {
            refuseIf(!generated.at(field).equals(decorated.at(field)), "changes " + field + of);
        }
        items(generated, decorated, "env", "env ", of);
        // It waits for replicas in sync, and rolling updates wait for it.
        refuseIf(isLost(generated, decorated, "readinessProbe", "exec"), "changes the readinessProbe command" + of);
        refuseIf(isLost(generated, decorated, "lifecycle", "preStop"), "changes lifecycle.preStop" + of);
        refuseIf(memory(decorated).compareTo(memory(generated)) < 0, "lowers the memory limit" + of);
        items(generated, decorated, "envFrom", "envFrom", of);
        items(generated, decorated, "ports", "port ", of, "name", "containerPort", "protocol");
        String[] fields = {"name", "mountPath", "subPath", "subPathExpr", "readOnly"};
        items(generated, decorated, "volumeMounts", "the mount of ", of, fields);
    }

    /** @param fields of an item that must stay; all of them if none is named */
    private void items(Part generated, Part decorated, String list, String what, String of, String... fields) {
        List<Object> present = decorated.at(list).items().stream()
                .map(item -> values(item, fields))
                .toList();
        for (Part item : generated.at(list).items()) {
            String path = item.at("mountPath").text();
            String title = what + item.at("name").text() + (path.isEmpty() ? "" : " at " + path) + of;
            refuseIf(!present.contains(values(item, fields)), "changes " + title);
        }
    }

    private static Object values(Part item, String... fields) {
        // Kubernetes treats a missing readOnly as false.
        return fields.length == 0
                ? item
                : Stream.of(fields)
                        .map(item::at)
                        .map(field -> field.equals(new Part(false)) ? new Part(null) : field)
                        .toList();
    }

    /** Decorations may add what is not generated. */
    private static boolean isLost(Part generated, Part decorated, String... path) {
        return !generated.at(path).isEmpty() && !generated.at(path).equals(decorated.at(path));
    }

    /** In bytes. Without a limit, a container can use all memory of its node. The heap has a fixed part of the limit. */
    private static BigDecimal memory(Part container) {
        return ValidPods.number(container.at("resources", "limits", "memory").text())
                .orElse(BigDecimal.valueOf(Long.MAX_VALUE));
    }

    private void refuseIf(boolean isChanged, String what) {
        if (isChanged) {
            messages.add(what + RELIES);
        }
    }
}
