package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A release with generated certificates gets another bootstrap Service. The Job waits until the brokers' certificate has that name. */
@ExtendWith(Cases.class)
class ReadyChartRenameIT {
    private static final String NAMESPACE = "kafka-k8s-e2e-ready-rename";
    private static final String ADMIN = "admin-kafka-credentials";
    private static final String VALUES = """
            replicaCount: 1
            tls: {enabled: true, generated: true}
            plainUsers: {names: [old], existingSecret: plain}
            users: [{name: admin, fullAccess: true}, {name: old, fullAccess: true}]
            """;
    private static final String RENAMED = """
            service: {name: events}
            acceptedChanges: ["clients:kafka-bootstrap"]
            """;

    private final KafkaPods cluster = new KafkaPods(NAMESPACE, ReadyChart.RELEASE);
    private final Helm helm = ReadyChart.release(NAMESPACE);
    private final TopicsJob job = new TopicsJob(cluster);

    @AfterEach
    void cleanUp() {
        TestNamespace.cleanUp(NAMESPACE);
    }

    @Test
    @DisplayName("after a change of service.name, the Job completes, and a PLAIN user logs in")
    void rename(Records records) {
        Kubernetes.get().createNamespace(NAMESPACE);
        Kubernetes.get().createSecret(NAMESPACE, "plain", Map.of("old", "a$b"));
        helm.install(ReadyChart.values(VALUES));
        cluster.awaitReady();
        assertThat(job.log()).contains("2 applications are as described");

        helm.upgrade(ReadyChart.values(VALUES + RENAMED));
        assertThat(job.log()).contains("2 applications are as described");
        cluster.awaitReady();

        String plain = KafkaClient.WORK + "/plain.properties";
        KafkaClient client = KafkaClient.start(cluster, ADMIN).as("events:9092", plain);
        client.run("{ grep -v ^sasl " + KafkaClient.SECRETS + "/" + ADMIN + "/client.properties;"
                + " echo sasl.mechanism=PLAIN; echo 'sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule"
                + " required username=\"old\" password=\"a$b\";'; } >" + plain);
        Topic topic = Topic.create(client, "ledger");
        topic.produce("first", 1000);
        records.check(topic);
    }
}
