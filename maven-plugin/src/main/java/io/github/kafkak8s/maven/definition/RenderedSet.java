package io.github.kafkak8s.maven.definition;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.layout.Layout;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A StatefulSet that some module of a build renders. A Kubernetes cluster has only one of its name.
 *
 * @param module that renders it
 * @param cluster its title
 * @param name with the Kubernetes cluster and the namespace
 */
public record RenderedSet(String module, String cluster, String name) {

    /** All those of a definition. */
    public static List<RenderedSet> of(String module, Definition definition) {
        String place = definition.target().kubernetesCluster() + " "
                + definition.cluster().namespace().name() + "/";
        return Layout.of(definition.cluster()).podSets().stream()
                .map(podSet -> new RenderedSet(module, definition.title(), place + podSet.name()))
                .toList();
    }

    /** What to say of a definition of this module if others render its sets, too; empty if none does. */
    public static String warning(List<RenderedSet> own, List<RenderedSet> all) {
        return own.stream()
                .flatMap(set -> all.stream()
                        .filter(other -> other.name.equals(set.name) && !other.module.equals(set.module))
                        .map(other -> set.cluster + ": " + other.cluster + " in the module " + other.module
                                + " has StatefulSets with the same names. In the same Kubernetes cluster, one would replace the other,"
                                + " and you could lose brokers and their records. If they run in different Kubernetes clusters,"
                                + " override kubernetesCluster() in both descriptions."))
                .distinct()
                .collect(Collectors.joining("\n"));
    }
}
