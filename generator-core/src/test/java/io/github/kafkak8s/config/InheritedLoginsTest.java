package io.github.kafkak8s.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.config.security.InheritedLogins;
import io.github.kafkak8s.containers.ConfigFiles;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Inherited;
import io.github.kafkak8s.model.listener.Inherited.Login;
import io.github.kafkak8s.model.listener.Listener;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pods log in to old ones as those did, and no password is in a file of ours. */
class InheritedLoginsTest {
    private static final KafkaCluster TAKEN = KafkaCluster.named("shop")
            .coordination(KRaft.dedicated(3).firstNodeId(100))
            .security(s -> s.inherited(
                    Inherited.between("INTERNAL", 9094).passwords("old").clientUsers("user1", "user2")))
            .listeners(Listener.inherited("client", 9092));

    /** As Bitnami's scripts take the list apart; a star must not become the names of files. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    a,b   | a b
                    a;b   | a b
                    *,$b" | * $b"
                    a     | client-passwords in the Secret old has 1 passwords for 2 users.
                    """)
    void eachClientGetsItsPassword(String list, String passwords) throws IOException, InterruptedException {
        String script = file(Layout.of(TAKEN).brokers(), "start.sh");
        int start = script.indexOf("set -f\n");
        String lines = script.substring(start, script.indexOf(NoRestart.MARK, start));
        ProcessBuilder shell = new ProcessBuilder(
                        "sh", "-euc", lines + "echo \"$INHERITED_CLIENT_PASSWORD_1 $INHERITED_CLIENT_PASSWORD_2\"")
                .redirectErrorStream(true);
        shell.environment().put("INHERITED_CLIENT_PASSWORDS", list);
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).isEqualTo(output.contains("has") ? 1 : 0);
        assertThat(output.strip()).isEqualTo(passwords);
    }

    /** Old controllers know the users of controllers and clients, and no broker's. */
    @Test
    void toolsLogInAsThePodsOfTheirRole() {
        assertThat(file(Layout.of(TAKEN).brokers(), "admin.properties"))
                .contains("username=\"inter_broker_user\" password=\"${env:INHERITED_BROKER_PASSWORD}\"");
        assertThat(file(Layout.of(TAKEN).controllers().orElseThrow(), "admin.properties"))
                .contains("username=\"controller_user\" password=\"${env:INHERITED_CONTROLLER_PASSWORD}\"");
    }

    /** Old brokers let nobody in otherwise. */
    @Test
    void podsLogInAsThoseBefore() {
        KafkaCluster mixed =
                TAKEN.security(s -> s.inherited(s.inherited().orElseThrow().logins(Login.SCRAM_SHA_512, Login.NONE)));
        Layout layout = Layout.of(mixed);

        assertThat(file(layout.brokers(), "server.properties"))
                .contains(
                        "INTERNAL:SASL_PLAINTEXT,CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                        "sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512",
                        "listener.name.internal.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule"
                                + " required username=\"inter_broker_user\" password=")
                .doesNotContain("sasl.mechanism.controller.protocol");
        assertThat(file(layout.brokers(), "admin.properties")).contains("sasl.mechanism=SCRAM-SHA-512");
        assertThat(ConfigFiles.of(layout.controllers().orElseThrow())).doesNotContainKey("admin.properties");
        assertThat(InheritedLogins.variables(layout.brokers())).doesNotContainKey("INHERITED_CONTROLLER_PASSWORD");
    }

    private static String file(PodSet podSet, String name) {
        return ConfigFiles.of(podSet).get(name);
    }
}
