package io.github.kafkak8s.pages;

import io.github.kafkak8s.config.ProgramJar;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.config.provisioning.ApplicationFiles;
import io.github.kafkak8s.config.provisioning.TopicFiles;
import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.containers.ProvisioningPods;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.Login;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.provisioning.Application.Use;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The part of the review page about topics and applications. */
final class TopicPage {
    private static final Map<Use, String> MAY = Map.of(
            Use.CONSUMES, "read",
            Use.PRODUCES, "write",
            Use.DESCRIBES, "describe",
            Use.OWNS, "full access to",
            Use.GROUPS, "use the consumer groups",
            Use.TRANSACTIONAL_IDS, "use the transactional IDs");

    private TopicPage() {}

    /** The default replication of new topics, and the command that changes the stored {@code min.insync.replicas}. */
    static void replication(Page page, Layout layout) {
        Map<String, String> settings = ServerProperties.replication(layout.cluster());
        PodSet brokers = layout.brokers();
        page.item(TextFile.of(TopicPage.class, "replication.md")
                .with("FACTOR", settings.get("default.replication.factor"))
                .with("MINIMUM", settings.get("min.insync.replicas"))
                .when("STORED_MINIMUM", layout.cluster().version().keepsFirstMinInsync())
                .with("NAMESPACE", layout.cluster().namespace().name())
                .with("BROKER", brokers.pod(0))
                .with("KAFKA_CONFIGS", brokers.scripts().path("kafka-configs"))
                .with("SERVER_OPTIONS", AdminConfig.server(layout))
                .inline());
    }

    static void section(Page page, Layout layout) {
        if (layout.cluster().provisioning().topics().isEmpty()
                && layout.logins().isEmpty()) {
            return;
        }
        page.section("Topics and applications");
        topics(page, layout);
        applications(page, layout);
        String kubectl = "kubectl -n " + layout.cluster().namespace().name() + " ";
        page.text(
                        "After each change, a Job updates Kafka to match this section. If a topic has more partitions than described, the Job fails.\n"
                                + (layout.cluster().provisioning().rebalancing().isPresent()
                                        ? "A second Job changes replication factors."
                                        : "Without `rebalancing`, it also fails for a different replication factor.")
                                + " The Job runs `"
                                + ProgramJar.PROVISIONER.file()
                                + "` from the ConfigMap `"
                                + ProvisioningPods.program(layout) + "` (SHA-256 `" + ProgramJar.PROVISIONER.sha256()
                                + "`).")
                .commands(
                        kubectl + "logs -l " + jobs(layout) + " --tail=-1 --prefix   # shows what the Job did",
                        kubectl + "create job compare-$(date +%s) --from=cronjob/"
                                + layout.cluster().name()
                                + "-verify   # this Job fails if Kafka differs from the description");
    }

    /** Explains when to delete finished Jobs. Kubernetes runs each Job name once, and the digest in the name ignores decorations. */
    static void runAgain(Page page, Layout layout) {
        if (layout.hasJobs()) {
            page.text("""
                    Each Job's name contains a hash of its content, so a changed description starts a new Job. You usually do not need to delete old Jobs.
                    If you rerun the same description, return to an earlier one, or change a Job's decorations, delete the old Jobs before you apply:
                    """)
                    .commands("kubectl -n " + layout.cluster().namespace().name() + " delete job --ignore-not-found -l "
                            + jobs(layout));
        }
    }

    private static String jobs(Layout layout) {
        return "app.kubernetes.io/instance=" + layout.cluster().name() + ",app.kubernetes.io/component="
                + Labels.TOPICS;
    }

    private static void topics(Page page, Layout layout) {
        List<Topic> topics = layout.cluster().provisioning().topics();
        if (!topics.isEmpty()) {
            page.table("Topic", "Partitions", "Replication factor", "Settings");
        }
        for (Topic topic : topics) {
            if (topic.isDeleted()) {
                page.row("`" + topic.name() + "`", "**deleted, with all records** | |");
            } else {
                SortedMap<String, String> settings = TopicFiles.config(layout, topic);
                topic.diskShare()
                        .ifPresent(percent ->
                                settings.merge(TopicFiles.SHARED, " (" + percent + " % of each disk)", String::concat));
                page.row(
                        "`" + topic.name() + "`",
                        topic.partitions().map(String::valueOf).orElse("default"),
                        topic.replicationFactor()
                                .map(String::valueOf)
                                .orElse("default (" + TopicFiles.copies(layout, topic) + ")"),
                        settings.entrySet().stream()
                                .map(setting -> "`" + setting.getKey() + "` "
                                        + setting.getValue().replace("|", "\\|"))
                                .collect(Collectors.joining(", ")));
            }
        }
    }

    private static void applications(Page page, Layout layout) {
        if (!layout.logins().isEmpty()) {
            page.table("Application", "User", "Permissions", "Secret");
        }
        for (Login login : layout.logins()) {
            page.row(
                    login.application().name(),
                    login.user()
                            .map(user -> "`" + user.replace("|", "\\|") + "`")
                            .orElse("none (no authentication)"),
                    (layout.hasAcls() && login.user().isPresent() ? rights(login) : "full access") + quota(login),
                    "`" + login.secret() + "`" + (login.hasOwnNamespace() ? " in `" + login.namespace() + "`" : ""));
        }
        renewals(page, layout);
    }

    /** Omits the Kafka exporter, which restarts automatically, and the test clients, which run only briefly. */
    private static void renewals(Page page, Layout layout) {
        List<String> exporters = layout.cluster().companions().stream()
                .filter(KafkaExporter.class::isInstance)
                .map(exporter -> Login.of(layout, exporter).key())
                .toList();
        List<String> applications = layout.logins().stream()
                .filter(login -> login.issuer().isPresent())
                .filter(login -> !login.key().equals(Login.TEST_CLIENTS) && !exporters.contains(login.key()))
                .map(login -> login.application().name())
                .toList();
        if (!applications.isEmpty()) {
            page.text("For " + Page.names(applications)
                    + ", cert-manager issues client certificates for 90 days, and renews them after 60 days.\n"
                    + "Kafka's Java client reads its certificate only when it starts. Restart each of these applications at least"
                    + " every 30 days, or its certificate can expire.");
        }
    }

    private static String quota(Login login) {
        return ApplicationFiles.quota(login).entrySet().stream()
                .map(limit -> "; `" + limit.getKey() + "` " + limit.getValue())
                .collect(Collectors.joining());
    }

    private static String rights(Login login) {
        if (login.application().hasFullAccess()) {
            return "full access";
        }
        List<String> rights = new ArrayList<>();
        for (Use use : Use.values()) {
            if (!login.application().uses(use).isEmpty()) {
                rights.add(MAY.get(use) + " `"
                        + String.join("`, `", login.application().uses(use)) + "`");
            }
        }
        return String.join("; ", rights);
    }
}
