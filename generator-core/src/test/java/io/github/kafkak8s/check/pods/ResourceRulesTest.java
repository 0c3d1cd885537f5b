package io.github.kafkak8s.check.pods;

import static io.github.kafkak8s.check.TestClusters.brokers;
import static io.github.kafkak8s.check.TestClusters.kraft;
import static io.github.kafkak8s.check.TestClusters.problems;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.check.TestClusters;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.EmptyDir;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules about CPU, memory, timeouts and the exporter, with the exact message that users see. */
class ResourceRulesTest {
    private static final Size GI = Size.gibibytes(1);

    @ParameterizedTest
    @MethodSource({"resources", "metrics"})
    void eachRuleNamesPlaceValueAndFix(KafkaCluster cluster, String expected) {
        assertThat(problems(cluster)).isEqualTo(expected);
    }

    static Stream<Arguments> resources() {
        return Stream.of(
                arguments(
                        brokers(b -> b.heap(Size.gibibytes(2))),
                        "brokers.heap: 2Gi does not fit into the memory of 2Gi: the container would be killed. Use at"
                                + " most 1Gi."),
                arguments(
                        brokers(b -> b.heap(Size.mebibytes(1500))),
                        "brokers.heap: 1500Mi is more than half of the memory of 2Gi, which leaves too little for the"
                                + " page cache. Use at most 1Gi."),
                arguments(
                        brokers(b -> b.heap(Size.mebibytes(1))),
                        "brokers.heap: 1Mi is too little for a broker to start: its log cleaner alone takes 128Mi of the heap"
                                + " (log.cleaner.dedupe.buffer.size). Use at least 192Mi."),
                arguments(
                        brokers(b -> b.startupTimeout(Duration.ofDays(365_000))),
                        "brokers.startupTimeout: 365000 days is not between 1 second and 1 week. Use e.g."
                                + " Duration.ofMinutes(2)."),
                arguments(
                        brokers(b -> b.resources(Resources.of(Cpu.cores(1), Size.mebibytes(200)))),
                        "brokers.resources.memory: 200Mi is too little for a broker to start: its log cleaner alone takes 128Mi"
                                + " of the heap (log.cleaner.dedupe.buffer.size). Use at least 448Mi."),
                arguments(
                        kraft().coordination(
                                        KRaft.dedicated(3).resources(Resources.of(Cpu.cores(1), Size.of("200Mi")))),
                        "coordination.resources.memory: 200Mi is too little for a Java server to start. Use at least"
                                + " 384Mi."),
                arguments(
                        brokers(b -> b.resources(Resources.of(Cpu.cores(1), Size.mebibytes(440)))),
                        "brokers.resources.memory: 440Mi leaves 220Mi outside the heap of 220Mi, which is too little"
                                + " for the JVM and the tools that probes run. Use at least 448Mi."),
                arguments(
                        brokers(b -> b.resources(Resources.of(Cpu.cores(2), GI).cpuLimit(Cpu.cores(1)))),
                        "brokers.resources.cpuLimit: 1 is less than the request of 2. Use at least 2."),
                arguments(
                        brokers(b -> b.shutdownGrace(Duration.ofSeconds(1))),
                        "brokers.shutdownGrace: 1 second is too short for a broker to hand over its partitions."
                                + " The broker would have to recover its logs at each start. Use at least"
                                + " Duration.ofSeconds(5)."),
                arguments(
                        brokers(b -> b.shutdownGrace(Duration.ZERO)),
                        "brokers.shutdownGrace: 0 seconds is not between 1 second and 1 week. Use e.g."
                                + " Duration.ofMinutes(2)."),
                arguments(
                        kraft().coordination(KRaft.dedicated(3).shutdownGrace(Duration.ofSeconds(19))),
                        "coordination.shutdownGrace: 19 seconds is too short. The pod spends the first 15 seconds"
                                + " waiting for brokers that stop at the same time. Use at least Duration.ofSeconds(20)."),
                arguments(
                        brokers(b -> b.startupTimeout(Duration.ofSeconds(1))),
                        "brokers.startupTimeout: 1 second is too short for a server to start, so Kubernetes would"
                                + " keep restarting it. Use at least Duration.ofSeconds(30)."),
                arguments(
                        brokers(b -> b.startupTimeout(Duration.ofMillis(1500))),
                        "brokers.startupTimeout: 1500 milliseconds is not a whole number of seconds. Use e.g."
                                + " Duration.ofMinutes(2)."),
                arguments(
                        brokers(b -> b.storage(Storage.emptyDir().medium(EmptyDir.Medium.MEMORY))),
                        "brokers.storage.sizeLimit: is missing. A volume with medium MEMORY counts towards the"
                                + " memory limit of 2Gi. Use less than 1024Mi."),
                arguments(
                        brokers(b -> b.storage(Storage.emptyDir()
                                .medium(EmptyDir.Medium.MEMORY)
                                .sizeLimit(GI))),
                        "brokers.storage.sizeLimit: 1Gi for a volume with medium MEMORY and a heap of 1Gi do not fit"
                                + " into the memory of 2Gi. Use less than 1024Mi."));
    }

    static Stream<Arguments> metrics() {
        Metrics.JmxSidecar sidecar = Metrics.jmxSidecar(Image.of("jmx:1"));
        return Stream.of(
                arguments(
                        kraft().metrics(sidecar.port(80)),
                        "metrics.port: 80 is outside the range for unprivileged containers, 1024 to 65535. Use e.g. 9404."),
                arguments(
                        kraft().metrics(Metrics.javaAgent(Image.of("jmx:1")).port(9092)),
                        "metrics.port: 9092 is already used by Kafka in the same pod. Use a different port."),
                arguments(
                        kraft().metrics(sidecar.resources(Resources.of(Cpu.cores(1), Size.mebibytes(8)))),
                        "metrics.resources.memory: 8Mi is too little for the exporter. Use at least 128Mi."),
                arguments(
                        kraft().metrics(sidecar.jar("jmx.jar")),
                        "metrics.jar: \"jmx.jar\" is not an absolute path to a jar in the image. Use e.g."
                                + " \"/opt/jmx_exporter/jmx_prometheus_standalone.jar\"."),
                arguments(kraft().metrics(sidecar.jar("/opt/jmx_prometheus_javaagent-1.6.0.jar")), ""),
                arguments(
                        kraft().metrics(sidecar.jar("/opt/$(reboot)/javaagent.jar")),
                        "metrics.jar: \"/opt/$(reboot)/javaagent.jar\" is not an absolute path to a jar."
                                + " Only * and ? are allowed as wildcards. Use e.g. \"/opt/*/jmx_prometheus_javaagent*.jar\"."),
                arguments(kraft().metrics(Metrics.jmxSidecar()), ""),
                arguments(kraft().metrics(Metrics.javaAgent()), ""),
                arguments(
                        kraft().metrics(Metrics.javaAgent().jar("/opt/$(reboot)/agent.jar")),
                        "metrics.jar: \"/opt/$(reboot)/agent.jar\" is not an absolute path to a jar."
                                + " Only * and ? are allowed as wildcards. Use e.g. \"/opt/*/jmx_prometheus_javaagent*.jar\"."),
                arguments(
                        kraft().metrics(sidecar.resources(
                                Resources.of(Cpu.cores(1), GI).cpuLimit(Cpu.millis(1)))),
                        "metrics.resources.cpuLimit: 1m is less than the request of 1. Use at least 1."));
    }

    @Test
    void theEphemeralLimitOfAContainerNeedsOneOfKafka() {
        Resources small = Resources.of(Cpu.millis(10), Size.mebibytes(64)).ephemeralStorageLimit(Size.mebibytes(10));

        assertThat(TestClusters.problems(TestClusters.brokers(
                        b -> b.container(ExtraContainer.of("a", Image.of("example.com/a:1"), small)))))
                .contains("the limit of the container a would apply to the whole pod");
    }

    @Test
    void ephemeralStorageHoldsTheVolumes() {
        Resources small = Resources.of(Cpu.cores(1), Size.gibibytes(4)).ephemeralStorageLimit(Size.gibibytes(1));

        assertThat(TestClusters.problems(TestClusters.brokers(b -> b.resources(small))))
                .isEmpty();
        assertThat(TestClusters.problems(
                        TestClusters.brokers(b -> b.resources(small.ephemeralStorage(Size.gibibytes(2))))))
                .isEqualTo(
                        "brokers.resources.ephemeralStorageLimit: 1Gi is less than the request of 2Gi. Use at least 2Gi.");
        assertThat(TestClusters.problems(TestClusters.brokers(b -> b.resources(small)
                        .volume(PodVolume.emptyDir("a", Size.gibibytes(1)))
                        .mount("a", "/a"))))
                .contains("so Kubernetes could evict the pod. Use at least 1280Mi.");
    }
}
