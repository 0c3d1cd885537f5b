package io.github.kafkak8s.takeover;

import static io.github.kafkak8s.takeover.ComparisonTest.STATED;
import static io.github.kafkak8s.takeover.ComparisonTest.listeners;
import static io.github.kafkak8s.takeover.ComparisonTest.with;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The settings that the start script of an image writes by itself. */
class EntrypointDefaultsTest {
    private static final Attempt TLS = listeners("CLIENT://:9095", "SSL").accept("listener:PLAINTEXT");

    private static Attempt tls(String variable, String value) {
        return with(TLS, variable, value).replace("KAFKA_CFG_TLS", "KAFKA_TLS");
    }

    @Test
    void bitnamiRequiresClientCertificatesUnlessAVariableTurnsThemOff() {
        assertThat(tls("TLS_CLIENT_AUTH", "required").source()).contains("Listener.mutualTls");
        assertThat(TLS.source()).contains("Listener.mutualTls");
        assertThat(tls("TLS_CLIENT_AUTH", "none").refusal()).contains("TLS without a login");
        assertThat(tls("TLS_CLIENT_CLIENT_AUTH", "none").refusal()).contains("TLS without a login");
        assertThat(with(TLS, "SSL_CLIENT_AUTH", "none").refusal()).contains("TLS without a login");
        assertThat(TLS.replace("3.6.0", "3.4.0").replace("CLIENT", "OTHER").consents())
                .contains("listener:OTHER");
    }

    @Test
    void theLogDirsOfBitnamiOverrideLogDir() {
        Attempt idle = with(STATED, "LOG_DIR", "/bitnami/kafka/x");

        assertThat(idle.source()).isEqualTo(STATED.source());
        assertThat(idle.run().page()).contains("the old image sets log.dirs");
    }

    @Test
    void theLogDirsOfConfluentOverrideLogDir() {
        Attempt confluent = Attempt.of("public/client-port-between-brokers").ids("events", 0, 1, 2);

        assertThat(with(confluent, "LOG_DIR", "/var/lib/kafka/data/x")
                        .replace("KAFKA_CFG_", "KAFKA_")
                        .run()
                        .page())
                .contains("the old image sets log.dirs");
    }
}
