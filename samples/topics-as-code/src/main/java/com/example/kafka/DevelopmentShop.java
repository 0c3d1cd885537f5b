package com.example.kafka;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.provisioning.Topic;
import java.time.Duration;

/** The development environment, which runs the shop's topics and applications on a single broker, without certificates. It also tries out a topic. */
public final class DevelopmentShop implements KafkaClusterDefinition {
    @Override
    public KafkaCluster define() {
        return ShopKafka.base()
                .namespace("shop-dev")
                .brokers(b -> b.count(1))
                .topic("input-topic", t -> t.partitions(3))
                .addTopics(Topic.named("trial").partitions(1).retention(Duration.ofDays(1)))
                .application("kafka-consumer", a -> a.alsoConsumes("trial"));
    }

    @Override
    public String environment() {
        return "development";
    }
}
