package io.github.kafkak8s.changes.running;

import java.util.Optional;
import java.util.stream.Stream;

/** The changes of the stage that one update may make. The guard of the manifests and the guard of the chart both allow these steps. */
public enum MigrationStep {
    START_CONTROLLERS(MigrationStage.ZOOKEEPER, MigrationStage.CONTROLLERS, false),
    COPY_METADATA(MigrationStage.CONTROLLERS, MigrationStage.DUAL_WRITE, false),
    MOVE_BROKERS(MigrationStage.DUAL_WRITE, MigrationStage.KRAFT_BROKERS, true),
    FINISH(MigrationStage.KRAFT_BROKERS, MigrationStage.KRAFT, true),
    MOVE_BROKERS_BACK(MigrationStage.KRAFT_BROKERS, MigrationStage.DUAL_WRITE, false),
    REVERT(MigrationStage.DUAL_WRITE, MigrationStage.ZOOKEEPER, true),
    REMOVE_IDLE_CONTROLLERS(MigrationStage.CONTROLLERS, MigrationStage.ZOOKEEPER, false);

    private final MigrationStage from;
    private final MigrationStage to;
    private final boolean needsPreparation;

    MigrationStep(MigrationStage from, MigrationStage to, boolean needsPreparation) {
        this.from = from;
        this.to = to;
        this.needsPreparation = needsPreparation;
    }

    /** The step between two stages; empty if one update must not make that change. */
    public static Optional<MigrationStep> between(MigrationStage from, MigrationStage to) {
        return Stream.of(values())
                .filter(step -> step.from == from && step.to == to)
                .findFirst();
    }

    public MigrationStage from() {
        return from;
    }

    public MigrationStage to() {
        return to;
    }

    /** Whether the user must run commands before the update. {@code plan} lists the commands, and a chart asks for consent. */
    public boolean needsPreparation() {
        return needsPreparation;
    }
}
