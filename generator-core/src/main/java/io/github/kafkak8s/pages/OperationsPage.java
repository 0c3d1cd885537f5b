package io.github.kafkak8s.pages;

import io.github.kafkak8s.config.provisioning.FeaturesFile;
import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.config.versions.FeatureLevels;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Labels;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.storage.Claim;
import io.github.kafkak8s.model.storage.ClaimRetention;
import io.github.kafkak8s.model.storage.EmptyDir;
import io.github.kafkak8s.scripts.SyncScripts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** OPERATIONS.md beside the manifests: commands for whoever runs this cluster, with its names. */
public final class OperationsPage {
    public static final String FILE = "OPERATIONS.md";

    private final Layout layout;
    private final String kubectl;
    private final Page page = new Page();

    private OperationsPage(Layout layout) {
        this.layout = layout;
        this.kubectl = "kubectl -n " + layout.cluster().namespace().name() + " ";
    }

    public static String of(Layout layout) {
        OperationsPage operations = new OperationsPage(layout);
        operations.state();
        operations.notReady();
        operations.restart();
        operations.fullDisks();
        operations.lostDisks();
        operations.upgrade();
        operations.quorum();
        operations.certificates();
        operations.expiredCertificates();
        operations.stop();
        return operations.page.section("Change the cluster").text("""
                        Change the description and run `mvn kafka-k8s:plan`. The plan shows which pods restart and lists the steps to follow, including those
                        to upgrade Kafka or to add or remove brokers. To delete the cluster, see [README.md](README.md#delete-the-cluster).
                        """).toString();
    }

    private String tool(String name, String arguments) {
        PodSet brokers = layout.brokers();
        return kubectl + "exec " + brokers.pod(0) + " -c kafka -- "
                + brokers.scripts().path(name) + " " + AdminConfig.server(layout) + " " + arguments;
    }

    private void state() {
        String cluster = layout.cluster().name();
        List<String> commands = new ArrayList<>(List.of(
                kubectl + "get pods -l app.kubernetes.io/instance=" + cluster + " -o wide",
                tool("kafka-topics", "--describe --under-replicated-partitions")
                        + "   # prints nothing if all replicas are in sync"));
        if (layout.isWithKRaft()) {
            commands.add(tool("kafka-metadata-quorum", "describe --replication")
                    + "   # lists the controllers and their lag");
        }
        page.title("Operate the Kafka cluster " + cluster)
                .text(
                        "kafka-k8s generates this page with the manifests, so the commands already contain this cluster's names.")
                .section("Check the cluster")
                .text("If `" + layout.brokers().pod(0) + "` is down, use another broker in the `exec` commands.")
                .commands(commands);
    }

    private void notReady() {
        page.section("A pod is not ready")
                .commands(
                        kubectl
                                + "describe pod POD   # the events show why the pod does not start, or what it waits for",
                        kubectl + "logs POD --previous | grep -A2 ERROR   # shows why Kafka stopped")
                .text("""
                        If a change caused the failure, the update stops at the first broken pod. Undo or correct the change, and apply the manifests.
                        Kubernetes then replaces the broken pod. On Kubernetes 1.35.0 to 1.35.3, delete the broken pod yourself.

                        Caution: until you have applied the fix, do not restart other pods. All pods of a StatefulSet share one ConfigMap, so they would start with the wrong settings.
                        """);
    }

    private void restart() {
        page.section("Restart pods")
                .text("The pods restart one at a time. Each pod waits until the previous pod is in sync again:")
                .commands(each(
                        podSet -> true,
                        podSet -> kubectl + "rollout restart statefulset/" + podSet.name() + " && " + kubectl
                                + "rollout status statefulset/" + podSet.name() + " --timeout=2h"));
    }

    private List<String> each(Predicate<PodSet> which, Function<PodSet, String> command) {
        return layout.podSets().stream().filter(which).map(command).toList();
    }

    private void fullDisks() {
        PodSet brokers = layout.brokers();
        List<DataVolume> volumes = DataVolume.ofRecords(brokers);
        DataVolume first = volumes.get(0);
        page.section("Full disks")
                .text(
                        "A broker stops when its disk is full, and cannot start again until the disk has free space. To check the disk usage:")
                .commands(kubectl + "exec " + brokers.pod(0) + " -c kafka -- df -h "
                        + volumes.stream().map(DataVolume::mountPath).collect(Collectors.joining(" ")))
                .text("""
                        If the brokers are still running, shorten the retention of a large topic. Kafka then deletes the older records within minutes.
                        If the topic is in the description (the Java class), change the retention there. For any other topic, run:
                        """)
                .commands(tool(
                        "kafka-configs",
                        "--alter --entity-type topics --entity-name TOPIC --add-config retention.ms=86400000"));
        if (first.volume() instanceof Claim) {
            page.text("""
                            If a broker has stopped, expand its PersistentVolumeClaim. The StorageClass must allow volume expansion.
                            """)
                    .commands(kubectl + "patch pvc " + first.claim(brokers, 0)
                            + " -p '{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"SIZE\"}}}}'")
                    .text(
                            "Then set the new size in the description, pass the original size to `grownFrom(…)`, and run `mvn kafka-k8s:plan`.");
        } else {
            page.text("If a broker has stopped, free up space on its volume.");
        }
    }

    private void lostDisks() {
        List<PodSet> replicated = layout.podSets().stream()
                .filter(podSet -> podSet.group().count() > 1)
                .toList();
        if (replicated.isEmpty()) {
            return;
        }
        page.section("Replace a pod whose disk or node is lost").text("""
                        The new pod has the same name and ID. It starts with an empty disk and copies its data from the other pods. Partitions whose only replica
                        was on the lost disk lose their records. Replace one pod at a time, and wait until all replicas are in sync before you replace the next.
                        If the node does not respond, make sure that it is powered off, and then add `--force` to `delete pod`.

                        In the commands for that pod's StatefulSet, replace `ORDINAL` with the number at the end of the pod's name.
                        """);
        if (replicated.stream().anyMatch(PodSet::isQuorum)) {
            page.text("Caution: replace a pod of "
                    + String.join(" or ", each(PodSet::isQuorum, podSet -> "`" + podSet.name() + "`"))
                    + " only while all other pods of that StatefulSet are running. If a majority of them lose their disks, Kafka loses"
                    + " its metadata, and you can no longer access your topics.");
        }
        replicated.forEach(podSet -> page.commands(replace(podSet)));
    }

    /** With a real ordinal, a pasted command would delete a healthy disk while another disk is already lost. */
    private static String anyOrdinal(String nameOfFirst) {
        return nameOfFirst.replaceFirst("0$", "ORDINAL");
    }

    private List<String> replace(PodSet podSet) {
        List<DataVolume> claimed =
                DataVolume.of(podSet).stream().filter(DataVolume::isClaimed).toList();
        List<String> commands = new ArrayList<>();
        claimed.stream()
                .filter(DataVolume::isStatic)
                .map(data -> anyOrdinal(data.persistentVolume(podSet, 0)))
                .forEach(volume -> commands.add("kubectl delete pv " + volume + " --wait=false"));
        claimed.stream()
                .map(data -> anyOrdinal(data.claim(podSet, 0)))
                .forEach(claim -> commands.add(kubectl + "delete pvc " + claim + " --wait=false"));
        commands.add(kubectl + "delete pod " + anyOrdinal(podSet.pod(0)));
        if (claimed.stream().anyMatch(DataVolume::isGrown)) {
            commands.add("kubectl apply --server-side --force-conflicts -k ."
                    + "   # expands the new claim, which starts with the original size");
        } else if (claimed.stream().anyMatch(data -> data.isStatic() || data.isClaimedByManifests())) {
            commands.add("kubectl apply --server-side -k .   # recreates the claim");
        }
        return commands;
    }

    /** The plan prints the command only once, and users wait for weeks before they run it. */
    private void upgrade() {
        String line = layout.cluster().version().line();
        if (layout.cluster()
                .provisioning()
                .finalizedVersion()
                .filter(version -> version.line().equals(line))
                .isPresent()) {
            page.section("Finalize a Kafka upgrade")
                    .text("A Job finalizes Kafka " + line
                            + ", so you cannot downgrade. To see the levels of the features, run:")
                    .commands(tool("kafka-features", "describe"));
        } else if (FeaturesFile.canFinalize(layout)) {
            page.section("Finalize a Kafka upgrade")
                    .text("After an upgrade to Kafka " + line
                            + ", the cluster keeps its older metadata.version until you finalize the upgrade."
                            + " New clusters and patch versions do not need this step.")
                    .text(
                            "Caution: you cannot undo this step, and you cannot downgrade Kafka afterwards. When all pods run Kafka "
                                    + line
                                    + ",\nset `provisioning(p -> p.finalizedVersion(…))` in the description, or run:")
                    .commands(tool("kafka-features", FeatureLevels.upgrade(line)));
        }
    }

    private void quorum() {
        if (layout.podSets().stream().anyMatch(PodSet::isDynamicQuorum)) {
            page.section("Allow the number of controllers to change")
                    .text("""
                            This command enables the dynamic quorum. You can then change the number of controllers, and a controller with a new disk rejoins
                            automatically. You cannot undo this step. When all pods are ready, run the command once:
                            """)
                    .commands(tool("kafka-features", "upgrade --feature kraft.version=1"));
        }
    }

    private void certificates() {
        if (layout.hasAnyCertificates()) {
            page.section("Check when certificates expire")
                    .text(
                            "Pods load renewed certificates automatically, and log an error if that fails. To show the expiry dates:")
                    .commands(TlsSecret.of(layout).stream()
                            .map(
                                    secret -> kubectl + "get secret " + secret.name()
                                            + " -o 'jsonpath={.data.tls\\.crt}' | base64 -d | openssl x509 -noout -subject -enddate")
                            .distinct()
                            .toList());
        }
    }

    /** A pod loads a certificate through a connection to its own Kafka, which the expired certificate prevents. */
    private void expiredCertificates() {
        if (!layout.hasCertificates()) {
            return;
        }
        String pods = "-l '" + Labels.INSTANCE + "=" + layout.cluster().name() + "," + Labels.COMPONENT + " in ("
                + String.join(",", each(PodSet::mountsCertificates, PodSet::component)) + ")'";
        page.section("Replace an expired certificate").text("""
                        When the cluster's certificate has expired, the pods can stay ready, but new connections fail with `SSL handshake failed`.
                        The pods can no longer load a renewed certificate. A rolling restart does not help, because a new pod rejects the other pods' expired certificate.

                        Renew the certificate in its Secret, and check the expiry date. Then restart all pods at once. Kafka is down until the pods have started.
                        """);
        if (layout.podSets().stream()
                .filter(PodSet::mountsCertificates)
                .flatMap(podSet -> DataVolume.of(podSet).stream())
                .anyMatch(data -> data.volume() instanceof EmptyDir)) {
            page.text("Caution: these commands delete all data in `emptyDir` volumes.");
        }
        page.commands(
                "for pod in $(" + kubectl + "get pods " + pods + " -o name); do " + kubectl + "exec \"$pod\" -- rm -f "
                        + SyncScripts.IN_SYNC + "; done   # skips the wait for other pods",
                kubectl + "delete pods " + pods);
    }

    private void stop() {
        boolean keeps = layout.podSets().stream()
                .allMatch(podSet -> podSet.group().pods().claimRetention().equals(ClaimRetention.KEPT)
                        && DataVolume.of(podSet).stream().allMatch(DataVolume::isClaimed));
        if (!keeps) {
            return;
        }
        List<String> brokers =
                each(podSet -> podSet.kind() == PodSet.Kind.BROKER, podSet -> "statefulset/" + podSet.name());
        List<String> commands = new ArrayList<>();
        commands.add(kubectl + "scale " + String.join(" ", brokers) + " --replicas=0 && " + kubectl
                + "wait pod -l app.kubernetes.io/instance=" + layout.cluster().name()
                + ",kafkak8s.github.io/broker=true --for=delete --timeout=15m");
        commands.addAll(each(
                podSet -> podSet.kind() != PodSet.Kind.BROKER,
                podSet -> kubectl + "scale statefulset/" + podSet.name() + " --replicas=0"));
        commands.add("kubectl apply --server-side --force-conflicts -k .   # starts the cluster again");
        page.section("Stop and start the cluster").text("""
                        Stop the brokers first. The data stays on the PersistentVolumeClaims, even if you delete all other objects. The cluster finds its data
                        again when you apply manifests with the same names and namespace.
                        """).commands(commands);
    }
}
