package io.github.kafkak8s.takeover;

import io.github.kafkak8s.takeover.collected.RunningPod;
import io.github.kafkak8s.takeover.collected.RunningPods;
import io.github.kafkak8s.takeover.description.Obstacles;
import io.github.kafkak8s.takeover.description.Versions;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.page.NodeFilesCommand;
import io.github.kafkak8s.takeover.running.HiddenSettings;
import io.github.kafkak8s.takeover.running.Installations.Workloads;
import io.github.kafkak8s.takeover.running.KafkaListeners;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an import needs before it describes anything. Each refusal has all problems of its kind, and the way on. */
final class Preconditions {
    private Preconditions() {}

    /** @param mirror whether a new cluster is described, for which the old pods need not be replaceable */
    static void check(Workloads running, boolean mirror) {
        refuse(running.sets().stream()
                .flatMap(set -> HiddenSettings.of(set).stream())
                .toList());
        List<String> problems = new ArrayList<>();
        for (KafkaSet set : running.sets()) {
            if (set.replicas() == 0) {
                problems.add(set.object() + ": has no pods. Scale it back up, and export the objects again.");
            }
            if (set.version().filter(version -> version.isBefore(0, 11)).isPresent()) {
                problems.add(set.container().at("image") + ": "
                        + set.container().text("image") + " contains a Kafka older than 0.11."
                        + " New brokers cannot join such brokers, and MirrorMaker cannot read the settings of their topics."
                        + Versions.UPGRADE_FIRST);
            }
            // Between the two, there are controllers that no description has: new pods would end the migration, or lose
            // it.
            if (!mirror
                    && set.setting("zookeeper.metadata.migration.enable")
                            .orElse("")
                            .equals("true")) {
                problems.add(
                        set.object() + ": is migrating from ZooKeeper to KRaft (zookeeper.metadata.migration.enable)."
                                + " Finish the migration and remove this setting from all pods, then export the objects again.");
            }
        }
        List<String> jars = running.running().stream()
                .flatMap(pod -> pod.jar().stream())
                .distinct()
                .toList();
        if (!mirror && jars.size() > 1) {
            problems.add("The pods run different versions of Kafka: " + String.join(", ", jars)
                    + ". A takeover could downgrade some. Finish the upgrade, and run collect.sh again.");
        }
        if (running.brokers().isEmpty()) {
            problems.add("The input contains controllers but no brokers. Export the StatefulSets of both.");
        } else if (!mirror
                && running.brokers().get(0).setting("process.roles").isPresent()
                && running.sets().stream().noneMatch(KafkaSet::isController)) {
            // They would become controllers themselves, without the metadata of any topic.
            problems.add(
                    "The input contains brokers but no controllers. Export the StatefulSets of both. If the input has both,"
                            + " give their pod templates the same label app.kubernetes.io/instance there.");
        }
        running.brokers().stream().limit(1).forEach(brokers -> protocols(brokers, mirror, problems));
        refuse(problems);
        List<String> obstacles = mirror ? List.of() : Obstacles.of(running);
        if (!obstacles.isEmpty()) {
            throw new ImportException(String.join("\n", obstacles) + "\n" + Obstacles.WAY_OUT);
        }
    }

    /** A takeover can leave a listener of clients behind, by name. A new cluster would take it for one without a login. */
    private static void protocols(KafkaSet brokers, boolean mirror, List<String> problems) {
        KafkaListeners listeners = brokers.listeners();
        Stream.concat(Stream.of(listeners.betweenBrokers()), mirror ? listeners.ofClients().stream() : Stream.empty())
                .distinct()
                .filter(name -> !listeners.showsProtocol(name))
                .forEach(name ->
                        problems.add(brokers.object() + ": the input does not show the protocol of the listener " + name
                                + ". Look up listener.security.protocol.map in a pod, and add it to the input."));
    }

    /**
     * Refuses a takeover unless the disks of all pods have told their IDs.
     *
     * @param hasFile whether there is a {@code meta.txt}
     * @param warnings what the command for that file may have wrong
     */
    static void checkIds(Workloads running, boolean hasFile, List<String> warnings) {
        RunningPods facts = running.sets().get(0).facts();
        List<RunningPod> unknown = running.sets().stream()
                .flatMap(set -> set.pods().stream()
                        .map(facts::get)
                        // With ZooKeeper, the description needs no cluster ID, and the disks of old versions have none.
                        .filter(pod ->
                                pod.nodeId().isEmpty() || (pod.clusterId().isEmpty() && !set.isWithZooKeeper())))
                .toList();
        if (unknown.isEmpty()) {
            return;
        }
        String pods = unknown.stream().map(RunningPod::name).collect(Collectors.joining(", "));
        if (facts.areCollected()) {
            throw new ImportException("The input lacks the node IDs and the cluster ID of " + pods
                    + ". Wait until Kafka runs in all pods, and run collect.sh again."
                    + unknown.stream()
                            .flatMap(RunningPod::unread)
                            .map(reason -> "\n" + reason)
                            .collect(Collectors.joining()));
        }
        String cause = !hasFile
                ? "import needs the node IDs and the cluster ID from the disks of " + pods + "."
                : unknown.stream().allMatch(pod -> facts.byName().containsKey(pod.name()))
                        ? "The kafka-k8s.meta file names " + pods + ", but not their node IDs and cluster ID."
                                + " Probably kubectl exec failed, so read its error messages."
                        : "The kafka-k8s.meta file does not contain the node IDs and the cluster ID of " + pods + ".";
        throw new ImportException(
                warnings.stream().map(warning -> warning + "\n").collect(Collectors.joining()) + cause
                        + " It is safest to " + RunningPods.COLLECT
                        + " Or run the following command in a POSIX shell, then run import again with -Dkafka-k8s.meta=meta.txt:\n\n"
                        + NodeFilesCommand.of(running.sets()));
    }

    private static void refuse(List<String> problems) {
        if (!problems.isEmpty()) {
            throw new ImportException(String.join("\n", problems));
        }
    }
}
