package io.github.kafkak8s.maven;

import io.github.kafkak8s.chart.ChartInfo;
import io.github.kafkak8s.check.InvalidClusterException;
import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.definitions.DefinitionException;
import io.github.kafkak8s.folders.RenderedFolders;
import io.github.kafkak8s.goals.Command;
import io.github.kafkak8s.goals.GoalException;
import io.github.kafkak8s.goals.Manual;
import io.github.kafkak8s.goals.Parameters;
import io.github.kafkak8s.goals.Project;
import io.github.kafkak8s.maven.definition.DefinitionFinder;
import io.github.kafkak8s.maven.definition.RenderedSet;
import io.github.kafkak8s.maven.helm.ProjectChartInfo;
import io.github.kafkak8s.maven.library.Libraries;
import io.github.kafkak8s.output.OutputException;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.inject.Inject;
import org.apache.maven.artifact.DependencyResolutionRequiredException;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.eclipse.aether.RepositorySystem;

/** Base of all goals that read definitions: it finds and checks them. */
abstract class AbstractKafkaMojo extends AbstractMojo {

    /**
     * The output folder. Each cluster gets {@code <outputDirectory>/<cluster>/manifests/} and {@code chart/}. If the description has
     * an {@code environment()}, the path is {@code <outputDirectory>/<environment>/<cluster>/}.
     */
    @Parameter(property = "kafka-k8s.outputDirectory", defaultValue = "${project.build.directory}/kafka-k8s")
    private File outputDirectory;

    /** Adds the project's version to the path: {@code <outputDirectory>/<cluster>/<version>/manifests/} and {@code chart/}. */
    @Parameter(property = "kafka-k8s.versionedFolders", defaultValue = "false")
    private String versionedFolders = "false";

    /**
     * Full class names of the descriptions to use. They can be anywhere on the class path. Default: all classes of this module that
     * implement {@code KafkaClusterDefinition}.
     */
    @Parameter(property = "kafka-k8s.definitions")
    private List<String> definitions = List.of();

    /** Skips the goal. */
    @Parameter(property = "kafka-k8s.skip", defaultValue = "false")
    private String skip = "false";

    @Parameter(defaultValue = "${project}", readonly = true, required = true)
    MavenProject project;

    @Parameter(defaultValue = "${session}", readonly = true, required = true)
    MavenSession session;

    @Parameter(defaultValue = "${plugin}", readonly = true, required = true)
    private PluginDescriptor plugin;

    /** The same project, as the goals of the library see it. */
    Project module;

    @Inject
    RepositorySystem repositorySystem;

    @Override
    public final void execute() throws MojoExecutionException, MojoFailureException {
        Command command = new Command(
                Path.of(session.getExecutionRootDirectory()), "mvn kafka-k8s:generate", session.getUserProperties());
        Path build = Path.of(project.getBuild().getDirectory());
        Manual manual = new Manual(build, command);
        try {
            boolean isSkipped = Parameters.flag("skip", skip);
            List<String> named = Parameters.names(definitions);
            if (isSkipped || ("pom".equals(project.getPackaging()) && named.isEmpty())) {
                getLog().info(isSkipped ? "Skipped." : "Skipped, because the module has the packaging pom.");
                return;
            }
            module = new Project(
                    project.getGroupId() + ":" + project.getArtifactId(),
                    project.getBasedir().toPath(),
                    new RenderedFolders(outputDirectory.toPath(), version()),
                    build,
                    command,
                    this::chartInfo,
                    manual.linking(getLog()::info, getLog()::warn, getLog()::error));
            command.misspelled(parameters()).forEach(getLog()::warn);
            execute(named);
        } catch (GoalException | InvalidClusterException e) {
            // A decoration may fail only with some values of the chart.
            throw LinkedFailure.of(e, manual);
        } catch (DefinitionException | OutputException e) {
            throw new MojoExecutionException(e.getMessage(), e);
        }
    }

    private void execute(List<String> named) throws DefinitionException, MojoExecutionException, MojoFailureException {
        try (DefinitionFinder finder =
                new DefinitionFinder(Path.of(project.getBuild().getOutputDirectory()), named, classpath())) {
            List<DefinitionException> failures = new ArrayList<>();
            List<Definition> described = finder.find(failures);
            failures.forEach(failure -> getLog().debug(failure));
            List<Definition> found = module.checked(described, failures);
            if (found.isEmpty()) {
                refuseModuleWithout();
                getLog().info("No class implements KafkaClusterDefinition in this module.");
            } else {
                run(found);
                module.warnOfLeftFolders(found);
                warnOfOtherModules(found);
            }
        }
    }

    /** The properties of all goals, without their prefix. */
    private List<String> parameters() {
        return plugin.getMojos().stream()
                .flatMap(goal -> goal.getMojoConfiguration() == null
                        ? Stream.empty()
                        : Stream.of(goal.getMojoConfiguration().getChildren()))
                .map(parameter -> parameter.getValue(""))
                .filter(expression -> expression.startsWith("${kafka-k8s."))
                .map(expression -> expression.substring("${kafka-k8s.".length(), expression.length() - 1))
                .toList();
    }

    private Optional<RenderedFolders.Version> version() {
        return Optional.of(
                        new RenderedFolders.Version(project.getVersion(), Comparator.comparing(ComparableVersion::new)))
                .filter(any -> Parameters.flag("versionedFolders", versionedFolders));
    }

    /** The goal's work, on descriptions without a problem. */
    abstract void run(List<Definition> found) throws MojoExecutionException, MojoFailureException;

    /** The chart's version and maintainers, from the project. */
    final ChartInfo chartInfo() {
        return ProjectChartInfo.of(project);
    }

    /** Downloads Helm or the client for registries, which only some goals need. */
    final Libraries libraries() {
        return new Libraries(repositorySystem, session.getRepositorySession(), project.getRemotePluginRepositories());
    }

    /** Does something with what this module and those before it in the build have. */
    @SuppressWarnings("unchecked")
    final <T> void withAllOfBuild(String name, List<T> ofModule, Consumer<List<T>> action) {
        // Classes of another version of the plugin are others.
        String key = name + "@" + System.identityHashCode(AbstractKafkaMojo.class);
        Map<String, Object> data = session.getRequest().getData();
        // Modules may be built in parallel.
        synchronized (data) {
            List<T> all = new ArrayList<>((List<T>) data.getOrDefault(key, List.of()));
            all.addAll(ofModule);
            data.put(key, List.copyOf(all));
            action.accept(all);
        }
    }

    private void warnOfOtherModules(List<Definition> found) {
        List<RenderedSet> own = found.stream()
                .flatMap(definition -> RenderedSet.of(project.getArtifactId(), definition).stream())
                .toList();
        withAllOfBuild("StatefulSets", own, all -> {
            String warning = RenderedSet.warning(own, all);
            if (!warning.isEmpty()) {
                getLog().warn(warning);
            }
        });
    }

    private void refuseModuleWithout() throws DefinitionException {
        if (declaresPlugin() || session.getProjects().size() == 1) {
            throw new DefinitionException("no class in " + project.getBuild().getOutputDirectory()
                    + " implements KafkaClusterDefinition. Write such a class,"
                    + " or list classes from your dependencies in <definitions>.");
        }
    }

    /** A goal on the command line also visits the modules of a build that have nothing to render. */
    private boolean declaresPlugin() {
        return project.getBuildPlugins().stream()
                .anyMatch(plugin -> plugin.getKey().equals("io.github.kafkak8s:kafka-k8s-maven-plugin"));
    }

    private List<String> classpath() throws DefinitionException {
        try {
            Set<String> elements = new LinkedHashSet<>(project.getRuntimeClasspathElements());
            elements.addAll(project.getCompileClasspathElements());
            return List.copyOf(elements);
        } catch (DependencyResolutionRequiredException e) {
            throw new DefinitionException(
                    "dependencies of " + project.getId() + " are not resolved: " + e.getMessage(), e);
        }
    }
}
