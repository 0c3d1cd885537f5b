package io.github.kafkak8s.goals;

import io.github.kafkak8s.chart.ChartInfo;
import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.definitions.DefinitionCall;
import io.github.kafkak8s.definitions.DefinitionException;
import io.github.kafkak8s.folders.Log;
import io.github.kafkak8s.folders.RenderedFolders;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.output.Git;
import io.github.kafkak8s.plan.PlanText;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A user's project, in which the goals run as the Maven plugin calls them. Each goal returns what it has printed. */
final class Workspace {
    final Path folder;

    /** The project's version for {@code versionedFolders}; null without that parameter. */
    String version;

    String module = "com.example:shop";
    String environment = "";
    String kubernetesCluster = "";
    boolean withManifests = true;
    boolean withChart;
    boolean overwrite;
    List<String> accepted = List.of();

    Workspace(Path folder) {
        this.folder = folder;
    }

    private record Shop(KafkaCluster define, String environment, String kubernetesCluster)
            implements KafkaClusterDefinition {}

    private record Lines(List<String> all) implements Log {
        @Override
        public void info(String message) {
            all.add(message);
        }

        @Override
        public void warn(String message) {
            all.add("Warning: " + message);
        }

        @Override
        public void error(String message) {
            all.add("Error: " + message);
        }
    }

    String generate(KafkaCluster cluster) {
        return run(cluster, output -> Generate.run(output, overwrite));
    }

    String check(KafkaCluster cluster) {
        return run(cluster, Drift::check);
    }

    String plan(KafkaCluster cluster) {
        return plan(cluster, null);
    }

    String plan(KafkaCluster cluster, String before) {
        return run(
                cluster,
                output -> Plans.of(output, before)
                        .forEach(plan -> output.project().log().info(PlanText.of(plan))));
    }

    void commit() {
        Git git = new Git(folder);
        git.run("init");
        git.run("add", "deploy");
        git.run("commit", "-m", "state");
    }

    Path deployed(String path) {
        return folder.resolve("deploy").resolve(path);
    }

    /** Replaces a text in the YAML files of a folder, as an update bot does. */
    void edit(String path, String old, String replacement) throws IOException {
        try (Stream<Path> files = Files.list(deployed(path))) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".yaml")).toList()) {
                Files.writeString(file, Files.readString(file).replace(old, replacement));
            }
        }
    }

    private String run(KafkaCluster cluster, Consumer<Output> goal) {
        Lines log = new Lines(new CopyOnWriteArrayList<>());
        Project project = new Project(
                module,
                folder,
                new RenderedFolders(
                        deployed(""),
                        Optional.ofNullable(version)
                                .map(name -> new RenderedFolders.Version(
                                        name, Comparator.comparing(ModuleDescriptor.Version::parse)))),
                folder.resolve("target"),
                new Command(folder, "mvn kafka-k8s:generate", new Properties()),
                () -> ChartInfo.of("1.0.0"),
                log);
        try {
            List<DefinitionException> failures = new ArrayList<>();
            Definition definition = DefinitionCall.of(new Shop(cluster, environment, kubernetesCluster), failures);
            goal.accept(new Output(
                    project, project.checked(List.of(definition), failures), withManifests, withChart, accepted));
        } catch (DefinitionException e) {
            throw new AssertionError(e);
        }
        return String.join("\n", log.all());
    }
}
