package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.takeover.input.Shell;
import io.github.kafkak8s.takeover.running.JaasEntries;
import io.github.kafkak8s.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The steps that create Secrets before the first new pod starts, so that old clients and old pods can log in to new pods. */
public record LoginSteps(KafkaCluster cluster, JaasEntries entries, String folder) {
    private static final String SCRIPT = "jaas.sh";

    /** The scripts that the steps need next to the page, by file name. */
    public Map<String, String> files() {
        return entries.all().isEmpty()
                ? Map.of()
                : Map.of(SCRIPT, TextFile.of(LoginSteps.class, SCRIPT).text());
    }

    /** The steps as Markdown, with a blank line after each step. The text is empty if no such Secret is needed. */
    String text() {
        return passwords() + cluster.listeners().stream().map(this::certificate).collect(Collectors.joining());
    }

    private String namespace() {
        return Shell.word(cluster.namespace().name());
    }

    private String passwords() {
        List<JaasEntries.Entry> all = entries.all();
        if (all.isEmpty()) {
            return "";
        }
        StringBuilder reads = new StringBuilder();
        List<String> keys = new ArrayList<>();
        for (JaasEntries.Entry entry : all) {
            String variable = entry.key().replace('-', '_');
            reads.append("%s=$(kubectl exec -i -n %s %s -- sh -s %s %s <%s) &&\n"
                    .formatted(
                            variable,
                            namespace(),
                            Shell.words(entry.set().anyContainer()),
                            Shell.word(entry.listener()),
                            entry.mechanism(),
                            Shell.word(folder + "/" + SCRIPT)));
            keys.add("--from-file=%s=<(printf %%s \"$%s\")".formatted(entry.key(), variable));
        }
        return TextFile.of(LoginSteps.class, "copy-passwords.md")
                        .with("SECRET", entries.secret())
                        .with("NAMESPACE", namespace())
                        .with("READ_ENTRIES", reads)
                        .with("KEY_OPTIONS", String.join(" ", keys))
                        .text()
                + "\n";
    }

    private String certificate(Listener listener) {
        if (!(listener.certificates().orElse(null) instanceof Certificates.OfSecret secret)) {
            return "";
        }
        return TextFile.of(LoginSteps.class, "listener-certificate.md")
                        .with("PORT", listener.port())
                        .with("SECRET", secret.name())
                        .with("NAMESPACE", namespace())
                        .text()
                + "\n";
    }
}
