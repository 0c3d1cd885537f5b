package io.github.kafkak8s.products;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.github.kafkak8s.containers.CompanionPods;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.companion.Cmak;
import io.github.kafkak8s.model.pod.Image;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The script that runs CMAK, and a server that answers its form as CMAK 3.0.0.6 does. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class CmakScriptTest {
    /** Newest ones of {@code KafkaVersion.supportedVersions}. */
    private static final List<String> VERSIONS = List.of("2.8.0", "2.8.1", "3.0.0", "3.1.0");

    private static final String LOGIN =
            "Basic " + Base64.getEncoder().encodeToString("admin:secret".getBytes(StandardCharsets.UTF_8));

    @TempDir
    private Path folder;

    private final List<String> forms = new CopyOnWriteArrayList<>();
    private HttpServer cmak;

    @BeforeEach
    void serve() throws IOException {
        cmak = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        cmak.createContext("/clusters", this::add);
        cmak.start();
    }

    @AfterEach
    void stop() {
        cmak.stop(0);
    }

    @Test
    void cmakAddsTheCluster() throws Exception {
        assertThat(run(script())).isEmpty();
        assertThat(forms)
                .containsExactly("name=orders&zkHosts=zookeeper:2181&kafkaVersion=3.1.0&securityProtocol=PLAINTEXT");
    }

    @Test
    void aClusterThatCmakHasIsNoFault() throws Exception {
        forms.add("from an earlier start");

        assertThat(run(script())).isEmpty();
        assertThat(forms).hasSize(2);
    }

    @Test
    void aRefusalIsLoggedAndNotRepeated() throws Exception {
        assertThat(run(script().replace("kafkaVersion=3.1.0", "kafkaVersion=3.2.0")))
                .isEqualTo("CMAK did not add the cluster orders: HTTP/1.1 400 Bad Request. Unsupported kafka version :"
                        + " 3.2.0\n");
        assertThat(forms).isEmpty();
    }

    private void add(HttpExchange exchange) throws IOException {
        String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String version = form.replaceAll(".*kafkaVersion=([^&]*).*", "$1");
        if (!LOGIN.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            answer(exchange, 401, "");
        } else if (!VERSIONS.contains(version)) {
            answer(
                    exchange,
                    400,
                    "<div id=\"kafkaVersion_feedback_0\" class=\"invalid-feedback\">Unsupported kafka version : "
                            + version + "</div>");
        } else {
            forms.add(form);
            answer(
                    exchange,
                    200,
                    forms.size() == 1
                            ? "<div class=\"alert alert-success\" role=\"alert\">Done!</div>"
                            : "<strong>Yikes!</strong> Cluster already exists : orders");
        }
    }

    private static void answer(HttpExchange exchange, int status, String page) throws IOException {
        byte[] bytes = ("<html>\n  " + page + "\n</html>\n").getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private static String script() {
        Cmak companion = Cmak.of(Image.of("example.com/cmak:1"), "login");
        Layout layout = Layout.of(KafkaCluster.named("orders")
                .version(KafkaVersion.V3_9_1)
                .coordination(ZooKeeper.ensemble(3))
                .companions(companion));
        return CompanionPods.files(layout, companion).get("cmak.sh");
    }

    /** What the script writes until it has nothing more to ask CMAK, which runs on. */
    private String run(String script) throws IOException, InterruptedException, ExecutionException {
        PodShell.program(folder, "refuse-copy.sh", "");
        PodShell.program(folder, "cmak", "exec sleep 600 >/dev/null 2>&1");
        Files.writeString(
                folder.resolve("cmak.sh"),
                script.replace("/opt/cmak/bin", folder.toString())
                        .replace("/etc/kafka-k8s", folder.toString())
                        .replace(
                                "127.0.0.1/9000",
                                "127.0.0.1/" + cmak.getAddress().getPort()));
        ProcessBuilder command =
                new ProcessBuilder("/bin/bash", folder.resolve("cmak.sh").toString()).redirectErrorStream(true);
        command.environment().put("ZK_HOSTS", "zookeeper:2181");
        command.environment().put("KAFKA_MANAGER_USERNAME", "admin");
        command.environment().put("KAFKA_MANAGER_PASSWORD", "secret");
        Process process = command.start();
        try {
            return CompletableFuture.supplyAsync(() -> read(process)).get();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }

    private static String read(Process process) {
        try {
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
