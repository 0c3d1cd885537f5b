package io.github.kafkak8s.check.pods;

import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.check.settings.PluginRules;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.ImageReference;
import io.github.kafkak8s.model.pod.KafkaScripts;
import io.github.kafkak8s.rewrite.RegistryMirror;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks images, and the registry mirror. */
public final class ImageRules {
    /** Without tag and digest. */
    private static final int LONGEST_NAME = 255;

    private static final Pattern MIRROR =
            Pattern.compile("(" + ImageReference.REGISTRY + ")(/" + ImageReference.REPOSITORY + ")?");

    /** An image whose name and tag say that it has a Kafka that this version knows. */
    public static final String KAFKA_3_OR_4 = "(^|/)(kafka:[34]|cp-kafka:[78])[.][0-9]";

    /** Images that have Kafka elsewhere than Apache's. */
    public static final String OTHER_LAYOUT = "(^|/)(bitnami[a-z]*/kafka|cp-kafka|cp-server|cp-enterprise-kafka)$";

    /** Repositories with a Kafka, where ZooKeeper is to run. */
    public static final String KAFKA = "(^|/)(cp-)?kafka$";

    /** Repositories without a Kafka that runs on a JVM with its scripts. */
    public static final String NO_KAFKA = "(^|/)((cp-)?zookeeper|kafka-native)$";

    /** Confluent Platform 7.9 has Kafka 3.9, and 8.0 has 4.0. */
    private static final int CONFLUENT_AHEAD = 4;

    private ImageRules() {}

    public static void check(Layout layout, Problems problems) {
        layout.cluster()
                .pods()
                .registryMirror()
                .ifPresent(mirror -> mirror(layout.cluster(), problems.at("registryMirror"), mirror));
        for (PodSet podSet : layout.podSets()) {
            if (podSet.isKafka()) {
                podSet.group()
                        .pods()
                        .image()
                        .ifPresent(image -> kafka(layout.cluster(), problems.at(podSet.path() + ".image"), image));
            } else {
                scripts(problems.at(podSet.path() + ".image"), podSet.image());
                other(problems.at(podSet.path() + ".image"), podSet.image(), KAFKA, "contains Kafka, not ZooKeeper");
            }
            var additions = podSet.group().pods().additions();
            containers(problems.at(podSet.path() + ".initContainer"), additions.initContainers());
            containers(problems.at(podSet.path() + ".container"), additions.containers());
            if (podSet.group() instanceof Brokers brokers
                    && brokers.rack().orElse(null) instanceof Rack.OfZone zone
                    && zone.kubectl().isPresent()) {
                scripts(
                        problems.at(podSet.path() + ".rack.kubectl"),
                        zone.kubectl().get());
            }
        }
        if (layout.cluster().metrics() instanceof Metrics.Exporter exporter) {
            scripts(problems.at("metrics.image"), exporter.image());
        }
    }

    /** Those of {@link #KAFKA_3_OR_4} that have one line of versions. */
    private static String ofLine(KafkaVersion version) {
        return ofGeneration(version) + version.line().split("[.]", -1)[1] + "([.-]|$)";
    }

    /**
     * Those of {@link #KAFKA_3_OR_4} that read the same files. Kafka 4 has no ZooKeeper, and another configuration of its logs. Within a
     * generation, Kafka passes over keys that it does not know.
     */
    public static String ofGeneration(KafkaVersion version) {
        int generation = Integer.parseInt(version.line().split("[.]", -1)[0]);
        return "(^|/)(kafka:%s|cp-kafka:%s)[.]".formatted(generation, generation + CONFLUENT_AHEAD);
    }

    private static void other(Problems problems, Image image, String product, String what) {
        problems.addIf(
                isFound(product, image.parts().repository()),
                "\"" + image.reference() + "\" " + what + ". Use another image.");
    }

    private static void kafka(KafkaCluster cluster, Problems problems, Image image) {
        other(problems, image, NO_KAFKA, "does not contain a JVM-based Kafka with its scripts");
        problems.addIf(
                image.scripts().filter(KafkaScripts.CONFLUENT::equals).isPresent()
                        && isFound(PluginRules.IMAGE, image.parts().repository()),
                "\"" + image.reference()
                        + "\" has the folder layout of Apache's image, not Confluent's. Use Image.kafka.");
        problems.addIf(
                image.scripts().isEmpty() && isFound(OTHER_LAYOUT, image.parts().repository()),
                "\"" + image.reference() + "\" keeps Kafka in different folders than Apache's image."
                        + " For Confluent's image, use Image.confluentKafka. Otherwise, specify the folder, e.g."
                        + " scripts(new KafkaScripts(\"/opt/bitnami/kafka/bin\", \".sh\")).");
        // People raise one of the two. Tags of images with other names have versions of their own.
        String tagged = image.parts().repository() + ":" + image.parts().tag();
        String another = "\"" + image.reference() + "\" contains a different Kafka version than the description's "
                + cluster.version();
        boolean readsOthers = isFound(KAFKA_3_OR_4, tagged) && !isFound(ofGeneration(cluster.version()), tagged);
        problems.addIf(
                readsOthers,
                another + ", and cannot read the generated configuration files. Change the image or the version.");
        problems.adviseIf(
                isFound(KAFKA_3_OR_4, tagged) && !readsOthers && !isFound(ofLine(cluster.version()), tagged),
                another + ". Kafka ignores settings that it does not know. Set version(…) to the image's version.");
        problems.adviseIf(
                !isFound(KAFKA_3_OR_4, tagged) && !namesLine(image, cluster.version()),
                "the tag of \"" + image.reference() + "\" does not name the description's Kafka version, "
                        + cluster.version()
                        + ". If the image contains another version, the pods may not start, and generate cannot refuse a downgrade."
                        + " Set version(…) to the image's Kafka version, and include that version in the tag.");
    }

    /** Whether the tag contains the version's first two numbers, as in {@code 1.2.0-kafka-4.3.1}, or those of its Confluent Platform. */
    private static boolean namesLine(Image image, KafkaVersion version) {
        String[] line = version.line().split("[.]", -1);
        boolean isConfluent =
                image.scripts().filter(KafkaScripts.CONFLUENT::equals).isPresent();
        String major = isConfluent ? line[0] + "|" + (Integer.parseInt(line[0]) + CONFLUENT_AHEAD) : line[0];
        return isFound(
                "(?<![0-9.])(" + major + ")[.]" + line[1] + "(?![0-9])",
                image.parts().tag());
    }

    private static boolean isFound(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).find();
    }

    private static void mirror(KafkaCluster cluster, Problems problems, String mirror) {
        Optional<String> tooLong = RegistryMirror.sources(cluster).keySet().stream()
                .filter(name ->
                        name.length() > LONGEST_NAME && ImageReference.of(name).isEmpty())
                .findFirst();
        if (tooLong.isPresent()) {
            problems.add("results in the image name \"" + tooLong.get() + "\", which is longer than the limit of "
                    + LONGEST_NAME + " characters. Use a shorter path.");
            return;
        }
        if (!MIRROR.matcher(mirror).matches()) {
            problems.add("\"" + mirror
                    + "\" must be a registry with an optional lower-case path, without a scheme or trailing slash."
                    + " Use e.g. \"registry.example.com/mirror\".");
            return;
        }
        RegistryMirror.clashes(cluster, mirror)
                .forEach(
                        (target, sources) -> problems.add(
                                "maps " + String.join(" and ", sources) + " to the same image, " + target
                                        + ". Give one of these images a different name in the mirror, and use that name in the description."));
    }

    private static void containers(Problems problems, List<ExtraContainer> containers) {
        containers.forEach(container -> scripts(problems.at("[" + container.name() + "].image"), container.image()));
    }

    public static void scripts(Problems problems, Image image) {
        problems.addIf(
                image.scripts().isPresent(),
                "specifies the location of Kafka's scripts, but this container does not run Kafka."
                        + " Use Image.of, without scripts(…).");
    }
}
