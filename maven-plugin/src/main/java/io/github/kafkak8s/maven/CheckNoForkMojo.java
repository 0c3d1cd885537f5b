package io.github.kafkak8s.maven;

import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.goals.Drift;
import java.util.List;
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
    void run(List<Definition> found) {
        Drift.check(output(found));
    }
}
