package com.example.kafka;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;

/** A cluster with TLS on all connections. Users log in with a password, and jobs with a certificate. ACLs restrict what both may do. */
public final class SecuredKafka implements KafkaClusterDefinition {
    @Override
    public KafkaCluster define() {
        return KafkaCluster.named("secured")
                .namespace("kafka")
                .version(KafkaVersion.V4_3_1)
                .coordination(KRaft.dedicated(3)
                        .storage(Storage.claim(Size.gibibytes(10)))
                        .placement(Placement.separate(Topology.HOST)))
                .brokers(Brokers.of(3)
                        .storage(Storage.claim(Size.gibibytes(100)))
                        .resources(Resources.of(Cpu.cores(2), Size.gibibytes(8)))
                        .placement(Placement.separate(Topology.HOST)))
                .security(s -> s.certificates(Certificates.issuedBy("kafka-ca")).superUsers("CN=ops"))
                .listeners(
                        Listener.scram("client", 9092),
                        Listener.mutualTls("jobs", 9095)
                                .peers(
                                        NetworkPeer.namespace("batch"),
                                        NetworkPeer.anyNamespace().namespaceLabel("team", "reports")));
    }
}
