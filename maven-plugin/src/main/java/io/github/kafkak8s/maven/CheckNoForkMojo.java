package io.github.kafkak8s.maven;

import io.github.kafkak8s.maven.definition.Definition;
import io.github.kafkak8s.maven.folders.ChangeReport;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;

/** Same as {@code check}, but does not compile first. Use this goal in an execution in your POM. Default phase: {@code verify}. */
@Mojo(
        name = "check-no-fork",
        defaultPhase = LifecyclePhase.VERIFY,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
public class CheckNoForkMojo extends AbstractOutputMojo {

    @Override
    void run(List<Definition> found) throws MojoExecutionException, MojoFailureException {
        SortedSet<String> drifts = new TreeSet<>();
        boolean byHand = false;
        List<Rendering> renderings = render(found);
        refuse(renderings, rendering -> rendering.folder().reserved());
        for (Rendering rendering : renderings) {
            Definition definition = rendering.definition();
            if (rendering.folder().committed().isEmpty()) {
                drifts.add(definition.title());
                getLog().error(definition.title() + ": nothing has been generated in " + rendering.path()
                        + " yet. Run mvn kafka-k8s:generate and commit the result.");
                continue;
            }
            String diff = rendering.folder().diff(definition.cluster(), rendering.files());
            if (diff.isEmpty()) {
                getLog().info(definition.title() + ": " + rendering.path() + " is up to date.");
            } else {
                drifts.add(definition.title());
                getLog().error(definition.title() + ": " + rendering.path()
                        + " (a) differs from what generate would write (b):\n" + diff);
                Optional<String> edited = rendering.folder().edited(rendering.files());
                if (edited.isPresent()) {
                    getLog().error(edited.get());
                    byHand = true;
                }
            }
        }
        ChangeReport changes = changes(found, renderings);
        if (changes.hasRefusals()) {
            getLog().error(refusals(changes));
        } else {
            changes.log(getLog());
        }
        if (!drifts.isEmpty()) {
            throw new MojoFailureException("the generated files are out of date for " + String.join(", ", drifts)
                    + ". See the differences above. "
                    + (byHand
                            ? "Some files were edited by hand: follow the advice below their diff."
                            : "Run mvn kafka-k8s:generate and commit the result."));
        }
    }
}
