package io.github.kafkak8s.maven.starter;

import io.github.kafkak8s.output.OutputException;
import io.github.kafkak8s.output.TextFiles;
import java.io.File;
import java.util.Map;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/** Creates a project with the description of a small cluster, in the current folder. It overwrites no file. */
@Mojo(name = "init", requiresProject = false, aggregator = true, threadSafe = true)
public class InitMojo extends AbstractMojo {
    /** Java package of the description, and group ID of the project. */
    @Parameter(property = "kafka-k8s.package", defaultValue = "com.example")
    private String packageName;

    @Parameter(defaultValue = "${session.executionRootDirectory}", readonly = true, required = true)
    private File workingDirectory;

    @Parameter(defaultValue = "${plugin.version}", readonly = true, required = true)
    private String pluginVersion;

    @Override
    public void execute() throws MojoFailureException {
        Starter.checkPackage(packageName);
        Map<String, String> description = Starter.description(packageName);
        Map<String, String> files = Starter.project(packageName, "my-kafka", pluginVersion);
        files.putAll(description);
        try {
            TextFiles.write(workingDirectory.toPath(), files);
        } catch (OutputException e) {
            throw new MojoFailureException(e.getMessage(), e);
        }
        getLog().info("Wrote a project with the description " + String.join(", ", description.keySet())
                + ". Next, run: mvn kafka-k8s:generate");
    }
}
