package io.github.kafkak8s.e2e;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The faults that a Kafka pod can suffer, and what the pod then reports. No fault waits until Kafka has recovered.
 *
 * @param cluster the cluster of the pod
 * @param pod the name of the pod
 */
record TroubledBroker(KafkaPods cluster, String pod) {
    /** Kubernetes delays the restart of a container for up to five minutes. */
    private static final Duration PATIENCE = Duration.ofMinutes(6);

    private static final Pattern STARTED = Pattern.compile("Kafka Server started|\\[KafkaServer id=\\d+] started");

    /** Stops the JVMs of the pod, which keep their connections. Waits for a JVM if the pod has none yet. */
    void freeze() {
        print("freeze");
        signal("STOP");
    }

    void thaw() {
        print("thaw");
        // The probe kills a server that stays frozen for long.
        Waits.await("thaw of " + pod, PATIENCE)
                .untilAsserted(() -> cluster.run(pod, "kill -CONT $(pidof java) || true"));
    }

    /** Kills the JVMs of the pod. Waits for a JVM if the pod has none yet. */
    void kill() {
        print("kill -9");
        signal("KILL");
    }

    /** Deletes the pod, and waits for its successor. A healthy broker stops in order, but its stop hook cannot wait for others. */
    void delete() {
        print("delete");
        String before = uid(cluster.resource(pod));
        cluster.resource(pod).withGracePeriod(10).delete();
        awaitOther("pod", cluster.resource(pod), before);
    }

    /** Ends the pod without a clean shutdown, and waits for its successor, which gets an empty volume. */
    void loseDisk() {
        loseDisk("data");
    }

    /** Loses one of the pod's volumes, by the name of its claim template. */
    void loseDisk(String volume) {
        print("lose the disk " + volume + " of");
        String before = uid(claim(volume));
        claim(volume).delete();
        crash(List.of(this));
        awaitOther("claim", claim(volume), before);
    }

    /**
     * Blocks the only request handler of a broker with TLS, while its network threads keep running. The handler opens a trust store that
     * is a named pipe without a writer.
     */
    void blockRequestHandler() {
        print("block the request handler of");
        cluster.run(pod, """
                . /etc/kafka-k8s/functions.sh
                mkfifo /run/kafka/pipe
                /opt/kafka/bin/kafka-configs.sh --bootstrap-server "$host:9191" --command-config /etc/kafka-k8s/admin.properties \\
                  --alter --entity-type brokers --entity-name "$id" \\
                  --add-config listener.name.client.ssl.truststore.location=/run/kafka/pipe >/dev/null 2>&1 &
                """);
    }

    /** Whether the broker's network threads answer the start of a TLS handshake. */
    boolean shakesHands() {
        return cluster.run(pod, ". /etc/kafka-k8s/functions.sh; ! answers localhost || echo yes")
                .contains("yes");
    }

    void awaitUnready() {
        await("loss of readiness", () -> !isReady());
    }

    /** Ends pods without a clean shutdown, as a power cut does, and waits for their successors. */
    static void crash(List<TroubledBroker> brokers) {
        brokers.forEach(TroubledBroker::freezeIfRunning);
        List<String> before = brokers.stream()
                .map(broker -> uid(broker.cluster.resource(broker.pod)))
                .toList();
        for (TroubledBroker broker : brokers) {
            broker.print("crash");
            broker.cluster.resource(broker.pod).withGracePeriod(1).delete();
        }
        for (int i = 0; i < brokers.size(); i++) {
            TroubledBroker broker = brokers.get(i);
            broker.awaitOther("pod", broker.cluster.resource(broker.pod), before.get(i));
        }
    }

    /** Makes a change, and waits until the StatefulSet has replaced the pod for it. */
    void awaitReplacedBy(Runnable change) {
        String before = uid(cluster.resource(pod));
        change.run();
        awaitOther("pod", cluster.resource(pod), before);
    }

    /** Whether Kafka has completed its start in the current container. */
    boolean hasStarted() {
        return STARTED.matcher(log()).find();
    }

    void awaitStart() {
        await("start of Kafka", this::hasStarted);
    }

    /** Waits until an event of the pod contains the text, or Kafka has started. */
    void awaitWarningOrStart(String text) {
        await(
                "\"" + text + "\" or start of Kafka",
                () -> hasStarted() || warnings().contains(text));
    }

    /** Waits until the container has ended once, or Kafka has started. Returns the termination message, which may be empty. */
    String awaitExitOrStart() {
        await("exit or start of Kafka", () -> exit().isPresent() || hasStarted());
        return exit().map(ContainerStateTerminated::getMessage).orElse("");
    }

    /** Waits until the readiness probe prints the text. Runs the probe itself, because Kubernetes drops events after about 25. */
    void awaitProbe(String text) {
        await(
                "\"" + text + "\" from the probe",
                () -> cluster.run(pod, "/bin/sh /etc/kafka-k8s/ready.sh 2>&1 || true")
                        .contains(text));
    }

    boolean isReady() {
        return KafkaPods.isReady(cluster.pod(pod));
    }

    String log() {
        return cluster.log(pod);
    }

    String warnings() {
        return String.join("\n", cluster.warnings(pod).toList());
    }

    private Optional<ContainerStateTerminated> exit() {
        return cluster.pod(pod).getStatus().getContainerStatuses().stream()
                .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** The JVM of a probe may end between the two commands. */
    private void signal(String name) {
        Waits.await("a JVM in " + pod, PATIENCE)
                .untilAsserted(() -> cluster.run(pod, "pids=$(pidof java) && { kill -" + name + " $pids || true; }"));
    }

    /** Even the shortest grace period can be enough for a clean shutdown. */
    private void freezeIfRunning() {
        try {
            cluster.run(pod, "kill -STOP $(pidof java)");
        } catch (AssertionError | KubernetesClientException notRunning) {
            print("no JVM runs in");
        }
    }

    private Resource<PersistentVolumeClaim> claim(String volume) {
        return Kubernetes.get()
                .client()
                .persistentVolumeClaims()
                .inNamespace(cluster.namespace())
                .withName(volume + "-" + pod);
    }

    private void awaitOther(String kind, Resource<? extends HasMetadata> object, String before) {
        await("a new " + kind, () -> {
            String now = uid(object);
            return !now.isEmpty() && !now.equals(before);
        });
    }

    /** An exec into a container that has just ended fails with an AssertionError. */
    private void await(String what, Callable<Boolean> condition) {
        Waits.await(pod + ": " + what, PATIENCE).untilAsserted(() -> {
            if (!condition.call()) {
                throw new AssertionError("not seen");
            }
        });
    }

    private static String uid(Resource<? extends HasMetadata> object) {
        HasMetadata found = object.get();
        return found == null ? "" : found.getMetadata().getUid();
    }

    private void print(String fault) {
        System.out.println(LocalTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.SECONDS) + " " + fault + " " + pod);
    }
}
