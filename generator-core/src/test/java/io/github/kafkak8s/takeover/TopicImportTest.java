package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.takeover.input.ImportException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Kafka's tools print about topics becomes a class that describes the same topics. */
class TopicImportTest {
    private static final String CONFIGS = """
            Dynamic configs for topic orders are:
              cleanup.policy=compact,delete sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:cleanup.policy=compact,delete}
              leader.replication.throttled.replicas=0:1,1:2 sensitive=false synonyms={}
              retention.ms=-1 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=-1}
            Dynamic configs for topic bills are:
            """;

    private static final String TOPICS = """
            Topic: orders\tTopicId: 9Yq-kBzRQ0ya3wWq8l_1fA\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2,cleanup.policy=compact,delete,retention.ms=-1
            \tTopic: orders\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1,2\tElr: \tLastKnownElr:\s
            \tTopic: orders\tPartition: 1\tLeader: 1\tReplicas: 1,2,0\tIsr: 1,2,0\tElr: \tLastKnownElr:\s
            Topic: __consumer_offsets\tTopicId: 7Yq-kBzRQ0ya3wWq8l_1fA\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: cleanup.policy=compact
            \tTopic: __consumer_offsets\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1,2
            Topic: bills\tTopicId: 8Yq-kBzRQ0ya3wWq8l_1fA\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=2
            \tTopic: bills\tPartition: 0\tLeader: 0\tReplicas: 0\tIsr: 0
            """;

    private static final Topic BILLS = Topic.named("bills").partitions(1).replicationFactor(1);
    private static final Topic ORDERS = Topic.named("orders")
            .partitions(2)
            .replicationFactor(3)
            .config("cleanup.policy", "compact,delete")
            .config("retention.ms", "-1");

    private static List<Topic> read(String text) {
        return TopicImport.of(text, "mine", "com.example", "").topics();
    }

    @Test
    void topicsHaveOnlyTheirOwnSettings() {
        assertThat(read("Defaulted container \"kafka\" out of: kafka, jmx\n" + CONFIGS + TOPICS))
                .containsExactly(BILLS, ORDERS);
        assertThat(read((CONFIGS + TOPICS).replace("\t", "    ").replace("\n", "\r\n")))
                .containsExactly(BILLS, ORDERS);
    }

    @Test
    void withoutTheSecondToolTheyKeepWhatTheyInherit() {
        assertThat(read(TOPICS)).containsExactly(BILLS.minInsyncReplicas(2), ORDERS.minInsyncReplicas(2));
    }

    @Test
    void aDamagedHeadingGivesNoTopicTheSettingsOfTheNext() {
        String damaged = "Dynamic configs for topic bills are:\n"
                + CONFIGS.replace("topic orders", "topic ?").replace("topic bills", "topic __consumer_offsets");

        assertThat(read(damaged + TOPICS)).isEqualTo(read(TOPICS));
    }

    @Test
    void aBlankInAValueEndsNoSetting() {
        for (String text : List.of(TOPICS, CONFIGS + TOPICS)) {
            assertThat(read(text.replace("compact,delete", "compact, delete"))
                            .get(1)
                            .config())
                    .containsEntry("cleanup.policy", "compact, delete")
                    .containsEntry("retention.ms", "-1");
        }
    }

    @Test
    void heartbeatsAreInternalOnlyNextToMirrorMaker() {
        String heartbeats = TOPICS.replace("bills", "heartbeats");

        assertThat(read(heartbeats)).extracting(Topic::name).containsExactly("heartbeats", "orders");
        assertThat(read(heartbeats.replace("__consumer_offsets", "mm2-offsets.old.internal")))
                .extracting(Topic::name)
                .containsExactly("orders");
    }

    @Test
    void olderToolsAreUnderstood() {
        assertThat(read("""
                Topic:bills\tPartitionCount:1\tReplicationFactor:1\tConfigs:
                \tTopic: bills\tPartition: 0\tLeader: 0\tReplicas: 0\tIsr: 0
                Topic:gone\tPartitionCount:1\tReplicationFactor:1\tConfigs:\tMarkedForDeletion:true
                \tTopic: gone\tPartition: 0\tLeader: -1\tReplicas: 0\tIsr: 0
                """)).containsExactly(BILLS);
    }

    /** The Job removes each setting that a described topic lacks, and Kafka then deletes records. */
    @Test
    void noCutLosesASettingOfATopic() {
        int described = 0;
        for (String whole : List.of(CONFIGS + TOPICS, TOPICS + CONFIGS)) {
            for (int end = 0; end < whole.length(); end++) {
                for (Topic topic : readOrNothing(whole.substring(0, end))) {
                    if (topic.name().equals("orders")) {
                        assertThat(topic.config()).as("cut at %s", end).containsAllEntriesOf(ORDERS.config());
                        described++;
                    }
                }
            }
        }
        assertThat(described).isGreaterThan(100);
    }

    @Property(tries = 300, seed = "20261226")
    void anyTextIsReadOrRefused(@ForAll String text, @ForAll @IntRange(max = 700) int at) {
        assertThat(readOrNothing(
                        new StringBuilder(CONFIGS + TOPICS).insert(at, text).toString()))
                .hasSizeLessThan(4);
    }

    private static List<Topic> readOrNothing(String text) {
        try {
            return read(text);
        } catch (ImportException refused) {
            return List.of();
        }
    }

    @Test
    void whatIsNoListOfTopicsIsRefused() {
        assertThatThrownBy(() -> read("orders\nbills\n")).hasMessageContaining("describes no topic");
        assertThatThrownBy(() -> read(TOPICS.replace("retention.ms=-1", "retention.ms=6048\n00000")))
                .hasMessageContaining("may be wrapped");
        assertThatThrownBy(() -> read(CONFIGS + TOPICS.replace("Topic: bills\tTopicId", "bills\tTopicId")))
                .hasMessageContaining("mentions the topic bills");
        assertThatThrownBy(() -> read(TOPICS + TOPICS)).hasMessageContaining("lists the topic orders twice");
        assertThatThrownBy(() -> read(TOPICS.replace("PartitionCount: 2", "PartitionCount: 3")))
                .hasMessageContaining("2 of the 3 partitions of orders");
    }

    /** So many do not fit into one method. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3000})
    void theClassCompilesAndReturnsThem(int count, @TempDir Path folder)
            throws IOException, ReflectiveOperationException {
        String orders = TOPICS.substring(0, TOPICS.indexOf("Topic: __"));
        TopicImport imported = TopicImport.of(
                IntStream.range(0, count)
                        .mapToObj(number -> orders.replace("orders", "orders-" + number))
                        .collect(Collectors.joining()),
                "mine",
                "com.example",
                "production");
        String source =
                imported.source().replace("public final class ProductionMineTopics", "final class ProductionMineTopics")
                        + """
                public final class Mine implements io.github.kafkak8s.model.KafkaClusterDefinition {
                    public io.github.kafkak8s.model.KafkaCluster define() {
                        return io.github.kafkak8s.model.KafkaCluster.named("mine").topics(ProductionMineTopics.all());
                    }
                }
                """;

        assertThat(CompiledSource.define(folder, "Mine", source).provisioning().topics())
                .hasSize(count)
                .isEqualTo(imported.topics());
    }
}
