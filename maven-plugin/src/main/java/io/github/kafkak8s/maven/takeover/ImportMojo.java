package io.github.kafkak8s.maven.takeover;

import io.github.kafkak8s.goals.Command;
import io.github.kafkak8s.goals.Manual;
import io.github.kafkak8s.goals.Parameters;
import io.github.kafkak8s.maven.LinkedFailure;
import io.github.kafkak8s.maven.starter.Starter;
import io.github.kafkak8s.output.OutputException;
import io.github.kafkak8s.output.TextFiles;
import io.github.kafkak8s.takeover.Import;
import io.github.kafkak8s.takeover.TopicImport;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.input.KubernetesObjects;
import io.github.kafkak8s.yaml.ForeignYaml;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;

/**
 * Imports a running Kafka cluster. Writes its description as a Java class, and the takeover steps to {@code
 * takeover/<cluster>/TAKEOVER.md}. These steps replace the old pods with new ones on the same volumes, and include a rollback. If the pods
 * cannot be taken over, the steps lead to a new cluster and MirrorMaker 2. The goal never overwrites a file.
 * In a folder without a POM, it also writes a POM.
 */
@Mojo(name = "import", requiresProject = false, threadSafe = true)
public class ImportMojo extends AbstractMojo {
    /** File with the output of {@code collect.sh}, or of {@code kubectl get statefulset,deployment,service,configmap,pvc,networkpolicy -o yaml}. It must not contain Secrets. */
    @Parameter(property = "kafka-k8s.from")
    private File from;

    /** File with the {@code meta.properties} of all pods. Without it or the output of {@code collect.sh}, the goal fails and prints the command that creates the file. */
    @Parameter(property = "kafka-k8s.meta")
    private File meta;

    /** The installation to import if the input contains several, usually the name of its Helm release. */
    @Parameter(property = "kafka-k8s.instance")
    private String instance;

    /** The namespace of the installation. Set it if the input contains several namespaces, or none, like the output of {@code helm get manifest}. */
    @Parameter(property = "kafka-k8s.namespace")
    private String namespace;

    /** Describes a new cluster next to the old one, with MirrorMaker 2 to copy the records, instead of a takeover of the old volumes. */
    @Parameter(property = "kafka-k8s.mirror", defaultValue = "false")
    private String mirror = "false";

    /**
     * File with the output of {@code kafka-topics --describe}, and optionally of {@code kafka-configs --describe --entity-type topics}. The
     * goal writes these topics to a class of their own. This parameter also works without {@code from}.
     */
    @Parameter(property = "kafka-k8s.topics")
    private File topics;

    /** Items that you accept to leave behind, e.g. {@code listener:EXTERNAL}. The goal prints their names when it refuses an import. */
    @Parameter(property = "kafka-k8s.accept")
    private List<String> accept = List.of();

    /** An image with {@code kubectl} and {@code sh}. Before Kubernetes 1.35, brokers need it to keep the zones of their nodes as racks. */
    @Parameter(property = "kafka-k8s.kubectlImage")
    private String kubectlImage;

    /** Java package of the generated class. */
    @Parameter(property = "kafka-k8s.package", defaultValue = "com.example")
    private String packageName;

    /** The environment that the class describes, e.g. {@code production}. Set it if the module describes this cluster for several environments. */
    @Parameter(property = "kafka-k8s.environment", defaultValue = "")
    private String environment = "";

    /** The output folder of {@code generate}. The commands in {@code TAKEOVER.md} refer to it. */
    @Parameter(property = "kafka-k8s.outputDirectory", defaultValue = "${project.build.directory}/kafka-k8s")
    private File outputDirectory;

    @Parameter(defaultValue = "${project}", readonly = true, required = true)
    private MavenProject project;

    @Parameter(defaultValue = "${session.executionRootDirectory}", readonly = true, required = true)
    private File workingDirectory;

    @Parameter(defaultValue = "${plugin.version}", readonly = true, required = true)
    private String pluginVersion;

    @Override
    public void execute() throws MojoExecutionException, MojoFailureException {
        Path build = project.getFile() == null
                ? workingDirectory.toPath().resolve("target")
                : Path.of(project.getBuild().getDirectory());
        Manual manual =
                new Manual(build, new Command(workingDirectory.toPath(), "mvn kafka-k8s:generate", new Properties()));
        // Maven would only say that a required parameter is missing.
        if (from == null && topics == null) {
            throw new MojoFailureException(
                    manual.linked(
                            "kafka-k8s.from is not set. Run the following command, then run"
                                    + " import again with -Dkafka-k8s.from=running.yaml:\n\nsh docs/collect.sh NAMESPACE >running.yaml"));
        }
        Starter.checkPackage(packageName);
        if (!environment.matches("([a-z0-9]([a-z0-9-]*[a-z0-9])?)?")) {
            throw new MojoFailureException(
                    "kafka-k8s.environment: \"" + environment
                            + "\" may contain only lower-case letters, digits and \"-\", and must not start or end with \"-\". Use e.g. production.");
        }
        // Maven would take any other word for false, and the goal would describe a takeover.
        if (!mirror.matches("(?i)true|false")) {
            throw new MojoFailureException(
                    "kafka-k8s.mirror: \"" + mirror + "\" is neither true nor false. Use -Dkafka-k8s.mirror=true.");
        }
        ProjectFolder folder = project.getFile() == null
                ? ProjectFolder.created(workingDirectory.toPath())
                : ProjectFolder.of(project, outputDirectory.toPath());
        try {
            Optional<Import.Result> cluster = Optional.ofNullable(from).map(file -> readCluster(folder));
            String name =
                    cluster.map(result -> result.cluster().name()).orElse(instance == null ? "running" : instance);
            Optional<TopicImport> running = Optional.ofNullable(topics)
                    .map(file -> TopicImport.of(TextFiles.read(file.toPath()), name, packageName, environment))
                    .or(() -> cluster.flatMap(Import.Result::topics));
            Map<String, String> files = new TreeMap<>();
            if (project.getFile() == null) {
                files.putAll(Starter.project(packageName, name, pluginVersion));
                files.merge(".gitignore", "/running.yaml\n/meta.txt\n/topics.txt\n", String::concat);
                files.keySet()
                        .removeIf(file -> file.startsWith(".")
                                && Files.exists(folder.root().resolve(file)));
            }
            cluster.ifPresent(result -> {
                files.put(source(folder, result.className()), result.source());
                files.putAll(result.files());
            });
            running.ifPresent(result -> files.put(source(folder, result.className()), result.source()));
            TextFiles.write(folder.root(), files);
            cluster.ifPresent(result -> {
                result.warnings().forEach(warning -> getLog().warn(manual.linked(warning)));
                getLog().info("Wrote the description to " + source(folder, result.className())
                        + ". Next, follow the steps in "
                        + result.files().keySet().stream()
                                .filter(file -> file.endsWith(".md"))
                                .findFirst()
                                .orElseThrow()
                        + manual.linked(". The pages that it names are next to docs/takeover.md."));
            });
            running.ifPresent(result -> getLog().info("Wrote the topics to " + source(folder, result.className())
                    + ". Once the new pods run, add .topics(" + result.className()
                    + ".all()) to the description, in place of any other topics(…)."));
        } catch (ImportException e) {
            throw LinkedFailure.of(e, manual);
        } catch (OutputException e) {
            throw new MojoExecutionException(e.getMessage(), e);
        }
    }

    private Import.Result readCluster(ProjectFolder folder) {
        // UTF-16 needs two bytes for a character, and two for its mark. A larger file would only fill the heap.
        if (from.length() > 2L * ForeignYaml.MOST_CHARACTERS + 2) {
            throw new ImportException(from + " has more than " + ForeignYaml.MOST_CHARACTERS + " characters. "
                    + KubernetesObjects.EXPORT_LESS);
        }
        return Import.of(new Import.Request(
                TextFiles.read(from.toPath()),
                Optional.ofNullable(meta).map(file -> TextFiles.read(file.toPath())),
                Optional.ofNullable(instance),
                Set.copyOf(Parameters.names(accept)),
                packageName,
                environment,
                folder.output(),
                Optional.ofNullable(namespace),
                Boolean.parseBoolean(mirror),
                Optional.ofNullable(kubectlImage)));
    }

    /** The file of a class, within the project. */
    private String source(ProjectFolder folder, String className) {
        return folder.sources() + "/" + packageName.replace('.', '/') + "/" + className + ".java";
    }
}
