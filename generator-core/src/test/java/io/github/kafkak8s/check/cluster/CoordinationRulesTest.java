package io.github.kafkak8s.check.cluster;

import static io.github.kafkak8s.check.TestClusters.brokers;
import static io.github.kafkak8s.check.TestClusters.kraft;
import static io.github.kafkak8s.check.TestClusters.problems;
import static io.github.kafkak8s.check.TestClusters.zooKeeper;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules about KRaft, ZooKeeper and the number of nodes, with the exact message that users see. */
class CoordinationRulesTest {
    @ParameterizedTest
    @MethodSource({"versions", "counts"})
    void eachRuleNamesPlaceValueAndFix(KafkaCluster cluster, String expected) {
        assertThat(problems(cluster)).isEqualTo(expected);
    }

    static Stream<Arguments> versions() {
        return Stream.of(
                arguments(
                        kraft().coordination(ZooKeeper.ensemble(3)),
                        "coordination: ZooKeeper requires Kafka 3.x, but the cluster uses Kafka 4.4.0."
                                + " Kafka 4.0 removed ZooKeeper. For an existing cluster, use version 3.9.1, then"
                                + " KRaft.migration(…). For a new cluster, use KRaft.dedicated(3)."),
                arguments(
                        zooKeeper(ZooKeeper.external("zk-0.zk")),
                        "coordination.connect: \"zk-0.zk\" is not a valid ZooKeeper connect string. Write hosts with"
                                + " ports and an optional chroot, e.g. \"zk-0.zk:2181,zk-1.zk:2181/orders\"."),
                arguments(
                        zooKeeper(ZooKeeper.external("zk:2181/a/../b")),
                        "coordination.connect: \"zk:2181/a/../b\" is not a valid ZooKeeper connect string. Write hosts"
                                + " with ports and an optional chroot, e.g. \"zk-0.zk:2181,zk-1.zk:2181/orders\"."),
                arguments(
                        zooKeeper(ZooKeeper.external("zk:65536")),
                        "coordination.connect: \"zk:65536\" is not a valid ZooKeeper connect string. Write hosts with"
                                + " ports and an optional chroot, e.g. \"zk-0.zk:2181,zk-1.zk:2181/orders\"."),
                arguments(zooKeeper(ZooKeeper.external("[2001:db8::1]:2181,zk:2181/orders")), ""),
                arguments(
                        kraft().coordination(KRaft.dedicated(3).firstNodeId(Integer.MAX_VALUE)),
                        "coordination.firstNodeId: the IDs 2147483647 to 2147483649 exceed the maximum of 1000000."
                                + " Use e.g. 100."),
                arguments(
                        kraft().clusterId("my cluster"),
                        "clusterId: \"my cluster\" is not a valid cluster ID, which has at most 64 letters, digits,"
                                + " \"-\" and \"_\". If the brokers have data, use the ID in their meta.properties."
                                + " Otherwise, create an ID with kafka-storage.sh random-uuid."),
                arguments(
                        kraft().brokers(Brokers.of(3).nodeIds(7, 5)),
                        "brokers.nodeIds: the IDs 7, 5 do not give each of the 3 brokers one unique ID."
                                + " For existing pods, use the ID in their meta.properties. For new pods, use unused IDs."),
                arguments(
                        kraft().brokers(Brokers.of(3).firstNodeId(4).nodeIds(7, 5, 6)),
                        "brokers.firstNodeId: has no effect when nodeIds(…) is set. Remove it."),
                arguments(
                        kraft().coordination(KRaft.dedicated(3).firstNodeId(100))
                                .brokers(Brokers.of(3).nodeIds(7, 101, 5)),
                        "coordination.firstNodeId: the IDs 100 to 102 overlap with the IDs of brokers (7, 101, 5)."
                                + " Each node needs a unique ID. Use e.g. 0."),
                arguments(
                        zooKeeper(ZooKeeper.ensemble(3)).clusterId("AAAAAAAAAAAAAAAAAAAAAA"),
                        "clusterId: \"AAAAAAAAAAAAAAAAAAAAAA\" has no effect with ZooKeeper, which generates the"
                                + " cluster ID itself. Remove it."),
                arguments(
                        kraft().coordination(KRaft.dedicated(3).firstNodeId(2)),
                        "coordination.firstNodeId: the IDs 2 to 4 overlap with the IDs of brokers (0 to 2)."
                                + " Each node needs a unique ID. Use e.g. 100."));
    }

    static Stream<Arguments> counts() {
        return Stream.of(
                arguments(
                        kraft().coordination(KRaft.dedicated(2)),
                        "coordination.size: 2 is even; a quorum of 2 survives no more failures than one of 1. Use 1 or 3."),
                arguments(zooKeeper(ZooKeeper.ensemble(0)), "coordination.size: 0 is less than 1. Use 3 or 5."),
                arguments(
                        brokers(b -> b.count(6)),
                        "brokers.count: 6 is even; a quorum of 6 survives no more failures than one of 5. Use 5 or 7, or"
                                + " set the number of controllers with KRaft.combined().voters(…)."),
                arguments(
                        kraft().coordination(KRaft.combined().voters(2)),
                        "coordination.voters: 2 is even; a quorum of 2 survives no more failures than one of 1. Use 1 or 3."),
                arguments(
                        kraft().coordination(KRaft.combined().voters(0)),
                        "coordination.voters: 0 is less than 1. Use 3 or 5."),
                arguments(
                        kraft().coordination(KRaft.combined().voters(5)),
                        "coordination.voters: 5 is more than brokers.count, which is 3. Each controller runs in a"
                                + " broker's pod. Add brokers, or in a new cluster use fewer voters."),
                arguments(
                        brokers(b -> b.count(0)),
                        "brokers.count: 0 is less than 1. Use at least 1, or at least 3 in production."),
                arguments(
                        brokers(b -> b.count(1001))
                                .coordination(KRaft.dedicated(3).firstNodeId(2000)),
                        "brokers.count: 1001 is more than 1000. Use several clusters."),
                arguments(
                        brokers(b -> b.count(Integer.MAX_VALUE))
                                .listeners(Listener.plaintext("public", 9094)
                                        .access(Access.loadBalancers("example.com"))
                                        .acceptOpen()),
                        """
                        brokers.firstNodeId: the IDs 0 to 2147483646 exceed the maximum of 1000000. Use e.g. 0.
                        brokers.count: 2147483647 is more than 9, and each write must wait for a majority. Use 3 or 5, or set the number of controllers with KRaft.combined().voters(…).
                        brokers.count: 2147483647 is more than 1000. Use several clusters."""));
    }
}
