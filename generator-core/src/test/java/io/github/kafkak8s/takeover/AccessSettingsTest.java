package io.github.kafkak8s.takeover;

import static io.github.kafkak8s.takeover.ComparisonTest.ZOOKEEPER;
import static io.github.kafkak8s.takeover.ComparisonTest.listeners;
import static io.github.kafkak8s.takeover.ComparisonTest.with;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdicts of the settings on which logins and ACLs depend. */
class AccessSettingsTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "LISTENER_NAME_CLIENT_"})
    void lostMappingRulesNeedConsent(String prefix) {
        Attempt tls = with(listeners("CLIENT://:9095", "SSL"), "SSL_CLIENT_AUTH", "required")
                .mirror();
        Attempt acls = with(
                with(tls, "SUPER_USERS", "User:admin"),
                "AUTHORIZER_CLASS_NAME",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        String variable = prefix + "SSL_PRINCIPAL_MAPPING_RULES";
        Attempt mapped = with(acls, variable, "RULE:^CN=(.*?),.*$/$1/L");

        assertThat(mapped.refusal()).contains("other user names").endsWith("ssl.principal.mapping.rules");
        assertThat(mapped.accept(mapped.consents()).run().page()).doesNotContain("remain super users");
        assertThat(with(acls, variable, "DEFAULT").consents()).isEmpty();
        assertThat(with(tls, variable, "RULE:^CN=(.*)/$1/").consents()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELEGATION_TOKEN_SECRET_KEY",
                "DELEGATION_TOKEN_MASTER_KEY",
                "PASSWORD_ENCODER_SECRET",
                "PASSWORD_ENCODER_OLD_SECRET"
            })
    void aLostSecretNeedsConsentAndStaysHidden(String variable) {
        Attempt secret = with(ZOOKEEPER, variable, "HUNTER");

        assertThat(secret.refusal())
                .contains("config provider", "accept=setting:")
                .doesNotContain("HUNTER");
        Import.Result result = secret.accept(secret.consents()).run();
        assertThat(result.page() + result.source()).doesNotContain("HUNTER");
    }

    @Test
    void theAuthorizationOfStrimziHasOneVerdict() {
        Attempt secured = Attempt.of("cases/strimzi-other-port")
                .replace("config: {}", "authorization: {type: simple}")
                .replace("tls: false", "tls: true\n        authentication: {type: tls}");

        assertThat(secured.run().page())
                .contains("authorization.type` | kept")
                .doesNotContain("authorization` | not carried over");
    }
}
