package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.github.kafkak8s.Generator;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.PodGroup;
import io.github.kafkak8s.model.pod.GarbageCollector;
import io.github.kafkak8s.output.ScratchFolder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;

/** Three brokers under a writing client. Files get there with {@code kubectl apply}, so only the pods themselves can refuse them. */
final class TroubledCluster {
    static final int BROKERS = 3;

    /** Removes the safeguards from the pods, to show that a test fails without them. */
    private static final boolean UNGUARDED = Boolean.getBoolean("e2e.unguarded");

    private static final Pattern GUARD =
            Pattern.compile("(?m)^ *# The next line restarts no pod when it changes\\.\n.*\n");
    private static final String START = "start.sh";
    private static final Duration PATIENCE = Duration.ofMinutes(6);

    private final KafkaCluster first;
    private final KafkaPods pods;
    private Ledger ledger;

    TroubledCluster(KafkaCluster description) {
        first = description.small();
        pods = new KafkaPods(first.namespace().name(), first.name());
    }

    /** Three combined pods of Kafka 4.4. */
    static KafkaCluster combined(String name) {
        return KafkaCluster.named(name)
                .namespace("kafka-k8s-e2e-" + name)
                .version(KafkaVersion.V4_4_0)
                .coordination(KRaft.combined())
                // The writer must not create its topic again in a cluster that has lost its metadata.
                .brokers(frugal(Brokers.of(BROKERS)).config(c -> c.set("auto.create.topics.enable", "false")));
    }

    /** JVMs that start with little work. */
    static <G extends PodGroup<G>> G frugal(G group) {
        return group.garbageCollector(GarbageCollector.SERIAL).jvmOption("-XX:TieredStopAtLevel=1");
    }

    /** Returns when all replicas are in sync and hold acknowledged records. */
    void install() {
        Kubernetes.get().createNamespace(pods.namespace());
        apply(first);
        pods.awaitReady();
        KafkaClient client = KafkaClient.start(pods);
        Layout layout = Layout.of(first);
        String addresses =
                layout.brokers().hosts().stream().map(host -> host + ":9092").collect(Collectors.joining(","));
        ledger = new Ledger(client, addresses, settings(client, layout));
        awaitWhole();
    }

    /** Returns when the StatefulSets create pods from these files, and waits for no pod. */
    void apply(KafkaCluster description) {
        try (ScratchFolder folder = ScratchFolder.of(files(description.small()))) {
            new Shell(folder.path()).run("kubectl apply --server-side -k .");
        }
        Waits.await("StatefulSets of the new files", PATIENCE)
                .until(() -> pods.statefulSets().stream().allMatch(TroubledCluster::isObserved));
    }

    /** Applies the files of the installation again. */
    void revert() {
        apply(first);
    }

    /** Deletes the dedicated controllers, which {@code kubectl apply} leaves behind. */
    void deleteControllers() {
        StatefulSet controllers = pods.coordination();
        Kubernetes.get().client().resource(controllers).delete();
        Kubernetes.get()
                .client()
                .pods()
                .inNamespace(pods.namespace())
                .withLabels(controllers.getSpec().getSelector().getMatchLabels())
                .withGracePeriod(1)
                .delete();
    }

    TroubledBroker broker(int id) {
        return new TroubledBroker(pods, Layout.of(first).brokers().pod(id));
    }

    /** A dedicated controller, by its ordinal. */
    TroubledBroker controller(int ordinal) {
        return new TroubledBroker(pods, pods.coordination().getMetadata().getName() + "-" + ordinal);
    }

    /** Ends the pods of these brokers without a clean shutdown, and waits for their successors. */
    void crash(int... ids) {
        TroubledBroker.crash(IntStream.of(ids).mapToObj(this::broker).toList());
    }

    Ledger ledger() {
        return ledger;
    }

    KafkaPods pods() {
        return pods;
    }

    /** Waits until writes succeed, all replicas are in sync, and all pods are ready. */
    void awaitWhole() {
        // Readiness comes last: a pod that was just killed or thawed still counts as ready.
        ledger.awaitWrites();
        ledger.awaitIsr(0, 1, 2);
        // KafkaPods.awaitReady would give up on a container that was killed three times.
        Waits.await("ready pods in " + pods.namespace(), PATIENCE).until(pods::areReady);
    }

    /** Fails if an acknowledged record is missing. Otherwise, fails if the cluster does not become whole by itself. */
    void checkRecovery(Records records) {
        long started = System.nanoTime();
        String outage = "";
        try {
            awaitWhole();
            records.took(started);
        } catch (ConditionTimeoutException late) {
            outage = late.getMessage() + "\n" + Diagnosis.of(pods);
            System.out.println(outage);
        }
        // A broker that lost its log also forgets which batches a producer has sent.
        records.checkAtLeastOnce(ledger.read());
        assertThat(outage).as("the reason why the cluster did not recover").isEmpty();
    }

    void cleanUp() {
        TestNamespace.cleanUp(pods.namespace());
    }

    /** With TLS, the client logs in with the brokers' own certificate, which is a super user. */
    private String settings(KafkaClient client, Layout layout) {
        if (!layout.hasCertificates()) {
            return "/dev/null";
        }
        Map<String, String> secret = RunningSample.secret(pods.namespace(), TlsSecret.clusterSecret(layout));
        return new TlsClient(client::run, secret.get("ca.crt")).certificate(secret);
    }

    private static boolean isObserved(StatefulSet set) {
        return set.getStatus() != null
                && set.getMetadata().getGeneration().equals(set.getStatus().getObservedGeneration());
    }

    private static Map<String, String> files(KafkaCluster description) {
        Map<String, String> files = new TreeMap<>(Generator.manifests(description));
        if (UNGUARDED) {
            List<String> guarded = files.keySet().stream()
                    .filter(name -> name.contains("-configmap-")
                            && GUARD.matcher(files.get(name)).find())
                    .toList();
            assertThat(guarded)
                    .as("ConfigMaps whose start.sh runs the safeguards")
                    .isNotEmpty();
            guarded.forEach(name -> files.put(name, withoutGuard(files.get(name))));
        }
        return files;
    }

    private static String withoutGuard(String yaml) {
        ConfigMap configMap = Serialization.unmarshal(yaml, ConfigMap.class);
        configMap
                .getData()
                .computeIfPresent(START, (name, script) -> GUARD.matcher(script).replaceAll(""));
        return Serialization.asYaml(configMap);
    }
}
