package io.github.kafkak8s.changes.quorum;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.objects.ImmutableFields;
import io.github.kafkak8s.changes.running.KafkaCommand;
import io.github.kafkak8s.changes.running.Quorum;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.facts.Harm;
import java.util.Map;

/**
 * Controllers that decide who votes. New ones take the list in their file for the voters until they have found the leader, so that
 * those which stay must be a majority of it.
 */
final class DynamicQuorum {
    private static final String FEATURE = "kraft.version";
    /** The first Kafka that can unregister a controller. */
    private static final String UNREGISTERING = "4.4";

    private DynamicQuorum() {}

    /** Whether controllers may come, or go. */
    static boolean canChange(Quorum old, Quorum now) {
        boolean grows = now.members().size() > old.members().size();
        Map<String, String> more = (grows ? now : old).members();
        Map<String, String> less = (grows ? old : now).members();
        return old.isDynamic()
                && now.isDynamic()
                && more.entrySet().containsAll(less.entrySet())
                && less.size() * 2 > more.size();
    }

    static void check(RunningCluster before, RunningCluster after, Quorum old, Quorum now, Findings findings) {
        before.brokers().ifPresent(brokers -> check(before, after, brokers, old, now, findings));
        before.common(after).forEach((was, is) -> {
            if (was.name().equals(old.owner())
                    && is.pods() < was.pods()
                    && !ImmutableFields.changed("StatefulSet", was.object(), is.object())
                            .isEmpty()) {
                findings.refuse(new Refusal(
                        Harm.VOTERS,
                        was.name(),
                        "coordination",
                        "",
                        "",
                        "Another change requires recreating the StatefulSet. All controllers would"
                                + " then restart while the removed ones still count toward the majority.",
                        "Change the number of controllers in a separate update."));
            }
        });
    }

    private static void check(
            RunningCluster before,
            RunningCluster after,
            RunningSet brokers,
            Quorum old,
            Quorum now,
            Findings findings) {
        String server = KafkaCommand.server(brokers);
        if (!old.isDynamic() && now.isDynamic()) {
            findings.afterwards(
                    Effect.ONE_WAY,
                    now.owner()
                            + ": when all its pods have restarted, turn on the dynamic quorum. You cannot undo this.",
                    KafkaCommand.of(brokers, "kafka-features", server + " upgrade --feature " + FEATURE + "=1"));
        } else if (old.isDynamic() && !now.isDynamic()) {
            findings.first(
                    Effect.ROLLING_RESTART,
                    now.owner()
                            + ": the quorum stays dynamic, but a controller with a new"
                            + " disk can no longer join it. Keep dynamicQuorum().");
        }
        if (old.isDynamic() && !old.members().equals(now.members())) {
            resize(before, after, brokers, old, now, findings);
        }
    }

    private static void resize(
            RunningCluster before,
            RunningCluster after,
            RunningSet brokers,
            Quorum old,
            Quorum now,
            Findings findings) {
        if (canChange(old, now)) {
            // Nothing rendered says whether somebody has run the command above.
            findings.refuse(new Refusal(
                    Harm.VOTERS,
                    now.owner(),
                    "coordination.size",
                    Integer.toString(old.members().size()),
                    Integer.toString(now.members().size()),
                    "If the dynamic quorum is not turned on yet, two leaders could"
                            + " be elected, and topics and settings could be lost.",
                    "Accept this change only if the following command prints a line: "
                            + KafkaCommand.of(brokers, "kafka-features", KafkaCommand.server(brokers) + " describe")
                            + " | grep '" + FEATURE
                            + ".*FinalizedVersionLevel: 1'"));
        }
        before.sets().values().stream()
                .filter(set -> set.name().equals(old.owner()) && now.members().size() < set.pods())
                .forEach(controllers -> {
                    int staying = now.members().size();
                    leave(brokers, controllers, staying, findings);
                    // The removed controllers never run the Kafka of the new description.
                    if (!before.versionLabel().isEmpty()
                            && FeatureChange.isOlder(before.versionLabel(), UNREGISTERING)) {
                        findings.refuse(stayRegistered(before, controllers, staying));
                    } else if (!FeatureChange.isOlder(after.versionLabel(), UNREGISTERING)) {
                        unregister(before, brokers, controllers, staying, findings);
                    }
                });
    }

    /** Kafka checks each feature upgrade against all registered controllers, and unregisters none before such an upgrade. */
    private static Refusal stayRegistered(RunningCluster before, RunningSet controllers, int staying) {
        return new Refusal(
                Harm.FEWER_CONTROLLERS,
                controllers.name(),
                "coordination.size",
                Integer.toString(controllers.pods()),
                Integer.toString(staying),
                "Kafka " + before.versionLabel()
                        + " cannot unregister the removed controllers, so you could not finalize any later Kafka.",
                "Upgrade to Kafka " + UNREGISTERING + " or newer first, and remove the controllers in a later change.");
    }

    /** This step follows the rolling update, because it may have to wait until the user has finalized Kafka. */
    private static void unregister(
            RunningCluster before, RunningSet brokers, RunningSet controllers, int fromOrdinal, Findings findings) {
        findings.afterwards(
                Effect.DYNAMIC,
                controllers.name() + ": unregister the removed controllers, or you cannot finalize a later Kafka."
                        + (FeatureChange.isOlder(before.finalizedVersion(), UNREGISTERING)
                                ? " If the cluster does not support that yet, finalize Kafka " + UNREGISTERING
                                        + ", and repeat this step."
                                : ""),
                controllers.nodeIds(fromOrdinal, controllers.pods()).stream()
                        .map(id -> KafkaCommand.of(
                                brokers,
                                "kafka-cluster",
                                "unregister-controller " + KafkaCommand.server(brokers) + " --id " + id))
                        .toArray(String[]::new));
    }

    /** Until their votes are gone, those that left count for the majority: another one that restarts could miss. */
    private static void leave(RunningSet brokers, RunningSet controllers, int fromOrdinal, Findings findings) {
        findings.first(
                Effect.DYNAMIC,
                controllers.name() + ": pause the rolling update until the removed controllers are no longer voters.",
                controllers.hold(controllers.pods()));
        for (int ordinal = fromOrdinal; ordinal < controllers.pods(); ordinal++) {
            forget(brokers, controllers, ordinal, findings);
        }
        findings.afterwards(
                Effect.ROLLING_RESTART,
                controllers.name() + ": resume the rolling update.",
                controllers.hold(0),
                controllers.awaitRollout());
    }

    /** A controller that has stopped still counts for the majority, and one that runs would join again. */
    private static void forget(RunningSet brokers, RunningSet controllers, int ordinal, Findings findings) {
        String server = KafkaCommand.server(brokers);
        String tool = "kafka-metadata-quorum";
        int id = controllers.nodeIds(ordinal, ordinal + 1).get(0);
        String directory = KafkaCommand.of(brokers, tool, server + " describe --replication") + " | awk '$1 == " + id
                + " { print $2 }'";
        findings.afterwards(
                Effect.DYNAMIC,
                controllers.name() + ": once " + controllers.pod(ordinal) + " has stopped, remove it from the quorum.",
                "kubectl wait -n " + controllers.namespace() + " pod/" + controllers.pod(ordinal)
                        + " --for=delete --timeout=10m",
                KafkaCommand.of(
                        brokers,
                        tool,
                        server + " remove-controller --controller-id " + id + " --controller-directory-id \"$("
                                + directory + ")\""));
    }
}
