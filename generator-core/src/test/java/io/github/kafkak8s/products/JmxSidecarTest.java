package io.github.kafkak8s.products;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.resources.ClusterResources;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The container with the JMX exporter's agent, next to a JVM that has the options of Kafka's. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class JmxSidecarTest {
    private static final Pattern OPTIONS = Pattern.compile("export KAFKA_JMX_OPTS=\"(.*)\"");

    /** In place of Kafka. */
    static final class Idle {
        private Idle() {}

        public static void main(String[] arguments) throws InterruptedException {
            Thread.currentThread().join();
        }
    }

    private final List<Process> processes = new ArrayList<>();

    @TempDir
    private Path root;

    private StatefulSet brokers;
    private ConfigMap config;

    @BeforeEach
    void render() {
        for (Object object : ClusterResources.of(KafkaCluster.named("a").metrics(Metrics.jmxSidecar()))
                .objects()) {
            if (object instanceof StatefulSet set) {
                brokers = set;
            } else if (object instanceof ConfigMap map && map.getData().containsKey("start.sh")) {
                config = map;
            }
        }
    }

    @AfterEach
    void end() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void itServesTheMetricsOfKafkasJvm() throws IOException, InterruptedException {
        Path opt = Files.createDirectories(root.resolve("opt/exporter"));
        Files.copy(
                Samples.root().resolve("generator-core/target/agent/jmx_prometheus_javaagent-1.0.1.jar"),
                opt.resolve("jmx_prometheus_javaagent-1.0.1.jar"));
        String jmx = free();
        startKafka(jmx);

        String port = free();
        start(script().replace(" 9404 ", " " + port + " "), jmx);

        assertThat(scrape(port)).contains("\njvm_gc_collectioncount_total{collector=");
    }

    @Test
    void anImageWithoutAgentIsNamedAsTheCause() throws IOException, InterruptedException {
        Process sidecar = start(script(), "1");

        assertThat(sidecar.waitFor()).isEqualTo(1);
        assertThat(root.resolve("log"))
                .content()
                .startsWith("This image has no file " + root + "/opt/*/jmx_prometheus_javaagent*.jar");
    }

    private void startKafka(String jmx) throws IOException {
        Matcher options = OPTIONS.matcher(config.getData().get("start.sh"));
        assertThat(options.find()).isTrue();
        List<String> command = new ArrayList<>(List.of("java"));
        command.addAll(
                List.of(options.group(1).replace("=" + Port.JMX, "=" + jmx).split(" ")));
        String classes =
                getClass().getProtectionDomain().getCodeSource().getLocation().getPath();
        command.addAll(List.of("-cp", classes, Idle.class.getName()));
        processes.add(new ProcessBuilder(command).inheritIO().start());
    }

    private String script() {
        List<String> command = brokers.getSpec().getTemplate().getSpec().getContainers().stream()
                .filter(container -> container.getName().equals("jmx-exporter"))
                .findFirst()
                .orElseThrow()
                .getCommand();
        assertThat(command).startsWith("/bin/sh", "-c").hasSize(3);
        return command.get(2);
    }

    private Process start(String script, String jmx) throws IOException {
        Path files = Files.createDirectories(root.resolve("etc/kafka-k8s"));
        for (Map.Entry<String, String> file : config.getData().entrySet()) {
            Files.writeString(files.resolve(file.getKey()), file.getValue().replace(":" + Port.JMX, ":" + jmx));
        }
        for (Map.Entry<String, String> file : config.getBinaryData().entrySet()) {
            Files.write(files.resolve(file.getKey()), Base64.getDecoder().decode(file.getValue()));
        }
        Process process = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        script.replace("/opt/", root + "/opt/").replace("/etc/kafka-k8s", files.toString()))
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("log").toFile())
                .start();
        processes.add(process);
        return process;
    }

    private String scrape(String port) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/metrics"))
                .build();
        String page = "";
        while (processes.stream().allMatch(Process::isAlive)) {
            TimeUnit.MILLISECONDS.sleep(500);
            try {
                page = HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.ofString())
                        .body();
                // Kafka's JVM may start later.
                if (page.contains("jvm_heap_memory_used_bytes ")) {
                    return page;
                }
            } catch (ConnectException e) {
                page = e.toString();
            }
        }
        throw new AssertionError(
                "a JVM ended before it served metrics: " + page + Files.readString(root.resolve("log")));
    }

    private static String free() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return Integer.toString(socket.getLocalPort());
        }
    }
}
