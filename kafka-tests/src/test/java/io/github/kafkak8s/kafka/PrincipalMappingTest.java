package io.github.kafkak8s.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.products.PropertiesFile;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Another CA may sign any subject, so Kafka must not mistake that CA's certificates for the cluster's own certificates. */
class PrincipalMappingTest {
    @Test
    void certificatesOfAnotherCaAreOtherUsers() {
        KafkaCluster cluster = KafkaCluster.named("payments")
                .security(s -> s.certificates(Certificates.issuedBy("own")))
                .listeners(
                        Listener.mutualTls("client", 9092),
                        Listener.mutualTls("partners", 9094).certificates(Certificates.issuedBy("other")));
        Map<String, String> settings =
                PropertiesFile.parse(ServerProperties.of(Layout.of(cluster).brokers()));
        Object mapper = Reflection.callStatic(
                "org.apache.kafka.common.security.ssl.SslPrincipalMapper",
                "fromRules",
                settings.get("listener.name.partners.ssl.principal.mapping.rules"));

        assertThat(Reflection.call(mapper, "getName", "CN=payments,OU=kafka"))
                .isEqualTo("partners:CN=payments,OU=kafka");
        assertThat(settings)
                .containsEntry("super.users", "User:CN=payments,OU=kafka")
                .doesNotContainKey("listener.name.client.ssl.principal.mapping.rules");
    }
}
