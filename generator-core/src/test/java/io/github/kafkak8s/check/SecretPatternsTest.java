package io.github.kafkak8s.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The patterns for secrets, tested with realistic names and values. */
class SecretPatternsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "rsm.config.storage.aws.secret.access.key",
                "rsm.config.storage.azure.account.key",
                "rsm.config.storage.azure.connection.string",
                "rsm.config.storage.gcs.credentials.json",
                "schema.registry.basic.auth.user.info",
                "javax.net.ssl.trustStorePassword",
                "listener.name.client.plain.sasl.jaas.config",
                "API_KEY",
                "AWS_SECRET_ACCESS_KEY",
                "DB_PASSWD",
                "DB_PASS",
                "DB_PWD",
                "DB_PASSWORD_2",
                "DBPASS",
                "PASS",
                "PGPASS",
                "NEW_RELIC_LICENSE_KEY",
                "apiKey",
                "myToken"
            })
    void aNameOfASecret(String name) {
        assertThat(SecretPatterns.isName(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key.serializer",
                "ssl.keystore.type",
                "log.cleaner.dedupe.buffer.size",
                "db.password.file",
                "AWS_WEB_IDENTITY_TOKEN_FILE",
                "rsm.config.storage.aws.access.key.id",
                "rsm.config.storage.gcs.credentials.path",
                "rsm.config.storage.azure.account.name",
                "csi.storage.k8s.io/provisioner-secret-name",
                "java.security.manager.tokens",
                "PWD",
                "BYPASS",
                "MONKEY"
            })
    void aNameOfSomethingElse(String name) {
        assertThat(SecretPatterns.isName(name)).isFalse();
    }

    @Test
    void aVariableMayHaveTheNameOfASecretWithoutOne() {
        assertThat(Stream.of("", "yes", "1", "$(OTHER)", "/etc/gcp/key.json", "/x", "x")
                        .filter(value -> SecretPatterns.isVariable("A_TOKEN", value)))
                .containsExactly("/x", "x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-Dx=y -Djavax.net.ssl.trustStorePassword=changeit",
                "DefaultEndpointsProtocol=https;AccountName=a;AccountKey=bm8=;EndpointSuffix=core.windows.net",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"a\" password=\"b\";",
                "-javaagent:/opt/agent.jar=apiKey=abc",
                "https://me:mine@registry.example.com",
                "password: x",
                "password={SSHA}x",
                "{\"user\":\"a\",\"password\":\"b\"}",
                "kinit --user a --password b",
                "curl -H 'Authorization: Bearer abc'",
                "AKIAIOSFODNN7EXAMPLE",
                "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.x",
                "-----BEGIN RSA PRIVATE KEY-----"
            })
    void aValueWithASecretInIt(String value) {
        assertThat(SecretPatterns.isIn(value)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-Djavax.net.ssl.trustStore=/etc/ssl/trust.p12 -Djavax.net.ssl.trustStorePassword=$(TRUST_STORE_PASSWORD)",
                "-Djava.security.auth.login.config=/etc/kafka/jaas.conf",
                "-Dpassword.file=/etc/secret/password",
                "${secret:kafka/broker:password}",
                "https://registry.example.com:8081/subjects?at=a@b",
                "0@a-broker-0:9093,1@a-broker-1:9093",
                "a token of gratitude",
                "--password-file /etc/secret/password",
                "--password $(PASSWORD)",
                "password=*****",
                "export PASSWORD={{ .Data.password }}",
                "[{\"user\": \"a\", \"password\": \"%%env_PASSWORD%%\"}]",
                "credentials=/etc/creds"
            })
    void aValueWithout(String value) {
        assertThat(SecretPatterns.isIn(value)).isFalse();
    }
}
