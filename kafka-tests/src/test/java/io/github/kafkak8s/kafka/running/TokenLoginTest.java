package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.Tokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients log in with tokens, using the properties that come with the manifests. The login classes differ between release lines of Kafka.
 */
@Tag("thorough")
class TokenLoginTest {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String SECRET = "/etc/kafka-tls/" + TlsSecret.CLUSTER + "/";

    @TempDir
    private Path folder;

    @AfterEach
    void forget() {
        System.clearProperty(ALLOWED_URLS);
    }

    @Test
    void theClaimOfATokenIsTheUser() throws IOException, InterruptedException, GeneralSecurityException {
        try (OAuthServer issuer = new OAuthServer()) {
            KafkaCluster cluster = cluster(issuer);
            LocalCertificate certificate = LocalCertificate.generate(
                    folder.resolve("store.p12"), TlsSecret.subject(cluster).orElseThrow());
            Path authority = Files.writeString(folder.resolve("ca.crt"), certificate.chain());
            Path claims = Files.createDirectories(folder.resolve("claims"));
            Map<String, String> secret = Map.of(
                    SECRET + "tls.key", certificate.key(),
                    SECRET + "tls.crt", certificate.chain(),
                    SECRET + "ca.crt", certificate.chain());
            try (LocalCluster running = LocalCluster.start(cluster, claims, secret)) {
                // The brokers allow only the URL that they need, but here the clients share the brokers' JVM.
                assertThat(System.getProperty(ALLOWED_URLS)).isEqualTo(issuer.certs());
                System.setProperty(ALLOWED_URLS, issuer.certs() + "," + issuer.token());
                String properties = Generator.manifests(cluster)
                        .get("clients/client.properties")
                        .replaceAll(
                                "(?m)^bootstrap.servers=.*",
                                "bootstrap.servers=" + running.brokers().get(0).address())
                        .replace("=ca.crt", "=" + authority)
                        .replace("TOKEN_URL", issuer.token());

                KafkaUser admin = user(properties, "admin", "kafka");
                admin.createTopic("orders");

                assertThat(admin.writes("orders")).isEqualTo("done");
                assertThat(user(properties, "billing", "kafka").writes("orders"))
                        .isEqualTo("TopicAuthorizationException");
                assertThat(user(properties, "admin", "other").writes("orders"))
                        .isEqualTo("SaslAuthenticationException");
            }
        }
    }

    private static KafkaCluster cluster(OAuthServer issuer) {
        return KafkaCluster.named("tokens")
                .version(KafkaVersion.of(KafkaJars.version()))
                .brokers(Brokers.of(1))
                .security(s -> s.certificates(Certificates.issuedBy("ca")).superUsers("admin"))
                .listeners(Listener.oauth(
                        "client",
                        9092,
                        Tokens.issuedBy(OAuthServer.ISSUER)
                                .jwks(issuer.certs())
                                .audience("kafka")
                                .principalClaim("azp")));
    }

    /** @param audience the audience of the tokens, which this issuer reads from the client's secret */
    private static KafkaUser user(String properties, String client, String audience) throws IOException {
        return new KafkaUser(properties.replace("CLIENT", client).replace("\"SECRET\"", "\"" + audience + "\""));
    }
}
