package com.example.kafka;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaClusterDefinition;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.KafbatUi;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.companion.Monitoring.Detail;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.placement.Placement;
import io.github.kafkak8s.model.placement.Topology;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;

/** A monitored cluster with metrics, alerts, a dashboard, consumer lag metrics and a web UI. */
public final class ObservedKafka implements KafkaClusterDefinition {
    @Override
    public KafkaCluster define() {
        return KafkaCluster.named("observed")
                .namespace("kafka")
                .version(KafkaVersion.V4_3_1)
                .coordination(KRaft.dedicated(3)
                        .storage(Storage.claim(Size.gibibytes(10)))
                        .placement(Placement.separate(Topology.HOST)))
                .brokers(Brokers.of(3)
                        .storage(Storage.claim(Size.gibibytes(100)))
                        .placement(Placement.separate(Topology.HOST)))
                .security(s -> s.certificates(Certificates.issuedBy("kafka-ca")))
                .metrics(Metrics.javaAgent())
                .monitoring(m ->
                        m.podMonitor().alerts().dashboard().detail(Detail.TOPIC).label("release", "prometheus"))
                .companions(
                        KafkaExporter.standard(),
                        KafbatUi.login("kafka-ui-login").peers(NetworkPeer.namespace("ingress-nginx")));
    }
}
