package io.github.kafkak8s.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.takeover.Attempt;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The script that the takeover page runs in an old pod finds the JAAS entry that Kafka uses there. Kafka's own parser checks the result.
 */
class JaasScriptTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final String KEY = "listener.name.client.plain.sasl.jaas.config";
    private static final String SCRIPT =
            Attempt.ofCase("one-user").run().files().get("takeover/kafka/jaas.sh");

    @TempDir
    Path pod;

    private record Answer(int exitCode, String text) {
        Map<String, Object> options() {
            assertThat(exitCode).as(text).isZero();
            return new TreeMap<>(JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(text)))
                    .configurationEntries()
                    .get(0)
                    .getOptions());
        }
    }

    private Answer ask(String mechanism, String settings, String file, String... more)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(
                "java",
                "-Djava.security.auth.login.config=" + Files.writeString(pod.resolve("jaas.conf"), file),
                "kafka.Kafka",
                Files.writeString(pod.resolve("server.properties"), settings).toString()));
        words.addAll(List.of(more));
        Files.writeString(Files.createDirectories(pod.resolve("1")).resolve("cmdline"), "sh\0-c\0start\nkafka.Kafka\0");
        Files.writeString(
                Files.createDirectories(pod.resolve("7")).resolve("cmdline"), String.join("\0", words) + "\0");
        ProcessBuilder shell = new ProcessBuilder("sh", "-s", "CLIENT", mechanism)
                .redirectInput(Files.writeString(pod.resolve("jaas.sh"), SCRIPT).toFile())
                .redirectErrorStream(true);
        shell.environment().put("PROCESSES", pod.toString());
        Process process = shell.start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Answer(process.waitFor(), text);
    }

    @Test
    void aSettingWinsOverTheFile() throws IOException, InterruptedException {
        String settings = "#" + KEY + "=" + PLAIN + " user_gone=\"a\";\r\n"
                + KEY + " = " + PLAIN + " \\\r\n   user_shop\\=\"se;cr//et\" \\\n   user_bills=\"b\\\\\\\\c\";\n"
                + KEY.replace("client", "internal") + "=" + PLAIN + " user_broker=\"a\";\n";

        assertThat(ask("PLAIN", settings, "KafkaServer { " + PLAIN + " user_other=\"a\"; };")
                        .options())
                .isEqualTo(Map.of("user_shop", "se;cr//et", "user_bills", "b\\c"));
    }

    @Test
    void escapesOfAPropertiesFileAreUndoneOrRefused() throws IOException, InterruptedException {
        assertThat(ask("PLAIN", KEY + "=" + PLAIN + " \\nuser_a\\=\"x\" \\tuser_b\\=\"y\";\n", "")
                        .options())
                .isEqualTo(Map.of("user_a", "x", "user_b", "y"));
        assertThat(ask("PLAIN", KEY + "=" + PLAIN + " user_a=\"p\\" + "u00e4ss\";\n", "")
                        .text())
                .contains("has Unicode escapes");
    }

    @Test
    void anOptionWinsOverTheSetting() throws IOException, InterruptedException {
        assertThat(ask(
                                "PLAIN",
                                KEY + "=" + PLAIN + " user_a=\"a\";\n",
                                "",
                                "--override",
                                KEY + "=" + PLAIN + "\n user_b=\"b\";")
                        .options())
                .isEqualTo(Map.of("user_b", "b"));
    }

    @Test
    void theFileHasSectionsAndComments() throws IOException, InterruptedException {
        String file = """
                KafkaClient { %1$s username="tool" password="a"; };
                /* KafkaServer { %1$s user_gone="a"; }; */
                KafkaServer {
                \t%2$s username="broker" password="b";
                \t%1$s // the users
                \t  user_shop="a}\\"/*b"
                \t  // user_gone="a"
                \t  user_bills="c";
                };
                """.formatted(PLAIN, SCRAM);

        assertThat(ask("PLAIN", "", file).options()).isEqualTo(Map.of("user_shop", "a}\"/*b", "user_bills", "c"));
        assertThat(ask("SCRAM-SHA-512", "", file).options()).isEqualTo(Map.of("username", "broker", "password", "b"));
        assertThat(ask("PLAIN", "", file + "client.KafkaServer { " + PLAIN + " user_own=\"d\"; };")
                        .options())
                .isEqualTo(Map.of("user_own", "d"));
    }

    @Test
    void whatCannotBeCopiedFails() throws IOException, InterruptedException {
        assertThat(ask("PLAIN", "", "Client { " + PLAIN + " username=\"zk\"; };"))
                .isEqualTo(new Answer(
                        1, "Neither " + KEY + " nor the section KafkaServer of a JAAS file has a PlainLoginModule.\n"));
        Answer referring = ask("PLAIN", KEY + "=" + PLAIN + " user_a=\"${env:A}\";", "");
        assertThat(referring.exitCode()).isOne();
        assertThat(referring.text()).contains("refers to variables or files");
    }
}
