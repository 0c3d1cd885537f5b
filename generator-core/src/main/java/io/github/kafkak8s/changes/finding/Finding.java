package io.github.kafkak8s.changes.finding;

import java.util.List;

/**
 * What is to know of a change that is not refused.
 *
 * @param effect what it does
 * @param time when somebody has to act on it
 * @param text whole sentences: what it is about, and what to do
 * @param commands for a shell, in the order in which they are run; often empty
 * @param object the Job that runs again, as {@code Job/NAME}, or the StatefulSet that restarts; otherwise empty
 */
public record Finding(Effect effect, Time time, String text, List<String> commands, String object) {
    /** When to act. */
    public enum Time {
        /** Before the new manifests are applied: otherwise Kubernetes refuses them, or pods stop. */
        FIRST,
        /** With {@code --force-conflicts}, this once: the new manifests take fields over that others have written. */
        APPLYING,
        /** As soon as they are applied: else pods do not restart. */
        APPLIED,
        /** Nobody has to. */
        MEANWHILE,
        /** When all pods are as described. */
        AFTERWARDS
    }

    public Finding {
        commands = List.copyOf(commands);
    }

    public Finding(Effect effect, Time time, String text, List<String> commands) {
        this(effect, time, text, commands, "");
    }

    /** Whether somebody has to act before the new manifests are applied, or while applying them. */
    public boolean isRemedy() {
        return time == Time.FIRST || time == Time.APPLYING;
    }

    /** Whether this step deletes an old Job so that the Job runs again. The step is rarely needed, and harmless otherwise. */
    public boolean rerunsJob() {
        return time == Time.FIRST && object.startsWith("Job/");
    }

    /** Whether a log must make it stand out. */
    public boolean isWarning() {
        return effect == Effect.ONE_WAY || (isRemedy() && !rerunsJob());
    }

    /** For a log: each command on a line of its own. */
    @Override
    public String toString() {
        return String.join("\n    ", text, String.join("\n    ", commands)).stripTrailing();
    }
}
