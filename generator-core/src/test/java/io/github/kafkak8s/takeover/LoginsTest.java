package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.KafkaCluster;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever logs in to the old brokers can log in to the new ones, or the import says who cannot. */
class LoginsTest {
    private static final Attempt CLIENTS_ONLY =
            Attempt.ofCase("plain-users-only").accept("listener:INTERNAL", "listener:PLAINTEXT_INTERNAL");

    @ParameterizedTest
    @ValueSource(strings = {"plain-users", "plain-users-only"})
    void aJaasEntryInASecretIsUsedAsItIs(String name) {
        Attempt attempt = Attempt.ofCase(name).accept("listener:INTERNAL");

        assertThat(attempt.source())
                .contains("Listener.inherited(\"client\", 9092).plainUsers(PlainUsers.jaas(\"kafka-users\", \"jaas\"))")
                .doesNotContain(".passwords(");
        assertThat(attempt.run().files()).doesNotContainKey("takeover/kafka/jaas.sh");
    }

    @Test
    void otherEntriesAreCopiedFromARunningPodBeforeAnythingElse() {
        Attempt attempt = Attempt.ofCase("one-user");

        assertThat(attempt.source())
                .contains(".jaas(\"kafka-jaas\")", "PlainUsers.jaas(\"kafka-jaas\", \"client-users\")");
        assertThat(attempt.run().files()).containsKey("takeover/kafka/jaas.sh");
        assertThat(attempt.run().page())
                .containsSubsequence(
                        "broker=$(kubectl exec -i -n demo kafka-0 -c kafka -- sh -s INTERNAL PLAIN <takeover/kafka/jaas.sh) &&",
                        "client_users=$(",
                        "sh -s CLIENT PLAIN",
                        "controller=$(",
                        "sh -s CONTROLLER PLAIN",
                        "kubectl create secret generic -n demo kafka-jaas --from-file=broker=",
                        "jsonpath={.data.broker}",
                        "## 2.");
    }

    /** Old and new brokers find each other only by this name. */
    @Test
    void aListenerOfBrokersAndClientsKeepsAnUnderscore() {
        KafkaCluster cluster =
                Attempt.of("public/jaas-file").ids("ticks", 1).run().cluster();

        assertThat(String.join("", Generator.manifests(cluster).values()))
                .contains(
                        "listeners=SASL_PLAINTEXT://:9092\n",
                        "inter.broker.listener.name=SASL_PLAINTEXT\n",
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config=")
                .doesNotContain("SASLPLAINTEXT");
    }

    /** Otherwise, an old broker would tell clients nothing of a new one, and the other way round. */
    @ParameterizedTest
    @ValueSource(strings = {"SASL_SSL", "SSL-CLIENTS", "REPLICATION", "A_LONG_NAME_FOR_CLIENTS"})
    void everyListenerKeepsItsNameInKafka(String name) {
        KafkaCluster cluster = CLIENTS_ONLY
                .replace("CLIENT:SASL_PLAINTEXT", name + ":SASL_SSL")
                .replace("CLIENT://", name + "://")
                .replace("INTERNAL", "PLAINTEXT_INTERNAL")
                .run()
                .cluster();
        String prefix = "listener.name." + name.toLowerCase(Locale.ROOT);

        assertThat(String.join("", Generator.manifests(cluster).values()))
                .contains(
                        "listeners=PLAINTEXT_INTERNAL://:9094," + name + "://:9092,",
                        "inter.broker.listener.name=PLAINTEXT_INTERNAL\n",
                        prefix + ".ssl.keystore.location=",
                        prefix + ".plain.sasl.jaas.config=",
                        "setting=" + prefix + ".ssl");
    }

    @Test
    void aNewClusterGuessesNoProtocol() {
        assertThat(CLIENTS_ONLY.replace(",CLIENT:SASL_PLAINTEXT", "").mirror().refusal())
                .contains("does not show the protocol of the listener CLIENT");
        assertThat(CLIENTS_ONLY
                        .replace("CLIENT:SASL_PLAINTEXT", "client:sasl_plaintext")
                        .mirror()
                        .source())
                .isEqualTo(CLIENTS_ONLY.mirror().source());
    }

    @Test
    void certificatesNextToPasswordsAreNamed() {
        Attempt tls = CLIENTS_ONLY.replace("CLIENT:SASL_PLAINTEXT", "CLIENT:SASL_SSL");

        assertThat(with(tls, "KAFKA_LISTENER_NAME_CLIENT_SSL_CLIENT_AUTH", "required")
                        .refusal())
                .contains("accept=certificates:CLIENT");
        assertThat(with(tls, "KAFKA_SSL_CLIENT_AUTH", "required").source()).isEqualTo(tls.source());
    }

    @Test
    void scramUsersNeedNothing() {
        assertThat(CLIENTS_ONLY
                        .replace("value: PLAIN\n", "value: SCRAM-SHA-512\n")
                        .source())
                .contains("Listener.inherited(\"client\", 9092).anyPeer()");
    }

    @Test
    void clientsWithTlsKeepTheirLoginsAndGetTheirCertificate() {
        Attempt tls = CLIENTS_ONLY
                .replace("CLIENT:SASL_PLAINTEXT", "CLIENT:SASL_SSL")
                .replace("value: PLAIN\n", "value: PLAIN,SCRAM-SHA-256\n");

        assertThat(tls.source())
                .contains(
                        "Listener.scram(\"client\", 9092).scramSha256()"
                                + ".certificates(Certificates.secret(\"kafka-client-certificate\")).plainUsers(PlainUsers.jaas(\"kafka-users\", \"jaas\"))");
        assertThat(tls.run().page())
                .containsSubsequence("kubectl get secret -n demo kafka-client-certificate", "openssl x509", "## 2.");
        assertThat(Generator.manifests(tls.run().cluster())).isNotEmpty();
    }

    @Test
    void clientCertificatesGoOnUnlessAclsNameThem() {
        Attempt tls = CLIENTS_ONLY.replace("CLIENT:SASL_PLAINTEXT", "CLIENT:SSL");
        Attempt mutual = with(tls, "KAFKA_SSL_CLIENT_AUTH", "required");

        assertThat(tls.refusal()).contains("uses TLS without a login", "accept=listener:CLIENT");
        assertThat(mutual.source()).contains("Listener.mutualTls(\"client\", 9092).certificates(");
        assertThat(with(
                                mutual,
                                "KAFKA_AUTHORIZER_CLASS_NAME",
                                "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .refusal())
                .contains("whose user names would change");
    }

    @Test
    void whoWouldBeLockedOutIsNamed() {
        assertThat(CLIENTS_ONLY
                        .replace("value: PLAIN\n", "value: PLAIN,GSSAPI\n")
                        .refusal())
                .contains("with GSSAPI", "accept=login:CLIENT");
        assertThat(with(
                                CLIENTS_ONLY,
                                "KAFKA_LISTENER_NAME_CLIENT_PLAIN_SASL_SERVER_CALLBACK_HANDLER_CLASS",
                                "com.example.Ldap")
                        .refusal())
                .contains("accept=users:CLIENT");
    }

    @Test
    void usersThatBitnamisSecretLacksAreCopied() {
        Attempt more = Attempt.of("bitnami-31")
                .meta(Source.BITNAMI_31.nodeFiles().orElseThrow())
                .replace(
                        "log.retention.hours=72",
                        "listener.name.client.plain.sasl.jaas.config=Module required user_extra=\"hunter2\";");

        assertThat(more.source())
                .contains("PlainUsers.jaas(\"mine-jaas\", \"client-users\")")
                .doesNotContain("clientUsers");
        assertThat(more.source() + more.run().files()).doesNotContain("hunter2");
    }

    @Test
    void plainUsersMoveToANewClusterOverTls() {
        assertThat(CLIENTS_ONLY.mirror().source())
                .contains(
                        "Certificates.issuedBy(\"kafka-ca\")",
                        "Listener.scram(\"client\", 9092).plainUsers(PlainUsers.jaas(\"kafka-users\", \"jaas\"))",
                        ".login(Mechanism.PLAIN, \"mirror-maker\", \"mirror-maker\")");
    }

    private static Attempt with(Attempt attempt, String variable, String value) {
        return attempt.replace(
                "        - env:\n", "        - env:\n          - {name: " + variable + ", value: " + value + "}\n");
    }
}
