package io.github.kafkak8s.maven;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.goals.Parameters;
import io.github.kafkak8s.goals.PlanReport;
import io.github.kafkak8s.goals.Plans;
import io.github.kafkak8s.plan.Colours;
import io.github.kafkak8s.plan.Plan;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.shared.utils.logging.MessageBuilder;
import org.apache.maven.shared.utils.logging.MessageUtils;

/** Same as {@code plan}, but does not compile first. Use this goal in an execution in your POM. Default phase: {@code verify}. */
@Mojo(
        name = "plan-no-fork",
        defaultPhase = LifecyclePhase.VERIFY,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
public class PlanNoForkMojo extends AbstractOutputMojo {

    /**
     * What to compare the descriptions with. Use a Git revision such as {@code origin/main}, or a folder with the manifests of one
     * or more clusters. You can also use a file with the output of {@code helm get manifest}, or the class name of another
     * description. Default: the manifests in the output folder.
     */
    @Parameter(property = "kafka-k8s.before")
    private String before;

    /**
     * Files to which the plan is also written: Markdown for names that end in {@code .md}, JSON for {@code .json}. If several
     * modules of a build use the same absolute path, that file contains the plans of all these modules.
     */
    @Parameter(property = "kafka-k8s.planFiles")
    private List<String> planFiles = List.of();

    /**
     * Fails the build if the plan has this effect or a worse one. From mildest to worst: {@code dynamic}, {@code rolling-restart},
     * {@code recreation}, {@code data-move}, {@code one-way}, {@code refused}. By default, no effect fails the build.
     */
    @Parameter(property = "kafka-k8s.failOn")
    private String failOn;

    @Override
    void run(List<Definition> found) {
        PlanReport report = PlanReport.of(Parameters.files(planFiles, module.base()), failOn);
        List<Plan> plans = Plans.of(output(found), before);
        PlanReport.show(plans, module.log(), PlanNoForkMojo::paint);
        for (Path file : report.files()) {
            withAllOfBuild(file.toString(), plans, all -> PlanReport.write(file, all));
        }
        report.refuseWorse(plans);
    }

    /** Maven decides whether there are colours, and which ones. */
    private static String paint(Colours.Tone tone, String text) {
        MessageBuilder message = MessageUtils.buffer();
        MessageBuilder painted = switch (tone) {
            case HEADING -> message.strong(text);
            case HARM -> message.failure(text);
            case CHANGE -> message.warning(text);
            case ADDITION -> message.success(text);
        };
        return painted.build();
    }
}
