package io.github.kafkak8s.changes.quorum;

import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.network.FullStop;
import io.github.kafkak8s.changes.running.Quorum;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.facts.Harm;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Who keeps the metadata, without which records are folders that nobody reads. */
public final class QuorumChange {
    private static final String VOTERS = "controller.quorum.voters";
    private static final String NEW_CLUSTER = "create a new cluster and copy the topics.";

    private QuorumChange() {}

    public static void check(RunningCluster before, RunningCluster after, Findings findings) {
        Optional<Quorum> old = before.quorum();
        Optional<Quorum> now = after.quorum();
        if (old.isEmpty() || now.isEmpty() || before.common(after).isEmpty()) {
            return;
        }
        newControllers(before, after, findings);
        boolean moves = new MigrationChange(before, after, findings).check();
        if (!old.get().isSame(now.get())) {
            if (!moves || old.get().kind() == now.get().kind()) {
                findings.refuse(coordination(before.name(), old.get(), now.get()));
            }
        } else if (old.get().kind() != Quorum.Kind.EXTERNAL
                && old.get().owner().equals(now.get().owner())
                && !old.get().members().equals(now.get().members())
                && !DynamicQuorum.canChange(old.get(), now.get())) {
            findings.refuse(voters(old.get(), now.get(), after));
        }
        if (old.get().isSame(now.get())) {
            DynamicQuorum.check(before, after, old.get(), now.get(), findings);
        }
    }

    /** They vote already while brokers still have their metadata from ZooKeeper. */
    private static void newControllers(RunningCluster before, RunningCluster after, Findings findings) {
        before.common(after).forEach((was, is) -> {
            boolean isSame = was.setting(VOTERS).equals(is.setting(VOTERS));
            if (was.settings().containsKey("zookeeper.connect") && was.isController() && !isSame) {
                findings.refuse(voters(
                        Quorum.of(List.of(was)).orElseThrow(),
                        Quorum.of(List.of(is)).orElseThrow(),
                        after));
            }
        });
    }

    private static Refusal coordination(String cluster, Quorum old, Quorum now) {
        String effect = "The cluster would lose the metadata of all topics, and the"
                + " brokers would start without their data, or not at all.";
        String instead;
        if (old.kind() == Quorum.Kind.COMBINED) {
            instead = "Keep KRaft.combined(); to add brokers, use voters("
                    + old.members().size() + "). To switch, " + NEW_CLUSTER;
        } else if (old.kind() == Quorum.Kind.EXTERNAL
                && old.kind() == now.kind()
                && chroots(old).equals(chroots(now))) {
            effect = "The two lists share no host, so this may be a different ensemble that does not have your topics.";
            instead = "Keep the old hosts. Accept this change only if the new names point to the same ensemble.";
        } else if (now.kind() == Quorum.Kind.DEDICATED) {
            instead = "To move from ZooKeeper to controllers, use KRaft.migration(…); see docs/migration.md.";
        } else {
            instead = "Keep coordination(…) as it was. To switch, " + NEW_CLUSTER;
        }
        return new Refusal(Harm.COORDINATION, cluster, "coordination", old.words(), now.words(), effect, instead);
    }

    /** The folders in an external ZooKeeper, of which a cluster has one. */
    private static Set<String> chroots(Quorum quorum) {
        return quorum.members().keySet().stream()
                .map(host -> host.replaceFirst("^[^/]*", ""))
                .collect(Collectors.toSet());
    }

    private static Refusal voters(Quorum old, Quorum now, RunningCluster after) {
        boolean combined = old.kind() == Quorum.Kind.COMBINED;
        String path = combined ? "brokers" : "coordination";
        int size = old.members().size();
        if (old.hasMoved(now)) {
            return new Refusal(
                    Harm.VOTERS,
                    old.owner(),
                    path,
                    old.members().get(old.members().firstKey()),
                    now.members().get(now.members().firstKey()),
                    "During a rolling update, quorum members with old and new addresses cannot find each other.",
                    "Keep the addresses. " + FullStop.ADVICE);
        }
        String majorities = "During a rolling update, the pods would disagree about who is in the quorum."
                + " Two leaders could be elected, and topics and settings could be lost."
                + (old.kind() == Quorum.Kind.COMBINED || old.kind() == Quorum.Kind.DEDICATED
                        ? " The pods refuse other ids too, unless their environment variable ACCEPTED_VOTERS lists them."
                        : "");
        if (size == now.members().size()) {
            return new Refusal(
                    Harm.VOTERS,
                    old.owner(),
                    path + ".firstNodeId",
                    String.join(", ", old.members().keySet()),
                    String.join(", ", now.members().keySet()),
                    majorities,
                    "Keep the ids.");
        }
        boolean hasPods = after.sets().values().stream().anyMatch(set -> set.isController() && set.pods() >= size);
        return new Refusal(
                Harm.VOTERS,
                old.owner(),
                combined && hasPods ? "coordination.voters" : path + (combined ? ".count" : ".size"),
                Integer.toString(size),
                Integer.toString(now.members().size()),
                majorities,
                switch (old.kind()) {
                    case COMBINED ->
                        hasPods
                                ? "Use coordination(KRaft.combined().voters(" + size
                                        + ")), so that the other pods are plain brokers."
                                : "Keep at least Brokers.of(" + size + ").";
                    case DEDICATED -> "Keep KRaft.dedicated(" + size + ")" + otherNumber(old, now);
                    default -> "Keep ZooKeeper.ensemble(" + size + ").";
                });
    }

    /** What leads to another number of controllers, if anything does. */
    private static String otherNumber(Quorum old, Quorum now) {
        if (old.isDynamic() && !now.isDynamic()) {
            return ".dynamicQuorum().";
        }
        // A single controller is no majority of any larger quorum.
        if (Math.min(old.members().size(), now.members().size()) == 1) {
            return ". To change from or to a single controller, " + NEW_CLUSTER;
        }
        if (!old.isDynamic()) {
            return ", or first apply dynamicQuorum() in a separate update (Kafka 4.2 or newer); see docs/scaling.md.";
        }
        return Math.abs(old.members().size() - now.members().size()) > 2
                ? ", or change the number in smaller steps."
                : ", because the unchanged controllers would not form a majority.";
    }
}
