package io.github.kafkak8s.manifests;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak8s.config.security.ClientProperties;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.pages.OperationsPage;
import io.github.kafkak8s.pages.ReviewPage;
import io.github.kafkak8s.resources.ResourceSet;
import io.github.kafkak8s.resources.provisioning.Jobs;
import io.github.kafkak8s.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The files of plain Kubernetes manifests. */
public final class Manifests {
    /**
     * A patch, because the objects must equal those of the chart, which Flux never rewrites.
     *
     * @see <a href="https://fluxcd.io/flux/components/kustomize/kustomizations/#post-build-variable-substitution">Flux: Post build
     *     variable substitution</a>
     */
    private static final String NO_SUBSTITUTION = """
            # Flux's postBuild would replace the variables of the scripts and settings in these ConfigMaps.
            patches:
            - target: {kind: ConfigMap, labelSelector: app.kubernetes.io/component}
              patch: |
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: all
                  annotations: {kustomize.toolkit.fluxcd.io/substitute: disabled}
            """;

    private Manifests() {}

    /**
     * Text by file name. The names sort in the order in which to apply the objects.
     *
     * @param remarks sentences for reviewers, beside those that follow from the description
     * @param environments descriptions of the same cluster, by environment, to compare them
     * @param mirrored where a mirror gets each image from, by its name there; empty without a mirror
     */
    public static SortedMap<String, String> of(
            KafkaCluster cluster,
            ResourceSet resources,
            List<String> remarks,
            SortedMap<String, KafkaCluster> environments,
            Map<String, String> mirrored) {
        SortedMap<String, String> files = new TreeMap<>();
        List<String> applied = new ArrayList<>();
        List<Object> trees = new ArrayList<>();
        for (HasMetadata object : resources.objects()) {
            String name = fileName(object);
            applied.add(name);
            Object tree = Yaml.tree(object);
            trees.add(tree);
            files.put(name, Yaml.writeInOrder(tree));
        }
        files.putAll(ClientProperties.of(Layout.of(cluster)));
        files.put("kustomization.yaml", kustomization(applied));
        files.put(ImageList.FILE, ImageList.of(trees, mirrored));
        files.put(OperationsPage.FILE, OperationsPage.of(Layout.of(cluster)));
        files.put("README.md", ReviewPage.of(cluster, resources, remarks, environments));
        return files;
    }

    /** Numbered by kind and not one after another, so that a new object does not rename the files after it. */
    private static String fileName(HasMetadata object) {
        return String.format(Locale.ROOT, "%02d-", ResourceSet.rank(object))
                + object.getKind().toLowerCase(Locale.ROOT)
                + "-" + Jobs.stableName(object) + ".yaml";
    }

    private static String kustomization(List<String> files) {
        return Yaml.write(Map.of(
                        "apiVersion", "kustomize.config.k8s.io/v1beta1", "kind", "Kustomization", "resources", files))
                + NO_SUBSTITUTION;
    }
}
