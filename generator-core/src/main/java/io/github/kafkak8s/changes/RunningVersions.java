package io.github.kafkak8s.changes;

import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.companion.KafkaPixy;
import io.github.kafkak8s.model.pod.Image;
import java.lang.module.ModuleDescriptor.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The versions that a cluster runs. It keeps those that its description does not name: a newer library has newer defaults, and its update
 * must not restart pods.
 *
 * @param kafka version of Kafka; empty for a new cluster
 * @param zooKeeper tag of ZooKeeper's image; empty without ZooKeeper
 * @param pixy tag of the image of Kafka-Pixy; empty without Kafka-Pixy
 */
public record RunningVersions(Optional<KafkaVersion> kafka, Optional<String> zooKeeper, Optional<String> pixy) {
    private static final String VERSION = "([0-9]+[.][0-9]+[.][0-9]+)";
    private static final Pattern IMAGE = Pattern.compile("(?:^|/)zookeeper:" + VERSION + "$");

    private static final Pattern CHART = Pattern.compile("(?m)^appVersion: \"" + VERSION + "\"$");
    private static final Pattern CHART_TAG = Pattern.compile("(?m)^ +zookeeper[.]image[.]tag: " + VERSION + "$");

    private static final Image PIXY = KafkaPixy.standard().settings().image();
    private static final Pattern PIXY_IMAGE = Pattern.compile("(?:^|/)mailgun/kafka-pixy:" + VERSION + "$");
    private static final Pattern PIXY_CHART_TAG =
            Pattern.compile("(?m)^ +companions[.]kafkaPixy[.]image[.]tag: " + VERSION + "$");

    /** The files besides the StatefulSets that state the versions, the most exact file first. Older formats lack some of these files. */
    private static final List<String> LISTS =
            List.of("options.txt", "images.txt", "Chart.yaml", "known-values.yaml", "README.md");

    private static final Pattern LISTED_KAFKA = Pattern.compile("(?m)(?:^version = |\\bKafka )" + VERSION);
    private static final Pattern LISTED_ZOOKEEPER =
            Pattern.compile("(?:/zookeeper:|zookeeper[.]image[.]tag\\W+)" + VERSION);
    private static final Pattern LISTED_PIXY =
            Pattern.compile("(?:mailgun/kafka-pixy:|kafkaPixy[.]image[.]tag\\W+)" + VERSION);

    /**
     * Reads the versions that {@code generate} wrote. An update bot's edit must not become the version of the description, so an edited file
     * counts only if no other file states the version.
     *
     * @param edited the names of the files that no longer match the inventory
     */
    public static RunningVersions of(Map<String, String> files, Set<String> edited) {
        RunningVersions stated = of(files);
        if (edited.stream().noneMatch(file -> file.matches(".*-statefulset-.*|Chart[.]yaml|known-values[.]yaml"))) {
            return stated;
        }
        String lists = LISTS.stream()
                .filter(file -> !edited.contains(file))
                .map(file -> files.getOrDefault(file, ""))
                .collect(Collectors.joining("\n"));
        return new RunningVersions(
                find(LISTED_KAFKA, lists).flatMap(RunningVersions::supported).or(stated::kafka),
                find(LISTED_ZOOKEEPER, lists).or(stated::zooKeeper),
                find(LISTED_PIXY, lists).or(stated::pixy));
    }

    /**
     * Reads what was rendered before.
     *
     * @param files manifests or a chart, text by path; empty for a new cluster
     */
    public static RunningVersions of(Map<String, String> files) {
        if (files.containsKey("Chart.yaml")) {
            return new RunningVersions(
                    find(CHART, files.get("Chart.yaml")).flatMap(RunningVersions::supported),
                    find(CHART_TAG, files.getOrDefault("known-values.yaml", "")),
                    find(PIXY_CHART_TAG, files.getOrDefault("known-values.yaml", "")));
        }
        Map<String, String> sets = new TreeMap<>(files);
        sets.values().removeIf(text -> !text.contains("kind: StatefulSet"));
        RunningCluster cluster = RunningCluster.of(Changes.readable(sets, Map.of()));
        return new RunningVersions(cluster.version(), tag(IMAGE, cluster), tag(PIXY_IMAGE, cluster));
    }

    private static Optional<KafkaVersion> supported(String version) {
        return KafkaVersion.LINES.stream().anyMatch(line -> version.startsWith(line + "."))
                ? Optional.of(KafkaVersion.of(version))
                : Optional.empty();
    }

    private static Optional<String> tag(Pattern image, RunningCluster cluster) {
        return cluster.sets().values().stream()
                .flatMap(set -> set.podSpec().at("containers").items().stream())
                .flatMap(container -> find(image, container.at("image").text()).stream())
                .findFirst();
    }

    private static Optional<String> find(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** The description with these versions where it names none. If they are the defaults, it stays equal, and so keeps its cached chart. */
    public KafkaCluster keptBy(KafkaCluster cluster) {
        KafkaCluster kept = kafka.filter(
                        running -> cluster.namedVersion().isEmpty() && !running.equals(cluster.version()))
                .map(cluster::version)
                .orElse(cluster)
                .companions(this::withRunningPixy);
        return zooKeeper
                .flatMap(running -> byDefault(cluster)
                        .filter(servers -> !servers.image().parts().tag().equals(running))
                        .map(servers -> withTag(kept, servers, running)))
                .orElse(kept);
    }

    private Companion<?> withRunningPixy(Companion<?> companion) {
        if (pixy.isEmpty() || !isStandardPixy(companion)) {
            return companion;
        }
        Image image = companion.settings().image();
        return companion.image(
                image.reference(image.parts().tag(pixy.orElseThrow()).toString()));
    }

    private static boolean isStandardPixy(Companion<?> companion) {
        return companion instanceof KafkaPixy
                && companion.settings().image().reference().equals(PIXY.reference());
    }

    /** How a description gets newer versions than those that run; nothing where it names one. */
    public List<String> newer(KafkaCluster cluster) {
        List<String> newer = new ArrayList<>();
        String kafkaByDefault = cluster.version().toString();
        kafka.map(KafkaVersion::toString)
                .filter(running -> cluster.namedVersion().isEmpty() && isOlder(running, kafkaByDefault))
                .ifPresent(
                        running -> newer.add("stays on Kafka " + running + ". To upgrade, add .version(KafkaVersion.V"
                                + kafkaByDefault.replace('.', '_') + ") to the description."));
        byDefault(cluster)
                .map(PodSet::image)
                .ifPresent(image -> zooKeeper
                        .filter(running -> isOlder(running, image.parts().tag()))
                        .ifPresent(running -> newer.add(
                                "stays on ZooKeeper " + running + ". To upgrade, add .image(Image.zooKeeper(\""
                                        + image.reference() + "\")) to the ensemble.")));
        // Without the registry, the image differs from the default, so the description names it.
        pixy.filter(running -> !running.equals(PIXY.parts().tag()))
                .filter(running -> cluster.companions().stream().anyMatch(RunningVersions::isStandardPixy))
                .ifPresent(running -> newer.add(
                        "stays on Kafka-Pixy " + running + ". To use the default version, add .image(Image.of(\""
                                + PIXY.parts().registry("") + "\")) to KafkaPixy."));
        return newer;
    }

    private static boolean isOlder(String running, String other) {
        return Version.parse(running).compareTo(Version.parse(other)) < 0;
    }

    /** The ZooKeeper servers whose image nobody has chosen. */
    private static Optional<PodSet> byDefault(KafkaCluster cluster) {
        return Layout.of(cluster)
                .zooKeeper()
                .filter(servers -> servers.group().pods().image().isEmpty());
    }

    private static KafkaCluster withTag(KafkaCluster cluster, PodSet servers, String tag) {
        Image image = servers.image();
        ZooKeeper.Ensemble ensemble = ((ZooKeeper.Ensemble) servers.group())
                .image(image.reference(image.parts().tag(tag).toString()));
        return Layout.withCoordinators(cluster, ensemble);
    }
}
