package io.github.kafkak8s.check.provisioning;

import static io.github.kafkak8s.check.TestClusters.kraft;
import static io.github.kafkak8s.check.TestClusters.problems;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.broker.CleanupPolicy;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.provisioning.TopicLimits;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules about topics, with the exact message that users see. */
class TopicRulesTest {
    private static final Topic ORDERS = Topic.named("orders");

    static Stream<Arguments> topics() {
        return Stream.of(
                arguments(
                        topics(Topic.named("or ders")),
                        "topics[or ders]: is not a valid topic name. Use 1 to 249 letters, digits, \".\", \"_\" and"
                                + " \"-\", e.g. \"orders\". The name must not be \".\" or start with \"..\"."),
                arguments(
                        topics(Topic.named("__consumer_offsets")),
                        "topics[__consumer_offsets]: begins with \"__\", which is reserved for Kafka's internal"
                                + " topics. Use a different name."),
                arguments(topics(ORDERS, ORDERS.deleted()), "topics[orders]: is listed twice. Remove one."),
                arguments(topics(ORDERS, ORDERS, ORDERS), "topics[orders]: is listed twice. Remove one."),
                arguments(
                        topics(Topic.named("a.b"), Topic.named("a_b")),
                        "topics[a_b]: differs from \"a.b\" only in \".\" and \"_\", so Kafka would reject it."
                                + " Use a different name."),
                arguments(
                        topics(ORDERS.partitions(0)),
                        "topics[orders].partitions: 0 must be from 1 to 9999, the most partitions that Kafka can"
                                + " create at once. Use e.g. 12."),
                arguments(topics(ORDERS.partitions(9999)), ""),
                arguments(
                        topics(ORDERS.partitions(9999).config("retention.ms", "86400000")),
                        "topics[orders].partitions: 9999 must be from 1 to 9998, the most partitions that Kafka can"
                                + " create at once. Use e.g. 12."),
                // A share of the disk is two settings.
                arguments(
                        topics(ORDERS.partitions(9998).diskShare(80)),
                        "topics[orders].partitions: 9998 must be from 1 to 9997, the most partitions that Kafka can"
                                + " create at once. Use e.g. 12."),
                arguments(
                        topics(ORDERS.replicationFactor(4)),
                        "topics[orders].replicationFactor: 4 exceeds the number of brokers, 3. Use at most 3, or leave it out:"
                                + " the default follows the number of brokers."),
                arguments(
                        topics(ORDERS).brokers(Brokers.of(0)),
                        "brokers.count: 0 is less than 1. Use at least 1, or at least 3 in production."),
                arguments(
                        topics(ORDERS.minInsyncReplicas(3)),
                        "topics[orders].config[min.insync.replicas]: 3 must be less than the replication factor,"
                                + " which is 3. Otherwise, producers with acks=all cannot write while one broker is down."
                                + " Use a smaller value."),
                arguments(
                        topics(ORDERS.config("log.retention.ms", "1")),
                        "topics[orders].config[log.retention.ms]: is not a topic setting in Kafka 4.4.0. Use retention.ms=1."),
                arguments(
                        topics(ORDERS.config("log.retention.hours", "24")),
                        "topics[orders].config[log.retention.hours]: is not a topic setting in Kafka 4.4.0. Use retention.ms=86400000."),
                arguments(
                        topics(ORDERS.config("clean.policy", "delete")),
                        "topics[orders].config[clean.policy]: is not a topic setting in Kafka 4.4.0."
                                + " Did you mean cleanup.policy?"),
                arguments(
                        topics(ORDERS.config("retention.days", "7")),
                        "topics[orders].config[retention.days]: is not a topic setting in Kafka 4.4.0. Use retention.ms=604800000."),
                arguments(
                        topics(ORDERS.config("leader.replication.throttled.replicas", "*")),
                        "topics[orders].config[leader.replication.throttled.replicas]: is managed by the tools that"
                                + " move replicas. Remove it."),
                arguments(
                        topics(ORDERS.config("cleanup.policy", "delet")),
                        "topics[orders].config[cleanup.policy]: \"delet\" is not one of compact, delete."),
                arguments(topics(ORDERS.config("cleanup.policy", "")), ""),
                arguments(
                        topics(ORDERS.config("cleanup.policy", "")).version(KafkaVersion.of("4.1.2")),
                        "topics[orders].config[cleanup.policy]: \"\" is not one of compact, delete."),
                arguments(
                        topics(ORDERS.partitions(1).diskShare(20).config("cleanup.policy", "")),
                        "topics[orders].diskShare: has no effect, because Kafka keeps all records of a topic without"
                                + " a cleanup policy. Use CleanupPolicy.DELETE, or remove it."),
                arguments(
                        keepingAll(topics(ORDERS.partitions(1).diskShare(20))),
                        "topics[orders].diskShare: has no effect, because Kafka keeps all records of a topic without"
                                + " a cleanup policy. Use CleanupPolicy.DELETE, or remove it."),
                arguments(
                        keepingAll(topics(
                                ORDERS.partitions(1).diskShare(20).cleanupPolicy(CleanupPolicy.COMPACT_AND_DELETE))),
                        ""),
                arguments(
                        topics(ORDERS.retention(Duration.ofDays(-7))),
                        "topics[orders].config[retention.ms]: \"-604800000\" is neither -1 nor at least 1."),
                arguments(
                        topics(ORDERS.diskShare(20)),
                        "topics[orders].diskShare: is divided among the partitions, but their number is not set."
                                + " Add partitions(…)."),
                arguments(
                        topics(ORDERS.partitions(1).diskShare(95)),
                        "topics[orders].diskShare: 95 must be from 1 to 90 percent. Use e.g. 20."),
                arguments(
                        topics(ORDERS.partitions(1).diskShare(20).retentionPerPartition(Size.gibibytes(1))),
                        "topics[orders].diskShare: conflicts with retentionPerPartition, because both set"
                                + " retention.bytes. Remove one of the two."),
                arguments(
                        topics(ORDERS.partitions(1).diskShare(20).cleanupPolicy(CleanupPolicy.COMPACT)),
                        "topics[orders].diskShare: has no effect, because compaction alone keeps every key forever."
                                + " Use COMPACT_AND_DELETE, or remove it."),
                arguments(
                        topics(
                                ORDERS.partitions(1).diskShare(60),
                                Topic.named("b").partitions(1).diskShare(50)),
                        "topics: their diskShare values add up to 110 % of each disk."
                                + " Stay within 100 %, and leave room for other topics."),
                arguments(
                        topics(ORDERS.config("min.compaction.lag.ms", "2000").config("max.compaction.lag.ms", "1000")),
                        "topics[orders].config[max.compaction.lag.ms]: 1000 must be at least min.compaction.lag.ms, which is 2000."
                                + " Use at least 2000, or set min.compaction.lag.ms=1000."),
                arguments(
                        topics(ORDERS.config("max.message.bytes", "200000000")),
                        "topics[orders].config[max.message.bytes]: 200000000 must be at most socket.request.max.bytes, which is"
                                + " 104857600 by default. Use at most 104857600, or set socket.request.max.bytes=200000000."),
                arguments(
                        topics(ORDERS.retention(Duration.ofMillis(7))),
                        "topics[orders].config[retention.ms]: 7 deletes every record after less than a second,"
                                + " because the unit is milliseconds. Use e.g. retention(Duration.ofDays(7))."),
                arguments(
                        topics(ORDERS.config("remote.storage.enable", "true")),
                        "topics[orders].config[remote.storage.enable]: requires the broker setting"
                                + " remote.log.storage.system.enable=true. Otherwise, Kafka rejects the topic."
                                + " Add the broker setting, or remove this topic setting."),
                arguments(
                        tiered(ORDERS.config("local.retention.ms", "86400000").retention(Duration.ofHours(1))),
                        "topics[orders].config[local.retention.ms]: the local retention"
                                + " (local.retention.ms=86400000) exceeds the total retention (retention.ms=3600000), so Kafka"
                                + " would reject the topic. Set the topic's local.retention.ms to at most 3600000."),
                arguments(
                        tiered(ORDERS.config("local.retention.bytes", "-1").retentionPerPartition(Size.gibibytes(20))),
                        "topics[orders].config[local.retention.bytes]: the local retention"
                                + " (local.retention.bytes=-1) exceeds the total retention (retention.bytes=21474836480), so"
                                + " Kafka would reject the topic. Set the topic's local.retention.bytes to at most 21474836480."),
                arguments(
                        tiered(ORDERS.partitions(3).diskShare(40).config("local.retention.bytes", "5000000000")),
                        "topics[orders].config[local.retention.bytes]: the local retention"
                                + " (local.retention.bytes=5000000000) exceeds the total retention (retention.bytes=1073741820), so"
                                + " Kafka would reject the topic. Set the topic's local.retention.bytes to at most 1073741820."),
                arguments(tiered(ORDERS.config("local.retention.ms", "-2").retention(Duration.ofHours(1))), ""),
                arguments(tiered(ORDERS.config("local.retention.ms", "-1").config("retention.ms", "-1")), ""),
                arguments(
                        topics(ORDERS.retentionPerPartition(Size.of("100"))),
                        "topics[orders].config[retention.bytes]: \"100\" is neither -1 nor at least 1000000."),
                arguments(
                        topics(ORDERS.retentionPerPartition(Size.tebibytes(5))),
                        "topics[orders].config[retention.bytes]: 5497558138880 plus one segment of 1073741824 bytes"
                                + " exceeds the disk size of 10Gi. The disk would fill up before Kafka deletes any records."
                                + " Use a smaller value, or use diskShare."),
                arguments(
                        topics(ORDERS.partitions(30).diskShare(10).config("segment.bytes", "1073741824")),
                        "topics[orders].config[segment.bytes]: 1073741824 exceeds each partition's share of the disk"
                                + " (diskShare), and Kafka deletes only whole segments. Use a smaller value, or remove this setting."),
                arguments(
                        topics(ORDERS.replicationFactor(2)),
                        "topics[orders].replicationFactor: 2 must be more than the brokers' min.insync.replicas,"
                                + " which is 2. Otherwise, producers with acks=all cannot write while one broker is down."
                                + " Add minInsyncReplicas(1), or raise the replication factor."),
                arguments(
                        topics(ORDERS.deleted()).brokers(Brokers.of(3).config(c -> c.topicDeletion(false))),
                        "topics[orders]: cannot be deleted, because the brokers have topicDeletion(false)."
                                + " Remove either deleted() or topicDeletion(false)."),
                arguments(
                        topics(ORDERS.partitions(1).diskShare(20))
                                .brokers(Brokers.of(3).storage(Storage.emptyDir())),
                        "topics[orders].diskShare: cannot be calculated, because the size of the disks is unknown."
                                + " Use retentionPerPartition."));
    }

    private static KafkaCluster topics(Topic... topics) {
        return kraft().topics(topics);
    }

    /** Where a topic has no policy of its own. */
    private static KafkaCluster keepingAll(KafkaCluster cluster) {
        return cluster.brokers(cluster.brokers().config(c -> c.set("log.cleanup.policy", "")));
    }

    private static KafkaCluster tiered(Topic topic) {
        return topics(topic.config("remote.storage.enable", "true"))
                .brokers(Brokers.of(3)
                        .config(c -> c.set("remote.log.storage.system.enable", "true")
                                .set("remote.log.storage.manager.class.name", "com.example.Storage")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "TRUE"})
    void aShareOfDisksAlsoLimitsRemoteStorage(String enabled) {
        Topic topic = ORDERS.partitions(3).diskShare(20).config("remote.storage.enable", enabled);

        assertThat(Check.advice(topics(topic).brokers(tiered(ORDERS).brokers())))
                .map(Problem::toString)
                .contains("topics[orders].diskShare: also deletes records from remote storage when the topic exceeds"
                        + " its share. To limit only local disk usage, set local.retention.bytes instead.");
    }

    @ParameterizedTest
    @MethodSource("topics")
    void refused(KafkaCluster cluster, String message) {
        assertThat(problems(cluster)).isEqualTo(message);
    }

    @Test
    void aTeamsLimitsHoldForAllTopics() {
        KafkaCluster limited = kraft().provisioning(
                        p -> p.limits(l -> l.partitions(12).replicationFactor(2).retention(Duration.ofDays(30)))
                                .topics(
                                        Topic.named("a").partitions(13).replicationFactor(3),
                                        Topic.named("b").retention(Duration.ofDays(31)),
                                        Topic.named("c").config("retention.ms", "-1"),
                                        Topic.named("d")
                                                .partitions(12)
                                                .replicationFactor(2)
                                                .minInsyncReplicas(1)
                                                .retention(Duration.ofDays(30)),
                                        Topic.named("e").deleted(),
                                        Topic.named("f")
                                                .replicationFactor(1)
                                                .retention(Duration.ofDays(1))
                                                .config("cleanup.policy", "")));

        assertThat(problems(limited)).isEqualTo("""
                topics[a].partitions: 13 exceeds this cluster's limit of 12. Use a smaller value.
                topics[a].replicationFactor: 3 exceeds this cluster's limit of 2. Use a smaller value.
                topics[a]: has no retention, but this cluster limits retention to 2592000000 ms. Add retention(…).
                topics[b].replicationFactor: 3 exceeds this cluster's limit of 2. Use a smaller value.
                topics[b].config[retention.ms]: 2678400000 ms exceeds this cluster's limit of 2592000000 ms (30 days). Use a shorter retention.
                topics[c].replicationFactor: 3 exceeds this cluster's limit of 2. Use a smaller value.
                topics[c].config[retention.ms]: -1 (forever) exceeds this cluster's limit of 2592000000 ms (30 days). Use a shorter retention.
                topics[f].cleanupPolicy: keeps all records forever, but this cluster limits retention to 2592000000 ms. Use CleanupPolicy.DELETE.""");
    }

    @Test
    void impossibleValuesAreRefusedWhereTheyStand() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ORDERS.retention(Duration.ofSeconds(Long.MAX_VALUE)))
                .withMessageEndingWith(
                        "is more than 100 years; to keep records forever, use config(\"retention.ms\", \"-1\")");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TopicLimits.none().partitions(0))
                .withMessage("limits.partitions: 0 is less than 1; leave it out for no limit");
    }
}
