package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.TlsStep;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Only brokers reach a ZooKeeper with TLS. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EncryptedZooKeeperIT {
    private final KafkaPods pods = new KafkaPods("kafka-k8s-e2e-zk-tls", "zk-tls");

    @AfterAll
    void cleanUp() {
        TestNamespace.cleanUp(pods.namespace());
    }

    @Test
    @DisplayName("brokers and ZooKeeper servers talk with TLS only")
    void brokersAndServersTalkWithTls(Records records) throws IOException {
        Kubernetes.get().createNamespace(pods.namespace());
        KafkaCluster description = KafkaCluster.named(pods.cluster())
                .namespace(pods.namespace())
                .version(KafkaVersion.V3_9_1)
                .coordination(ZooKeeper.ensemble(3).mutualTls())
                .brokers(Brokers.of(2).storage(Storage.claim(Size.gibibytes(1))))
                .security(s -> s.certificates(
                                Certificates.secret(TlsCluster.SECRET).subject("CN=" + pods.cluster()))
                        .step(TlsStep.USED))
                .listeners(Listener.plaintext("client", 9092))
                .small();
        TlsCluster cluster = new TlsCluster(pods);
        cluster.renew(description);
        cluster.apply(description);

        KafkaClient client = KafkaClient.start(pods);
        Topic topic = Topic.create(client, "ledger");
        topic.produce("first", 500);
        records.check(topic);
        assertThat(pods.run(
                        "zk-tls-broker-0",
                        "/opt/kafka/bin/kafka-acls.sh " + AdminConfig.server(Layout.of(description))
                                + " --add --allow-principal User:bob --consumer --topic orders --group orders"))
                .contains("principal=User:bob");
        String server = "zk-tls-zookeeper-0.zk-tls-zookeeper-headless." + pods.namespace();
        // The NetworkPolicy would hide an open port from other pods.
        assertThat(pods.run(
                        "zk-tls-zookeeper-0",
                        "for port in 2181 2281; do timeout 5 bash -c \": </dev/tcp/" + server
                                + "/$port\" 2>/dev/null && echo $port; done; true"))
                .isEqualTo("2281\n");
    }
}
