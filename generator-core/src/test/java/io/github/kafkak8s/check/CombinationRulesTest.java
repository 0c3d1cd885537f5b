package io.github.kafkak8s.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KubernetesVersion;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.ClaimRetention.Policy;
import io.github.kafkak8s.model.storage.LocalVolume;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What is valid by itself, and not together. */
class CombinationRulesTest {
    private static final Size GIB = Size.gibibytes(1);

    static Stream<Arguments> descriptions() {
        return Stream.of(
                config(
                        "replica.lag.time.max.ms=100",
                        "100 must be at least replica.fetch.wait.max.ms, which is 500 by default. Use at least 500, or set replica.fetch.wait.max.ms=100."),
                config(
                        "replica.fetch.wait.max.ms=600\nreplica.lag.time.max.ms=500",
                        "replica.lag.time.max.ms",
                        "500 must be at least replica.fetch.wait.max.ms, which is 600. Use at least 600, or set replica.fetch.wait.max.ms=500."),
                config(
                        "group.consumer.heartbeat.interval.ms=20000",
                        "20000 must be at most group.consumer.max.heartbeat.interval.ms, which is 15000 by default. Use at most 15000, or set group.consumer.max.heartbeat.interval.ms=20000."),
                config(
                        "connections.max.idle.ms=100",
                        "100 must be more than connection.failed.authentication.delay.ms, which is 100 by default. Use more than 100, or set connection.failed.authentication.delay.ms=99."),
                config("log.retention.ms=0", "\"0\" is neither -1 nor at least 1."),
                config("compression.gzip.level=99", "\"99\" is neither -1 nor from 1 to 9."),
                config(
                        "log.retention.hours=72\nlog.retention.ms=1000",
                        "log.retention.hours",
                        "has no effect, because log.retention.ms overrides it. Remove one of the two."),
                config(
                        "max.connections.per.ip=0",
                        "0 allows connections only from the hosts in max.connections.per.ip.overrides, which is"
                                + " empty. Use at least 1, or list hosts in that setting."),
                config(
                        "cordoned.log.dirs=/data",
                        "\"/data\" contains a folder that is not in log.dirs."
                                + " Use /var/lib/kafka/data/logs, or \"*\"."),
                config(
                        "log.cleaner.threads=200",
                        "leaves less than 1Mi of log.cleaner.dedupe.buffer.size per cleaner thread"
                                + " (log.cleaner.threads), so Kafka would not start."
                                + " Use a buffer of at least 209715400 bytes, or fewer threads."),
                config("client.quota.callback.class=a,b", "\"a,b\" is not a valid class name."),
                config(
                        "zookeeper.connect=zk:2181",
                        "is a ZooKeeper setting. Kafka 4.0 removed ZooKeeper, and the cluster uses Kafka 4.4.0."
                                + " Remove the setting."),
                arguments(
                        brokers(b -> b.config(c -> c.logCleanerDedupeBuffer(Size.mebibytes(2000)))),
                        "brokers.resources.memory: 2Gi is too little for a broker to start: its log cleaner alone takes 2000Mi"
                                + " of the heap (log.cleaner.dedupe.buffer.size). Use at least 4128Mi."),
                arguments(
                        brokers(b -> b.annotation("a", "x".repeat(1_000_000))),
                        "brokers.annotation: the annotations total 1000001 bytes, but Kubernetes allows at most"
                                + " 262144 per object. Move large values into a ConfigMap."),
                arguments(
                        brokers(b -> b.env("A", "x".repeat(131_070))),
                        "brokers.env[A]: has 131072 bytes including its name, but Linux allows at most 131071 per"
                                + " environment variable. Mount the value as a file from a ConfigMap."),
                arguments(
                        brokers(b -> Stream.of("A", "B", "C", "D", "E")
                                .reduce(b, (before, name) -> before.env(name, "x".repeat(100_000)), (x, y) -> y)),
                        "brokers.env: has 500010 bytes, and Kubernetes limits a whole object to 1.5 MiB."
                                + " Use at most 500000 bytes, and mount the rest as files from a ConfigMap."),
                arguments(
                        brokers(b -> b.env("A", "x\0")),
                        "brokers.env[A]: the value contains a NUL character, where Linux would cut it off."
                                + " Remove the character."),
                arguments(
                        brokers(b -> b.config(c -> c.plugin("a", "x".repeat(900_000)))),
                        "brokers.config: has 900003 characters, but all files of a ConfigMap must fit into 1 MiB."
                                + " Use at most 900000."),
                arguments(
                        brokers(b -> b.storage(Storage.jbod(Storage.claim(GIB), Storage.claim(GIB)))
                                .volume(PodVolume.emptyDir("x", GIB))
                                .mount("x", "/var/lib/kafka/data-1")),
                        "brokers.mount[/var/lib/kafka/data-1]: collides with /var/lib/kafka/data-1, which the container"
                                + " needs. Use e.g. \"/opt/plugins\"."),
                arguments(
                        brokers(b -> b.volume(PodVolume.claim("x", "data-a-broker-0"))
                                .mount("x", "/x")),
                        "brokers.volume[x]: the volume claim \"data-a-broker-0\" is already used by brokers.storage."
                                + " Mount the generated volume read-only, or use a different claim."),
                arguments(
                        brokers(b -> b.count(1).storage(Storage.existingClaim("data-a-controller-0"))),
                        "brokers.storage: the volume claim \"data-a-controller-0\" is already used by"
                                + " coordination.storage. Give each volume its own claim."),
                arguments(
                        brokers(b -> b.count(1)
                                .storage(Storage.hostPath(GIB, "/data/a"))
                                .claimRetention(Policy.DELETE, Policy.DELETE)),
                        "brokers.claimRetention: would delete the claims of node-local volumes."
                                + " The records would remain, but pods could not use them until you release each volume"
                                + " manually. Remove this option."),
                arguments(
                        brokers(b -> b.name("a-b"))
                                .coordination(KRaft.dedicated(1)
                                        .name("b")
                                        .storage(Storage.claim(GIB).named("data-a"))),
                        "brokers.storage: creates the same volume claim \"data-a-b-0\" as coordination.storage, so"
                                + " both would write to one volume. Rename one of the two."),
                arguments(
                        brokers(b -> b.count(1)
                                .storage(Storage.local(GIB, LocalVolume.on("a", "/mnt/a")))
                                .placement(Placement.anywhere().onNodes("kubernetes.io/hostname", "b"))),
                        "brokers.placement.onNodes[kubernetes.io/hostname]: excludes the node a, which holds a pod's"
                                + " disk (Storage.local). That pod would stay Pending. Remove this condition."),
                arguments(
                        brokers(b -> b.resources(Resources.of(Cpu.of("500"), Size.gibibytes(2)))),
                        "brokers.resources.cpu: 500 cores are more than a pod can use."
                                + " A number without a unit means cores. Use at most 256, or write millicores, e.g. \"500m\"."),
                arguments(
                        brokers(b -> b.storage(Storage.claim(GIB).annotation("a", "password=hunter2"))),
                        "brokers.storage.annotation[a]: looks like a secret, and would end up in Git."
                                + " Store it in a Kubernetes Secret, and refer to that Secret if your tool supports it."
                                + " Anyone who can view an object can read its annotations."),
                config(
                        "config.providers=file\nmetric.reporters=${file:/a:b}",
                        "metric.reporters",
                        "refers to the config provider file, whose class is not set."
                                + " Kafka would use the reference as a literal value. Set config.providers.file.class."),
                arguments(
                        brokers(b -> b.jvmOption("-mx4g")),
                        "brokers.jvmOption[-mx4g]: sets the heap. Use heap or heapPercent."),
                arguments(
                        brokers(b -> b.jvmOption("--list-modules")),
                        "brokers.jvmOption[--list-modules]: would replace or stop the program that the image's"
                                + " scripts start. Remove it."));
    }

    @ParameterizedTest
    @MethodSource("descriptions")
    void isRefused(KafkaCluster cluster, String problems) {
        assertThat(Check.problems(cluster).stream().map(Problem::toString).collect(Collectors.joining("\n")))
                .isEqualTo(problems);
    }

    /** The pods of one pool are alone on their node, and still share it with those of others. */
    @Test
    void poolsOfOneBrokerMayShareANode() {
        Brokers one =
                Brokers.of(1).storage(Storage.emptyDir().survivesLossOf(1)).placement(Placement.anywhere());
        KafkaCluster cluster = KafkaCluster.named("a")
                .coordination(KRaft.dedicated(3))
                .brokers(one)
                .brokerPool("p", one.firstNodeId(100))
                .brokerPool("q", one.firstNodeId(200));

        assertThat(Check.problems(cluster))
                .extracting(Problem::path)
                .containsExactly(
                        "brokers.storage.survivesLossOf",
                        "brokerPools[p].storage.survivesLossOf",
                        "brokerPools[q].storage.survivesLossOf");
    }

    @Test
    void aSmallClusterHasAllRacksOrNone() {
        KafkaCluster cluster = KafkaCluster.named("a")
                .kubernetes(KubernetesVersion.V1_35)
                .coordination(KRaft.dedicated(3))
                .brokers(Brokers.of(2).rack(Rack.ofZone()))
                .brokerPool("b", Brokers.of(1).firstNodeId(100).rack(Rack.of("a")));

        assertThat(Check.problems(cluster)).isEmpty();
        assertThat(Check.problems(cluster.small())).isEmpty();
    }

    @Test
    void furtherContainersMayReadEachVolume() {
        assertThat(PodNames.readable(Layout.of(
                                brokers(b -> b.storage(Storage.jbod(Storage.claim(GIB), Storage.claim(GIB)))
                                        .metadataStorage(Storage.claim(GIB))))
                        .brokers()))
                .containsExactly("config", "data", "data-1", "metadata");
    }

    @Test
    void noVolumeIsOneProblem() {
        assertThat(Check.problems(brokers(b -> b.storage(Storage.jbod()))))
                .extracting(Problem::path)
                .containsExactly("brokers.storage");
    }

    @Test
    void aFolderOfTheImageIsNoPlaceForRecords() {
        assertThat(Check.problems(brokers(b -> b.mountPath("/etc"))))
                .isNotEmpty()
                .allMatch(problem -> problem.message().endsWith("\"/var/lib/kafka/data\"."));
    }

    private static Arguments config(String line, String message) {
        return config(
                line,
                line.substring(0, line.indexOf('=')),
                message + (message.endsWith("default.") ? " Change one of them." : ""));
    }

    private static Arguments config(String lines, String key, String message) {
        return arguments(brokers(b -> b.config(c -> c.properties(lines))), "brokers.config[" + key + "]: " + message);
    }

    private static KafkaCluster brokers(UnaryOperator<Brokers> change) {
        return TestClusters.kraft().name("a").coordination(KRaft.dedicated(3)).brokers(change.apply(Brokers.of(3)));
    }
}
