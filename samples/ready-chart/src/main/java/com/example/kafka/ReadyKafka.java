package com.example.kafka;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.KubernetesVersion;

/**
 * The latest Kafka version, for users who only want the Helm chart. The default values suit a laptop. For production, install the chart
 * with the values in production.yaml.
 */
public final class ReadyKafka implements KafkaClusterDefinition {
    @Override
    public KafkaCluster define() {
        return KafkaCluster.named("kafka")
                .namespace("kafka")
                .kubernetes(KubernetesVersion.V1_31)
                .brokers(Brokers.of(3))
                .small();
    }
}
