package io.github.kafkak8s.changes.pods;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.KafkaCommand;
import io.github.kafkak8s.changes.running.Replicas;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.layout.Racks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How many nodes a StatefulSet has, and their ids. */
public final class BrokerChanges {
    private BrokerChanges() {}

    public static void check(RunningCluster before, RunningCluster after, Findings findings) {
        before.common(after).forEach((was, is) -> {
            if (was.isBroker() && is.pods() < was.pods()) {
                boolean isEmptied = isEmptied(before, was, is.pods());
                if (isEmptied) {
                    awaitMoves(before, was, is.pods(), findings);
                    awaitRemoval(after, findings);
                } else {
                    findings.refuse(fewer(was, is, after));
                }
                if (is.clusterId().isPresent() && !isForgotten(after)) {
                    unregister(was, is.pods(), was, findings);
                }
                if (isEmptied) {
                    RemovedSets.claims(was, is.pods(), after.mover().isPresent(), findings);
                }
            } else if (was.isBroker() && is.pods() > was.pods()) {
                added(after, is, was.pods(), findings);
            }
            if (was.isBroker() && !hasRack(was) && hasRack(is)) {
                findings.afterwards(Effect.DATA_MOVE, Replicas.moveApart(is, after.mover()));
            }
        });
        if (!before.common(after).isEmpty()) {
            after.missingIn(before).stream()
                    .filter(set -> set.isBroker() && set.pods() > 0)
                    .forEach(set -> added(after, set, 0, findings));
            leaving(before, after, findings);
            again(before, after, findings);
        }
    }

    /** Whether the Job tells the controllers, which it can from Kafka 4.0 on. */
    static boolean isForgotten(RunningCluster after) {
        return after.mover().isPresent() && !after.versionLabel().startsWith("3.");
    }

    private static void added(RunningCluster after, RunningSet set, int fromOrdinal, Findings findings) {
        if (after.mover().isPresent()) {
            findings.note(
                    Effect.DATA_MOVE,
                    set.name() + ": a Job moves replicas to " + Replicas.brokers(set.nodeIds(fromOrdinal, set.pods()))
                            + ".");
            findings.afterwards(
                    Effect.DATA_MOVE,
                    "Wait for the Job that moves replicas to the new brokers.",
                    Replicas.await(after).toArray(String[]::new));
        } else {
            findings.afterwards(Effect.DATA_MOVE, Replicas.moveTo(set, fromOrdinal));
        }
    }

    private static void leaving(RunningCluster before, RunningCluster after, Findings findings) {
        if (!before.leaving().isEmpty() && after.mover().isEmpty()) {
            findings.first(
                    Effect.DATA_MOVE,
                    "Keep rebalancing(…) until you have removed leaving(…) and the next Job has completed. Otherwise, "
                            + Replicas.brokers(before.leaving())
                            + " may get no new partitions, and replication may stay throttled.");
        } else if (before.mover().isPresent() && after.mover().isEmpty()) {
            findings.first(
                    Effect.NONE,
                    "Wait for the Job that moves replicas to finish. If a GitOps"
                            + " tool prunes the running Job, replication stays throttled.",
                    Replicas.await(before).toArray(String[]::new));
        }
        if (!after.leaving().isEmpty() && !after.leaving().equals(before.leaving())) {
            findings.afterwards(
                    Effect.DATA_MOVE,
                    "A Job moves all replicas away from " + Replicas.brokers(after.leaving())
                            + ". When the Job has completed, reduce the number of brokers.",
                    Replicas.await(after).toArray(String[]::new));
        }
    }

    /** Whether a Job moves all replicas away from the brokers from an ordinal on. */
    static boolean isEmptied(RunningCluster before, RunningSet set, int fromOrdinal) {
        return before.mover().isPresent() && before.leaving().containsAll(set.nodeIds(fromOrdinal, set.pods()));
    }

    static void awaitMoves(RunningCluster before, RunningSet set, int fromOrdinal, Findings findings) {
        findings.first(
                Effect.DATA_MOVE,
                set.name() + ": " + Replicas.brokers(set.nodeIds(fromOrdinal, set.pods()))
                        + " will be removed. Before you apply this change, wait for"
                        + " the Job and check that all replicas have moved.",
                Stream.concat(Replicas.await(before), Stream.of(Replicas.areGone(set, fromOrdinal)))
                        .toArray(String[]::new));
    }

    /** If the Job finds replicas on removed brokers, their claims are the only way back. */
    static void awaitRemoval(RunningCluster after, Findings findings) {
        if (after.mover().isPresent()) {
            findings.afterwards(
                    Effect.DATA_MOVE,
                    "Wait for the new Job, which fails if replicas were left on the removed brokers."
                            + " In that case, keep their volume claims and add the brokers again.",
                    Replicas.await(after).toArray(String[]::new));
        }
    }

    /** Kubernetes runs a Job of one name once, and an earlier description may have had the same brokers. */
    private static void again(RunningCluster before, RunningCluster after, Findings findings) {
        after.mover()
                .filter(job -> !before.mover().equals(Optional.of(job)))
                .ifPresent(job -> findings.runAgain(after.namespace(), job, "moves replicas"));
    }

    private static boolean hasRack(RunningSet set) {
        return set.settings().containsKey(Racks.KEY) || set.script().contains(Racks.KEY + "=");
    }

    private static Refusal fewer(RunningSet was, RunningSet is, RunningCluster after) {
        return new Refusal(
                Harm.FEWER_BROKERS,
                was.name(),
                was.path() + ".count",
                Integer.toString(was.pods()),
                Integer.toString(is.pods()),
                Replicas.LOST,
                instead(was, is, after));
    }

    private static String instead(RunningSet was, RunningSet is, RunningCluster after) {
        if (is.pods() < was.voters()) {
            return "Keep at least Brokers.of(" + was.voters()
                    + "), because you cannot remove brokers that are also controllers.";
        }
        return after.brokerPods() < was.copies()
                ? "Keep at least " + was.copies() + " brokers, because the default replication factor is "
                        + was.copies()
                        + ". To use fewer, first reduce the replication factor of all topics with kafka-reassign-partitions.sh."
                : Replicas.moveFrom(was, is.pods());
    }

    /**
     * Until then the controllers go on counting them.
     *
     * @param stays a set with a pod to run the command in
     */
    static void unregister(RunningSet was, int fromOrdinal, RunningSet stays, Findings findings) {
        List<Integer> ids = was.nodeIds(fromOrdinal, was.pods());
        String server = KafkaCommand.server(stays).replace("--command-config", "--config");
        String pods = IntStream.range(fromOrdinal, was.pods())
                .mapToObj(ordinal -> " pod/" + was.pod(ordinal))
                .collect(Collectors.joining());
        List<String> commands = new ArrayList<>();
        commands.add("kubectl wait -n " + was.namespace() + pods + " --for=delete --timeout=15m");
        ids.forEach(
                id -> commands.add(KafkaCommand.of(stays, "kafka-cluster", "unregister " + server + " --id " + id)));
        findings.afterwards(
                Effect.DYNAMIC,
                was.name() + ": unregister " + Replicas.brokers(ids)
                        + " from the controllers once the removed pods have stopped.",
                commands.toArray(String[]::new));
    }
}
