package io.github.kafkak8s.goals;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.folders.Log;
import io.github.kafkak8s.output.TextFiles;
import io.github.kafkak8s.plan.Colours;
import io.github.kafkak8s.plan.Plan;
import io.github.kafkak8s.plan.PlanJson;
import io.github.kafkak8s.plan.PlanPage;
import io.github.kafkak8s.plan.PlanText;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows plans, writes them to files, and fails for those that are too bad.
 *
 * @param files ending in {@code .md} or {@code .json}
 * @param limit the mildest effect that fails
 */
public record PlanReport(List<Path> files, Optional<Effect> limit) {
    /**
     * Checks the options.
     *
     * @param failOn the name of an effect; null or {@code none} if no plan fails
     */
    public static PlanReport of(List<Path> files, String failOn) {
        for (Path file : files) {
            String name = String.valueOf(file.getFileName());
            if (!name.matches(".+[.](md|json)")) {
                throw new GoalException(
                        "kafka-k8s.planFiles: " + name + " must end in .md or .json. Use e.g. plan.md.");
            }
        }
        return new PlanReport(
                files, Optional.ofNullable(failOn).map(PlanReport::effect).filter(effect -> effect != Effect.NONE));
    }

    private static Effect effect(String failOn) {
        return Stream.of(Effect.values())
                .filter(effect -> effect.toString().equals(failOn.strip().toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> new GoalException("kafka-k8s.failOn: \"" + failOn
                        + "\" is not an effect. Use one of "
                        + Stream.of(Effect.values()).map(Effect::toString).collect(Collectors.joining(", ")) + "."));
    }

    public static void show(List<Plan> plans, Log log, Colours colours) {
        plans.forEach(plan -> log.info(PlanText.of(plan, colours).stripTrailing() + (plan.isEmpty() ? "" : "\n")));
        if (plans.size() > 1) {
            log.info(PlanText.overview(plans, colours).stripTrailing());
        }
    }

    /** Replaces one of the files. */
    public static void write(Path file, List<Plan> plans) {
        TextFiles.replace(file, file.toString().endsWith(".json") ? PlanJson.of(plans) : PlanPage.of(plans));
    }

    public void refuseWorse(List<Plan> plans) {
        String worse = plans.stream()
                .filter(plan -> limit.isPresent() && plan.effect().compareTo(limit.get()) >= 0)
                .map(plan -> plan.cluster() + ": " + plan.effect())
                .collect(Collectors.joining(", "));
        if (!worse.isEmpty()) {
            throw new GoalException(worse + ". The build fails because of kafka-k8s.failOn=" + limit.orElseThrow()
                    + ". See the plan above.");
        }
    }
}
