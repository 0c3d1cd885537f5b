package com.example.kafka;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.KafkaVersion;

/**
 * The ready-made chart in charts/kafka-3, for clients that are too old for Kafka 4. It has the name and the values of {@link ReadyKafka},
 * so a release can later upgrade to that chart.
 */
public final class ReadyKafka3 implements KafkaClusterDefinition {
    @Override
    public KafkaCluster define() {
        return new ReadyKafka().define().version(KafkaVersion.V3_9_2);
    }

    @Override
    public String environment() {
        return "kafka-3";
    }

    /** The two charts are alternatives, so their objects may have the same names. */
    @Override
    public String kubernetesCluster() {
        return "kafka-3";
    }
}
