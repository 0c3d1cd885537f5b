package com.example.kafka;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;

/**
 * A cluster with four listeners, each advertising addresses that its clients can reach. Pods connect directly, the office uses node ports,
 * and other clients use load balancers. Partners connect through a Gateway, with client certificates.
 */
public final class ExternalKafka implements KafkaClusterDefinition {
    @Override
    public KafkaCluster define() {
        return KafkaCluster.named("external")
                .namespace("kafka")
                .version(KafkaVersion.V4_3_1)
                .coordination(KRaft.dedicated(3))
                .brokers(Brokers.of(3).storage(Storage.claim(Size.gibibytes(50))))
                .security(s -> s.certificates(Certificates.issuedBy("kafka-ca")))
                .listeners(
                        Listener.scram("client", 9092),
                        Listener.scram("office", 9094).access(Access.nodePorts("nodes.example.com", 30010)),
                        Listener.scram("public", 9096)
                                .access(Access.loadBalancers("kafka.example.com"))
                                .peers(NetworkPeer.cidr("203.0.113.0/24")),
                        Listener.mutualTls("partners", 9098)
                                .access(Access.gateway("edge", "partners.example.com")
                                        .namespace("infra")));
    }
}
