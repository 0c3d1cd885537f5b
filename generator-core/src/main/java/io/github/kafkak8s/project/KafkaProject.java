package io.github.kafkak8s.project;

import io.github.kafkak8s.chart.ChartInfo;
import io.github.kafkak8s.check.InvalidClusterException;
import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.definitions.DefinitionCall;
import io.github.kafkak8s.definitions.DefinitionException;
import io.github.kafkak8s.folders.RenderedFolders;
import io.github.kafkak8s.goals.Command;
import io.github.kafkak8s.goals.Drift;
import io.github.kafkak8s.goals.Generate;
import io.github.kafkak8s.goals.GoalException;
import io.github.kafkak8s.goals.Manual;
import io.github.kafkak8s.goals.Output;
import io.github.kafkak8s.goals.Parameters;
import io.github.kafkak8s.goals.PlanReport;
import io.github.kafkak8s.goals.Plans;
import io.github.kafkak8s.goals.Project;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.output.OutputException;
import io.github.kafkak8s.plan.Colours;
import io.github.kafkak8s.plan.Plan;
import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.records.Spelling;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Generates, checks and plans the output folder of some descriptions, for builds without the Maven plugin. The plugin runs the same code, so
 * the files, refusals and warnings are the same. A project is immutable: each setter returns a changed copy.
 *
 * <pre>{@code
 * KafkaProject.of("com.example:my-kafka", Path.of("deploy"), new MyKafka()).generate();
 * }</pre>
 */
public final class KafkaProject {
    private static final String PREFIX = "kafka-k8s.";
    private static final List<String> OPTIONS =
            List.of("acceptedChanges", "before", "chart", "failOn", "manifests", "overwrite", "planFiles");

    private final Settings settings;

    private record Settings(
            String module,
            Path output,
            List<KafkaClusterDefinition> definitions,
            ChartInfo chartInfo,
            Path build,
            String command,
            Map<String, String> options,
            Consumer<String> log) {}

    private KafkaProject(Settings settings) {
        this.settings = settings;
    }

    /**
     * Creates a project that writes a folder for each description.
     *
     * @param module identifies the project, such as {@code com.example:my-kafka}. Two projects never overwrite each other's folders
     * @param outputDirectory the folder that you commit, such as {@code deploy}
     * @param definitions all descriptions of the project, including all environments
     */
    public static KafkaProject of(String module, Path outputDirectory, KafkaClusterDefinition... definitions) {
        if (!module.matches("\\S+")) {
            throw new IllegalArgumentException(
                    "module: " + Spelling.literal(module) + " must be one word. Use e.g. \"com.example:my-kafka\".");
        }
        if (definitions.length == 0) {
            throw new IllegalArgumentException("definitions: is empty. Pass at least one KafkaClusterDefinition.");
        }
        return new KafkaProject(new Settings(
                module,
                outputDirectory,
                List.of(definitions),
                ChartInfo.of("1.0.0"),
                Path.of("build"),
                "gradle generateKafka",
                Map.of(),
                System.out::println));
    }

    /** Sets the version and the maintainers of the charts. Default: version 1.0.0. */
    public KafkaProject chartInfo(ChartInfo info) {
        return with(
                Objects.requireNonNull(info, "info is null"),
                settings.build,
                settings.command,
                settings.options,
                settings.log);
    }

    /**
     * Sets the folder for files that you do not commit, such as the cache. If the output folder is inside it, harmful changes cause only a
     * warning. Default: {@code build}.
     */
    public KafkaProject buildDirectory(Path folder) {
        return with(
                settings.chartInfo,
                Objects.requireNonNull(folder, "folder is null"),
                settings.command,
                settings.options,
                settings.log);
    }

    /** Sets the command that runs {@link #generate} in your build. Messages advise it. Default: {@code gradle generateKafka}. */
    public KafkaProject generateCommand(String command) {
        return with(
                settings.chartInfo,
                settings.build,
                Objects.requireNonNull(command, "command is null"),
                settings.options,
                settings.log);
    }

    /** Sets where messages go. Warnings begin with {@code Warning:}, and errors with {@code Error:}. Default: the standard output. */
    public KafkaProject log(Consumer<String> log) {
        return with(
                settings.chartInfo,
                settings.build,
                settings.command,
                settings.options,
                Objects.requireNonNull(log, "log is null"));
    }

    /**
     * Sets a parameter of the Maven plugin: {@code acceptedChanges}, {@code before}, {@code chart}, {@code failOn}, {@code manifests},
     * {@code overwrite} or {@code planFiles}. Without this call, the system property {@code kafka-k8s.NAME} applies, as in Maven.
     *
     * @param value as on Maven's command line. Separate the entries of a list with commas
     */
    public KafkaProject option(String name, String value) {
        if (!OPTIONS.contains(name)) {
            throw new IllegalArgumentException("option: " + Spelling.literal(name) + " is unknown."
                    + Spelling.didYouMean(name, OPTIONS.stream()) + " Use one of " + String.join(", ", OPTIONS) + ".");
        }
        return with(
                settings.chartInfo,
                settings.build,
                settings.command,
                Copy.plus("option", new TreeMap<>(settings.options), name, value),
                settings.log);
    }

    /**
     * Writes the manifests and the chart of each description. If a check fails, it writes nothing.
     *
     * @throws KafkaProjectException if a description is invalid, a change could harm a running cluster, or a file was edited by hand
     */
    public void generate() {
        execute(output -> Generate.run(output, flag("overwrite", "false")));
    }

    /**
     * Compares the output folder with what {@link #generate} would write, and logs the differences.
     *
     * @throws KafkaProjectException if a description is invalid, or the folder is out of date
     */
    public void check() {
        execute(Drift::check);
    }

    /**
     * Logs what the descriptions would change in the running clusters, and the steps to take.
     *
     * @throws KafkaProjectException if a description is invalid, or a change has the effect in the option {@code failOn}, or a worse one
     */
    public void plan() {
        execute(output -> {
            PlanReport report = PlanReport.of(
                    Parameters.files(
                            List.of(value("planFiles", "").split(",", -1)),
                            output.project().base()),
                    value("failOn", null));
            List<Plan> plans = Plans.of(output, value("before", null));
            PlanReport.show(plans, output.project().log(), Colours.NONE);
            report.files().forEach(file -> PlanReport.write(file, plans));
            report.refuseWorse(plans);
        });
    }

    /**
     * Runs a goal for a {@code main} method. It logs a failure without a stack trace.
     *
     * @param arguments exactly one of {@code generate}, {@code check} and {@code plan}
     * @return the exit code: 0 for success, 1 for a failed goal, and 2 for wrong arguments
     */
    public int run(String... arguments) {
        Map<String, Runnable> goals = Map.of("generate", this::generate, "check", this::check, "plan", this::plan);
        if (arguments.length != 1 || !goals.containsKey(arguments[0])) {
            settings.log.accept(
                    "Error: the arguments " + List.of(arguments) + " are not a goal. Pass generate, check or plan.");
            return 2;
        }
        try {
            goals.get(arguments[0]).run();
            return 0;
        } catch (KafkaProjectException e) {
            settings.log.accept("Error: " + e.getMessage());
            return 1;
        }
    }

    private KafkaProject with(
            ChartInfo info, Path build, String command, Map<String, String> options, Consumer<String> log) {
        return new KafkaProject(new Settings(
                settings.module, settings.output, settings.definitions, info, build, command, options, log));
    }

    private String value(String option, String standard) {
        return settings.options.getOrDefault(option, System.getProperty(PREFIX + option, standard));
    }

    /** Gradle passes a flag without a value as an empty text, which an unset variable in a script also gives. */
    private boolean flag(String option, String standard) {
        String value = value(option, standard);
        if (value.isBlank()) {
            throw new GoalException(
                    PREFIX + option + ": has no value. Write -D" + PREFIX + option + "=true, or false.");
        }
        return Parameters.flag(option, value);
    }

    private void execute(Consumer<Output> goal) {
        Path base = Path.of("").toAbsolutePath();
        Path build = base.resolve(settings.build).normalize();
        Command command = new Command(base, settings.command, System.getProperties());
        Manual manual = new Manual(build, command);
        Consumer<String> log = settings.log;
        Project project = new Project(
                settings.module,
                base,
                new RenderedFolders(base.resolve(settings.output).normalize(), Optional.empty()),
                build,
                command,
                settings::chartInfo,
                manual.linking(
                        log, warning -> log.accept("Warning: " + warning), error -> log.accept("Error: " + error)));
        try {
            command.misspelled(OPTIONS).forEach(project.log()::warn);
            List<Definition> found = definitions(project);
            goal.accept(new Output(
                    project,
                    found,
                    flag("manifests", "true"),
                    flag("chart", "true"),
                    Parameters.names(List.of(value("acceptedChanges", "")))));
            project.warnOfLeftFolders(found);
        } catch (GoalException | InvalidClusterException | OutputException e) {
            throw new KafkaProjectException(manual.linked(e.getMessage()), e);
        }
    }

    private List<Definition> definitions(Project project) {
        List<DefinitionException> failures = new ArrayList<>();
        List<Definition> described = new ArrayList<>();
        for (KafkaClusterDefinition definition : settings.definitions) {
            try {
                described.add(DefinitionCall.of(definition, failures));
            } catch (DefinitionException e) {
                failures.add(e);
            }
        }
        return project.checked(described, failures);
    }
}
