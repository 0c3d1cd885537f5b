package com.example.kafka;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.PlainUsers;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;

/** Kafka 3.9 with ZooKeeper. All connections use TLS, including the connections to ZooKeeper, which stores the ACLs. */
public final class StockKafka implements KafkaClusterDefinition {
    @Override
    public KafkaCluster define() {
        return KafkaCluster.named("stock")
                .namespace("kafka")
                .version(KafkaVersion.V3_9_1)
                .coordination(ZooKeeper.ensemble(3)
                        .mutualTls()
                        .storage(Storage.claim(Size.gibibytes(10)))
                        .placement(Placement.separate(Topology.HOST)))
                .brokers(Brokers.of(3)
                        .storage(Storage.claim(Size.gibibytes(100)))
                        .resources(Resources.of(Cpu.cores(2), Size.gibibytes(8)))
                        .placement(Placement.separate(Topology.HOST)))
                .security(s -> s.certificates(Certificates.issuedBy("kafka-ca")))
                // The client library of the scanners supports only PLAIN.
                .listeners(Listener.scram("client", 9092).plainUsers(PlainUsers.inSecret("stock-users", "scanner")));
    }
}
