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
import io.github.kafkak8s.model.storage.LocalVolumes;
import io.github.kafkak8s.scripts.SyncScripts;
import io.github.kafkak8s.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Renders OPERATIONS.md, the page next to the manifests with the commands that operate this cluster. */
public final class OperationsPage {
    public static final String FILE = "OPERATIONS.md";

    private final Layout layout;
    private final String kubectl;
    private final TextFile page = TextFile.of(OperationsPage.class, "operations.md");

    private OperationsPage(Layout layout) {
        this.layout = layout;
        this.kubectl = "kubectl -n " + layout.cluster().namespace().name() + " ";
    }

    public static String of(Layout layout) {
        OperationsPage operations = new OperationsPage(layout);
        operations.names();
        operations.fullDisks();
        operations.lostDisks();
        operations.features();
        operations.certificates();
        operations.restartAndStop();
        return operations.page.text();
    }

    private void names() {
        page.with("CLUSTER", layout.cluster().name())
                .with("NAMESPACE", layout.cluster().namespace().name())
                .with("BROKER", layout.brokers().pod(0))
                .when("KRAFT", layout.isWithKRaft())
                .with("KAFKA_TOPICS", tool("kafka-topics"))
                .with("KAFKA_CONFIGS", tool("kafka-configs"))
                .with("KAFKA_FEATURES", tool("kafka-features"))
                .with("KAFKA_METADATA_QUORUM", tool("kafka-metadata-quorum"));
    }

    /** The command that runs one of Kafka's tools in the first broker's pod, without the tool's own arguments. */
    private String tool(String name) {
        PodSet brokers = layout.brokers();
        return kubectl + "exec " + brokers.pod(0) + " -c kafka -- "
                + brokers.scripts().path(name) + " " + AdminConfig.server(layout);
    }

    private String each(Predicate<PodSet> which, Function<PodSet, String> text, String separator) {
        return layout.podSets().stream().filter(which).map(text).collect(Collectors.joining(separator));
    }

    private void fullDisks() {
        List<DataVolume> volumes = DataVolume.ofRecords(layout.brokers());
        DataVolume first = volumes.get(0);
        page.with("MOUNT_PATHS", volumes.stream().map(DataVolume::mountPath).collect(Collectors.joining(" ")))
                .when("CLAIM", first.volume() instanceof Claim)
                .with("CLAIM", first.claim(layout.brokers(), 0));
    }

    private void lostDisks() {
        Predicate<PodSet> replicated = podSet -> podSet.group().count() > 1;
        List<List<DataVolume>> disks =
                layout.podSets().stream().filter(replicated).map(DataVolume::of).toList();
        page.when("REPLICATED", !disks.isEmpty())
                .when("SEVERAL_DISKS", disks.stream().anyMatch(ofPod -> ofPod.size() > 1))
                .when(
                        "LOCAL_VOLUMES",
                        disks.stream().flatMap(List::stream).anyMatch(disk -> disk.volume() instanceof LocalVolumes))
                .when("REPLICATED_QUORUM", layout.podSets().stream().anyMatch(podSet -> podSet.voters() > 1))
                .when("SINGLE_VOTER", layout.brokers().voters() == 1)
                .with("QUORUMS", each(PodSet::isQuorum, podSet -> "`" + podSet.name() + "`", " or "))
                .with(
                        "REPLACE_POD",
                        each(
                                replicated,
                                podSet -> new Page().commands(replace(podSet)).toString(),
                                "\n"));
    }

    /** With a real ordinal, a pasted command would delete a healthy disk while another disk is already lost. */
    private static String anyOrdinal(String nameOfFirst) {
        return nameOfFirst.replaceFirst("0$", "ORDINAL");
    }

    private List<String> replace(PodSet podSet) {
        String pod = anyOrdinal(podSet.pod(0));
        List<String> volumes = names(podSet, DataVolume::isStatic, data -> data.persistentVolume(podSet, 0));
        List<String> claims = names(podSet, DataVolume::isClaimed, data -> data.claim(podSet, 0));
        List<String> grown = names(podSet, DataVolume::isGrown, data -> data.claim(podSet, 0));

        List<String> commands = new ArrayList<>();
        volumes.forEach(volume -> commands.add("kubectl delete pv " + volume + " --wait=false"));
        claims.forEach(claim -> commands.add(kubectl + "delete pvc " + claim + " --wait=false"));
        commands.add(kubectl + "delete pod " + pod);
        if (!volumes.isEmpty()) {
            commands.add("kubectl wait pv " + String.join(" ", volumes) + " --for=delete --timeout=5m");
            commands.add("kubectl apply --server-side -k .   # recreates the volume"
                    + (grown.isEmpty() ? "" : ". Ignore a conflict about the size of a claim"));
        }
        if (DataVolume.of(podSet).stream().anyMatch(DataVolume::isClaimedByManifests)) {
            // The StatefulSet creates the pod only after it has replaced the old claims.
            commands.add(kubectl + "wait pod " + pod + " --for=create --timeout=5m");
            if (grown.isEmpty()) {
                commands.add("kubectl apply --server-side -k .   # takes over the new claim");
            } else {
                // Kubernetes refuses to expand a claim that is not bound yet.
                commands.add(kubectl + "wait pvc " + String.join(" ", grown)
                        + " '--for=jsonpath={.status.phase}=Bound' --timeout=10m");
                commands.add("kubectl apply --server-side --force-conflicts -k ."
                        + "   # expands the new claim, which starts with the original size");
            }
        }
        return commands;
    }

    private static List<String> names(PodSet podSet, Predicate<DataVolume> which, Function<DataVolume, String> name) {
        return DataVolume.of(podSet).stream()
                .filter(which)
                .map(name)
                .map(OperationsPage::anyOrdinal)
                .toList();
    }

    private void features() {
        String line = layout.cluster().version().line();
        boolean finalized = layout.cluster()
                .provisioning()
                .finalizedVersion()
                .filter(version -> version.line().equals(line))
                .isPresent();
        page.with("VERSION_LINE", line)
                .when("FINALIZED", finalized)
                .when("CAN_FINALIZE", FeaturesFile.canFinalize(layout))
                .with("UPGRADE", FeatureLevels.upgrade(line))
                .when("DYNAMIC_QUORUM", layout.podSets().stream().anyMatch(PodSet::isDynamicQuorum));
    }

    private void certificates() {
        String expiry = TlsSecret.of(layout).stream()
                .map(secret -> kubectl + "get secret " + secret.name()
                        + " -o 'jsonpath={.data.tls\\.crt}' | base64 -d | openssl x509 -noout -subject -enddate")
                .distinct()
                .collect(Collectors.joining("\n"));
        String pods = Labels.INSTANCE + "=" + layout.cluster().name() + "," + Labels.COMPONENT + " in ("
                + each(PodSet::mountsCertificates, PodSet::component, ",") + ")";
        boolean emptyDir = layout.podSets().stream()
                .filter(PodSet::mountsCertificates)
                .flatMap(podSet -> DataVolume.of(podSet).stream())
                .anyMatch(data -> data.volume() instanceof EmptyDir);
        page.when("CERTIFICATES", layout.hasAnyCertificates())
                .with("SHOW_EXPIRY", expiry)
                .when("CLUSTER_CERTIFICATE", layout.hasCertificates())
                .when("EMPTY_DIR", emptyDir)
                .with("TLS_PODS", pods)
                .with("IN_SYNC", SyncScripts.IN_SYNC);
    }

    private void restartAndStop() {
        boolean keepsClaims = layout.podSets().stream()
                .allMatch(podSet -> podSet.group().pods().claimRetention().equals(ClaimRetention.KEPT)
                        && DataVolume.of(podSet).stream().allMatch(DataVolume::isClaimed));
        Predicate<PodSet> brokers = podSet -> podSet.kind() == PodSet.Kind.BROKER;
        page.with("RESTART", each(podSet -> true, this::restart, "\n"))
                .when("CLAIMS_KEPT", keepsClaims)
                .with("BROKER_SETS", each(brokers, podSet -> "statefulset/" + podSet.name(), " "))
                .with("STOP_OTHERS", each(brokers.negate(), this::stop, "\n"));
    }

    private String restart(PodSet podSet) {
        String name = "statefulset/" + podSet.name();
        return kubectl + "rollout restart " + name + " && " + kubectl + "rollout status " + name + " --timeout=2h";
    }

    private String stop(PodSet podSet) {
        return kubectl + "scale statefulset/" + podSet.name() + " --replicas=0";
    }
}
