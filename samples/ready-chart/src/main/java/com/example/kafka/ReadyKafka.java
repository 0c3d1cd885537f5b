package com.example.kafka;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.KubernetesVersion;

/**
 * The ready-made chart in charts/kafka, for users who write no Java. It has the latest Kafka version and all switches. The default values
 * suit a laptop.
 */
public final class ReadyKafka implements KafkaClusterDefinition {
    @Override
    public KafkaCluster define() {
        return KafkaCluster.named("kafka")
                .namespace("kafka")
                .kubernetes(KubernetesVersion.V1_31)
                .brokers(Brokers.of(3))
                .chartSwitches(ChartSwitch.values())
                .small();
    }
}
