package io.github.kafkak8s.changes.pods;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.MigrationStage;
import io.github.kafkak8s.changes.running.Quorum;
import io.github.kafkak8s.changes.running.Replicas;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.records.Spelling;
import io.github.kafkak8s.yaml.Part;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * StatefulSets that a new rendering has no more: only tools that prune delete them, and their claims stay in any case. Or has
 * under the labels of another name, so that no service finds the pods that run.
 */
public final class RemovedSets {
    private RemovedSets() {}

    public static void check(RunningCluster before, RunningCluster after, Findings findings) {
        boolean none = before.common(after).isEmpty();
        if (none && !before.namespace().equals(after.namespace())) {
            findings.refuse(cluster(before, "namespace", before.namespace(), after.namespace()));
        } else if (none && !before.name().equals(after.name())) {
            findings.refuse(cluster(before, "name", before.name(), after.name()));
        } else {
            // What another coordination leaves behind, QuorumChange says for the whole cluster.
            boolean sameQuorum =
                    before.quorum().map(Quorum::kind).equals(after.quorum().map(Quorum::kind));
            for (RunningSet set : before.missingIn(after)) {
                if (isLeftByMigration(set, before, after)) {
                    leftover(set, after, "Delete the StatefulSet when all other pods have restarted.", findings);
                    // Without pods it has no replicas: whoever scaled it to nothing has moved them.
                } else if (set.pods() > 0 && (set.isBroker() || (sameQuorum && !isMigrating(before, after)))) {
                    removed(set, before, after, findings);
                }
            }
            before.common(after).entrySet().stream()
                    .filter(sets -> loseAddresses(before, after, sets.getKey(), sets.getValue()))
                    .map(sets -> relabelled(sets.getKey(), sets.getValue()))
                    .forEach(findings::refuse);
        }
    }

    private static void removed(RunningSet set, RunningCluster before, RunningCluster after, Findings findings) {
        Optional<RunningSet> twin = twin(set, before, after);
        boolean isEmptied = set.isBroker() && twin.isEmpty() && BrokerChanges.isEmptied(before, set, 0);
        if (isEmptied) {
            BrokerChanges.awaitMoves(before, set, 0, findings);
            // Before the next Job starts: it waits for these pods to stop, and then tells the controllers.
            findings.first(
                    Effect.DYNAMIC,
                    set.name() + ": delete the StatefulSet once its replicas have moved.",
                    delete(set, after));
            BrokerChanges.awaitRemoval(after, findings);
        } else {
            findings.refuse(successor(set, before, after)
                    .map(added -> renamed(set, added))
                    .or(() -> twin.map(added -> sameIds(set, added)))
                    .orElseGet(() -> gone(set)));
            leftover(
                    set,
                    after,
                    set.isBroker()
                            ? "The following command deletes it only if its brokers have no replicas left."
                            : "Delete it only if the new StatefulSet has the metadata of all topics.",
                    findings);
        }
        // New brokers have registered under the ids of old ones.
        if (set.isBroker() && set.clusterId().isPresent() && twin.isEmpty() && !BrokerChanges.isForgotten(after)) {
            before.commonBrokers(after)
                    .ifPresent(stays -> BrokerChanges.unregister(set, 0, stays.getValue(), findings));
        }
        if (isEmptied) {
            claims(set, 0, after.mover().isPresent(), findings);
        }
    }

    /** ZooKeeper at the end of a migration, or controllers after the way back. */
    private static boolean isLeftByMigration(RunningSet set, RunningCluster before, RunningCluster after) {
        boolean isKRaft = MigrationStage.of(before).equals(Optional.of(MigrationStage.KRAFT));
        return set.label("component").equals("zookeeper")
                ? isKRaft
                : set.label("component").equals("controller")
                        && !isKRaft
                        && MigrationStage.of(after).equals(Optional.of(MigrationStage.ZOOKEEPER));
    }

    /** Whether a phase changes, which MigrationChange judges as a whole. */
    private static boolean isMigrating(RunningCluster before, RunningCluster after) {
        Optional<MigrationStage> old = MigrationStage.of(before);
        return old.isPresent() && !old.equals(MigrationStage.of(after));
    }

    /** Whether a service selects the pods that run, and will select only those of the new description. */
    private static boolean loseAddresses(RunningCluster before, RunningCluster after, RunningSet was, RunningSet is) {
        return after.objects()
                .ofKind("Service")
                .anyMatch(service ->
                        selects(before.objects().same(service), was) && selects(service, is) && !selects(service, was));
    }

    private static boolean selects(Part service, RunningSet set) {
        Part selector = service.at("spec", "selector");
        Part labels = set.object().at("spec", "template", "metadata", "labels");
        return service.at("metadata", "namespace").text().equals(set.namespace())
                && !selector.isEmpty()
                && selector.keys().stream().allMatch(key -> selector.at(key).equals(labels.at(key)));
    }

    /** A cluster, or a pool, of another name whose StatefulSets have names of their own. */
    private static Refusal relabelled(RunningSet was, RunningSet is) {
        boolean isCluster = !was.label("instance").equals(is.label("instance"));
        return new Refusal(
                Harm.REMOVED,
                isCluster ? was.label("instance") : was.name(),
                isCluster ? "name" : was.path(),
                isCluster ? was.label("instance") : was.path(),
                isCluster ? is.label("instance") : is.path(),
                "Services select pods by this name, so all running pods would immediately lose their DNS names.",
                "Keep the name.");
    }

    private static Refusal cluster(RunningCluster before, String path, String from, String to) {
        return new Refusal(
                Harm.REMOVED,
                before.name(),
                path,
                from,
                to,
                "All objects, addresses and volume claims would get new names. A second, empty"
                        + " cluster would start, and GitOps tools that prune would delete the running one.",
                (path.equals("name") ? "Keep named(\"" + from + "\")" : "Keep the namespace \"" + from + "\"")
                        + ". To create a second cluster and copy the topics to it, add a second description. To replace "
                        + before.name() + ", first delete the cluster and its folder.");
    }

    /** The StatefulSet that does the same under a new name. */
    private static Optional<RunningSet> successor(RunningSet set, RunningCluster before, RunningCluster after) {
        return after.missingIn(before).stream()
                .filter(added -> added.label("component").equals(set.label("component")))
                .findFirst();
    }

    /** What stays of it, and would be found by a set of the same name. */
    private static void leftover(RunningSet set, RunningCluster after, String when, Findings findings) {
        findings.afterwards(
                Effect.DYNAMIC,
                set.name() + ": kubectl apply leaves this StatefulSet running, but Helm"
                        + " and GitOps tools that prune delete it immediately. "
                        + when,
                set.isBroker() ? Replicas.areGone(set, 0) + " && " + delete(set, after) : delete(set, after));
        claims(set, 0, false, findings);
    }

    /** With its files and services, unless others have its label. */
    private static String delete(RunningSet set, RunningCluster after) {
        String component = set.label("component");
        return after.sets().values().stream()
                        .anyMatch(other -> other.label("component").equals(component))
                ? "kubectl delete statefulset " + set.name() + " -n " + set.namespace()
                : "kubectl delete statefulset,configmap,service,serviceaccount,networkpolicy,poddisruptionbudget -n "
                        + set.namespace() + " -l " + Labels.INSTANCE + "=" + set.label("instance") + ","
                        + Labels.COMPONENT + "=" + component;
    }

    /**
     * Those of pods from an ordinal on, which others of this name would find.
     *
     * @param afterJob whether an earlier step waits for a Job that looks for replicas on these pods
     */
    static void claims(RunningSet set, int fromOrdinal, boolean afterJob, Findings findings) {
        String claims = IntStream.range(fromOrdinal, set.pods())
                .mapToObj(set::claims)
                .flatMap(List::stream)
                .collect(Collectors.joining(" "));
        if (!claims.isEmpty()) {
            // No command of a step: whoever runs all of those would delete records that nobody has moved.
            findings.afterwards(
                    Effect.DYNAMIC,
                    set.name()
                            + ": the volume claims of the removed pods remain. "
                            + (afterJob ? "Continue only if the new Job succeeded. " : "")
                            + "Before you create pods with the same names, delete the claims and their data: "
                            + "kubectl delete pvc " + claims + " -n " + set.namespace());
        }
    }

    /** New brokers that have ids of those that leave. */
    private static Optional<RunningSet> twin(RunningSet set, RunningCluster before, RunningCluster after) {
        List<Integer> ids = set.nodeIds(0, set.pods());
        return after.missingIn(before).stream()
                .filter(added -> set.isBroker() && added.isBroker())
                .filter(added -> added.nodeIds(0, added.pods()).stream().anyMatch(ids::contains))
                .findFirst();
    }

    private static Refusal sameIds(RunningSet set, RunningSet added) {
        return new Refusal(
                Harm.REMOVED,
                set.name(),
                set.path(),
                set.name(),
                added.name(),
                "Both StatefulSets contain " + Replicas.brokers(set.nodeIds(0, set.pods()))
                        + ". The new brokers cannot start while the old ones run, and would have none of their records.",
                "Keep the name. Or add a pool with a different"
                        + " firstNodeId(…), and empty the old brokers with leaving(…).");
    }

    private static Refusal renamed(RunningSet set, RunningSet successor) {
        return new Refusal(
                Harm.REMOVED,
                set.name(),
                set.path() + ".name",
                set.name(),
                successor.name(),
                "Volume claims are named after their StatefulSet, so new"
                        + " pods would start without data, next to the old pods.",
                "Keep name(\"" + set.name() + "\").");
    }

    private static Refusal gone(RunningSet set) {
        return new Refusal(
                Harm.REMOVED,
                set.name(),
                set.path(),
                set.name() + " with " + Spelling.count(set.pods(), "pod"),
                "nothing",
                Replicas.LOST,
                Replicas.moveFrom(set, 0));
    }
}
