package io.github.kafkak8s.changes.pods;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.running.PodData;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.yaml.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which pods the StatefulSet's controller replaces, and because of what. */
public final class Restarts {
    private static final String CHECKSUM = "checksum/";
    private static final String[] REQUIRED_NODES = {
        "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"
    };
    private static final String[] USER = {"securityContext", "runAsUser"};
    private static final String[] GROUP = {"securityContext", "fsGroup"};
    /** How many pods an update stops at the same time. */
    private static final String MOST_DOWN = "maxUnavailable";

    /** As many names as one line holds. */
    private static final int MOST = 6;

    private Restarts() {}

    public static void check(RunningCluster before, RunningCluster after, Findings findings) {
        List<RunningSet> brokers = new ArrayList<>();
        before.common(after).forEach((was, is) -> {
            List<String> reasons = reasons(was, is);
            if (reasons.isEmpty()) {
                return;
            }
            int pods = Math.min(was.pods(), is.pods());
            findings.restart(
                    was.name(),
                    (pods == 1 ? "its pod restarts" : "its " + pods + " pods restart one after another")
                            + ", because of changes to " + String.join(", ", reasons) + "." + outage(before, was));
            if (new PodData(after.objects(), is).isInEmptyDirs()) {
                emptied(before, was, is, findings);
            }
            if (!was.claims(0).isEmpty() && asksForOtherNodes(was, is)) {
                findings.first(
                        Effect.ROLLING_RESTART,
                        was.name()
                                + ": disks cannot move to another zone or node. If no node with the new labels can reach a"
                                + " pod's disk, the pod stays Pending and blocks the update. Keep the old node labels"
                                + (was.isBroker()
                                        ? ", or add a brokerPool(…) on the new nodes and move the replicas there."
                                        : "."));
            }
            if (!was.claims(0).isEmpty() && isOnlyOtherUser(was, is)) {
                findings.first(
                        Effect.ROLLING_RESTART,
                        was.name() + ": its files belong to the user "
                                + was.podSpec().at(USER).text()
                                + ", so the first restarted pod would fail. Kubernetes updates file permissions"
                                + " only when the group changes. Change both user and group, or keep the user.");
            }
            if (was.isBroker()) {
                brokers.add(was);
            }
        });
        if (brokers.size() < 2) {
            return;
        }
        if (brokers.stream().allMatch(Restarts::takesTurns)) {
            findings.note(
                    Effect.ROLLING_RESTART,
                    names(brokers) + " are updated at the same time, but their pods take turns to restart.");
        } else {
            oneAfterAnother(brokers, findings);
        }
    }

    /** No other pod takes over from the only broker, controller or ZooKeeper server. */
    private static String outage(RunningCluster before, RunningSet set) {
        if (set.isBroker() && before.brokerPods() == 1) {
            return " The cluster is unavailable meanwhile, because it has only one broker.";
        }
        if (set.isBroker() ? set.voters() == 1 : set.pods() == 1) {
            return " The cluster is partly unavailable meanwhile, because it has only one "
                    + (set.label("component").equals("zookeeper") ? "ZooKeeper server" : "controller")
                    + ". Kafka cannot elect leaders or create topics during the restart.";
        }
        return "";
    }

    /** Else two brokers with replicas of the same partition stop at the same time. GitOps tools keep the held restarts, too. */
    private static void oneAfterAnother(List<RunningSet> brokers, Findings findings) {
        List<RunningSet> later = brokers.subList(1, brokers.size());
        findings.first(
                Effect.ROLLING_RESTART,
                names(later) + ": pause the rolling update until "
                        + brokers.get(0).name()
                        + " has restarted, because the running pods do not wait for pods of other StatefulSets.",
                later.stream().map(set -> set.hold(set.pods())).toArray(String[]::new));
        for (RunningSet set : later) {
            findings.afterwards(
                    Effect.ROLLING_RESTART,
                    set.name() + ": resume the rolling update.",
                    set.hold(0),
                    set.awaitRollout());
        }
    }

    private static void emptied(RunningCluster before, RunningSet was, RunningSet is, Findings findings) {
        String data = was.name() + ": its data is in emptyDirs, which are deleted with their pods, so ";
        int pods = was.isBroker() ? before.brokerPods() : was.pods();
        int together = is.object()
                .at("spec", "updateStrategy", "rollingUpdate", MOST_DOWN)
                .number(1);
        if (pods <= together) {
            findings.first(
                    Effect.ONE_WAY,
                    data + (was.isBroker() ? "you lose all records." : "you lose all topics.")
                            + " If you need them, first copy them to another cluster.");
        } else if (was.isBroker() && was.copies() == 1) {
            findings.first(
                    Effect.ONE_WAY,
                    data
                            + "you lose all records of topics with one replica. This cluster's default replication factor"
                            + " is 1. To keep the records, first add replicas with kafka-reassign-partitions.sh.");
        } else {
            findings.note(Effect.DATA_MOVE, data + "each restarted pod copies the data from the other pods.");
        }
    }

    private static boolean asksForOtherNodes(RunningSet was, RunningSet is) {
        Part selector = is.podSpec().at("nodeSelector");
        Part required = is.podSpec().at(REQUIRED_NODES);
        return was.podSpec().at("nodeSelector").differences(selector).stream().anyMatch(selector.keys()::contains)
                || (!required.isEmpty() && !required.equals(was.podSpec().at(REQUIRED_NODES)));
    }

    /** {@code fsGroupChangePolicy: OnRootMismatch} compares the group of the volume's root. */
    private static boolean isOnlyOtherUser(RunningSet was, RunningSet is) {
        return !was.podSpec().at(USER).equals(is.podSpec().at(USER))
                && was.podSpec().at(GROUP).equals(is.podSpec().at(GROUP));
    }

    private static String names(List<RunningSet> sets) {
        return sets.stream().map(RunningSet::name).collect(Collectors.joining(", "));
    }

    /** Whether a pod asks for the replicas of others before it stops: not those of older renderings. */
    private static boolean takesTurns(RunningSet brokers) {
        Part kafka = brokers.podSpec().at("containers").named("kafka");
        return !kafka.at("lifecycle", "preStop").isEmpty();
    }

    private static List<String> reasons(RunningSet was, RunningSet is) {
        Part old = was.object().at("spec", "template");
        Part now = is.object().at("spec", "template");
        List<String> reasons = new ArrayList<>();
        for (String annotation : old.at("metadata", "annotations").differences(now.at("metadata", "annotations"))) {
            String file = annotation.startsWith(CHECKSUM) ? annotation.substring(CHECKSUM.length()) : "";
            reasons.add(file.isEmpty() ? "the annotation " + annotation : file + keys(file, was, is));
        }
        for (String label : old.at("metadata", "labels").differences(now.at("metadata", "labels"))) {
            reasons.add("the label " + label);
        }
        for (String field : old.at("spec").differences(now.at("spec"))) {
            if (field.equals("containers") || field.equals("initContainers")) {
                containers(old.at("spec", field), now.at("spec", field), reasons);
            } else {
                reasons.add("the pod field " + field);
            }
        }
        return reasons;
    }

    /** The settings that changed in the file that has them. */
    private static String keys(String file, RunningSet was, RunningSet is) {
        if (!file.equals("server.properties") && !file.equals("zoo.cfg")) {
            return "";
        }
        List<String> keys = new Part(was.settings())
                .differences(new Part(is.settings())).stream()
                        // The generator's lines with these keys are not a part of the checksum.
                        .filter(key ->
                                !key.equals(RenderedKeys.FEWER_NAMES) && !key.endsWith(RenderedKeys.OTHER_SUBJECT))
                        .toList();
        return keys.isEmpty()
                ? ""
                : " (" + String.join(", ", keys.subList(0, Math.min(MOST, keys.size())))
                        + (keys.size() > MOST ? " …)" : ")");
    }

    private static void containers(Part old, Part now, List<String> reasons) {
        Set<String> names = Stream.concat(old.items().stream(), now.items().stream())
                .map(container -> container.at("name").text())
                .collect(Collectors.toCollection(TreeSet::new));
        for (String name : names) {
            Part was = old.named(name);
            Part is = now.named(name);
            if (was.isEmpty() || is.isEmpty()) {
                reasons.add("the container " + name + (is.isEmpty() ? " (removed)" : " (added)"));
            } else if (!was.equals(is)) {
                reasons.add(was.differences(is).stream()
                        .map(field -> field.equals("env") ? "environment variables" : field)
                        .collect(Collectors.joining(", ", "the container " + name + " (", ")")));
            }
        }
    }
}
