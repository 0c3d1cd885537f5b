package io.github.kafkak8s.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.pod.Image;
import org.junit.jupiter.api.Test;

/** A reviewer who reads a {@code min.insync.replicas} also reads how Kafka comes to use it. */
class ReplicationTest {
    private static final KafkaCluster GROWN = KafkaCluster.named("shop").brokers(Brokers.of(3));

    @Test
    void theCommandHasAllNamesFilledIn() {
        assertThat(facts(GROWN)).isEqualTo("""
                - By default, new topics have replication factor 3 and `min.insync.replicas` 2. Kafka stores `min.insync.replicas` \
                when the cluster first starts, or when you upgrade its features to 4.1 or newer.
                  If you change the setting later, also run:

                  ```sh
                  kubectl -n kafka exec shop-broker-0 -- /opt/kafka/bin/kafka-configs.sh \\
                    --bootstrap-server localhost:9091 --alter --entity-type brokers --entity-default \
                --add-config min.insync.replicas=2
                  ```
                """);
        assertThat(facts(GROWN.namespace("team")
                        .brokers(GROWN.brokers()
                                .name("kafka")
                                .config(c -> c.minInsyncReplicas(1))
                                .image(Image.confluentKafka("docker.io/confluentinc/cp-kafka:8.3.0")))))
                .contains("-n team exec kafka-0 -- /usr/bin/kafka-configs \\\n", "min.insync.replicas=1\n");
    }

    @Test
    void olderVersionsReadTheFile() {
        assertThat(facts(GROWN.version(KafkaVersion.V4_0_0)))
                .isEqualTo("- By default, new topics have replication factor 3 and `min.insync.replicas` 2.\n");
        assertThat(facts(GROWN.version(KafkaVersion.V4_1_1))).contains("kafka-configs.sh");
    }

    private static String facts(KafkaCluster cluster) {
        Page page = new Page();
        TopicPage.replication(page, Layout.of(cluster));
        return page.toString();
    }
}
