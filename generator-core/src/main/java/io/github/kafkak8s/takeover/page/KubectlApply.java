package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.layout.PruneAnnotations;
import io.github.kafkak8s.takeover.input.Shell;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.stream.Stream;

/** Objects that {@code kubectl} applies, whatever made the old ones. */
record KubectlApply(Installation installation) implements Rollout {
    private static final String APPLY = "kubectl apply --server-side --force-conflicts";

    @Override
    public String check() {
        return """
                Check that the new manifests exist and that Kubernetes recognizes all of their fields:

                ```sh
                kubectl apply --dry-run=client -k %s/manifests >/dev/null
                ```
                """.formatted(Shell.word(installation.rendered()));
    }

    @Override
    public String apply() {
        return APPLY + " -k " + Shell.word(installation.rendered()) + "/manifests\n";
    }

    @Override
    public String back() {
        return APPLY + installation.namespace() + " -f " + Shell.word(installation.folder() + "/" + Installation.BEFORE)
                + "\n";
    }

    @Override
    public String afterwards() {
        KafkaSet set = installation.sets().get(0);
        String name = Shell.word(set.instance().replace('`', '\''));
        // What helm get manifest prints has Helm's labels, but not its annotations.
        boolean isOfHelm = set.object()
                        .at("metadata", "annotations", "meta.helm.sh/release-name")
                        .isPresent()
                || Stream.of("app.kubernetes.io/managed-by", "heritage")
                        .anyMatch(label ->
                                set.object().text("metadata", "labels", label).equals("Helm"));
        String namespace = installation.namespace();
        return "- If Argo CD or Flux manages the old objects, that tool would prune the new objects that have the same names. Before you resume it, run"
                + " `kubectl annotate" + namespace + " --overwrite -f "
                + Shell.word(installation.folder() + "/" + Installation.BEFORE) + " "
                + PruneAnnotations.NEVER + "`.\n"
                + "- If a later `kubectl apply --server-side` reports a conflict with the old tool, add `--force-conflicts`.\n"
                + "- Remove Kafka's old objects from your repository, so that no tool manages them any more"
                + (isOfHelm
                        ? ".\n- The old objects belong to the Helm release `" + name
                                + "`. Never uninstall this release, because Helm would delete the new objects that have the same names."
                                + " Before you disable Kafka in it, run `helm get manifest "
                                + name + namespace + " | kubectl annotate" + namespace
                                + " --overwrite -f - helm.sh/resource-policy=keep`.\n"
                        : ".\n");
    }
}
