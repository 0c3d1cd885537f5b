package io.github.kafkak8s.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.ListenerBases;
import io.github.kafkak8s.golden.GoTool.Result;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prometheus reads the alerts and the queries of the dashboard, and each alert fires if it should, and only then. */
@Tag("scan")
class PromtoolTest {
    private static final String MODULE = "github.com/prometheus/prometheus/cmd/promtool@v0.308.1";
    private static final String BROKER = "{namespace=\"kafka\",pod=\"observed-broker-%d\"}";
    private static final String CONTROLLER = "{namespace=\"kafka\",pod=\"observed-controller-%d\"}";
    private static final String GROUP =
            "{namespace=\"kafka\",pod=\"observed-kafka-exporter-x\",consumergroup=\"billing\",topic=\"orders\",partition=\"0\"}";

    /** A pod that answers no scrape after ten minutes. */
    private static final String HANGS = "1x10 _x590";

    private static final String FIRES = "[{labels: '{}', value: 1}]";
    private static final String BUSY = "KafkaRequestHandlersBusy";
    private static final String IDLE = "kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent";
    private static final String BROKER_IDLE = "kafka_server_kafkarequesthandlerpool_brokerrequesthandleravgidlepercent";
    private static final String ACTIVE = "kafka_controller_kafkacontroller_activecontrollercount";

    private static final String OLD_CERTIFICATE = "KafkaKeepsOldCertificate";

    @TempDir
    static Path folder;

    private static GoTool promtool;

    @BeforeAll
    static void writeRules() throws IOException, InterruptedException {
        promtool = GoTool.find(MODULE);
        Files.writeString(
                folder.resolve("rules.yaml"),
                Yaml.write(manifest("85-prometheusrule-observed").get("spec")));
    }

    private static Map<?, ?> manifest(String name) throws IOException {
        Path file = Samples.golden("observed", Samples.all().get("observed"))
                .resolve("manifests")
                .resolve(name + ".yaml");
        return (Map<?, ?>) Yaml.readAll(Files.readString(file)).get(0);
    }

    /** @param series what Prometheus has each minute, in promtool's notation */
    private record Case(String alert, List<String> series) {
        static Case of(String alert, String metric, String pods, String... values) {
            List<String> series = new ArrayList<>();
            for (int i = 0; i < values.length; i++) {
                series.add(metric + pods.formatted(i) + " " + values[i]);
            }
            return new Case(alert, series);
        }
    }

    /** Of each pair, the first fires. */
    private static Stream<Case[]> cases() {
        String state = "kafka_server_kafkaserver_brokerstate";
        String offline = "kafka_controller_kafkacontroller_offlinepartitionscount";
        String watermark = "kafka_server_raft_high_watermark";
        String size = "kafka_partition_size_bytes";
        return Stream.of(
                pair(
                        "KafkaBrokersMissing",
                        state,
                        BROKER,
                        List.of("3x600", "3x600", HANGS),
                        List.of("3x600", "3x600", "3x600")),
                pair("KafkaOfflinePartitions", offline, CONTROLLER, List.of("1x600"), List.of("0x600")),
                pair(
                        "KafkaUnderMinIsr",
                        "kafka_server_replicamanager_underminisrpartitioncount",
                        BROKER,
                        List.of("0x600", "2x600"),
                        List.of("0x600", "0x600")),
                pair("KafkaNoActiveController", ACTIVE, CONTROLLER, List.of(HANGS), List.of("0x600", "1x600")),
                pair(
                        "KafkaControllersMissing",
                        ACTIVE,
                        CONTROLLER,
                        List.of(HANGS, HANGS, HANGS),
                        List.of("1x600", "0x600", "0x600")),
                pair(
                        "KafkaQuorumLag",
                        watermark,
                        CONTROLLER,
                        List.of("0+120x600", "0x600"),
                        List.of("0+120x600", "0+120x600")),
                pair("KafkaDiskFills", size, BROKER, List.of("50000000000+40000000x600"), List.of("50000000000x600")),
                pair(
                        "KafkaUnderReplicated",
                        "kafka_server_replicamanager_underreplicatedpartitions",
                        BROKER,
                        List.of("1x600"),
                        List.of("0x600")),
                pair(
                        "KafkaOfflineLogDirectory",
                        "kafka_log_logmanager_offlinelogdirectorycount",
                        BROKER,
                        List.of("0x600", "1x600"),
                        List.of("0x600")),
                pair(
                        "KafkaUncleanLeaderElection",
                        "kafka_controller_controllerstats_uncleanleaderelections_total",
                        CONTROLLER,
                        List.of("0+1x600"),
                        List.of("5x600")),
                pair(BUSY, IDLE, BROKER, List.of("0.1x600"), List.of("0.9x600")),
                new Case[] {renewed(-800_000, -900_000), renewed(-800_000, -700_000)},
                pair(
                        "KafkaServedCertificateExpires",
                        "probe_ssl_earliest_cert_expiry",
                        "{namespace=\"kafka\",job=\"observed-certificates\",instance=\"broker-%d\"}",
                        List.of("9000000x600", "900000x600"),
                        List.of("9000000x600", "9000000x600")),
                new Case[] {consumer("5000x600", "0+10x600"), consumer("5000x600", "0+60000x600")},
                new Case[] {
                    new Case(
                            "KafkaCertificateExpires",
                            List.of(
                                    "certmanager_certificate_expiration_timestamp_seconds{exported_namespace=\"kafka\",name=\"observed-tls\"} 900000x600")),
                    new Case(
                            "KafkaCertificateExpires",
                            List.of(
                                    "certmanager_certificate_expiration_timestamp_seconds{exported_namespace=\"kafka\",name=\"observed-tls\"} 9000000x600"))
                });
    }

    private static Case[] pair(String alert, String metric, String pods, List<String> wrong, List<String> right) {
        return new Case[] {
            Case.of(alert, metric, pods, wrong.toArray(String[]::new)),
            Case.of(alert, metric, pods, right.toArray(String[]::new))
        };
    }

    /** Both times are in seconds. The test's clock starts at 0, so the past is negative. */
    private static Case renewed(int renewal, int start) {
        return new Case(
                OLD_CERTIFICATE,
                List.of(
                        "certmanager_certificate_not_before_timestamp_seconds{exported_namespace=\"kafka\",name=\"observed-tls\"} "
                                + renewal + "x600",
                        "jvm_start_time_seconds" + CONTROLLER.replace("%d", "0") + " " + start + "x600"));
    }

    private static Case consumer(String lag, String offset) {
        return new Case(
                "KafkaConsumerBehind",
                List.of(
                        "kafka_consumergroup_lag" + GROUP + " " + lag,
                        "kafka_consumergroup_current_offset" + GROUP + " " + offset));
    }

    @Test
    void eachAlertFiresIfItShould() throws IOException, InterruptedException {
        StringBuilder tests = new StringBuilder("rule_files: [rules.yaml]\nevaluation_interval: 1m\ntests:\n");
        cases().forEach(pair -> {
            add(tests, pair[0], FIRES);
            add(tests, pair[1], "[]");
        });
        // A container has a week for its restart.
        add(tests, renewed(-600_000, -900_000), "[]");
        Files.writeString(folder.resolve("tests.yaml"), tests);

        Result result = promtool.run(List.of("test", "rules"), List.of(folder.resolve("tests.yaml")));

        assertThat(result.output()).contains("SUCCESS");
        assertThat(result.exitCode()).isZero();
        assertThat(Files.readString(folder.resolve("rules.yaml")).lines().filter(line -> line.contains("alert: ")))
                .as("alerts, each with a case")
                .hasSameSizeAs(cases().toList())
                .allMatch(line -> cases().anyMatch(pair -> line.endsWith(" " + pair[0].alert())));
    }

    /** A busy broker in the process of an idle controller, and one of a pool, which has no controller. The pods may run another Kafka than the description. */
    @ParameterizedTest
    @CsvSource({"4.1.1, false, 1.1, 1.9", "4.3.1, false, 1.1, 1.9", "4.1.1, true, 0.55, 0.95", "4.3.1, true, 0.55, 0.95"
    })
    void aBusyBrokerIsSeenInCombinedMode(String version, boolean hasOwnMeter, String busy, String idle)
            throws IOException, InterruptedException {
        KafkaCluster cluster = KafkaCluster.named("observed")
                .namespace("kafka")
                .version(KafkaVersion.of(version))
                .brokerPool("bulk", Brokers.of(1).firstNodeId(100))
                .metrics(Metrics.javaAgent())
                .monitoring(m -> m.alerts());
        writeRules(cluster, "combined.yaml");
        StringBuilder tests = new StringBuilder("rule_files: [combined.yaml]\nevaluation_interval: 1m\ntests:\n");
        String pool = "{namespace=\"kafka\",pod=\"observed-broker-bulk-0\"}";
        for (boolean isBusy : new boolean[] {true, false}) {
            String own = isBusy ? " 0.1x600" : " 0.9x600";
            String node = BROKER.replace("%d", "0");
            List<String> series = new ArrayList<>(
                    List.of(IDLE + node + " " + (isBusy ? busy : idle) + "x600", ACTIVE + node + " 1x600"));
            List<String> ofPool = new ArrayList<>(List.of(IDLE + pool + own));
            if (hasOwnMeter) {
                series.add(BROKER_IDLE + node + own);
                ofPool.add(BROKER_IDLE + pool + own);
            }
            add(tests, new Case(BUSY, series), isBusy ? FIRES : "[]");
            add(tests, new Case(BUSY, ofPool), isBusy ? FIRES : "[]");
        }
        Files.writeString(folder.resolve("combined-tests.yaml"), tests);

        assertThat(promtool.run(List.of("test", "rules"), List.of(folder.resolve("combined-tests.yaml")))
                        .output())
                .contains("SUCCESS");
    }

    @Test
    void aRenewalThatFailsIsSeen() throws IOException, InterruptedException {
        writeRules(ListenerBases.generated(), "generated.yaml");
        StringBuilder tests = new StringBuilder("rule_files: [generated.yaml]\nevaluation_interval: 1m\ntests:\n");
        String alert = "KafkaCertificateRenewalFails";
        String cronJob = "{namespace=\"kafka\",cronjob=\"generated-certs\"} ";
        // The test's clock starts at 0, so the past is negative.
        String created = "kube_cronjob_created" + cronJob + "-9000000x600";
        String succeeded = "kube_cronjob_status_last_successful_time" + cronJob;
        add(tests, new Case(alert, List.of(created)), FIRES);
        add(tests, new Case(alert, List.of(created, succeeded + "-1300000x600")), FIRES);
        add(tests, new Case(alert, List.of(created, succeeded + "-90000x600")), "[]");
        String start = "jvm_start_time_seconds{namespace=\"kafka\",pod=\"generated-broker-0\"} ";
        add(tests, new Case(OLD_CERTIFICATE, List.of(start + -201 * 86_400 + "x600")), FIRES);
        add(tests, new Case(OLD_CERTIFICATE, List.of(start + -192 * 86_400 + "x600")), "[]");
        Files.writeString(folder.resolve("generated-tests.yaml"), tests);

        assertThat(promtool.run(List.of("test", "rules"), List.of(folder.resolve("generated-tests.yaml")))
                        .output())
                .contains("SUCCESS");
    }

    private static void writeRules(KafkaCluster cluster, String file) throws IOException {
        Object rules = ClusterResources.of(cluster).objects().stream()
                .filter(object -> object.getKind().equals("PrometheusRule"))
                .map(object -> ((Map<?, ?>) Yaml.readAll(Yaml.write(object)).get(0)).get("spec"))
                .findFirst()
                .orElseThrow();
        Files.writeString(folder.resolve(file), Yaml.write(rules));
    }

    private static void add(StringBuilder tests, Case test, String samples) {
        tests.append("- interval: 1m\n  input_series:\n");
        for (String series : test.series()) {
            int blank = series.lastIndexOf(' ');
            tests.append("  - {series: '")
                    .append(series, 0, blank)
                    .append("', values: '")
                    .append(series.substring(blank + 1))
                    .append("'}\n");
        }
        tests.append("  promql_expr_test:\n  - expr: count(ALERTS{alertname=\"")
                .append(test.alert())
                .append("\",alertstate=\"firing\"})\n    eval_time: 9h\n    exp_samples: ")
                .append(samples)
                .append('\n');
    }

    /** As recording rules, since promtool reads no dashboards. */
    @Test
    void eachQueryIsPromQl() throws IOException, InterruptedException {
        String dashboard = (String)
                ((Map<?, ?>) manifest("20-configmap-observed-dashboard").get("data")).get("kafka.json");
        List<Map<String, String>> rules = Stream.of(dashboard.split("\"expr\":\""))
                .skip(1)
                .map(rest -> rest.split("(?<!\\\\)\"", 2)[0])
                .map(expression -> expression.replace("\\\"", "\"").replace("$__rate_interval", "5m"))
                .map(expression -> Map.of("record", "kafka:panel", "expr", expression))
                .collect(Collectors.toList());
        Path file = folder.resolve("panels.yaml");
        Files.writeString(file, Yaml.write(Map.of("groups", List.of(Map.of("name", "panels", "rules", rules)))));

        Result result = promtool.run(List.of("check", "rules", "--lint=none"), List.of(file));

        assertThat(result.output()).contains("SUCCESS: " + rules.size() + " rules found");
        assertThat(rules).hasSizeGreaterThan(30);
    }
}
