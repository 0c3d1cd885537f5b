package com.example.kafka;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KRaft.Phase;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;

/** A cluster that is migrating from ZooKeeper to KRaft. In this phase, the controllers also write all metadata to ZooKeeper. */
public final class MigratingKafka implements KafkaClusterDefinition {
    @Override
    public KafkaCluster define() {
        return KafkaCluster.named("invoices")
                .namespace("kafka")
                .version(KafkaVersion.V3_9_1)
                .clusterId("MkU3OEVBNTcwNTJENDM2Qg")
                .coordination(KRaft.migration(ZooKeeper.ensemble(3), KRaft.dedicated(3), Phase.DUAL_WRITE))
                .brokers(Brokers.of(3));
    }
}
