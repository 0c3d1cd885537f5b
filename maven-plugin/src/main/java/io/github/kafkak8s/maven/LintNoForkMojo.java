package io.github.kafkak8s.maven;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.maven.library.LibraryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;

/** Same as {@code lint}, but does not compile first. Use this goal in an execution in your POM. Default phase: {@code verify}. */
@Mojo(
        name = "lint-no-fork",
        defaultPhase = LifecyclePhase.VERIFY,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
public class LintNoForkMojo extends AbstractHelmMojo {

    @Override
    void run(List<Definition> found) throws MojoExecutionException, MojoFailureException {
        Optional<String> values = values();
        List<String> failed = new ArrayList<>();
        for (Definition definition : found) {
            List<String> messages = lint(definition, values);
            messages.forEach(message -> getLog().warn(definition.title() + ": " + message));
            if (messages.isEmpty()) {
                getLog().info(definition.title() + ": helm lint found no problems.");
            } else {
                failed.add(definition.title());
            }
        }
        if (!failed.isEmpty()) {
            throw new MojoFailureException("helm lint found problems in the chart of " + String.join(", ", failed)
                    + withValues() + ". See the warnings above.");
        }
    }

    private List<String> lint(Definition definition, Optional<String> values)
            throws MojoExecutionException, MojoFailureException {
        var cluster = definition.cluster();
        try {
            return chart(definition, cluster.name(), cluster.namespace().name()).lint(values);
        } catch (LibraryException e) {
            throw new MojoFailureException(
                    definition.title() + ": the chart" + withValues() + " cannot be checked: " + e.getMessage(), e);
        }
    }
}
