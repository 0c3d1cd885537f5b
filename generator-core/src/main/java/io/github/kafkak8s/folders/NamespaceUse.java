package io.github.kafkak8s.folders;

import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.output.OutputFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A cluster in its namespace. If the manifests of one cluster contain the Namespace, deleting these manifests deletes all clusters there.
 *
 * @param cluster how messages name the cluster
 * @param creates whether the cluster's manifests contain the Namespace
 */
public record NamespaceUse(String cluster, String kubernetesCluster, String namespace, boolean creates) {

    public static NamespaceUse of(String module, Definition definition) {
        return new NamespaceUse(
                definition.title() + " in the module " + module,
                definition.target().kubernetesCluster(),
                definition.cluster().namespace().name(),
                definition.cluster().namespace().created());
    }

    /** The warnings for a module's clusters, compared with each other and with the clusters that other modules wrote to the output folder. */
    public static List<String> warnings(RenderedFolders output, FolderOwners owners) {
        List<NamespaceUse> known = new ArrayList<>();
        for (String cluster :
                output.except(owners.found().stream().map(Definition::folder).collect(Collectors.toSet()))) {
            output.of(cluster).stream()
                    .findFirst()
                    .filter(folder -> owners.isOthers(folder.path()))
                    .flatMap(folder -> read(cluster, folder.manifests()))
                    .ifPresent(known::add);
        }
        List<String> warnings = new ArrayList<>();
        for (Definition definition : owners.found()) {
            NamespaceUse own = of(owners.module(), definition);
            known.forEach(other -> own.warning(other).ifPresent(warnings::add));
            known.add(own);
        }
        return warnings;
    }

    private static Optional<NamespaceUse> read(String cluster, OutputFolder manifests) {
        Map<String, String> files = manifests.committed();
        files.keySet().removeIf(file -> !file.matches("[0-9]+-(namespace|statefulset)-.*"));
        RunningCluster running = RunningCluster.of(Changes.readable(files, Map.of()));
        return manifests
                .writtenBy()
                .map(writer -> new NamespaceUse(
                        cluster + " in the module " + writer.module(),
                        writer.kubernetesCluster(),
                        running.namespace(),
                        files.keySet().stream()
                                .anyMatch(file -> file.endsWith("-namespace-" + running.namespace() + ".yaml"))));
    }

    /** A warning if deleting one of the two clusters deletes the records of both. */
    public Optional<String> warning(NamespaceUse other) {
        if (!kubernetesCluster.equals(other.kubernetesCluster)
                || !namespace.equals(other.namespace)
                || !(creates || other.creates)) {
            return Optional.empty();
        }
        String creator = creates && other.creates ? "either cluster" : creates ? cluster : other.cluster;
        return Optional.of(
                cluster + " and " + other.cluster + " share the Namespace " + namespace + ". kubectl delete -k of "
                        + creator
                        + " deletes the Namespace, with the volume claims of both clusters. Create the Namespace separately, and use Namespace.existing(\""
                        + namespace
                        + "\") in both descriptions. If they run in different Kubernetes clusters, override kubernetesCluster() in both descriptions.");
    }
}
