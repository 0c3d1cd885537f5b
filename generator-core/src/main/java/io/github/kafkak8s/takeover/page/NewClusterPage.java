package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.SecurityProtocol;
import io.github.kafkak8s.takeover.description.Described;
import io.github.kafkak8s.takeover.input.Shell;
import io.github.kafkak8s.takeover.policy.OldPolicy;
import io.github.kafkak8s.takeover.running.Installations.Found;
import io.github.kafkak8s.takeover.running.Installations.Resource;
import io.github.kafkak8s.takeover.running.Installations.Workloads;
import io.github.kafkak8s.takeover.running.Place;
import io.github.kafkak8s.text.TextFile;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Renders the page with the steps that copy the records to a new cluster with MirrorMaker. No command changes the old cluster. */
public final class NewClusterPage {
    private NewClusterPage() {}

    /**
     * The page, up to its tables.
     *
     * @param rendered the folder with the manifests and the chart of the description
     */
    public static String of(Described described, Found old, String rendered, LoginSteps logins, TopicSteps topics) {
        KafkaCluster cluster = described.cluster().value();
        Layout layout = Layout.of(cluster);
        MirrorMaker mirror = (MirrorMaker) cluster.companions().get(0);
        String namespace = Shell.word(cluster.namespace().name());
        List<Listener> listeners = layout.clientListeners();
        String addresses = listeners.stream()
                .map(listener ->
                        "- `" + Names.bootstrapServers(layout, listener) + "` with `" + listener.protocol() + "`\n")
                .collect(Collectors.joining());
        TextFile page = TextFile.of(NewClusterPage.class, "new-cluster.md")
                .with("CLUSTER", cluster.name())
                .with("OLD_CLUSTER", old.name())
                .when("CAVEATS", !described.caveats().isEmpty())
                .with("CAVEATS", SettingsSection.bullets(described.caveats().stream()))
                .with("LISTENERS", addresses)
                .with("POD_CHANGES", SettingsSection.bullets(described.changes().ofPods().stream()))
                .when("NO_POLICIES", OldPolicy.in(old.objects()).isEmpty())
                .when("RECORDS_LOST_WITH_POD", losesRecordsWithPod(old))
                .with("REPLICAS", layout.brokerCount() == 1 ? "one replica" : "up to three replicas")
                .when("TLS", layout.hasCertificates())
                .when("SCRAM", listeners.stream().anyMatch(Listener::isScram))
                .when(
                        "MUTUAL_TLS",
                        listeners.stream().anyMatch(listener -> listener.protocol() == SecurityProtocol.SSL))
                .when("ACLS", layout.hasAcls())
                .with("LOGIN_STEPS", logins.text())
                .with("NAMESPACE", namespace)
                .with("MANIFESTS", Shell.word(rendered + "/manifests"))
                .with("BROKERS", layout.brokers().name())
                .with("MIRROR", Names.companion(cluster, mirror.name()))
                .with("MIRROR_SCRIPT", MirrorMaker.SCRIPT)
                .with("TOPIC_STEPS", topics.text());
        if (old instanceof Resource resource) {
            strimziUser(page.when("MIRROR_SECRETS", false), mirror, resource);
        } else {
            secrets(page.when("STRIMZI_USER", false), mirror, namespace);
        }
        return page.text();
    }

    private static boolean losesRecordsWithPod(Found old) {
        return old instanceof Workloads running
                && running.brokers().stream()
                        .flatMap(set -> Place.of(set).stream())
                        .anyMatch(Place::isLostWithPod);
    }

    /** The KafkaUser with which MirrorMaker reads a cluster of Strimzi. */
    private static void strimziUser(TextFile page, MirrorMaker mirror, Resource resource) {
        Optional<String> user = mirror.login()
                .map(MirrorMaker.Login::user)
                .or(() -> mirror.clientCertificate().map(client -> client.secret()));
        page.when("STRIMZI_USER", user.isPresent())
                .with("USER", user.orElse(""))
                .with("STRIMZI_API", resource.object().text("apiVersion"))
                .with("AUTHENTICATION", mirror.login().isPresent() ? "scram-sha-512" : "tls")
                .when(
                        "SIMPLE_AUTHORIZATION",
                        resource.object()
                                .text("spec", "kafka", "authorization", "type")
                                .equals("simple"));
    }

    /** The Secrets with which MirrorMaker reads any other cluster. */
    private static void secrets(TextFile page, MirrorMaker mirror, String namespace) {
        String create = "kubectl create secret generic -n " + namespace + " ";
        StringBuilder commands = new StringBuilder();
        StringBuilder files = new StringBuilder();
        mirror.authority().ifPresent(secret -> {
            commands.append(create + secret + " --from-file=ca.crt\n");
            files.append(" Save the old cluster's CA as `ca.crt`.");
        });
        mirror.clientCertificate().ifPresent(client -> {
            commands.append(create + client.secret() + " --from-file=tls.crt --from-file=tls.key\n");
            files.append(" Save a client certificate as `tls.crt`, and its PKCS#8 key as `tls.key`.");
        });
        mirror.login().ifPresent(login -> commands.append(create + login.secret() + " --from-file=password\n"));
        page.when("MIRROR_SECRETS", !commands.isEmpty())
                .with("SAVE_CERTIFICATES", files)
                .when("PASSWORD", mirror.login().isPresent())
                .with("CREATE_SECRETS", commands);
    }
}
