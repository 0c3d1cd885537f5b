package io.github.kafkak8s.products;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.PlainUsers;
import io.github.kafkak8s.scripts.LoginScript;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** start.sh gives Kafka each password as it is in the Secret, or stops. */
class PlainPasswordsTest {
    private static final KafkaCluster CLUSTER = KafkaCluster.named("shop")
            .security(s -> s.certificates(Certificates.issuedBy("ca")))
            .listeners(Listener.scram("client", 9092).plainUsers(PlainUsers.inSecret("users", "a")));

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a\\042\\134$ | [\\141\\042\\134\\044]
            a\\n         | [\\141\\012]
            \\n          | [\\012]
            ''           | The password in the key a of the Secret users is empty.
            p\\303\\244  | The password in the key a of the Secret users contains characters other than ASCII.
            """)
    void passwords(String format, String output) throws IOException, InterruptedException {
        String secret = "p=$(printf '" + format + ".'); export PLAIN_PASSWORD_client_a=\"${p%.}\"\n";

        assertThat(run(secret, "")).isEqualTo(output);
    }

    /** Otherwise the reference to the variable would be the password. */
    @Test
    void aContainerThatLacksTheVariableHasNoPassword() throws IOException, InterruptedException {
        assertThat(run("", "")).isEqualTo("[]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            od sed tail tr | [\\141]
            sed tail tr    | The image has no od, which PLAIN passwords need. Add coreutils or BusyBox to the image.
            """)
    void anImageWithFewTools(String tools, String output) throws IOException, InterruptedException {
        String image = "cd \"${config%/*}\"; for tool in " + tools
                + "; do ln -s \"$(command -v $tool)\" .; done; PATH=$PWD; export PLAIN_PASSWORD_client_a=a\n";

        assertThat(run(image, "")).isEqualTo(output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                         | plainusers
            config.providers=          | plainusers
            config.providers=file,dir  | file,dir,plainusers
            """)
    void providersOfTheDescriptionStay(String setting, String providers) throws IOException, InterruptedException {
        run("", setting + "\n");

        assertThat(PropertiesFile.parse(Files.readString(folder.resolve("server.properties"))))
                .containsEntry("config.providers", providers);
    }

    private String run(String before, String settings) throws IOException, InterruptedException {
        String script =
                before + LoginScript.of(Layout.of(CLUSTER).brokers()) + "printf '[%s]' \"$PLAIN_PASSWORD_client_a\"";
        ProcessBuilder shell = new ProcessBuilder("sh", "-euc", script).redirectErrorStream(true);
        shell.environment()
                .put(
                        "config",
                        Files.writeString(folder.resolve("server.properties"), settings)
                                .toString());
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isEqualTo(output.startsWith("[") ? 0 : 1);
        return output.strip();
    }
}
