package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.output.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * A benchmark: a generated cluster and the same Kafka with its own defaults, in turns. It prints the figures for docs/benchmarks.md, and
 * fails only if a record is missing. Run it alone, on an idle machine.
 */
@EnabledIfSystemProperty(named = "e2e.pairs", matches = "[1-9][0-9]*")
class ThroughputIT {
    private static final String NAMESPACE = "kafka-k8s-e2e-throughput";
    private static final String BOOTSTRAP = "bench-bootstrap:9092";
    private static final int RECORDS = 1_000_000;
    private static final Pattern RATE = Pattern.compile("(?m)^" + RECORDS + " records sent, ([0-9]+)[.,]");
    private static final KafkaCluster CLUSTER =
            KafkaCluster.named("bench").namespace(NAMESPACE).brokers(b -> b.cpu(Cpu.millis(100)));

    private final KafkaPods pods = new KafkaPods(NAMESPACE, CLUSTER.name());

    @TempDir
    Path folder;

    @Test
    void generatedNextToDefaults() throws IOException {
        Kubernetes.get().require();
        SortedMap<String, String> manifests = Generator.manifests(CLUSTER);
        String image = manifests.get("images.txt").strip();
        TextFiles.write(folder.resolve("generated"), manifests);
        try (InputStream defaults = ThroughputIT.class.getResourceAsStream("/default-kafka.yaml")) {
            Files.writeString(
                    folder.resolve("defaults.yaml"),
                    new String(defaults.readAllBytes(), StandardCharsets.UTF_8).replace("IMAGE", image));
        }

        for (int pair = 0; pair < Integer.getInteger("e2e.pairs"); pair++) {
            measure("defaults", image, "-f defaults.yaml");
            measure("generated", image, "-k generated");
        }
    }

    private void measure(String name, String image, String files) {
        Kubernetes.get().createNamespace(NAMESPACE);
        try {
            KafkaClient client = KafkaClient.startWith(image, pods);
            long started = System.nanoTime();
            new Shell(folder).run("kubectl apply --server-side -n " + NAMESPACE + " " + files);
            // The probe's JVM would take CPU time from the brokers, so it starts only when a port is open.
            client.run(
                    "until bash -c ': </dev/tcp/" + BOOTSTRAP.replace(':', '/') + "' 2>/dev/null; do sleep 0.5; done");
            Waits.await("a topic with three replicas", Duration.ofMinutes(5))
                    .untilAsserted(() -> client.run("/opt/kafka/bin/kafka-topics.sh --bootstrap-server " + BOOTSTRAP
                            + " --create --if-not-exists --topic load --partitions 6 --replication-factor 3"));
            assertThat(produce(client, 1)).contains("1 records sent");
            long seconds = Duration.ofNanos(System.nanoTime() - started).toSeconds();

            // The first round only warms up the brokers' JIT compilers.
            produce(client, RECORDS);
            Matcher rate = RATE.matcher(produce(client, RECORDS));
            assertThat(rate.find()).as("all records are acknowledged").isTrue();
            System.out.println("throughput: " + name + ": first record after " + seconds + " s, " + rate.group(1)
                    + " records per second");
        } finally {
            Kubernetes.get().deleteNamespace(NAMESPACE);
        }
    }

    private String produce(KafkaClient client, int records) {
        return client.run("KAFKA_HEAP_OPTS=-Xmx512m /opt/kafka/bin/kafka-producer-perf-test.sh --bootstrap-server "
                + BOOTSTRAP + " --topic load --num-records " + records
                + " --record-size 200 --throughput -1 --command-property acks=all");
    }
}
