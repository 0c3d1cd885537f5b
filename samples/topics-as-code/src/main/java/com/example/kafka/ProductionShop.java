package com.example.kafka;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;

/** The production environment, in which the shop's applications get users and ACLs in addition to their topics. */
public final class ProductionShop implements KafkaClusterDefinition {
    @Override
    public KafkaCluster define() {
        return ShopKafka.base()
                .namespace("shop")
                .brokers(b -> b.storage(Storage.claim(Size.gibibytes(200)))
                        .cpu(Cpu.cores(2))
                        .memory(Size.gibibytes(8))
                        .placement(Placement.separate(Topology.HOST)))
                .security(s -> s.certificates(Certificates.issuedBy("kafka-ca")))
                .provisioning(p -> p.verification("0 6 * * *").rebalancing(Size.mebibytes(50)));
    }

    @Override
    public String environment() {
        return "production";
    }
}
