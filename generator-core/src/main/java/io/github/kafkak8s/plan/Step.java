package io.github.kafkak8s.plan;

import io.github.kafkak8s.changes.finding.Effect;
import io.github.kafkak8s.changes.finding.Finding.Time;
import io.github.kafkak8s.changes.running.KafkaCommand;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.yaml.Part;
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
        List<Part> jobs =
                plan.jobs().stream().filter(job -> !isAwaited(job, plan)).toList();
        plan.findings(Time.FIRST).stream()
                // The step that waits for a Job also covers the rare case that the Job ran before.
                .filter(finding ->
                        jobs.stream().noneMatch(job -> finding.object().equals("Job/" + job.name())))
                .forEach(finding -> steps.add(new Step(finding.text(), finding.commands())));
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
        if (!jobs.isEmpty()) {
            steps.add(await(jobs, plan));
        }
        steps.addAll(findings(plan, Time.AFTERWARDS));
        return steps;
    }

    /** Whether a finding has its own step for this Job, which says what to do next. */
    private static boolean isAwaited(Part job, Plan plan) {
        return plan.findings(Time.AFTERWARDS).stream()
                .flatMap(finding -> finding.commands().stream())
                .anyMatch(command -> command.contains(" job/" + job.name()));
    }

    private static Step await(List<Part> jobs, Plan plan) {
        String namespace = jobs.get(0).at("metadata", "namespace").text();
        String text = "Wait until " + (jobs.size() == 1 ? "the Job has" : "the Jobs have") + " completed.";
        if (plan.delivery().isRelease()) {
            String cluster =
                    jobs.get(0).at("metadata", "labels", Labels.INSTANCE).text();
            return new Step(
                    text,
                    List.of("kubectl wait -n " + namespace + " job -l " + Labels.INSTANCE + "=" + cluster
                            + ",app.kubernetes.io/managed-by=Helm --for=condition=complete --timeout=2h"));
        }
        return new Step(
                text + (plan.isNew() ? "" : " If a Job is older than this change, delete the Job and apply again."),
                jobs.stream()
                        .flatMap(job -> KafkaCommand.await(namespace, job.name()))
                        .toList());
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
