package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.takeover.input.Shell;
import io.github.kafkak8s.takeover.running.JaasEntries;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What must be in Secrets before the first new pod starts, so that old clients and old pods can log in to it. */
public record LoginSteps(KafkaCluster cluster, JaasEntries entries, String folder) {
    private static final String SCRIPT = "jaas.sh";

    /** What the steps need next to the page. */
    public Map<String, String> files() {
        if (entries.all().isEmpty()) {
            return Map.of();
        }
        try (InputStream script = LoginSteps.class.getResourceAsStream(SCRIPT)) {
            return Map.of(SCRIPT, new String(script.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Paragraphs, each with an empty line behind it; none without such Secrets. */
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
        StringBuilder keys = new StringBuilder();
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
            keys.append(" --from-file=%s=<(printf %%s \"$%s\")".formatted(entry.key(), variable));
        }
        return """
                Copy the users and passwords that the old pods know into the Secret `%1$s`, where the new pods expect them. The passwords are
                neither printed nor saved on your machine. From now on, add or change PLAIN users in this Secret, and restart the brokers.

                ```sh
                %2$skubectl create secret generic -n %3$s %1$s%4$s
                ```

                """.formatted(entries.secret(), reads, namespace(), keys);
    }

    private String certificate(Listener listener) {
        return listener.certificates().orElse(null) instanceof Certificates.OfSecret secret
                ? """
                Clients use TLS on port %1$s. Create the Secret `%2$s` with the keys `tls.key`, `tls.crt` and `ca.crt`, as the section
                "Listeners with TLS" of docs/takeover.md shows. **With a certificate from another CA, the pods become ready, but clients reject them.**
                Then check that the first certificate in the Secret belongs to the key. This command needs OpenSSL, and prints nothing if all is well:

                ```sh
                part() { kubectl get secret -n %3$s %2$s -o "jsonpath={.data.tls\\.$1}" | base64 -d; }
                diff <(part crt | openssl x509 -noout -pubkey || echo no certificate) <(part key | openssl pkey -pubout)
                ```

                """.formatted(listener.port(), secret.name(), namespace())
                : "";
    }
}
