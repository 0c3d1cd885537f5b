package io.github.kafkak8s.check.pods;

import io.github.kafkak8s.check.LabelRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.model.placement.NodeLabels;
import io.github.kafkak8s.model.placement.NodeLabels.Operator;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.storage.LocalVolume;
import io.github.kafkak8s.model.storage.LocalVolumes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks that a node can fulfil all conditions on its labels. */
final class NodeLabelRules {
    private NodeLabelRules() {}

    static void check(Problems problems, Placement placement) {
        each(problems.at(".onNodes"), placement.requiredNodes());
        each(problems.at(".preferNodes"), placement.preferredNodes());
        Set<String> labels = new TreeSet<>();
        placement.requiredNodes().forEach(nodes -> labels.add(nodes.label()));
        for (String label : labels) {
            problems.addIf(
                    !isPossible(label, placement.nodeSelector(), placement.requiredNodes()),
                    ".onNodes[" + label + "]",
                    "no node can meet all conditions on this label. Remove one of the conflicting conditions.");
        }
    }

    /** Each pod runs where its disk is. */
    static void disks(Problems problems, Placement placement, LocalVolumes volumes) {
        String label = Topology.HOST.key();
        volumes.disks().stream()
                .map(LocalVolume::node)
                .distinct()
                .filter(node -> !isPossible(
                        label,
                        placement.nodeSelector(),
                        Stream.concat(placement.requiredNodes().stream(), Stream.of(NodeLabels.in(label, node)))
                                .toList()))
                .forEach(
                        node -> problems.add(
                                ".onNodes[" + label + "]",
                                "excludes the node " + node
                                        + ", which holds a pod's disk (Storage.local). That pod would stay Pending. Remove this condition."));
    }

    private static void each(Problems problems, List<NodeLabels> wishes) {
        for (int i = 0; i < wishes.size(); i++) {
            NodeLabels nodes = wishes.get(i);
            Problems here = problems.at("[" + nodes.label() + "]");
            boolean compares = nodes.operator() == Operator.IN || nodes.operator() == Operator.NOT_IN;
            LabelRules.key(here, nodes.label());
            nodes.values().forEach(value -> LabelRules.value(here, value));
            here.addIf(
                    compares && nodes.values().isEmpty(),
                    nodes.operator() + " requires at least one value. Add a value, or use NodeLabels.exists.");
            here.addIf(
                    !compares && !nodes.values().isEmpty(),
                    nodes.operator() + " does not take values. Remove " + String.join(", ", nodes.values()) + ".");
            here.addIf(wishes.indexOf(nodes) < i, "the same entry is listed twice. Remove one.");
        }
    }

    /** Whether a node can fulfil all conditions on a label, with some value or without the label. */
    private static boolean isPossible(String label, Map<String, String> selector, List<NodeLabels> wishes) {
        List<NodeLabels> ofLabel =
                wishes.stream().filter(nodes -> nodes.label().equals(label)).toList();
        Set<String> values = new HashSet<>(List.of(""));
        ofLabel.forEach(nodes -> values.addAll(nodes.values()));
        // Represents all values that no condition contains.
        values.add("any other value");
        if (selector.containsKey(label)) {
            values.clear();
            values.add(selector.get(label));
        }
        boolean withLabel =
                values.stream().anyMatch(value -> ofLabel.stream().allMatch(nodes -> matches(nodes, value)));
        boolean without = !selector.containsKey(label)
                && ofLabel.stream()
                        .allMatch(nodes ->
                                nodes.operator() == Operator.DOES_NOT_EXIST || nodes.operator() == Operator.NOT_IN);
        return withLabel || without;
    }

    private static boolean matches(NodeLabels nodes, String value) {
        return switch (nodes.operator()) {
            case IN -> nodes.values().contains(value) || nodes.values().isEmpty();
            case NOT_IN -> !nodes.values().contains(value);
            case EXISTS -> true;
            case DOES_NOT_EXIST -> false;
        };
    }
}
