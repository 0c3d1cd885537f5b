package io.github.kafkak8s.changes.quorum;

import static io.github.kafkak8s.changes.running.MigrationStage.DUAL_WRITE;
import static io.github.kafkak8s.changes.running.MigrationStage.KRAFT;
import static io.github.kafkak8s.changes.running.MigrationStage.KRAFT_BROKERS;
import static io.github.kafkak8s.changes.running.MigrationStage.ZOOKEEPER;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Findings;
import io.github.kafkak8s.changes.finding.Refusal;
import io.github.kafkak8s.changes.running.KafkaCommand;
import io.github.kafkak8s.changes.running.MigrationStage;
import io.github.kafkak8s.changes.running.MigrationStep;
import io.github.kafkak8s.changes.running.RunningCluster;
import io.github.kafkak8s.changes.running.RunningSet;
import io.github.kafkak8s.facts.Harm;
import io.github.kafkak8s.layout.Labels;
import java.util.Optional;
import java.util.Set;

/** The next phase on the way from ZooKeeper to KRaft, or the way back, with what must be true before. */
record MigrationChange(RunningCluster before, RunningCluster after, Findings findings) {

    /** Whether metadata moves, so that other rules of a quorum do not hold. */
    boolean check() {
        Optional<MigrationStage> old = MigrationStage.of(before);
        Optional<MigrationStage> now = MigrationStage.of(after);
        if (old.isEmpty() || now.isEmpty() || old.equals(now)) {
            return false;
        }
        // Another coordination, without any phase between.
        if (Set.of(old.get(), now.get()).equals(Set.of(ZOOKEEPER, KRAFT))) {
            return false;
        }
        MigrationStep.between(old.get(), now.get())
                .filter(step -> step != MigrationStep.FINISH || !losesZooKeeper())
                .ifPresentOrElse(this::explain, () -> refuse(old.get(), now.get()));
        return true;
    }

    private void explain(MigrationStep step) {
        switch (step) {
            case START_CONTROLLERS ->
                findings.afterwards(
                        Effect.DYNAMIC,
                        "Wait until the controller pods are ready. Then continue with Phase.DUAL_WRITE.");
            case COPY_METADATA ->
                findings.afterwards(
                        Effect.DYNAMIC,
                        "The controllers copy the metadata soon after all brokers have restarted. When"
                                + " the following command prints a line, continue with Phase.KRAFT_BROKERS.",
                        isCopied());
            case MOVE_BROKERS -> {
                findings.first(
                        Effect.ROLLING_RESTART,
                        "Apply this phase only when the following command prints a line."
                                + " Otherwise, all partitions on the brokers become unavailable.",
                        isCopied());
                findings.afterwards(
                        Effect.DYNAMIC,
                        "The brokers now run without ZooKeeper. Until you apply"
                                + " Phase.KRAFT, you can go back to Phase.DUAL_WRITE.");
            }
            case FINISH -> {
                findings.first(
                        Effect.ONE_WAY,
                        "You cannot undo this phase. Apply it only when all brokers have restarted.",
                        before.sets().values().stream()
                                .filter(RunningSet::isBroker)
                                .map(set ->
                                        "kubectl rollout status -n " + set.namespace() + " statefulset/" + set.name())
                                .toArray(String[]::new));
                findings.afterwards(
                        Effect.DYNAMIC,
                        "Once all controllers have restarted, ZooKeeper is no longer needed."
                                + " Then replace KRaft.migration(…) with its KRaft.dedicated(…).");
            }
            case MOVE_BROKERS_BACK ->
                findings.note(
                        Effect.ROLLING_RESTART, "The brokers switch back to ZooKeeper, which still has all metadata.");
            case REVERT -> back();
            case REMOVE_IDLE_CONTROLLERS -> {
                // The controllers have no metadata yet.
            }
        }
    }

    private boolean losesZooKeeper() {
        return before.missingIn(after).stream()
                .anyMatch(set -> set.label("component").equals("zookeeper"));
    }

    /** Until a broker has taken over, nobody elects leaders. */
    private void back() {
        RunningSet controllers = before.missingIn(after).stream()
                .filter(set -> !set.isBroker())
                .findFirst()
                .orElseThrow();
        findings.first(
                Effect.ROLLING_RESTART,
                "To go back to ZooKeeper, stop the controllers, then immediately let a broker take over as controller.",
                "kubectl scale -n " + before.namespace() + " statefulset/" + controllers.name() + " --replicas=0",
                "kubectl wait -n " + before.namespace() + " pod -l " + Labels.INSTANCE + "=" + before.name() + ","
                        + Labels.COMPONENT + "=controller --for=delete --timeout=5m",
                KafkaCommand.of(brokers(), "zookeeper-shell", connect() + " delete /controller"),
                KafkaCommand.of(brokers(), "zookeeper-shell", connect() + " delete /migration"));
    }

    private void refuse(MigrationStage old, MigrationStage now) {
        findings.refuse(new Refusal(
                Harm.COORDINATION,
                before.name(),
                "coordination.phase",
                old.toString(),
                now.toString(),
                old == KRAFT
                        ? "After Phase.KRAFT, you cannot go back to ZooKeeper."
                        : old == KRAFT_BROKERS && now == KRAFT
                                ? "The controllers still write to ZooKeeper, which this change would remove."
                                : "If you skip a phase, all partitions on the brokers become unavailable.",
                old == KRAFT
                        ? "Keep the controllers."
                        : now.compareTo(old) > 0
                                ? "Apply the phases one at a time. The next one is Phase." + old.next() + "."
                                : "To go back, "
                                        + (old == DUAL_WRITE
                                                ? "describe only ZooKeeper."
                                                : "apply Phase.DUAL_WRITE first.")));
    }

    private RunningSet brokers() {
        return before.brokers().orElseThrow();
    }

    /** What the controllers note in ZooKeeper: how much of their own log has been copied. A log line is gone with its pod. */
    private String isCopied() {
        return KafkaCommand.of(brokers(), "zookeeper-shell", connect() + " get /migration")
                + " | grep '\"kraft_metadata_offset\":[1-9]'";
    }

    private String connect() {
        return brokers().settings().get("zookeeper.connect")
                // The brokers' own file has the keys for it.
                + (brokers().settings().containsKey("zookeeper.ssl.client.enable")
                        ? " -zk-tls-config-file /run/kafka/server.properties"
                        : "");
    }
}
