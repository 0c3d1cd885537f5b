package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.takeover.input.Shell;

/** Our chart is the next revision of the release that was there. */
record HelmRelease(Installation installation) implements Rollout {
    /** By default, Helm deletes all but ten revisions, and after some tries the one to go back to. */
    private static final String KEEP_HISTORY = " --history-max 0";

    /** What Helm would delete or refuse only when the old StatefulSet is gone. */
    @Override
    public String check() {
        return """
                Test the new chart with a dry run, and save the current Helm revision for a rollback:

                ```sh
                %1$s --dry-run >/dev/null
                helm list%2$s --filter '^%3$s$' -o json | sed 's/.*"revision":"\\([0-9]*\\)".*/\\1/' >%4$s
                ```
                """.formatted(
                upgrade(), installation.namespace(), installation.cluster().name(), revision());
    }

    /** Each time, because a rollback takes the annotation away. */
    @Override
    public String keep() {
        return "helm get manifest " + name() + installation.namespace() + " --revision \"$(cat " + revision()
                + ")\" | kubectl annotate" + installation.namespace()
                + " --overwrite -f - helm.sh/resource-policy=keep\n";
    }

    @Override
    public String note() {
        return "The first command stops Helm from deleting the old chart's other objects, such as Secrets."
                + " `--history-max 0` keeps the revision that a rollback needs."
                + " Do not add `--wait`, `--atomic` or `--rollback-on-failure` to `helm upgrade`.\n\n";
    }

    @Override
    public String apply() {
        return upgrade() + "\n";
    }

    /** Helm does not find what it kept in the revision that it leaves. The failed revision has it, so that the next try finds all. */
    @Override
    public String back() {
        String rollback =
                "helm rollback " + name() + " \"$(cat " + revision() + ")\"" + installation.namespace() + KEEP_HISTORY;
        return rollback + " ||\n  " + rollback + "\n";
    }

    @Override
    public String noteOnBack() {
        return "\n\nExpect the first `helm rollback` to fail on the objects that step 2 kept, such as Secrets."
                + " The command therefore runs twice.";
    }

    @Override
    public String afterwards() {
        return "- Apply later changes with `helm upgrade`, not with `kubectl apply`. For a plan with Helm's commands, see docs/plan.md.\n"
                + "- Objects that only the old chart contained, such as Secrets, still exist but no longer"
                + " belong to a Helm release. Delete those that are no longer used."
                + " Keep every Secret that the description refers to.\n";
    }

    private String upgrade() {
        return "helm upgrade " + name() + " " + Shell.word(installation.rendered()) + "/chart"
                + installation.namespace() + " --reset-values" + KEEP_HISTORY;
    }

    private String name() {
        return Shell.word(installation.cluster().name());
    }

    private String revision() {
        return Shell.word(installation.folder() + "/revision");
    }
}
