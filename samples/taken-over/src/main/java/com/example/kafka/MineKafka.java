package com.example.kafka;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.pod.PodSecurity;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;

/** A Kafka cluster that was taken over, with its data, from another installation. */
public final class MineKafka implements KafkaClusterDefinition {
    @Override
    public KafkaCluster define() {
        return KafkaCluster.named("mine")
                .version(KafkaVersion.V3_9_2)
                .clusterId("-2nSUDprPkV4mzfWc4CbvP")
                .brokers(Brokers.of(3)
                        .name("mine-kafka-controller")
                        .serviceName("mine-kafka-controller-headless")
                        .security(PodSecurity.of(1001, 1001))
                        .resources(Resources.of(Cpu.of("500m"), Size.gibibytes(3)))
                        .heap(Size.gibibytes(1))
                        .mountPath("/bitnami/kafka")
                        .logFolder("data")
                        .storage(Storage.claim(Size.gibibytes(8)))
                        .config(c -> c.set("log.retention.hours", "72")
                                // As before, topics with two replicas accept writes while one replica is down.
                                .set("min.insync.replicas", "1")))
                .networking(n -> n.bootstrapService("mine-kafka"))
                // Temporary: lets old and new pods connect to each other. To move to TLS, see docs/takeover.md.
                .security(s -> s.inherited(Inherited.between("INTERNAL", 9094)
                        .passwords("mine-kafka-user-passwords")
                        .clientUsers("user1")))
                .listeners(
                        Listener.inherited("client", 9092).anyPeer(),
                        Listener.inherited("external", 9095)
                                .access(Access.addresses("198.51.100.0:9095", "198.51.100.1:9095", "198.51.100.2:9095"))
                                // As before, traffic is unencrypted: eavesdroppers can read records and passwords.
                                .acceptOpen());
    }
}
