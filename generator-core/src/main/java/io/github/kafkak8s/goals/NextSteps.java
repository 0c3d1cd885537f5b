package io.github.kafkak8s.goals;

import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.definitions.Definition;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Namespace;
import java.util.ArrayList;
import java.util.List;

/** What {@code generate} has made for a cluster, and what the user does next. */
final class NextSteps {
    private NextSteps() {}

    static String of(Output output, Definition definition, Changes changes) {
        KafkaCluster cluster = definition.cluster();
        Layout layout = Layout.of(cluster);
        String folder = output.project().command().name(output.project().folder(definition)) + "/"
                + output.kinds().get(0);
        List<String> lines = new ArrayList<>(List.of(definition.title() + ": " + definition.overview()));
        layout.clientListeners()
                .forEach(listener -> lines.add("  Clients  " + Names.bootstrapServers(layout, listener) + " (listener "
                        + listener.name() + ")"));
        lines.add("  Read     " + folder + "/README.md");
        lines.add("  Apply    " + apply(output, definition, changes, folder));
        return String.join("\n", lines);
    }

    private static String apply(Output output, Definition definition, Changes changes, String folder) {
        String name = definition.cluster().name();
        Namespace namespace = definition.cluster().namespace();

        if (!output.withManifests()) {
            return "helm upgrade --install " + name + " " + folder + " -n " + namespace.name()
                    + " --create-namespace --reset-then-reuse-values";
        }
        if (!changes.refusals().isEmpty()) {
            return "only to a new cluster: see the harmful changes above.";
        }
        if (changes.others().stream().anyMatch(finding -> finding.isRemedy() && !finding.rerunsJob())) {
            return "not yet: this change needs the steps in the warnings above.";
        }
        boolean needsNamespace = definition.running().isEmpty()
                && !namespace.created()
                && !namespace.name().equals("default");
        return (needsNamespace
                        ? "kubectl create namespace " + namespace.name() + "   # unless it exists\n           "
                        : "")
                + "kubectl apply --server-side -k " + folder;
    }
}
