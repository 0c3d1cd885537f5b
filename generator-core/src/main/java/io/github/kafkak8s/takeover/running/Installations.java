package io.github.kafkak8s.takeover.running;

import io.github.kafkak8s.takeover.collected.RunningPod;
import io.github.kafkak8s.takeover.collected.RunningPods;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import io.github.kafkak8s.takeover.input.Shell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the Kafka clusters in the input, and chooses one. */
public final class Installations {
    private Installations() {}

    /** One Kafka cluster of the input. */
    public sealed interface Found {
        /** What {@code -Dkafka-k8s.instance} calls it. */
        String name();

        /** Those of its namespace. */
        KubernetesObjects objects();

        /** Its custom resource, or its first StatefulSet or Deployment. */
        Field object();

        /** Its pods that told anything about themselves. */
        List<RunningPod> running();
    }

    /** A cluster of StatefulSets or Deployments. */
    public record Workloads(String name, List<KafkaSet> sets) implements Found {
        @Override
        public KubernetesObjects objects() {
            return sets.get(0).objects();
        }

        @Override
        public Field object() {
            return sets.get(0).object();
        }

        @Override
        public List<RunningPod> running() {
            return sets.stream().flatMap(set -> set.running().stream()).toList();
        }

        /** Those that are controllers, too, come first. */
        public List<KafkaSet> brokers() {
            return sets.stream()
                    .filter(KafkaSet::isBroker)
                    .sorted(Comparator.comparing(set -> !set.isController()))
                    .toList();
        }
    }

    /** A cluster that somebody asked an operator for. */
    public record Resource(KubernetesObjects objects, Field object) implements Found {
        @Override
        public String name() {
            return object.name();
        }

        /** Strimzi names a pod after its cluster and its pool. */
        @Override
        public List<RunningPod> running() {
            List<String> pools = Stream.concat(
                            Stream.of("kafka"),
                            objects.ofKind("KafkaNodePool").filter(this::has).map(Field::name))
                    .map(pool -> name() + "-" + pool)
                    .toList();
            return RunningPods.of(objects, "")
                    .all()
                    .filter(pod -> pools.contains(pod.name().replaceFirst("-[0-9]+$", "")))
                    .toList();
        }

        /** Whether an object of its namespace is this resource, or one of its pools or topics. */
        public boolean has(Field other) {
            return other == object
                    || other.text("metadata", "labels", "strimzi.io/cluster").equals(name());
        }

        public boolean isOfStrimzi() {
            return object.text("kind").equals("Kafka");
        }
    }

    /**
     * The only one with this name in this namespace.
     *
     * @param nodeFiles the text of {@code meta.txt}; empty for none
     * @throws ImportException if there is none, or more than one
     */
    public static Found choose(
            KubernetesObjects objects, String nodeFiles, Optional<String> instance, Optional<String> namespace) {
        List<Found> all = new ArrayList<>(clusters(KafkaWorkloads.of(objects, nodeFiles)));
        Stream.of("Kafka", "Kafkacluster")
                .flatMap(objects::ofKind)
                .forEach(resource -> all.add(new Resource(objects.around(resource), resource)));
        if (all.isEmpty()) {
            throw new ImportException(none(objects));
        }
        List<Found> chosen = all.stream()
                .filter(one -> instance.orElse(one.name()).equals(one.name()))
                .filter(one -> namespace.orElse(namespace(one)).equals(namespace(one)))
                .toList();
        if (chosen.size() == 1) {
            return chosen.get(0);
        }
        boolean spread = namespace.isPresent()
                || all.stream().map(Installations::namespace).distinct().count() > 1;
        throw new ImportException((chosen.isEmpty()
                        ? "There is no installation"
                                + instance.map(name -> " \"" + name + "\"").orElse("")
                                + namespace
                                        .map(name -> " in the namespace \"" + name + "\"")
                                        .orElse("") + ". "
                        : "")
                + "The input contains these installations: "
                + all.stream()
                        .map(one -> one.name() + (spread ? " (namespace " + namespace(one) + ")" : ""))
                        .sorted()
                        .collect(Collectors.joining(", "))
                + ". Choose one with -Dkafka-k8s.instance=NAME" + (spread ? " -Dkafka-k8s.namespace=NAMESPACE" : ""));
    }

    private static String namespace(Found found) {
        return found.objects().namespace();
    }

    static boolean isOfStrimzi(Field object) {
        return object.at("metadata", "labels", "strimzi.io/cluster").isPresent();
    }

    private static String none(KubernetesObjects objects) {
        if (objects.all().stream().allMatch(KubernetesObjects::isCollected)) {
            return "The input contains no objects. Check the namespace, and that this command succeeds:\n\n"
                    + KubernetesObjects.EXPORT + "NAMESPACE";
        }
        Optional<Field> foreign = objects.all().stream()
                .filter(object ->
                        !KubernetesObjects.isRead(object) && object.text("kind").matches("Kafka(Cluster)?"))
                .findFirst();
        if (foreign.isPresent()) {
            return foreign.get() + ": import does not read the kind "
                    + foreign.get().text("kind") + " of "
                    + foreign.get().text("apiVersion") + ". If its operator creates StatefulSets, import the output of "
                    + KubernetesObjects.EXPORT + objects.namespaceOf(foreign.get())
                    + ". Otherwise, describe a new cluster with MirrorMaker; see docs/mirror-maker.md.";
        }
        return objects.all().stream()
                .filter(Installations::isOfStrimzi)
                .findFirst()
                .map(object -> object + ": belongs to Strimzi, but the input lacks Strimzi's Kafka resource."
                        + " Use the output of this command:\n\n" + strimziExport(objects.namespaceOf(object)))
                .orElse(
                        "The input contains no StatefulSet or Deployment that runs Kafka. Use the output of this command:\n\n"
                                + KubernetesObjects.EXPORT + "NAMESPACE");
    }

    /** What prints all that an import reads of Strimzi. */
    public static String strimziExport(String namespace) {
        return "kubectl get kafka,kafkanodepool,kafkatopic,networkpolicy -o yaml -n " + Shell.word(namespace);
    }

    private static List<Workloads> clusters(List<KafkaSet> sets) {
        List<List<KafkaSet>> clusters = new ArrayList<>();
        for (KafkaSet set : sets) {
            List<KafkaSet> joined = new ArrayList<>();
            clusters.removeIf(
                    cluster -> cluster.stream().anyMatch(other -> areOneCluster(set, other)) && joined.addAll(cluster));
            joined.add(set);
            clusters.add(joined);
        }
        Map<String, Long> sharing = clusters.stream()
                .map(Installations::first)
                .collect(Collectors.groupingBy(set -> set.namespace() + " " + set.instance(), Collectors.counting()));
        return clusters.stream()
                .map(cluster -> {
                    KafkaSet first = first(cluster);
                    boolean isAlone = sharing.get(first.namespace() + " " + first.instance()) == 1;
                    return new Workloads(isAlone ? first.instance() : first.name(), cluster);
                })
                .toList();
    }

    private static KafkaSet first(List<KafkaSet> cluster) {
        return cluster.stream().filter(KafkaSet::isBroker).findFirst().orElse(cluster.get(0));
    }

    /** The disks decide, and then Kafka's settings. Labels count only where these leave it open: a release can contain two clusters. */
    private static boolean areOneCluster(KafkaSet one, KafkaSet other) {
        if (!one.namespace().equals(other.namespace())) {
            return false;
        }
        if (holdOneCluster(one, other)) {
            return true;
        }
        boolean sameRelease = one.instance().equals(other.instance());
        if (one.isWithZooKeeper() && other.isWithZooKeeper()) {
            return !one.hasZooKeeperInPod() && zooKeeper(one).equals(zooKeeper(other));
        }
        if (one.isWithZooKeeper() || other.isWithZooKeeper()) {
            // Controllers next to such brokers are those of a migration.
            return sameRelease && !(one.isBroker() && other.isBroker());
        }
        boolean bothWhole = Stream.of(one, other).allMatch(set -> set.isBroker() && set.isController());
        return asks(one, other) || asks(other, one) || (sameRelease && !bothWhole);
    }

    /** People copy a cluster ID from a tutorial into several clusters, but no cluster has a node ID twice. */
    private static boolean holdOneCluster(KafkaSet one, KafkaSet other) {
        List<RunningPod> pods =
                Stream.of(one, other).flatMap(set -> set.running().stream()).toList();
        return !one.running().isEmpty()
                && !other.running().isEmpty()
                && pods.get(0).clusterId().isPresent()
                && pods.stream().map(RunningPod::clusterId).distinct().count() == 1
                && pods.stream()
                                .flatMap(pod -> pod.nodeId().stream())
                                .distinct()
                                .count()
                        == pods.size();
    }

    /** The first server by its short name, and the chroot. */
    private static String zooKeeper(KafkaSet set) {
        return set.setting("zookeeper.connect")
                .orElseThrow()
                .replaceFirst("^([^,:/]*?)(?:[.]svc[^,:/]*)?(?:[,:][^/]*)?(/.*)?$", "$1$2");
    }

    /** Whether the quorum of a set has a pod or a Service of the controllers. */
    private static boolean asks(KafkaSet set, KafkaSet controllers) {
        return controllers.isController()
                && set.quorum().stream()
                        .map(address -> address.replaceFirst(".*@", "").split("[.:]", 2)[0])
                        .anyMatch(host -> controllers.pods().contains(host)
                                || set.objects()
                                        .find("Service", host)
                                        .filter(controllers::isSelectedBy)
                                        .isPresent());
    }
}
