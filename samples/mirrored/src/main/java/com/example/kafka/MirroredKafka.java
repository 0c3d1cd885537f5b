package com.example.kafka;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.companion.MirrorMaker.Mechanism;

/** A new cluster, into which MirrorMaker copies the topics and consumer group offsets of an old cluster. */
public final class MirroredKafka implements KafkaClusterDefinition {
    @Override
    public KafkaCluster define() {
        return KafkaCluster.named("mirrored")
                .version(KafkaVersion.V4_3_1)
                .companions(MirrorMaker.from("kafka.old.example.com:9093")
                        .tls("old-kafka-ca")
                        .login(Mechanism.SCRAM_SHA_512, "mirror", "old-kafka-login"));
    }
}
