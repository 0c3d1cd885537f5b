package io.github.kafkak8s.takeover.description;

import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.takeover.collected.RunningPods;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.running.Installations.Workloads;
import io.github.kafkak8s.takeover.running.KafkaListeners;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.takeover.running.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Why new pods cannot replace the old ones on their volumes. Whoever meets one of these needs a new cluster, and MirrorMaker. */
public final class Obstacles {
    /** What ends a message with obstacles. */
    public static final String WAY_OUT =
            "To describe a new cluster next to the old one, with MirrorMaker to copy the records,"
                    + " run import again with -Dkafka-k8s.mirror=true";

    private final List<String> found = new ArrayList<>();

    private Obstacles() {}

    /** All that show without a look at the disks, each with its place. */
    public static List<String> of(Workloads running) {
        Obstacles obstacles = new Obstacles();
        for (KafkaSet set : running.sets()) {
            obstacles.workload(set);
            if (!set.isDeployment() && obstacles.mode(set)) {
                obstacles.storage(set);
            }
        }
        running.brokers().stream().findFirst().ifPresent(obstacles::connections);
        obstacles.pools(running.brokers());
        obstacles.quorum(running.sets().stream().filter(KafkaSet::isController).toList());
        obstacles.voters(running.sets());
        obstacles.voterNames(running.sets());
        return obstacles.found;
    }

    /** Whether somebody has accepted that the records of a StatefulSet are on no claim, which asks for a new cluster. */
    public static boolean isMoveAccepted(Workloads running, Set<String> accepted) {
        return running.sets().stream()
                .anyMatch(set -> accepted.contains("records:" + set.name())
                        && Place.of(set).stream()
                                .anyMatch(place -> place.claim().isEmpty()));
    }

    private void addIf(boolean condition, Field place, String reason) {
        if (condition) {
            found.add(place + ": " + reason);
        }
    }

    private void workload(KafkaSet set) {
        Field object = set.object();
        addIf(
                set.isDeployment(),
                object,
                "the pods of a Deployment have no fixed names, so new pods cannot take their place.");
        for (Field owner : object.items("metadata", "ownerReferences")) {
            addIf(
                    owner.text("controller").equals("true"),
                    object,
                    "belongs to the " + owner.text("kind") + " " + owner.name() + " of " + owner.text("apiVersion")
                            + ", whose operator would undo a takeover.");
        }
        addIf(
                object.given("spec", "ordinals", "start")
                        .filter(start -> !start.equals("0"))
                        .isPresent(),
                object,
                "does not number its pods from 0 (spec.ordinals).");
        addIf(
                set.isController()
                        && set.version()
                                .filter(version -> version.isBefore(3, 3))
                                .isPresent(),
                set.container().at("image"),
                "KRaft clusters older than Kafka 3.3 were not production-ready and cannot be upgraded.");
    }

    /** False if the input does not even show whether the pods use ZooKeeper, let alone where their records are. */
    private boolean mode(KafkaSet set) {
        boolean isKnown = set.showsSettings();
        addIf(
                !isKnown,
                set.object(),
                "import finds neither zookeeper.connect nor process.roles, so the image "
                        + set.container().text("image")
                        + " writes its settings in a way of its own. To take it over, look up zookeeper.connect or process.roles, listeners and"
                        + " log.dirs in a pod. Add them to the input as variables, such as KAFKA_LOG_DIRS. Or "
                        + RunningPods.COLLECT);
        addIf(
                set.hasZooKeeperInPod(),
                set.settings().getOrDefault("zookeeper.connect", set.object()),
                "ZooKeeper runs in Kafka's own pod, and the new pods contain no ZooKeeper.");
        return isKnown;
    }

    /** The entrypoint of an image may choose a log directory on a claim, which the input does not show. */
    private static String assumption(KafkaSet set) {
        boolean isNamed =
                set.setting("log.dirs").or(() -> set.setting("log.dir")).isPresent();
        return isNamed
                        || set.isCollected()
                        || set.object().items("spec", "volumeClaimTemplates").isEmpty()
                ? ""
                : " import assumes this directory, because the input does not set log.dirs. Look up log.dirs in a pod."
                        + " If the directory differs, add it to the input as the variable KAFKA_LOG_DIRS.";
    }

    private void storage(KafkaSet set) {
        Field object = set.object();
        List<Place> places = Place.of(set);
        List<String> dirs = set.logDirs();
        String all = String.join(", ", dirs);
        List<Place> without =
                places.stream().filter(place -> place.claim().isEmpty()).toList();
        if (without.size() == places.size()) {
            found.add(object + ": the records in " + all + " are "
                    + without.get(0).instead() + "." + assumption(set));
            return;
        }
        boolean differ =
                Stream.of("log.dirs", "log.dir").anyMatch(key -> set.values(key).size() > 1);
        dirs.forEach(dir -> addIf(
                differ || dir.contains("$"),
                object,
                "the log directory " + dir + " has a different name in each pod, which kafka-k8s does not support."
                        + " To take it over, use an init container to rename it to the same name in all pods."
                        + " Then set log.dirs to that name, and export the objects again."));
        String metadata = set.setting("metadata.log.dir").orElse(dirs.get(0));
        addIf(
                !metadata.equals(dirs.get(0)),
                object,
                "keeps the metadata log in " + metadata + ", a separate directory that kafka-k8s cannot take over."
                        + " Without this log, your topics would be out of reach.");
        addIf(
                places.stream()
                        .anyMatch(place -> place.mount().at("subPathExpr").isPresent()),
                object,
                "stores its records in a different folder for each pod (subPathExpr), which kafka-k8s does not support.");
        addIf(
                !without.isEmpty(),
                object,
                "has only some of its log directories on volume claims: " + all
                        + ". To take it over, first move all replicas to the"
                        + " directories on claims, using kafka-reassign-partitions with log_dirs.");
        addIf(
                without.isEmpty()
                        && places.stream().map(Place::folder).distinct().count() > 1,
                object,
                "stores its records in folders with different names: " + all
                        + ". All volumes must use the same logFolder."
                        + " To take it over, first move all replicas to one of these folders, using kafka-reassign-partitions with log_dirs.");
    }

    private void connections(KafkaSet brokers) {
        KafkaListeners listeners = brokers.listeners();
        connection(brokers, listeners.betweenBrokers(), InheritedOptions.TO_BROKERS);
        if (!brokers.isWithZooKeeper() && !listeners.ofControllers().isEmpty()) {
            String name = listeners.ofControllers().get(0);
            connection(brokers, name, InheritedOptions.TO_CONTROLLERS);
            addIf(
                    brokers.setting("controller.quorum.bootstrap.servers").isPresent() && !name.equals("CONTROLLER"),
                    brokers.object(),
                    "the controller listener is named " + name
                            + ", but the new pods name it CONTROLLER, so old and new controllers would not find each other.");
        }
    }

    private void connection(KafkaSet brokers, String listener, String mechanism) {
        String protocol = brokers.listeners().protocol(listener);
        String login = InheritedOptions.mechanism(brokers, mechanism);
        switch (protocol) {
            case "PLAINTEXT" -> {}
            case "SASL_PLAINTEXT" ->
                addIf(
                        !KafkaListeners.WITH_PASSWORD.contains(login),
                        brokers.object(),
                        "the old pods authenticate to each other with " + login + " (" + mechanism
                                + "), but the new pods support only PLAIN and SCRAM.");
            default ->
                found.add(brokers.object() + ": the old pods connect to each other with TLS (" + listener + " is "
                        + protocol + "). The new pods use different certificates and could not join them.");
        }
    }

    private void pools(List<KafkaSet> brokers) {
        for (KafkaSet set : brokers) {
            addIf(
                    !set.isDeployment() && !ports(set).equals(ports(brokers.get(0))),
                    set.object(),
                    "has other listeners or ports than " + brokers.get(0).name()
                            + ", but in kafka-k8s all brokers have the same.");
        }
    }

    private static Map<String, Integer> ports(KafkaSet brokers) {
        Map<String, Integer> ports = brokers.listeners().ports();
        ports.keySet().removeAll(brokers.listeners().ofControllers());
        return ports;
    }

    private void quorum(List<KafkaSet> controllers) {
        if (controllers.size() > 1) {
            found.add(controllers.stream().map(KafkaSet::name).collect(Collectors.joining(", "))
                    + ": each contains controllers, but kafka-k8s keeps all controllers in one StatefulSet.");
        } else if (controllers.size() == 1 && !controllers.get(0).isDeployment()) {
            KafkaSet set = controllers.get(0);
            int pods = set.replicas();
            addIf(
                    pods > 0 && pods % 2 == 0,
                    set.object(),
                    "has " + pods
                            + " controllers, but kafka-k8s supports only odd numbers, and a takeover cannot change a quorum.");
            // A list that a script completes says nothing about its length.
            List<String> voters = set.setting("controller.quorum.voters").isPresent() ? set.quorum() : List.of();
            addIf(
                    voters.size() > 1
                            && voters.size() != pods
                            && voters.stream().allMatch(voter -> voter.matches("[0-9]+@.*")),
                    set.object(),
                    "controller.quorum.voters lists " + voters.size() + " controllers, but the StatefulSet has " + pods
                            + " pods. A takeover makes every pod of this StatefulSet a voter, and no other pod.");
        }
    }

    /** A dynamic quorum has its voters in no setting. */
    private void voters(List<KafkaSet> sets) {
        List<Integer> controllers = sets.stream()
                .filter(KafkaSet::isController)
                .flatMap(set -> set.pods().stream().map(set.facts()::get))
                .map(pod -> pod.nodeId().orElse(-1))
                .sorted()
                .toList();
        sets.stream()
                .filter(KafkaSet::hasDynamicQuorum)
                .flatMap(set -> set.running().stream())
                .filter(pod -> !pod.voters().isEmpty() && !controllers.contains(-1))
                .limit(1)
                .forEach(pod -> addIf(
                        !pod.voters().equals(controllers),
                        pod.collected().at("voters"),
                        "the quorum has the voters " + pod.voters() + ", but the controller pods have the node IDs "
                                + controllers
                                + ". kafka-k8s makes each of these pods a voter, and no other pod. To take the cluster over, first"
                                + " add or remove voters with kafka-metadata-quorum."));
    }

    /** Old pods must find the new controllers under the names that they know. */
    private void voterNames(List<KafkaSet> sets) {
        List<KafkaSet> controllers =
                sets.stream().filter(KafkaSet::isController).toList();
        if (controllers.size() != 1
                || sets.stream().mapToInt(KafkaSet::replicas).sum() == 1) {
            return;
        }
        KafkaSet quorum = controllers.get(0);
        sets.stream()
                .filter(set -> !set.hasDynamicQuorum() && (!set.isController() || quorum.replicas() > 1))
                .flatMap(set -> set.quorum().stream())
                .map(voter -> voter.replaceFirst(".*@", "").split("[.:]", 2)[0])
                .distinct()
                .filter(host -> !quorum.service().orElse("").equals(host))
                .flatMap(host -> quorum.objects().find("Service", host).stream())
                .filter(service -> !service.entries("spec", "selector").keySet().equals(Set.of(Labels.POD_NAME)))
                .forEach(service ->
                        found.add(service + ": the old pods find a controller through this Service, which would not"
                                + " select the new pod. To take the cluster over, make the Service select only the label "
                                + Labels.POD_NAME + ", and export the objects again."));
    }
}
