package io.github.kafkak8s.takeover.page;

/** How the new objects get to Kubernetes in the place of the old ones, and back. Commands end with a line break, notes are Markdown. */
sealed interface Rollout permits HelmRelease, KubectlApply {
    static Rollout of(Installation installation) {
        return installation.isRelease() ? new HelmRelease(installation) : new KubectlApply(installation);
    }

    /** What shows that it will work, before the old pods are let go. */
    String check();

    /** What keeps the objects that the new ones do not replace. */
    default String keep() {
        return "";
    }

    /** What to know of {@link #keep} and {@link #apply}. */
    default String note() {
        return "";
    }

    String apply();

    String back();

    /** What to know of {@link #back}. */
    default String noteOnBack() {
        return "";
    }

    /** What is left to do when nobody goes back any more. */
    String afterwards();
}
