package io.github.kafkak8s.check.network;

import static io.github.kafkak8s.check.TestClusters.problems;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.Tokens;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tokens that brokers can check, with the exact message that users see. */
class TokenRulesTest {
    private static final Tokens ISSUED = Tokens.issuedBy("https://login.example.com");
    private static final Tokens TOKENS =
            ISSUED.jwks("https://login.example.com/certs").audience("kafka");

    private static KafkaCluster cluster(Tokens tokens) {
        return KafkaCluster.named("payments")
                .security(s -> s.certificates(Certificates.issuedBy("ca")))
                .listeners(Listener.oauth("tokens", 9094, tokens));
    }

    @Test
    void whatKafkaNeeds() {
        assertThat(problems(cluster(TOKENS))).isEmpty();
        assertThat(problems(cluster(ISSUED)))
                .isEqualTo("listeners[tokens].tokens.jwks: is missing. Brokers need the issuer's keys to verify tokens."
                        + " Add the issuer's jwks_uri, such as"
                        + " jwks(\"https://login.example.com/certs\").\nlisteners[tokens].tokens.audience: is missing,"
                        + " so brokers would accept tokens meant for other services."
                        + " Add this cluster's audience, such as audience(\"kafka\").");
    }

    @Test
    void settingsForOtherLoginsNameTheWay() {
        KafkaCluster scram = cluster(TOKENS).listeners(Listener.scram("tokens", 9094));
        String key = "listener.name.tokens.sasl.enabled.mechanisms";

        assertThat(problems(scram.brokers(scram.brokers().config(c -> c.set(key, "OAUTHBEARER")))))
                .isEqualTo("brokers.config[" + key
                        + "]: is set by the generator for listeners with tokens. Remove it, and use"
                        + " Listener.oauth(…), as in docs/logins.md.");
        assertThat(problems(scram.brokers(scram.brokers().config(c -> c.set(key, "GSSAPI")))))
                .isEqualTo("brokers.config[" + key
                        + "]: belongs to logins with Kerberos, which are not supported. Remove it, and use"
                        + " Listener.oauth(…) or Listener.scram(…).");
    }

    @Test
    void textsThatKafkaWouldReadOtherwise() {
        assertThat(problems(cluster(TOKENS.jwks("login.example.com/certs"))))
                .isEqualTo(
                        "listeners[tokens].tokens.jwks: \"login.example.com/certs\" must be an http or https URL"
                                + " without credentials. Use the issuer's jwks_uri, such as \"https://login.example.com/certs\".");
        assertThat(problems(cluster(TOKENS.jwks("https://me:secret@login.example.com/certs"))))
                .contains("without credentials");
        assertThat(problems(cluster(TOKENS.audience("kafka,payments"))))
                .isEqualTo(
                        "listeners[tokens].tokens.audience: \"kafka,payments\" must consist of letters, digits and"
                                + " the characters . _ ~ : / + = % ? & @ -. Use the value exactly as it appears in the tokens.");
    }

    @Test
    void urlsThatCannotWork() {
        for (String host : List.of("login.example.com:99999", "login.example.com:0", "...", "-", "")) {
            String url = "https://" + host + "/certs";
            assertThat(problems(cluster(TOKENS.jwks(url))))
                    .isEqualTo("listeners[tokens].tokens.jwks: \"" + url + "\" needs a host name or an IPv4 address,"
                            + " optionally followed by a port from 1 to 65535 and a path. Use the issuer's jwks_uri,"
                            + " such as \"https://login.example.com/certs\".");
        }
        assertThat(problems(cluster(TOKENS.tokenEndpoint("https://login.example.com/{tenant}/token"))))
                .contains("must consist of letters");
        assertThat(problems(cluster(TOKENS.jwks("http://login.1st.svc.:8080/certs?p=a&q=b"))))
                .isEmpty();
    }

    @Test
    void theDiscoveryDocumentOnlyListsTheValues() {
        String url = "https://login.example.com/.well-known/openid-configuration";

        assertThat(problems(cluster(
                        Tokens.issuedBy(url).jwks(url).tokenEndpoint(url).audience("kafka"))))
                .contains(
                        "tokens.jwks: \"" + url + "\" is the server's discovery document, which Kafka does not read."
                                + " Open this URL, and use the value of jwks_uri.",
                        "the value of issuer.",
                        "the value of token_endpoint.");
    }

    @Test
    void namesThatOAuthServersChoose() {
        String account = "kafka@shop.iam.example.com";
        KafkaCluster cluster = cluster(Tokens.issuedBy(account)
                        .jwks("https://login.example.com/jwk/" + account)
                        .audience(account))
                .security(s -> s.superUsers("auth0|123", "system:serviceaccount:ops:admin"));

        assertThat(problems(cluster)).isEmpty();
        assertThat(problems(cluster.listeners(Listener.scram("client", 9092)))).contains("is not a valid user name");
        assertThat(problems(cluster(TOKENS.audience("https://me:secret@example.com"))))
                .contains("must not contain credentials");
    }

    @Test
    void missingCertificatesAreNotBlamedOnAcls() {
        KafkaCluster cluster = KafkaCluster.named("payments")
                .listeners(Listener.oauth("tokens", 9094, TOKENS))
                .applications(Application.named("billing").owns("billing-*"));

        assertThat(problems(cluster)).contains("needs certificates").doesNotContain("acls(false)");
    }

    @Test
    void settingsOfTheListenerFollowFromItsTokens() {
        String key = "listener.name.tokens.oauthbearer.sasl.oauthbearer.expected.audience";

        assertThat(problems(cluster(TOKENS).brokers(Brokers.of(3).config(c -> c.set(key, "other")))))
                .isEqualTo("brokers.config[" + key
                        + "]: is set by the generator, which derives it from security(…) and listeners(…). Remove it.");
        assertThat(problems(cluster(TOKENS)
                        .brokers(Brokers.of(3)
                                .config(c -> c.set(
                                        "listener.name.tokens.oauthbearer.sasl.oauthbearer.clock.skew.seconds", "5")))))
                .isEmpty();
    }

    @Test
    void onlyApplicationsBringTheirOwnTokens() {
        KafkaCluster cluster = cluster(TOKENS).topics(Topic.named("orders"));

        assertThat(problems(cluster.applications(Application.named("billing").consumes("orders"))))
                .isEmpty();
        assertThat(problems(cluster.applications(
                        Application.named("billing").consumes("orders").passwordSecret("vault"))))
                .isEqualTo("applications[billing].passwordSecret: has no effect, because the listener tokens"
                        + " authenticates clients with tokens. Remove it.");
        assertThat(problems(cluster.companions(List.of(KafkaExporter.standard()))))
                .contains(".listener: accepts only tokens, but Kafka exporter 1.9.0 cannot log in with tokens."
                        + " Add Listener.scram(\"internal\", 9095).");
    }
}
