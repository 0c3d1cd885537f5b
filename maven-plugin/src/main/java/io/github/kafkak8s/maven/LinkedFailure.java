package io.github.kafkak8s.maven;

import io.github.kafkak8s.goals.Manual;
import org.apache.maven.plugin.MojoFailureException;

/** Turns a refusal into a build failure whose message links the pages that it names. */
public final class LinkedFailure {
    private LinkedFailure() {}

    /** Maven appends a cause's message unless the failure's message contains it. So a refusal that gets links must not be the cause. */
    public static MojoFailureException of(Exception refusal, Manual manual) {
        String linked = manual.linked(refusal.getMessage());
        if (linked.equals(refusal.getMessage())) {
            return new MojoFailureException(linked, refusal);
        }
        MojoFailureException failure = new MojoFailureException(linked);
        failure.addSuppressed(refusal);
        return failure;
    }
}
