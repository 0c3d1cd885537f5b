package io.github.kafkak8s.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One message has all hints for a values file, and no hint does harm. What other charts read differently is never silent. */
class HintsTest {
    @TempDir
    Path folder;

    /** The columns: the values or their file, the texts that the message contains, and a text that it must not contain. */
    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '`',
            value = {
                "no-controllers.yaml -> runs no ZooKeeper servers & Set storage.size to \"40Gi\" & controller: had no pods -> from 1 to",
                "key-of-the-umbrella.yaml -> name: is not a value & list it in umbrellaKeys & \"40Gi\" & log.retention.hours: 72 -> schema",
                "request-without-limit.yaml -> Set resources.limits.memory to 6Gi -> Remove the request",
                "section-without-pods.yaml -> storage.size to \"200Gi\" & broker: had no pods & set rack.enabled to true -> 8Gi",
                "peer-with-an-invalid-label.yaml -> values[0]: is \"\\x7f\", but must be & values[1]: is \"apache/kafka\" -> at least 1",
                "{image: {registry: mirror}, replicaCount: 0, persistence: {size: 9Gi}, heap: 4Gi, topics: [{name: a, partitions: x},"
                        + " {name: b, replicationFactor: 7}]} -> image.registry: is \"mirror\" & replicaCount: is 0 & \"9Gi\""
                        + " & resources.limits.memory to at least 8192Mi & topics[0].partitions & topics[b].replicationFactor -> schema",
                "config: {num.io.thread: 1, log.retention.second: 9} -> Did you mean num.io.threads? Otherwise & check the unit -> umbrella",
                "{storage: {clasName: a}, topics: [{name: a, config: {retension.ms: 9}}]} -> mean className? & mean retention.ms? -> unit",
                "{env: {A: [hunter2]}, config: {ssl.key.password: hunter2}} -> env.A: must be & config.ssl.key.password -> hunter2",
                "{kraft: {clusterId: abc}, containerSecurityContext: {runAsUser: 2000}, sasl: {enabledMechanisms: PLAIN},"
                        + " tls: {sslClientAuth: required}} -> Set clusterId to \"abc\" & Set podSecurityContext.runAsUser to 2000"
                        + " & use plainUsers & For client certificates -> Java description",
                "logRetentionBytes: _15_000_000_000 -> Add log.retention.bytes: \"15000000000\" -> _000",
                "persistence: {storageClass: '-'} -> Set storage.className to (a DNS name -> \"-\"",
                "{persistence: {size: 2Gi}, controller: {persistence: {size: 90Gi}}} -> \"90Gi\" & persistence: had no effect -> 2Gi",
                "{broker: {replicaCount: 3, persistence: {size: 90Gi}}, controller: {controllerOnly: true, persistence: {size: 2Gi},"
                        + " resources: {limits: {memory: 1Gi}}}} -> Set controller.storage.size to \"2Gi\" -> use resources.limits",
                "{broker: {replicaCount: 3, persistence: {size: 2Gi}}, controller: {persistence: {size: 90Gi}}} -> the larger of -> 2Gi",
                "{architecture: cluster, singleBroker: {persistence: {size: 2Gi}}} -> singleBroker: had no pods -> 2Gi",
                "{umbrellaKeys: [service], service: {port: 1}} -> umbrellaKeys: lists \"service\", but this chart reads -> schema",
                "{persistence: {size: 9Gi}, service: {type: NodePort}, env: {KAFKA_CFG_A: b}, replicaCount: 1, controller: {replicaCount: 3},"
                        + " fullnameOverride: events, podAnnotations: {a: '{{ .Release.Name }}'}} -> service.type: NodePort publishes"
                        + " & env.KAFKA_CFG_A & replicaCount: this chart runs 1 & connect to events"
                        + " & clients need no login & podAnnotations: contains a Helm template -> disk of only"
            })
    void theMessageHasAllHints(String values, String hints, String harmful) throws IOException {
        assertThat(render(values).refusal()).contains(hints.split(" & ")).doesNotContain(harmful);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '`',
            value = {
                "load-balancer.yaml -> \"service.type\": \"LoadBalancer publishes",
                "three-pods-become-one.yaml -> this chart runs 1 broker(s), but Bitnami's chart 24 or newer runs 3",
                "address-of-the-clients.yaml -> connect to events, but this chart's Service is events-bootstrap",
                "env: {KAFKA_CFG_LOG_RETENTION_MS: '-1'} -> Move the setting to config, as log.retention.ms",
                "kraft: {enabled: true} -> only pods in the namespace kafka may connect",
                "kraft: {enabled: true} -> each broker gets a disk of only 1Gi",
                "{kraft: {enabled: true}, metrics: {enabled: true}} -> in CloudPirates' chart the lag of consumers",
                "{kraft: {enabled: true}, tls: {enabled: true, generated: true}} -> so no client can log in"
            })
    void anObjectShowsWhatOtherChartsReadDifferently(String values, String warning) throws IOException {
        assertThat(render(values).yaml()).contains("-warnings\n", warning);
    }

    @Test
    void thisChartsOwnValuesGetNoWarning() throws IOException {
        assertThat(render("{replicaCount: 1, fullnameOverride: events, metrics: {enabled: true}}")
                        .yaml())
                .contains("StatefulSet")
                .doesNotContain("-warnings");
    }

    @Test
    void anUmbrellaChartKeepsItsKeys() throws IOException {
        String values = "{umbrellaKeys: [name, service.ports, zookeeper], name: kafka, service: {ports: {client: 1}},"
                + " zookeeper: {enabled: true}}";

        assertThat(render(values).yaml()).isNotEmpty().isEqualTo(render("{}").yaml());
    }

    private HelmRun.Outcome render(String values) throws IOException {
        ChartFolder chart = ChartFolder.of("ready-chart", folder);
        if (!values.endsWith(".yaml")) {
            return chart.render("kafka", "kafka", values);
        }
        try (InputStream file = HintsTest.class.getResourceAsStream("/other-charts/inputs/" + values)) {
            return chart.render("kafka", "kafka", new String(file.readAllBytes(), UTF_8));
        }
    }
}
