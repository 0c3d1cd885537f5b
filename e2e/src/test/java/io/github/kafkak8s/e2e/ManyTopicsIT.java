package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;
import io.github.kafkak8s.e2e.pod.ManyTopics;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.LogLevel;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Readiness does not depend on the number of topics. Prints the cost of the probe, and of the same question with Kafka's own tool. */
@ExtendWith(Cases.class)
class ManyTopicsIT {
    private static final int TOPICS = 10_000;
    private static final String NAMESPACE = "kafka-k8s-e2e-many-topics";
    private static final String POD = "many-topics-broker-0";
    private static final String POOL = "many-topics-broker-dead";
    private static final String FIRST_PROBE = "rm /run/kafka/in-sync; /bin/sh /etc/kafka-k8s/ready.sh";
    private static final String SUCCESS = "exit code 0";

    private static final KafkaCluster DESCRIPTION = KafkaCluster.named("many-topics")
            .namespace(NAMESPACE)
            .version(KafkaVersion.V4_4_0)
            .brokers(TroubledCluster.frugal(Brokers.of(1))
                    // The measured tools run in the same container.
                    .resources(Resources.of(Cpu.millis(100), Size.gibibytes(3)))
                    .heap(Size.gibibytes(1))
                    // Kafka reserves 20 MiB of indexes for each partition by default.
                    .config(c -> c.set("log.index.size.max.bytes", "4096")))
            // Each partition would log several lines at each start.
            .logger("kafka", LogLevel.WARN)
            .logger("org.apache.kafka", LogLevel.WARN)
            .logger("state.change.logger", LogLevel.WARN);

    /**
     * Measures the shell command that replaces COMMAND. The variable MEASURED tells its JVM from those of Kafka and of the kubelet's probes.
     * The peak memory comes from /proc, because the time command of some BusyBox versions prints four times the real value.
     */
    private static final String MEASURE = """
            rm -f /tmp/measured
            while [ ! -e /tmp/measured ]; do
              for pid in $(pidof java); do
                if tr '\\0' '\\n' <"/proc/$pid/environ" | grep -q '^MEASURED='; then grep VmHWM "/proc/$pid/status"; fi
              done
              sleep 0.05
            done 2>/dev/null | awk '$2 > peak { peak = $2 } END { print "peak memory of the JVM " int(peak / 1024) " MiB" }' &
            MEASURED=yes TIMEFORMAT='CPU %U s user + %S s system, %R s elapsed' \\
              bash -c 'time { COMMAND; } >/tmp/measured.log 2>&1; echo "exit code $?"; head -n 3 /tmp/measured.log' 2>&1
            touch /tmp/measured
            wait
            """;

    private final KafkaPods cluster = new KafkaPods(NAMESPACE, DESCRIPTION.name());

    @AfterEach
    void cleanUp() {
        TestNamespace.cleanUp(NAMESPACE);
    }

    @Test
    @DisplayName("a broker with 10,000 topics becomes ready after a restart")
    void aRestartedBrokerBecomesReady(Records records) throws IOException {
        Kubernetes.get().createNamespace(NAMESPACE);
        cluster.apply(DESCRIPTION);
        assertThat(PodProgram.start(KafkaClient.start(cluster), ManyTopics.class, TOPICS + " 1 0")
                        .end())
                .contains("created " + TOPICS);
        Waits.await("a folder for each topic", Duration.ofMinutes(5))
                .untilAsserted(() -> assertThat(folders()).isEqualTo(TOPICS));

        long started = System.nanoTime();
        cluster.replace(List.of(POD));
        records.took(started);

        assertThat(folders()).isEqualTo(TOPICS);
        assertThat(measure("the first probe", FIRST_PROBE)).contains(SUCCESS);
        measure("kafka-topics.sh with 64 MiB of heap", describeTopics("64m"));
        assertThat(measure("kafka-topics.sh with 512 MiB of heap", describeTopics("512m")))
                .contains(SUCCESS);
    }

    /** The partitions lie on two brokers that have died, so they cost no files. Kafka takes those brokers for running for an hour. */
    @Test
    @DisplayName("the probe and the wait of an empty disk hold with 50,000 partitions")
    void fiftyThousandPartitions(Records records) throws IOException {
        Kubernetes.get().createNamespace(NAMESPACE);
        cluster.apply(DESCRIPTION
                .brokers(DESCRIPTION.brokers().config(c -> c.set("broker.session.timeout.ms", "3600000")))
                .brokerPool(
                        "dead",
                        TroubledCluster.frugal(Brokers.of(2)).firstNodeId(100).storage(Storage.emptyDir())));
        RollableScalableResource<StatefulSet> pool = Kubernetes.get()
                .client()
                .apps()
                .statefulSets()
                .inNamespace(NAMESPACE)
                .withName(POOL);
        List<TroubledBroker> dead =
                List.of(new TroubledBroker(cluster, POOL + "-0"), new TroubledBroker(cluster, POOL + "-1"));
        dead.forEach(TroubledBroker::freeze);
        pool.edit(set ->
                new StatefulSetBuilder(set).editSpec().withReplicas(0).endSpec().build());
        dead.forEach(TroubledBroker::awaitUnready);
        dead.forEach(TroubledBroker::kill);
        assertThat(PodProgram.start(KafkaClient.start(cluster), ManyTopics.class, TOPICS + " 5 100 101")
                        .end())
                .contains("created " + TOPICS);

        assertThat(measure("the first probe, 50,000 partitions", FIRST_PROBE)).contains(SUCCESS);

        // This broker is in sync for all partitions, so its program keeps them all in memory.
        long started = System.nanoTime();
        pool.edit(set ->
                new StatefulSetBuilder(set).editSpec().withReplicas(1).endSpec().build());
        dead.get(0).awaitProbe("waits for Kafka to notice that it has stopped");
        records.took(started);
    }

    private int folders() {
        return Integer.parseInt(cluster.run(POD, "ls /var/lib/kafka/data/logs | grep -c ^" + ManyTopics.PREFIX)
                .strip());
    }

    private static String describeTopics(String heap) {
        return "KAFKA_HEAP_OPTS=\"-Xmx" + heap + " -XX:+ExitOnOutOfMemoryError\""
                + " KAFKA_JVM_PERFORMANCE_OPTS=\"-XX:+UseSerialGC -XX:TieredStopAtLevel=1\""
                + " timeout 150 /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9091"
                + " --describe --under-replicated-partitions";
    }

    private String measure(String what, String command) {
        String cost = Command.run(
                cluster.resource(POD),
                cluster.kafka().getName(),
                MEASURE.replace("COMMAND", command),
                Duration.ofMinutes(3));
        System.out.println(what + ", " + TOPICS + " topics:\n" + cost.indent(4));
        return cost;
    }
}
