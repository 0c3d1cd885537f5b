package io.github.kafkak8s.chart.values;

import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.schema.Schemas;
import io.github.kafkak8s.containers.JmxExporter;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Racks;
import io.github.kafkak8s.model.BrokerPool;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.ImageReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The values of one image.
 *
 * @param path of the section
 * @param content what another image must contain
 * @param tag what the tag may be
 * @param get the image of a description, if it has one
 * @param set changes it
 */
public record ImageValues(
        String path,
        String content,
        String tag,
        Function<KafkaCluster, Optional<Image>> get,
        BiFunction<KafkaCluster, Image, KafkaCluster> set) {
    /** The section of the image of the JMX exporter. */
    static final String METRICS = "metrics.image";
    /** The section of the image that asks for zones. */
    static final String RACK = "rack.image";

    private static final String TAG_OF_HELPERS =
            "Image tag. The chart refuses latest, because it could differ between pods.";

    /** Every image that a description names, but for those of pools, which are structural. */
    public static List<ImageValues> of(KafkaCluster cluster) {
        List<ImageValues> images = new ArrayList<>();
        for (PodSet podSet : Layout.of(cluster).podSets()) {
            if (podSet.pool().isEmpty()
                    && (podSet.kind() != PodSet.Kind.CONTROLLER
                            || podSet.group().pods().image().isPresent())) {
                images.add(of(podSet));
            }
        }
        images.add(ofMetrics(cluster));
        images.add(new ImageValues(
                RACK, "/bin/sh and kubectl", TAG_OF_HELPERS, ImageValues::kubectl, ImageValues::kubectl));
        cluster.companions().forEach(companion -> images.add(of(companion)));
        images.removeIf(image -> image.get.apply(cluster).isEmpty());
        return images;
    }

    /** Adds registry, repository, tag, digest and pull policy of the image with this path, if there is one. */
    static void addTo(Rows rows, KafkaCluster cluster, String path) {
        of(cluster).stream()
                .filter(image -> image.path.equals(path))
                .forEach(image -> image.addTo(
                        rows.in(path + "."), image.get.apply(cluster).orElseThrow()));
    }

    private void addTo(Rows rows, Image image) {
        ImageReference parts = image.parts();
        boolean onlyDigest = parts.tag().isEmpty();
        // Probes of different images differ.
        int number = path.length();
        rows.at("registry", "registry")
                .doc("Host of the image registry or of your mirror. It can include a path.")
                .schema(Schemas.orStandard(parts.registry(), GlobalValues.registry()))
                .probes("mirror" + number + ".example.com:5000", "other" + number + ".example.com")
                .text(Type.OPTIONAL, parts.registry(), part(ImageReference::registry));
        rows.at("repository", "repository")
                .doc("Image repository. The image must contain " + content
                        + ". If the repository begins with a host, the registry value is ignored.")
                .schema(Schemas.pattern(
                        "^((" + ImageReference.REGISTRY + ")/)?" + ImageReference.REPOSITORY + "$",
                        "a repository without a tag"))
                .probes("mirrored/" + number, "another/" + number)
                .text(
                        Type.PLAIN,
                        parts.repository(),
                        part((before, repository) ->
                                repository(before, parts.repository().length(), repository)));
        // That it is not latest, the chart's own check says in words.
        rows.at("tag", "tag")
                .doc(tag)
                .schema(Schemas.pattern(
                        "^" + ImageReference.TAG + "$" + (onlyDigest ? "|^$" : ""), "a tag other than latest"))
                .probes("9." + number + ".1", "8." + number + ".2")
                .text(Type.OPTIONAL, parts.tag(), part(ImageReference::tag));
        rows.at("digest", "digest")
                .doc("Image digest. If you set it, the tag is ignored.")
                .schema(Schemas.pattern(
                        "^" + ImageReference.DIGEST + (onlyDigest ? "$" : "?$"),
                        "\"sha256:\" followed by 64 hexadecimal digits"))
                .probes(
                        "sha256:" + Integer.toHexString(15 - number % 10).repeat(64),
                        "sha256:" + Integer.toHexString(number % 5).repeat(64))
                .text(onlyDigest ? Type.TEXT : Type.OPTIONAL, parts.digest(), part(ImageReference::digest));
        rows.at("pullPolicy", "pull policy")
                .doc("Image pull policy: IfNotPresent, Always or Never.")
                .choice(image.pullPolicy(), (before, policy) -> changed(before, pulled -> pulled.pullPolicy(policy)));
    }

    /** Of an image whose registry may have been set with a path, which stays; a host in the repository is the registry. */
    private static ImageReference repository(ImageReference image, int replaced, String repository) {
        boolean hosted = ImageReference.of(repository)
                .filter(own -> !own.registry().isEmpty())
                .isPresent();
        String path =
                image.repository().substring(0, Math.max(0, image.repository().length() - replaced));
        return hosted ? image.registry("").repository(repository) : image.repository(path + repository);
    }

    private BiFunction<KafkaCluster, String, KafkaCluster> part(
            BiFunction<ImageReference, String, ImageReference> change) {
        return (cluster, setting) -> changed(
                cluster,
                image -> image.reference(change.apply(image.parts(), setting).toString()));
    }

    /** Changes nothing where another value has taken the image away. */
    private KafkaCluster changed(KafkaCluster cluster, UnaryOperator<Image> change) {
        return get.apply(cluster)
                .map(image -> set.apply(cluster, change.apply(image)))
                .orElse(cluster);
    }

    private static ImageValues of(PodSet podSet) {
        PodSet.Kind kind = podSet.kind();
        return new ImageValues(
                ChartValues.section(kind) + "image",
                "the same directories and scripts as the default image, and use the same user",
                "Image tag. The chart refuses the tag latest. "
                        + (podSet.isKafka()
                                ? "To stay on an older Kafka "
                                        + podSet.cluster().version().major()
                                        + ".x version, set the tag to that version. For a newer Kafka, use a newer chart."
                                : "Use it only for another build of the same version. For a different version, generate a new chart."),
                cluster -> Layout.of(cluster).podSets().stream()
                        .filter(same -> same.kind() == kind)
                        .findFirst()
                        .map(PodSet::image),
                (cluster, image) -> GroupChanges.change(cluster, kind, group -> group.image(image)));
    }

    private static ImageValues ofMetrics(KafkaCluster described) {
        String content = "/bin/sh, and the exporter's agent in the same directory as the default image";
        if (described.metrics() instanceof Metrics.JmxSidecar sidecar) {
            content = "Java, and the " + (JmxExporter.isAgent(sidecar) ? "exporter's agent" : "standalone exporter")
                    + " at the same path as the default image";
        }
        return new ImageValues(
                METRICS,
                content,
                TAG_OF_HELPERS,
                cluster -> Optional.of(cluster.metrics())
                        .filter(Metrics.Exporter.class::isInstance)
                        .map(exporter -> ((Metrics.Exporter) exporter).image()),
                (cluster, image) -> cluster.metrics(((Metrics.Exporter) cluster.metrics()).image(image)));
    }

    private static ImageValues of(Companion<?> companion) {
        String name = companion.name();
        return new ImageValues(
                CompanionValues.section(companion) + ".image",
                name + ", with the same layout as the default image",
                TAG_OF_HELPERS,
                cluster -> cluster.companions().stream()
                        .filter(same -> same.name().equals(name))
                        .findFirst()
                        .map(same -> same.settings().image()),
                (cluster, image) -> CompanionValues.changed(cluster, name, same -> same.image(image)));
    }

    /** The image that asks for the zones of nodes. Nothing where pools have different ones: those are structural. */
    private static Optional<Image> kubectl(KafkaCluster cluster) {
        List<Image> images = Layout.of(cluster).allBrokers().stream()
                .flatMap(podSet -> Racks.kubectl(podSet).stream())
                .distinct()
                .toList();
        return images.size() == 1 ? Optional.of(images.get(0)) : Optional.empty();
    }

    private static KafkaCluster kubectl(KafkaCluster cluster, Image image) {
        List<BrokerPool> pools = cluster.brokerPools().stream()
                .map(pool -> new BrokerPool(pool.name(), kubectl(pool.brokers(), image)))
                .toList();
        return cluster.brokers(kubectl(cluster.brokers(), image)).brokerPools(pools);
    }

    private static Brokers kubectl(Brokers brokers, Image image) {
        return brokers.rack().filter(Rack.OfZone.class::isInstance).isPresent()
                ? brokers.rack(Rack.ofZone(image))
                : brokers;
    }
}
