package io.github.kafkak8s.check.storage;

import static io.github.kafkak8s.check.TestClusters.brokers;
import static io.github.kafkak8s.check.TestClusters.config;
import static io.github.kafkak8s.check.TestClusters.kraft;
import static io.github.kafkak8s.check.TestClusters.problems;
import static io.github.kafkak8s.check.TestClusters.zooKeeper;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules about data volumes and the folders that hold the data, with the exact message that users see. */
class DataVolumeRulesTest {
    private static final Size GI = Size.gibibytes(1);

    @ParameterizedTest
    @MethodSource("storage")
    void eachRuleNamesPlaceValueAndFix(KafkaCluster cluster, String expected) {
        assertThat(problems(cluster)).isEqualTo(expected);
    }

    static Stream<Arguments> storage() {
        return Stream.of(
                arguments(
                        brokers(b -> b.count(1).storage(Storage.emptyDir())),
                        "brokers.storage: emptyDir with a replication factor of 1 loses all of a broker's records"
                                + " when its pod is deleted. Use Storage.claim, more brokers, or acceptDataLoss()."),
                arguments(
                        brokers(b -> b.count(3).storage(Storage.emptyDir()))
                                .coordination(KRaft.combined().voters(1)),
                        "brokers.storage: emptyDir with a single voter loses all topics when the first pod is deleted. Use Storage.claim, 3 voters, or acceptDataLoss()."),
                arguments(
                        zooKeeper(ZooKeeper.ensemble(1).storage(Storage.emptyDir())),
                        "coordination.storage: emptyDir with a single pod loses all metadata when that pod is"
                                + " deleted. Use Storage.claim, 3 pods, or acceptDataLoss()."),
                arguments(
                        brokers(b -> b.storage(Storage.claim(Size.of("250")))),
                        "brokers.storage: 250 is too small for any log. A number without a unit means bytes."
                                + " Use at least 10Mi, e.g. \"250Gi\"."),
                arguments(
                        brokers(b -> b.storage(Storage.claim(GI).storageClass("Fast SSD"))),
                        "brokers.storage.storageClass: \"Fast SSD\" is not a valid StorageClass name. Use at most"
                                + " 253 lower-case letters, digits, \"-\" and \".\", starting and ending with a letter or"
                                + " digit. For the default class, omit the name."),
                arguments(
                        brokers(b -> b.mountPath("/var/lib/kafka")),
                        "brokers.mountPath: \"/var/lib/kafka\" is a parent of /var/lib/kafka/data, which the image"
                                + " declares as a separate volume. Records written there would be lost when the pod is"
                                + " deleted. Use \"/var/lib/kafka/data\"."),
                arguments(
                        zooKeeper(ZooKeeper.ensemble(3).image(Image.of("zk:1").volumes("/data/version-2"))),
                        "coordination.image: \"/data\" is a parent of /data/version-2, which the image declares as a"
                                + " separate volume. Records written there would be lost when the pod is deleted."
                                + " Use an image that does not declare this volume."),
                arguments(
                        config(c -> c.set("log.dirs", "/var/lib/kafka/data/a,/var/lib/kafka/data/a/b")),
                        "brokers.config[log.dirs]: \"/var/lib/kafka/data/a/b\" and \"/var/lib/kafka/data/a\""
                                + " overlap. Use separate folders."),
                arguments(brokers(b -> b.mountPath("/var/lib/kafka/data/vol1")), ""),
                // This path would overflow the stack of a pattern that recurses for each folder.
                arguments(brokers(b -> b.mountPath("/a".repeat(10_000))), ""),
                arguments(
                        kraft().coordination(KRaft.dedicated(3).mountPath("data")),
                        "coordination.mountPath: \"data\" is not an absolute path. Use e.g. \"/var/lib/kafka/data\"."),
                arguments(
                        brokers(b -> b.mountPath("/run")),
                        "brokers.mountPath: \"/run\" collides with /run/kafka, which the pods need. Use e.g."
                                + " \"/var/lib/kafka/data\"."),
                arguments(
                        config(c -> c.set("log.dirs", "/var/lib/kafka/data/a,/tmp/kafka-logs")),
                        "brokers.config[log.dirs]: \"/tmp/kafka-logs\" is not inside the mounted volume"
                                + " /var/lib/kafka/data. Data written to this folder is lost when the pod is deleted."
                                + " Use \"/var/lib/kafka/data/logs\"."),
                arguments(
                        config(c -> c.set("log.dirs", "/var/lib/kafka/data")),
                        "brokers.config[log.dirs]: \"/var/lib/kafka/data\" is the root of the volume."
                                + " File systems create folders such as lost+found there, which prevent Kafka from starting."
                                + " Use \"/var/lib/kafka/data/logs\"."));
    }
}
