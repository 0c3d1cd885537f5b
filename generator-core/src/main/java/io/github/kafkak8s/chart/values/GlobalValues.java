package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.pod.ImageReference;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.rewrite.AllImages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What all charts of an umbrella chart share, by the names that it has in others. */
public final class GlobalValues {
    private GlobalValues() {}

    static void addTo(Rows all, KafkaCluster cluster) {
        Rows rows = all.in("global.");
        rows.at("imageRegistry", "registry of all images")
                .doc("Registry for all images. It can include a path. Leave empty to use the registry of each image.")
                .schema(registry())
                .probes("all.example.com:5000", "every.example.com/mirror")
                .optional(
                        Optional.empty(),
                        (before, registry) -> registry.map(given -> AllImages.change(
                                        before,
                                        image -> image.reference(
                                                given + "/" + image.parts().registry(""))))
                                .orElse(before));
        rows.at("imagePullSecrets", "pull secrets of all charts")
                .doc(
                        "Existing Secrets with registry credentials, in addition to imagePullSecrets. Each entry is a name,"
                                + " or a map such as {name: registry}.")
                .schema(Schemas.secretNames())
                .probes(List.of(Map.of("name", "all"), "registry.example"), List.of("every"), List.of())
                .trees(
                        List.of(),
                        (before, secrets) -> pulled(
                                before, Stream.concat(before.pods().imagePullSecrets().stream(), names(secrets))));
        List<PodSet.Kind> kinds = withStorageClass(cluster);
        if (!kinds.isEmpty()) {
            rows.at("storageClass", "storage class of all charts")
                    .doc("StorageClass of all new PersistentVolumeClaims. Overrides storage.className.")
                    .immutable("")
                    .schema(Schemas.OPTIONAL_DNS_NAME)
                    .probes("all-fast", "all-slow")
                    .optional(
                            Optional.empty(),
                            (before, name) ->
                                    claims(before, kinds, claim -> claim.storageClass(name.or(claim::storageClass))));
        }
        if (kinds.stream().anyMatch(kind -> storageClass(cluster, kind).isEmpty())) {
            rows.at("defaultStorageClass", "storage class of all charts")
                    .doc("StorageClass of new PersistentVolumeClaims for which no other class is set.")
                    .immutable("")
                    .schema(Schemas.OPTIONAL_DNS_NAME)
                    .probes("default-fast", "default-slow")
                    .optional(
                            Optional.empty(),
                            (before, name) -> claims(
                                    before,
                                    kinds,
                                    claim -> claim.storageClass(
                                            claim.storageClass().or(() -> name))));
        }
    }

    /** The roles whose claims have a class that is a value, and not a part of the description. */
    public static List<PodSet.Kind> withStorageClass(KafkaCluster cluster) {
        return Layout.of(cluster).podSets().stream()
                .filter(podSet -> podSet.pool().isEmpty() && PodValues.hasStorageClass(podSet.group()))
                .map(PodSet::kind)
                .toList();
    }

    /** The class of a pod set's claims; empty for the default one, and null where a switch leaves the claims out. */
    public static String storageClass(KafkaCluster cluster, PodSet.Kind kind) {
        return GroupChanges.has(cluster, kind) && GroupChanges.of(cluster, kind).storage() instanceof Claim claim
                ? claim.storageClass().orElse("")
                : null;
    }

    private static KafkaCluster claims(KafkaCluster cluster, List<PodSet.Kind> kinds, UnaryOperator<Claim> change) {
        KafkaCluster changed = cluster;
        for (PodSet.Kind kind : kinds) {
            changed = GroupChanges.claims(changed, kind, change);
        }
        return changed;
    }

    /** Where images are: a host, and a path if there is one. */
    static Map<String, Object> registry() {
        return Schemas.pattern(
                "^((" + ImageReference.REGISTRY + ")(/" + ImageReference.REPOSITORY + ")?)?$",
                "a host name with a dot, or a host with a port");
    }

    static KafkaCluster pulled(KafkaCluster cluster, Stream<String> secrets) {
        return cluster.imagePullSecrets(secrets.distinct().toArray(String[]::new));
    }

    /** Other charts have them as texts, too. */
    static Stream<String> names(List<?> secrets) {
        return secrets.stream().map(secret ->
                (String) (secret instanceof Map<?, ?> reference ? reference.get("name") : secret));
    }
}
