package io.github.kafkak8s.maven;

import io.github.kafkak8s.definitions.Definition;
import java.util.List;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Same as {@code validate}, but does not compile first. Use this goal in an execution in your POM. Default phase:
 * {@code process-classes}.
 */
@Mojo(
        name = "validate-no-fork",
        defaultPhase = LifecyclePhase.PROCESS_CLASSES,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
public class ValidateNoForkMojo extends AbstractKafkaMojo {

    @Override
    void run(List<Definition> found) {
        found.forEach(definition -> getLog().info(definition.title() + ": no problems found."));
    }
}
