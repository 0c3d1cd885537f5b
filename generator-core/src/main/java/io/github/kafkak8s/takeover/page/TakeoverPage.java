package io.github.kafkak8s.takeover.page;

import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.PruneAnnotations;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.input.Shell;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.List;
import java.util.stream.Collectors;

/** The steps from the old pods to new ones, on the same claims, and back. */
public final class TakeoverPage {
    private final Installation installation;
    private final List<KafkaSet> sets;
    private final String namespace;
    private final PodCommands pods;
    private final Rollout delivery;

    private TakeoverPage(Installation installation) {
        this.installation = installation;
        this.sets = installation.sets();
        this.namespace = installation.namespace();
        this.pods = new PodCommands(installation, namespace);
        this.delivery = Rollout.of(installation);
    }

    /**
     * The steps of a takeover.
     *
     * @param caveats what the description lacks or risks, each with its place in the input
     */
    public static String of(Installation installation, List<String> caveats, LoginSteps logins, TopicSteps topics) {
        TakeoverPage page = new TakeoverPage(installation);
        return page.before(caveats, logins) + page.takeOver() + page.back() + page.afterwards() + topics.text(5);
    }

    /** What somebody may notice afterwards. */
    private String different() {
        KafkaCluster cluster = installation.cluster();
        PodSet brokers = Layout.of(cluster).brokers();
        Resources resources = brokers.group().pods().resources();
        return """
                The takeover changes the following:

                - The brokers will run Kafka %s from the image `%s`. The old image is `%s`.
                - Each broker will request %s CPU and %s of memory. The memory request is also the limit.
                - New NetworkPolicies allow anyone to connect to the client listeners, as before, and restrict all other listeners to the cluster's own pods.
                  Any old NetworkPolicies still apply until you delete them.
                %s- Fields marked "not carried over" in the [tables below](#outcome-of-each-field) will no longer apply.
                """.formatted(
                        cluster.version(),
                        brokers.image().reference(),
                        sets.get(0).container().text("image").replace('`', '\''),
                        resources.cpu(),
                        resources.memory(),
                        risks());
    }

    private String risks() {
        Layout layout = Layout.of(installation.cluster());
        String single = layout.brokerCount() > 1
                ? ""
                : "- **Kafka is down for a minute or two**, because it has only one broker.\n";
        return single
                + replication()
                + layout.podSets().stream()
                        .map(PodSet::configMap)
                        .flatMap(name -> installation.objects().find("ConfigMap", name).stream())
                        .map(this::overwritten)
                        .collect(Collectors.joining());
    }

    private String replication() {
        String key = "default.replication.factor";
        String factor = ServerProperties.replication(installation.cluster()).get(key);
        return installation.brokers().get(0).setting(key).orElse("1").equals(factor)
                ? ""
                : "- `" + key + "` changes to " + factor + ". Existing topics keep their replication factor.\n";
    }

    private String overwritten(Field configMap) {
        return "- **The new ConfigMap `" + configMap.name() + "` overwrites yours**"
                + (sets.stream().anyMatch(set -> set.uses(configMap))
                        ? ", and a rollback restores yours. An old pod whose container restarts during the takeover"
                                + " stays down until it is replaced. To avoid this, rename your ConfigMap first.\n"
                        : ". Kafka does not use your ConfigMap, so a rollback may not restore it."
                                + " Before you continue, rename your ConfigMap, also in the pods that use it.\n");
    }

    /** Whoever follows the page may not be the person who accepted the findings. */
    private String first(List<String> caveats) {
        if (caveats.isEmpty()) {
            return "";
        }
        String items = caveats.stream()
                .map(caveat -> "- " + OutcomeTable.plain(caveat) + "\n")
                .collect(Collectors.joining());
        return """
                **Resolve these problems first.** They can cost you records or clients:

                %s
                If you change the description before the takeover, delete `%s`. Otherwise, `generate` compares with manifests that never ran.

                """.formatted(items, installation.rendered());
    }

    private String before(List<String> caveats, LoginSteps logins) {
        return """
                # Taking over %1$s

                `mvn kafka-k8s:import` wrote this page for the pods that were running at the time. New pods replace the old ones, one at a time, while
                clients keep working. Each new pod keeps the name, node ID and PersistentVolumeClaims of the pod that it replaces.

                No command on this page deletes records, and you can [roll back](#3-roll-back-if-needed). Run all commands in your project folder.

                %8$s
                ## 1. Prepare

                %10$sGenerate the manifests and the chart, then review and commit them:

                ```sh
                mvn kafka-k8s:generate
                ```

                %9$sCheck that the partitions can tolerate a broker restart. The next command lists those that need attention:

                - `under-replicated`: these partitions have replicas that are out of sync. Do not continue until this list is empty.
                - `at-min-isr` (Kafka 2.4 or newer): these partitions have only one replica, or only as many as `min.insync.replicas` requires. They are
                  unavailable while one of their brokers restarts. If their clients cannot wait for a minute, add a replica to these topics before you continue.

                ```sh
                %2$s
                ```

                Protect the data. These commands retain the volumes even if their claims are deleted, and stop Argo CD and Flux from deleting the claims:

                ```sh
                for claim in %3$s; do
                  kubectl patch pv "$(kubectl get pvc%4$s "$claim" -o 'jsonpath={.spec.volumeName}')" -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
                  kubectl annotate pvc%4$s "$claim" --overwrite %5$s
                done
                %6$s```

                %7$s
                """.formatted(
                        installation.cluster().name(),
                        UnderReplicated.command(installation, namespace),
                        Shell.words(sets.stream()
                                .flatMap(set -> Installation.claims(set).stream())
                                .toList()),
                        namespace,
                        PruneAnnotations.NEVER,
                        retention(),
                        delivery.check(),
                        different(),
                        logins.text(),
                        first(caveats));
    }

    /** Else whoever forgets --cascade=orphan loses all records. */
    private String retention() {
        return sets.stream()
                .filter(set -> set.object()
                        .text("spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted")
                        .equals("Delete"))
                .map(
                        set -> "kubectl patch statefulset" + namespace + " " + set.name()
                                + " -p '{\"spec\":{\"persistentVolumeClaimRetentionPolicy\":{\"whenDeleted\":\"Retain\",\"whenScaled\":\"Retain\"}}}'\n")
                .collect(Collectors.joining());
    }

    private String takeOver() {
        return """

                ## 2. Take over

                If Argo CD, Flux or a similar tool manages the old installation, suspend it first, or it will undo the takeover. For example, run
                `flux suspend helmrelease`, or turn off automatic sync. Do not let the tool prune anything.

                The commands below delete each old StatefulSet but leave its pods running. New pods then replace the old ones, starting with the
                highest number. Each pod is replaced only after the previous one is back in sync.

                %1$s**Paste all commands at once.** If you pause between them, the Services have no endpoints in the meantime.

                ```sh
                %2$s%3$s%4$s%5$s```

                Each pod takes a minute or two, or longer if its replicas need to catch up. To see the progress, run `kubectl get pods%6$s` in another
                terminal. Clients see an ordinary broker restart: a pause of a few seconds, and warnings in their logs. When the last command returns
                successfully, the takeover is complete. Skip to step 4.

                If the first new pod does not become ready, the other pods are not replaced. Stop the waiting commands with Ctrl+C, read the pod's log, and
                roll back (step 3). If a command fails, roll back in the same way.
                """.formatted(
                        delivery.note(),
                        delivery.keep() + pods.letGo(),
                        pods.selectForBoth() + pods.labelAsNew(),
                        delivery.apply(),
                        pods.await(),
                        namespace);
    }

    private String back() {
        return """

                ## 3. Roll back (if needed)

                You can roll back at any time, as long as the old image can still be pulled%1$s.
                If you have added brokers since the takeover, first move their replicas to the original brokers.

                The commands delete pods that are not ready, and then restore the old pods, one at a time. If a pod other than the last one is being
                replaced right now, they first wait up to five minutes for it. Paste all commands at once.%6$s

                ```sh
                %2$s%3$s%4$s%5$s```

                The rollback leaves the new NetworkPolicies and PodDisruptionBudgets, which can block connections to the old pods, and node drains.
                Run `kubectl get networkpolicy,pdb%7$s`, and delete those that the takeover created.
                """.formatted(
                        installation.cluster().security().inherited().isPresent()
                                ? " and you have not run `kafka-features upgrade`"
                                : "",
                        pods.pause() + pods.letGo(),
                        pods.labelAsOld() + pods.deleteUnready(),
                        delivery.back(),
                        pods.await(),
                        delivery.noteOnBack(),
                        namespace);
    }

    private String afterwards() {
        StringBuilder text = new StringBuilder("\n## 4. Clean up\n\n");
        text.append(delivery.afterwards());
        if (sets.get(0).isWithZooKeeper()) {
            text.append(
                    "- **Keep ZooKeeper** and its manifests. The new brokers still use it, and the description does not contain it.\n");
        }
        text.append(
                "- Delete Kafka's old NetworkPolicies, if there are any. To find them, run `kubectl get networkpolicy"
                        + namespace
                        + "`. As long as an old policy selects the pods, it allows the same connections as before,"
                        + " even if the description restricts them.\n");
        text.append("- Delete Kafka's old PodDisruptionBudgets, except those whose names are in the new manifests."
                + " Kubernetes cannot drain a node while two budgets select one of its pods.\n");
        if (!installation.keptServices().isEmpty()) {
            text.append("- Keep the Services that clients outside Kubernetes connect to."
                    + " The new chart and manifests do not contain these Services, so commit the output of"
                    + " `kubectl get service" + namespace + " "
                    + Shell.words(installation.keptServices().stream()
                            .map(Field::name)
                            .toList())
                    + " -o yaml`.\n");
        }
        if (sets.get(0).hasDynamicQuorum()
                && !(installation.cluster().coordination() instanceof KRaft.Dedicated controllers
                        && controllers.dynamic())) {
            text.append(
                    "- This cluster has a dynamic controller quorum, so a controller that loses its disk restarts"
                            + " as a non-voter. To make it a voter again, run `kafka-metadata-quorum.sh` with `add-controller`"
                            + " in its pod. With Kafka 4.2 or newer and `dynamicQuorum()`, dedicated controllers rejoin automatically.\n");
        }
        if (installation.cluster().brokers().config().settings().containsKey(RenderedKeys.PROTOCOL_VERSION)) {
            text.append("- Once you are sure that you will not roll back, remove `inter.broker.protocol.version`"
                    + " from the description. Then run `generate` and apply the result.\n");
        }
        text.append("- `inherited(…)` in the description is temporary: it lets the new pods connect to each"
                + " other as the old pods did. To replace it, turn on TLS as described in docs/listeners.md.\n");
        text.append(
                "- The volumes keep the reclaim policy `Retain`, so deleting a claim does not delete its records.\n");
        text.append("- Once you no longer need to roll back, delete the folder `" + installation.folder() + "`.\n");
        return text.toString();
    }
}
