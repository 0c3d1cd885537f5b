package io.github.kafkak8s.maven.definition;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.folders.NamespaceUse;
import io.github.kafkak8s.layout.Layout;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A StatefulSet that some module of a build renders. A Kubernetes cluster has only one of its name.
 *
 * @param module that renders it
 * @param cluster its title
 * @param name with the Kubernetes cluster and the namespace
 * @param namespace how its cluster uses the namespace
 */
public record RenderedSet(String module, String cluster, String name, NamespaceUse namespace) {

    /** All those of a definition. */
    public static List<RenderedSet> of(String module, Definition definition) {
        String place = definition.target().kubernetesCluster() + " "
                + definition.cluster().namespace().name() + "/";
        return Layout.of(definition.cluster()).podSets().stream()
                .map(podSet -> new RenderedSet(
                        module, definition.title(), place + podSet.name(), NamespaceUse.of(module, definition)))
                .toList();
    }

    /** The warnings for this module if other modules render its StatefulSets, or share a created Namespace; otherwise empty. */
    public static String warning(List<RenderedSet> own, List<RenderedSet> all) {
        return own.stream()
                .flatMap(set -> all.stream()
                        .filter(other -> !other.module.equals(set.module))
                        .flatMap(other -> Stream.concat(
                                set.sameName(other).stream(), set.namespace.warning(other.namespace).stream())))
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    private Optional<String> sameName(RenderedSet other) {
        if (!other.name.equals(name)) {
            return Optional.empty();
        }
        return Optional.of(cluster + ": " + other.cluster + " in the module " + other.module
                + " has StatefulSets with the same names. In the same Kubernetes cluster, one would replace the other,"
                + " and you could lose brokers and their records. If they run in different Kubernetes clusters,"
                + " override kubernetesCluster() in both descriptions.");
    }
}
