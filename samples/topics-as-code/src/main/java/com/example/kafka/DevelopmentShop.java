package com.example.kafka;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;

/** The development environment, which runs the shop's topics and applications on a single broker, without certificates. */
public final class DevelopmentShop implements KafkaClusterDefinition {
    @Override
    public KafkaCluster define() {
        return ShopKafka.base().namespace("shop-dev").brokers(Brokers.of(1).storage(Storage.claim(Size.gibibytes(10))));
    }

    @Override
    public String environment() {
        return "development";
    }
}
