package io.github.kafkak8s.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.pod.Image;
import org.junit.jupiter.api.Test;

class MirrorMakerObjectsTest {
    private static final MirrorMaker MIRROR = MirrorMaker.from("old:9092");
    private static final KafkaCluster PLAIN = KafkaCluster.named("orders").companions(MIRROR);
    private static final KafkaCluster SECURED = PLAIN.security(s -> s.certificates(Certificates.issuedBy("ca")));

    @Test
    void scalingBrokersDoesNotRestartIt() {
        for (KafkaCluster cluster : new KafkaCluster[] {PLAIN, SECURED}) {
            assertThat(file(cluster.brokers(cluster.brokers().count(5)), "80-deployment"))
                    .isEqualTo(file(cluster, "80-deployment"));
        }
    }

    @Test
    void brokersAdmitIt() {
        assertThat(Generator.manifests(PLAIN).get("40-networkpolicy-orders-broker.yaml"))
                .contains("app.kubernetes.io/component: mirror-maker");
    }

    @Test
    void itConnectsAsTheClusterItself() {
        KafkaCluster inherited = Samples.all().get("taken-over").companions(MIRROR);

        assertThat(file(SECURED, "80-deployment")).contains("secretName: orders-tls");
        assertThat(file(SECURED, "20-configmap")).contains("new.security.protocol=SSL", "sync.topic.acls.enabled=true");
        assertThat(file(inherited, "80-deployment")).contains("name: INHERITED_BROKER_PASSWORD");
        assertThat(file(inherited, "20-configmap"))
                .contains(
                        "config.providers=env\n",
                        "new.security.protocol=SASL_PLAINTEXT",
                        "${env:INHERITED_BROKER_PASSWORD}");
    }

    @Test
    void theScriptUsesTheCommandsOfTheImage() {
        Image image = Image.confluentKafka("docker.io/confluentinc/cp-kafka:7.9.0");

        assertThat(file(PLAIN.companions(MIRROR.image(image)), "20-configmap"))
                .contains("exec /usr/bin/kafka-run-class org.apache.kafka.connect.mirror.MirrorMaker")
                .doesNotContain("/opt/kafka");
    }

    private static String file(KafkaCluster cluster, String kind) {
        return Generator.manifests(cluster).get(kind + "-" + cluster.name() + "-mirror-maker.yaml");
    }
}
