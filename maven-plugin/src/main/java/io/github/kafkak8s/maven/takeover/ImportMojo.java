package io.github.kafkak8s.maven.takeover;

import io.github.kafkak8s.output.OutputException;
import io.github.kafkak8s.output.TextFiles;
import io.github.kafkak8s.takeover.Import;
import io.github.kafkak8s.takeover.input.ImportException;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import javax.lang.model.SourceVersion;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;

/**
 * Imports a running Kafka cluster. Writes its description as a Java class, and the takeover steps to
 * {@code takeover/<cluster>/TAKEOVER.md}. These steps replace the old pods with new ones on the same volumes, and include a rollback. The goal
 * never overwrites a file.
 */
@Mojo(name = "import", threadSafe = true)
public class ImportMojo extends AbstractMojo {
    /** File with the output of {@code kubectl get statefulset,service,configmap,pvc -n NAMESPACE -o yaml}. It must not contain Secrets. */
    @Parameter(property = "kafka-k8s.from")
    private File from;

    /** File with the {@code meta.properties} of all pods. If you omit it, the goal fails and prints the command that creates the file. */
    @Parameter(property = "kafka-k8s.meta")
    private File meta;

    /** The installation to import if the input contains several, usually the name of its Helm release. */
    @Parameter(property = "kafka-k8s.instance")
    private String instance;

    /** Items that you accept to leave behind, e.g. {@code listener:EXTERNAL}. The goal prints their names when it refuses an import. */
    @Parameter(property = "kafka-k8s.accept")
    private List<String> accept = List.of();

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

    @Override
    public void execute() throws MojoExecutionException, MojoFailureException {
        // Maven would only say that a required parameter is missing.
        if (from == null) {
            throw new MojoFailureException(
                    "kafka-k8s.from is not set. Run the following command, then run import again with -Dkafka-k8s.from=running.yaml:\n\n"
                            + "kubectl get statefulset,service,configmap,pvc -n NAMESPACE -o yaml >running.yaml");
        }
        if (!SourceVersion.isName(packageName)) {
            throw new MojoFailureException("kafka-k8s.package: \"" + packageName
                    + "\" is not a valid Java package name. Use e.g. com.example.kafka.");
        }
        if (!environment.matches("([a-z0-9]([a-z0-9-]*[a-z0-9])?)?")) {
            throw new MojoFailureException(
                    "kafka-k8s.environment: \"" + environment
                            + "\" may contain only lower-case letters, digits and \"-\", and must not start or end with \"-\". Use e.g. production.");
        }
        Path folder = project.getBasedir().toPath();
        try {
            Import.Result result = Import.of(new Import.Request(
                    TextFiles.read(from.toPath()),
                    Optional.ofNullable(meta).map(file -> TextFiles.read(file.toPath())),
                    Optional.ofNullable(instance),
                    Set.copyOf(accept),
                    packageName,
                    environment,
                    folder.relativize(outputDirectory.toPath()).toString().replace(File.separatorChar, '/')));
            String source = folder.relativize(Path.of(project.getBuild().getSourceDirectory())) + "/"
                    + packageName.replace('.', '/') + "/" + result.className() + ".java";
            Map<String, String> files = new TreeMap<>(Map.of(source, result.source()));
            files.putAll(result.files());
            TextFiles.write(folder, files);
            getLog().info("Wrote the description to " + source + ". Next, follow the steps in "
                    + result.files().keySet().stream()
                            .filter(file -> file.endsWith(".md"))
                            .findFirst()
                            .orElseThrow() + ".");
        } catch (ImportException e) {
            throw new MojoFailureException(e.getMessage(), e);
        } catch (OutputException e) {
            throw new MojoExecutionException(e.getMessage(), e);
        }
    }
}
