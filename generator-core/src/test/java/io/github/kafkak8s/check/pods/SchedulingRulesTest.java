package io.github.kafkak8s.check.pods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KubernetesVersion;
import io.github.kafkak8s.model.placement.NodeLabels;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.placement.Toleration;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.pod.Image;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules about where pods run, with the exact message that users see. */
class SchedulingRulesTest {
    private static final Placement ANYWHERE = Placement.anywhere();

    @ParameterizedTest
    @MethodSource({"placement", "nodes", "taints", "classes", "racks"})
    void isReported(KafkaCluster cluster, String expected) {
        assertThat(Check.problems(cluster).stream().map(Problem::toString).collect(Collectors.joining("\n")))
                .isEqualTo(expected);
    }

    static Stream<Arguments> placement() {
        return Stream.of(
                arguments(
                        placed(ANYWHERE.preferCoordinationNodes()),
                        "brokers.placement.preferCoordinationNodes: has no effect, because this cluster has no"
                                + " dedicated controllers or ZooKeeper pods. Remove it."),
                arguments(
                        named(Brokers.of(3))
                                .coordination(KRaft.dedicated(3).placement(ANYWHERE.preferCoordinationNodes())),
                        "coordination.placement.preferCoordinationNodes: applies only to brokers, not to controllers"
                                + " or ZooKeeper. Remove it."),
                arguments(
                        placed(ANYWHERE.onNodes("disk", "very fast")),
                        "brokers.placement.onNodes[disk]: \"very fast\" is not a valid label value."
                                + " Use at most 63 letters, digits, \"-\", \"_\" and \".\", starting and ending with a letter"
                                + " or digit. Use an annotation for other text."),
                arguments(
                        placed(ANYWHERE.tolerate(Toleration.exists("a").evictAfter(Duration.ofMillis(1)))),
                        "brokers.placement.tolerate[a]: 1 millisecond is not a whole number of seconds. Use e.g."
                                + " Duration.ofMinutes(20)."),
                arguments(
                        placed(ANYWHERE.tolerate(new Toleration(
                                "a", Optional.empty(), Optional.empty(), Optional.of(Duration.ofMinutes(1))))),
                        "brokers.placement.tolerate[a]: a time limit applies only to the effect NoExecute."
                                + " Use evictAfter without effect(…)."));
    }

    static Stream<Arguments> nodes() {
        NodeLabels ssd = NodeLabels.in("disk", "ssd");
        return Stream.of(
                arguments(
                        placed(ANYWHERE.onNodes(NodeLabels.in("disk"))),
                        "brokers.placement.onNodes[disk]: In requires at least one value."
                                + " Add a value, or use NodeLabels.exists."),
                arguments(
                        placed(ANYWHERE.preferNodes(
                                new NodeLabels("disk", NodeLabels.Operator.EXISTS, List.of("a", "b")))),
                        "brokers.placement.preferNodes[disk]: Exists does not take values. Remove a, b."),
                arguments(
                        placed(ANYWHERE.preferNodes(NodeLabels.exists("-x"))),
                        "brokers.placement.preferNodes[-x]: the key is not a valid label key. Use at most 63"
                                + " letters, digits, \"-\", \"_\" and \".\", starting and ending with a letter or digit. A DNS"
                                + " prefix is optional, e.g. \"example.com/tier\"."),
                arguments(
                        placed(ANYWHERE.onNodes(ssd).onNodes(ssd)),
                        "brokers.placement.onNodes[disk]: the same entry is listed twice. Remove one."),
                arguments(
                        placed(ANYWHERE.onNodes(ssd).onNodes(NodeLabels.in("disk", "nvme"))),
                        "brokers.placement.onNodes[disk]: no node can meet all conditions on this label."
                                + " Remove one of the conflicting conditions."),
                arguments(
                        placed(ANYWHERE.onNodes("disk", "hdd").onNodes(NodeLabels.doesNotExist("disk"))),
                        "brokers.placement.onNodes[disk]: no node can meet all conditions on this label."
                                + " Remove one of the conflicting conditions."),
                arguments(
                        placed(ANYWHERE.onNodes("disk", "ssd")
                                .onNodes(NodeLabels.in("disk", "ssd", "nvme"))
                                .onNodes(NodeLabels.notIn("disk", "hdd"))
                                .onNodes(NodeLabels.exists("disk"))
                                .onNodes(NodeLabels.notIn("spot", "true"))
                                .onNodes(NodeLabels.doesNotExist("spot"))),
                        ""),
                arguments(
                        placed(ANYWHERE.preferNodesOf("app", "a b")),
                        "brokers.placement.preferNodesOf[app]: \"a b\" is not a valid label value."
                                + " Use at most 63 letters, digits, \"-\", \"_\" and \".\", starting and ending with a letter"
                                + " or digit. Use an annotation for other text."));
    }

    static Stream<Arguments> taints() {
        return Stream.of(
                arguments(placed(ANYWHERE.stayOnFailedNode(Duration.ofMinutes(20))), ""),
                arguments(
                        placed(ANYWHERE.stayOnFailedNode(Duration.ofMinutes(20))
                                .tolerate(Toleration.exists("node.kubernetes.io/unreachable")
                                        .evictAfter(Duration.ofMinutes(5)))),
                        "brokers.placement.tolerate[node.kubernetes.io/unreachable]: the same taint is tolerated"
                                + " twice. Remove one toleration."),
                arguments(
                        placed(ANYWHERE.tolerate(Toleration.equal("a", "1")).tolerate(Toleration.equal("a", "2"))),
                        ""));
    }

    static Stream<Arguments> classes() {
        return Stream.of(
                arguments(
                        named(Brokers.of(3).priorityClass("High")),
                        "brokers.priorityClass: \"High\" is not a valid PriorityClass name. Use at most 253"
                                + " lower-case letters, digits, \"-\" and \".\", starting and ending with a letter or digit."
                                + " For the default, omit the name."),
                arguments(
                        named(Brokers.of(3))
                                .brokerPool("bulk", Brokers.of(1).firstNodeId(9).scheduler("")),
                        "brokerPools[bulk].scheduler: \"\" is not a valid scheduler name. Use at most 253"
                                + " lower-case letters, digits, \"-\" and \".\", starting and ending with a letter or digit."
                                + " For the default, omit the name."),
                arguments(
                        named(Brokers.of(3).runtimeClass("a_b")),
                        "brokers.runtimeClass: \"a_b\" is not a valid RuntimeClass name. Use at most 253 lower-case"
                                + " letters, digits, \"-\" and \".\", starting and ending with a letter or digit. For the"
                                + " default, omit the name."));
    }

    static Stream<Arguments> racks() {
        Brokers zone = Brokers.of(3).rack(Rack.ofZone());
        Brokers asked = Brokers.of(3).rack(Rack.ofZone(Image.of("example.com/kubectl:1")));
        return Stream.of(
                arguments(
                        named(zone),
                        "brokers.rack: pods can read their node's zone only in Kubernetes 1.35 or newer, but the"
                                + " description targets Kubernetes 1.34. Use Rack.ofZone(image) with a kubectl image, or"
                                + " kubernetes(KubernetesVersion.V1_35)."),
                arguments(named(zone).kubernetes(KubernetesVersion.V1_35), ""),
                arguments(named(asked), ""),
                arguments(
                        named(asked).kubernetes(KubernetesVersion.V1_36),
                        "brokers.rack: the kubectl image is not needed."
                                + " In Kubernetes 1.35 or newer, pods can read their node's zone. Use Rack.ofZone()."),
                arguments(
                        named(Brokers.of(1).rack(Rack.of(" a"))),
                        "brokers.rack: \" a\" is not a valid rack name."
                                + " Use one line of text without leading or trailing spaces, e.g. \"a\"."),
                arguments(
                        named(Brokers.of(3)
                                .rack(Rack.of("a"))
                                .placement(
                                        Placement.preferSeparate(Topology.HOST).onNodes("zone", "a"))),
                        ""),
                arguments(
                        named(Brokers.of(3))
                                .brokerPool("b", Brokers.of(1).firstNodeId(10).rack(Rack.of("b"))),
                        "brokers.rack: is missing, but brokerPools[b] has a rack."
                                + " If only some brokers have a rack, Kafka's tools cannot assign replicas."
                                + " With ZooKeeper, Kafka itself cannot either. Set a rack for all brokers or for none."),
                arguments(
                        named(asked)
                                .brokerPool("b", Brokers.of(1).firstNodeId(10).rack(Rack.of("b"))),
                        ""));
    }

    private static KafkaCluster placed(Placement placement) {
        return named(Brokers.of(3).placement(placement));
    }

    private static KafkaCluster named(Brokers brokers) {
        return KafkaCluster.named("orders").brokers(brokers);
    }
}
