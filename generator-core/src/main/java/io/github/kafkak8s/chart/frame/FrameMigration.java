package io.github.kafkak8s.chart.frame;

import io.github.kafkak8s.changes.running.MigrationStage;
import io.github.kafkak8s.changes.running.MigrationStep;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The variables for migrations from ZooKeeper to KRaft. In a chart, a phase is one digit, and a step is the digits of its two phases. */
final class FrameMigration {
    private FrameMigration() {}

    static void putTo(Map<String, Object> context) {
        context.put(
                "phase",
                Stream.of(MigrationStage.values())
                        .collect(Collectors.toMap(MigrationStage::name, FrameMigration::digit)));
        context.put("stepsWithPreparation", steps(true));
        context.put("stepsWithoutPreparation", steps(false));
    }

    /** The steps as a Helm list. */
    private static String steps(boolean needPreparation) {
        return Stream.of(MigrationStep.values())
                .filter(step -> step.needsPreparation() == needPreparation)
                .map(step -> "\"" + digit(step.from()) + digit(step.to()) + "\"")
                .collect(Collectors.joining(" ", "(list ", ")"));
    }

    private static String digit(MigrationStage stage) {
        return Integer.toString(List.of(MigrationStage.values()).indexOf(stage));
    }
}
