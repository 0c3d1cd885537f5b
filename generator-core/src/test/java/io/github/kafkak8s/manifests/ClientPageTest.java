package io.github.kafkak8s.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.listener.Certificates;
import org.junit.jupiter.api.Test;

/** The review page says which connections are protected, and which are not. */
class ClientPageTest {
    private static final String OPEN = "- Connections to ZooKeeper are neither encrypted nor authenticated.\n";

    private static String page(ZooKeeper ensemble) {
        return Generator.manifests(KafkaCluster.named("shop")
                        .version(KafkaVersion.V3_9_1)
                        .coordination(ensemble)
                        .security(s -> s.certificates(Certificates.issuedBy("ca"))))
                .get("README.md");
    }

    @Test
    void connectionsToZooKeeper() {
        assertThat(page(ZooKeeper.ensemble(3))).contains("contains the certificates of the brokers.", OPEN);
        assertThat(page(ZooKeeper.ensemble(3).mutualTls()))
                .contains("contains the certificates of brokers and ZooKeeper servers.")
                .doesNotContain(OPEN);
    }
}
