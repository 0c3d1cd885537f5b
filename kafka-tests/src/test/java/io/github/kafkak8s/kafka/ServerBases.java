package io.github.kafkak8s.kafka;

import io.github.kafkak8s.kafka.running.SlowQuotas;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.broker.BrokerConfig;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.placement.Rack;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.unit.Size;
import java.util.Map;

/** Descriptions with server settings that no sample has: plugins, tiered storage, large messages and external addresses. */
final class ServerBases {
    /** The path at which pods mount the jars with the classes of {@code com.example}. */
    static final String JARS = "/opt/plugins";

    private static final String REPORTER = "com.example.BalancerReporter";

    private ServerBases() {}

    static Map<String, KafkaCluster> all() {
        return Map.of(
                "plugins-of-brokers",
                pluginsOfBrokers(),
                "plugins-of-all-nodes",
                pluginsOfAllNodes(),
                "tiered-storage-of-one-broker",
                KafkaCluster.named("one").brokers(brokers(1).config(ServerBases::tiered)));
    }

    /** A cluster whose controllers have no plugin jars, but have tiered storage turned on. */
    private static KafkaCluster pluginsOfBrokers() {
        return KafkaCluster.named("brokers")
                .coordination(KRaft.dedicated(3))
                .brokers(brokers(3)
                        .rack(Rack.ofZone(Image.of("registry.example.com/kubectl:1.34.0")))
                        .config(c -> tiered(c)
                                .messageMaxBytes(Size.mebibytes(64))
                                .set("metric.reporters", REPORTER)
                                .plugin("balancer.reporter.topic", "__metrics")));
    }

    /** A cluster with plugins on all nodes and with TLS, in a Kubernetes cluster with another domain. */
    private static KafkaCluster pluginsOfAllNodes() {
        String client = "rlmm.config.remote.log.metadata.common.client.";
        return KafkaCluster.named("all")
                .networking(n -> n.clusterDomain("k8s.example.com"))
                .security(s -> s.certificates(Certificates.issuedBy("kafka-ca")))
                .listeners(
                        Listener.scram("client", 9092),
                        Listener.scram("lan", 9094).access(Access.nodePorts("192.0.2.21", 30010)),
                        Listener.scram("proxy", 9095)
                                .access(Access.addresses(
                                        "kafka.example.com:9094", "kafka.example.com:9095", "kafka.example.com:9096")),
                        Listener.scram("public", 9096)
                                .access(Access.loadBalancers("example.com"))
                                .certificates(Certificates.issuedByClusterIssuer("letsencrypt")))
                .coordination(KRaft.dedicated(3)
                        .volume(PodVolume.claim("plugins", "plugins"))
                        .mount("plugins", JARS)
                        .env("CLASSPATH", JARS + "/*"))
                .brokers(brokers(3)
                        .config(c -> tiered(c)
                                .clientQuotaCallback(SlowQuotas.class.getName())
                                .set("metric.reporters", REPORTER)
                                .set("remote.log.metadata.manager.listener.name", "REPLICATION_TLS")
                                .plugin(client + "ssl.keystore.type", "PEM")
                                .plugin(client + "ssl.keystore.location", "/run/kafka-tls/cluster.pem")
                                .plugin(client + "ssl.truststore.type", "PEM")
                                .plugin(client + "ssl.truststore.location", "/etc/kafka-tls/cluster/ca.crt")));
    }

    private static Brokers brokers(int count) {
        return Brokers.of(count)
                .volume(PodVolume.claim("plugins", "plugins"))
                .mount("plugins", JARS)
                .env("CLASSPATH", JARS + "/*");
    }

    private static BrokerConfig tiered(BrokerConfig config) {
        return config.set("remote.log.storage.system.enable", "true")
                .set("remote.log.storage.manager.class.name", "com.example.RemoteStore")
                .set("remote.log.storage.manager.class.path", JARS + "/*")
                .set("remote.log.storage.manager.impl.prefix", "rsm.config.")
                .plugin("rsm.config.bucket", "orders");
    }
}
