package io.github.kafkak8s.check.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.check.TestClusters;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.provisioning.Topic;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings of tiered storage that can fill a disk, lose records or stop the brokers. */
class TieredStorageAdviceTest {
    private static final KafkaCluster TIERED =
            TestClusters.config(c -> c.set("remote.log.storage.system.enable", "true")
                    .set("remote.log.storage.manager.class.name", "com.example.Storage")
                    .set("remote.log.storage.manager.class.path", "/opt/storage/*"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | retention.bytes=99000000000                                 | Set a smaller local.retention.bytes.
            false | retention.bytes=99000000000                                 | Set a smaller retention.bytes.
            true  | local.retention.bytes=99000000000                           | exceeds the disk size of 10Gi
            true  | retention.bytes=99000000000 remote.log.copy.disable=true    | Set a smaller retention.bytes.
            true  | local.retention.ms=60000 remote.log.copy.disable=true       | Set the topic's local.retention.ms to -2.
            true  | retention.bytes=99000000000 local.retention.bytes=100000000 |
            true  | retention.bytes=99000000000 local.retention.ms=60000        |
            true  | remote.log.copy.disable=true                                |
            """)
    void ofATopic(String enabled, String settings, String advice) {
        Topic topic = Topic.named("orders").partitions(3).config("remote.storage.enable", enabled);
        for (String setting : settings.split(" ", -1)) {
            String[] parts = setting.split("=", -1);
            topic = topic.config(parts[0], parts[1]);
        }

        assertAdvice(TIERED.topics(topic), "topics[orders]", advice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topic.retention.ms   | 86400000 | their records are lost
            topic.num.partitions | 0        | is not a whole number of at least 1
            consume.wait.ms      | 2m       | is not a whole number of at least 0
            topic.min.isr        | 3        | must be less than the topic's replication factor, which is 3
            topic.min.isr        | 2        |
            topic.retention.ms   | -1       |
            """)
    void ofTheMetadataManager(String name, String value, String advice) {
        String key = "rlmm.config.remote.log.metadata." + name;

        assertAdvice(TIERED.brokers(b -> b.config(c -> c.plugin(key, value))), key, advice);
    }

    private static void assertAdvice(KafkaCluster cluster, String path, String advice) {
        assertThat(Check.problems(cluster)).isEmpty();
        if (advice == null) {
            assertThat(Check.advice(cluster).toString()).doesNotContain(path);
        } else {
            assertThat(Check.advice(cluster).toString()).contains(path, advice);
        }
    }
}
