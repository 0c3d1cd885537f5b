package com.example.kafka;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.broker.CleanupPolicy;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import java.time.Duration;

/**
 * The topics and applications that all environments share. The replication factor depends on each environment's number of brokers. The
 * retention of {@code input-topic} depends on each environment's disk size.
 */
final class ShopKafka {
    private ShopKafka() {}

    static KafkaCluster base() {
        return KafkaCluster.named("shop")
                .version(KafkaVersion.V4_3_1)
                .topics(
                        Topic.named("input-topic")
                                .partitions(12)
                                .retention(Duration.ofDays(7))
                                .diskShare(40),
                        Topic.named("enriched").partitions(6).retention(Duration.ofDays(3)),
                        Topic.named("customers")
                                .partitions(3)
                                .retention(Duration.ofDays(30))
                                .cleanupPolicy(CleanupPolicy.COMPACT_AND_DELETE),
                        Topic.named("input-topic-v1").deleted())
                .applications(
                        Application.named("kafka-producer").produces("input-topic"),
                        Application.named("kafka-consumer").consumes("input-topic"),
                        Application.named("enricher")
                                .consumes("input-topic", "customers")
                                .produces("enriched")
                                .transactionalIds("enricher-*"))
                .provisioning(p -> p.limits(l -> l.partitions(48).retention(Duration.ofDays(30))));
    }
}
