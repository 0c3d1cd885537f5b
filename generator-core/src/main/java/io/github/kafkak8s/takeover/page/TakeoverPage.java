package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PruneAnnotations;
import io.github.kafkak8s.layout.Racks;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.takeover.comparison.Changes;
import io.github.kafkak8s.takeover.description.Described;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.Shell;
import io.github.kafkak8s.takeover.policy.OldPolicy;
import io.github.kafkak8s.takeover.running.KafkaSet;
import io.github.kafkak8s.text.TextFile;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the page with the steps that replace the old pods with new pods on the same claims, and the steps of a rollback. */
public final class TakeoverPage {
    private final Installation installation;
    private final List<KafkaSet> sets;
    private final KafkaCluster cluster;
    private final TextFile page = TextFile.of(TakeoverPage.class, "takeover.md");

    private TakeoverPage(Installation installation) {
        this.installation = installation;
        this.sets = installation.sets();
        this.cluster = installation.cluster();
    }

    /** The page, up to its tables. */
    public static String of(Installation installation, Described described, LoginSteps logins, TopicSteps topics) {
        TakeoverPage takeover = new TakeoverPage(installation);
        takeover.differences(described.changes());
        takeover.commands();
        takeover.cleanUp();
        return takeover.page
                .when("CAVEATS", !described.caveats().isEmpty())
                .with("CAVEATS", SettingsSection.bullets(described.caveats().stream()))
                .with("POD_CHANGES", SettingsSection.bullets(described.changes().ofPods().stream()))
                .with("LOGIN_STEPS", logins.text())
                .with("TOPIC_STEPS", topics.text())
                .text();
    }

    /** The differences that users can notice after the takeover. */
    private void differences(Changes changes) {
        Layout layout = Layout.of(cluster);
        Resources resources = layout.brokers().group().pods().resources();
        Optional<String> factor = changes.settings().stream()
                .filter(setting -> setting.key().equals("default.replication.factor"))
                .map(Changes.Setting::after)
                .findFirst();
        page.with("CLUSTER", cluster.name())
                .with("VERSION", cluster.version())
                .with("NEW_IMAGE", layout.brokers().image().reference())
                .with("OLD_IMAGE", sets.get(0).container().text("image").replace('`', '\''))
                .with(
                        "OLD_VERSION",
                        installation.brokers().get(0).version().orElseThrow().line())
                .with("CPU", resources.cpu())
                .with("MEMORY", resources.memory())
                .when("NO_POLICIES", OldPolicy.in(installation.objects()).isEmpty())
                .when("READS_NODES", Racks.readNodes(cluster))
                .when("ONE_BROKER", layout.brokerCount() <= 1)
                .when("NEW_REPLICATION_FACTOR", factor.isPresent())
                .with("REPLICATION_FACTOR", factor.orElse(""));
    }

    /** The entries of {@code listeners} through which the pods connect to each other, quoted for a shell. */
    private String internalListeners() {
        Layout layout = Layout.of(cluster);
        return Shell.words(Stream.concat(
                        layout.replication().stream(),
                        layout.isWithKRaft() ? layout.control().stream() : Stream.empty())
                .map(Endpoint::bound)
                .toList());
    }

    private void commands() {
        PodCommands pods = new PodCommands(installation);
        page.with("NAMESPACE", installation.namespace())
                .with("STATEFUL_SETS", words(set -> List.of(set.name())))
                .with("PODS", words(KafkaSet::pods))
                .with("CLAIMS", words(Installation::claims))
                .with("INTERNAL_LISTENERS", internalListeners())
                .with("NEVER_PRUNE", PruneAnnotations.NEVER)
                .with("RENDERED_FOLDER", installation.rendered())
                .with("RENDERED", Shell.word(installation.rendered()))
                .with("BEFORE_FILE", Shell.word(installation.folder() + "/" + installation.beforeFile()))
                .when("SAVE_OBJECTS", installation.isCollected())
                .with(
                        "OLD_OBJECTS",
                        Shell.words(installation
                                .restored()
                                .map(object -> object.text("kind").toLowerCase(Locale.ROOT) + "/" + object.name())
                                .toList()))
                .when("MAKE_HEADLESS", !installation.servicesToMakeHeadless().isEmpty())
                .with("MAKE_HEADLESS", Shell.words(installation.servicesToMakeHeadless()))
                .when("HELM", installation.isRelease())
                .with("RELEASE", Shell.word(cluster.name()))
                .with("REVISION_FILE", Shell.word(installation.folder() + "/revision"))
                .when("INHERITED", cluster.security().inherited().isPresent())
                .with("LIST_UNDER_REPLICATED", UnderReplicated.command(installation))
                .with("RETAIN_CLAIMS", pods.retainClaims())
                .with("LABEL_AS_NEW", pods.selectForBoth() + pods.labelAsNew())
                .with("AWAIT_ROLLOUT", pods.await())
                .with("PAUSE_ROLLOUT", pods.pause())
                .with("LABEL_AS_OLD", pods.labelAsOld());
    }

    /** The names that belong to all StatefulSets, quoted for a shell. */
    private String words(Function<KafkaSet, List<String>> names) {
        return Shell.words(
                sets.stream().flatMap(set -> names.apply(set).stream()).toList());
    }

    private void cleanUp() {
        KafkaSet first = sets.get(0);
        List<String> services =
                installation.keptServices().stream().map(Field::name).toList();
        boolean votersRejoin = cluster.coordination() instanceof KRaft.Dedicated controllers && controllers.dynamic();
        Map<Boolean, List<String>> byEgress = installation.leftoverPolicies().stream()
                .collect(Collectors.partitioningBy(
                        OldPolicy::restrictsEgress,
                        Collectors.mapping(policy -> policy.object().name(), Collectors.toList())));
        page.when("INGRESS_POLICIES", !byEgress.get(false).isEmpty())
                .with("INGRESS_POLICIES", Shell.words(byEgress.get(false)))
                .when("EGRESS_POLICIES", !byEgress.get(true).isEmpty())
                .with("EGRESS_POLICIES", Shell.words(byEgress.get(true)))
                .when("IN_OTHER_RELEASE", installation.isOfHelm())
                .with("OTHER_RELEASE", Shell.word(first.instance().replace('`', '\'')))
                .when("ZOOKEEPER", first.isWithZooKeeper())
                .when("KEPT_SERVICES", !services.isEmpty())
                .with("KEPT_SERVICES", Shell.words(services))
                .when("VOTERS_REJOIN_MANUALLY", first.hasDynamicQuorum() && !votersRejoin)
                .when(
                        "PROTOCOL_VERSION",
                        cluster.brokers().config().settings().containsKey(RenderedKeys.PROTOCOL_VERSION))
                .with("TAKEOVER_FOLDER", installation.folder());
    }
}
