package io.github.kafkak8s.maven;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.goals.Generate;
import java.util.List;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Same as {@code generate}, but does not compile first. Use this goal in an execution in your POM. Default phase:
 * {@code process-classes}.
 */
@Mojo(
        name = "generate-no-fork",
        defaultPhase = LifecyclePhase.PROCESS_CLASSES,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
public class GenerateNoForkMojo extends AbstractOutputMojo {

    /**
     * Allows {@code generate} to replace files that were edited by hand or that it did not generate. Also allows it to replace
     * folders written by another module, another description or a newer version of kafka-k8s.
     */
    @Parameter(property = "kafka-k8s.overwrite", defaultValue = "false")
    private boolean overwrite;

    @Override
    void run(List<Definition> found) {
        Generate.run(output(found), overwrite);
    }
}
