package io.github.kafkak8s.plan;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Finding.Time;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something to do, by hand or by a pipeline.
 *
 * @param text what, and why
 * @param commands for a shell; empty if there are none
 */
public record Step(String text, List<String> commands) {
    /** Nothing where nothing changes, or where something is refused. */
    static List<Step> of(Plan plan) {
        List<Step> steps = new ArrayList<>();
        if (plan.isEmpty()
                || plan.delivery().folder().isEmpty()
                || !plan.changes().refusals().isEmpty()) {
            return steps;
        }
        steps.addAll(findings(plan, Time.FIRST));
        // GitOps tools apply what is committed.
        if (!plan.delivery().generate().isEmpty()) {
            steps.add(new Step(
                    "Generate the files and commit them.",
                    List.of(plan.delivery().generate())));
        }
        List<Step> takenOver = findings(plan, Time.APPLYING);
        String apply = plan.delivery().isRelease()
                ? "Upgrade the release. Its Jobs have different name suffixes"
                        + " than in this plan; Helm's notes show the names."
                : "Apply the manifests, or let your GitOps tool apply them.";
        steps.add(new Step(
                Stream.concat(Stream.of(apply), takenOver.stream().map(Step::text))
                        .collect(Collectors.joining(" ")),
                List.of(plan.delivery().command(!takenOver.isEmpty()))));
        steps.addAll(findings(plan, Time.APPLIED));
        List<String> watched = plan.objects().stream()
                .filter(object -> object.effect() != Effect.NONE
                        && Set.of("StatefulSet", "Deployment")
                                .contains(object.object().kind()))
                .map(Step::watch)
                .toList();
        if (!watched.isEmpty()) {
            steps.add(new Step("Wait until all pods are updated and their replicas are in sync.", watched));
        }
        steps.addAll(findings(plan, Time.AFTERWARDS));
        return steps;
    }

    private static String watch(ObjectChange change) {
        return "kubectl rollout status -n " + change.object().namespace() + " "
                + change.object().kind().toLowerCase(Locale.ROOT) + "/"
                + change.object().name() + " --timeout=2h";
    }

    private static List<Step> findings(Plan plan, Time time) {
        return plan.findings(time).stream()
                .map(finding -> new Step(finding.text(), finding.commands()))
                .toList();
    }
}
