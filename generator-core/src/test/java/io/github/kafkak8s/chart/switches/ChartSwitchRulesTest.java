package io.github.kafkak8s.chart.switches;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.check.Problem;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.companion.KafkaExporter;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.storage.Storage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Switches of the chart, and the options that came with them. */
class ChartSwitchRulesTest {
    private static final KafkaCluster PLAIN = KafkaCluster.named("shop");

    @Test
    void switchesDoNotChangeTheManifests() {
        assertThat(Generator.manifests(PLAIN.chartSwitches(ChartSwitch.values())))
                .isEqualTo(Generator.manifests(PLAIN));
    }

    @Test
    void aSwitchCannotDecideWhatTheDescriptionHasDecided() {
        assertThat(problems(PLAIN.metrics(Metrics.javaAgent()).chartSwitches(ChartSwitch.METRICS, ChartSwitch.METRICS)))
                .containsExactly("chartSwitches[METRICS]: cannot be offered, because the description has metrics."
                        + " Remove the switch, or change the description.");
        assertRefused(PLAIN.coordination(KRaft.dedicated(3)), ChartSwitch.CONTROLLERS, "dedicated controllers");
        assertRefused(PLAIN.companions(KafkaExporter.standard()), ChartSwitch.KAFKA_EXPORTER, "Kafka exporter");
        assertRefused(
                PLAIN.security(s -> s.certificates(Certificates.issuedBy("ca"))), ChartSwitch.TLS, "certificates");
        assertRefused(
                PLAIN.brokers(Brokers.of(3).storage(Storage.emptyDir().acceptDataLoss())),
                ChartSwitch.EMPTY_DIR,
                "storage other than one claim for each pod");
    }

    @Test
    void allObstaclesOfASwitchAreInOneMessage() {
        KafkaCluster cluster = PLAIN.version(KafkaVersion.V3_9_1)
                .coordination(ZooKeeper.ensemble(3))
                .listeners(Listener.plaintext("inside", 9092));

        assertRefused(cluster, ChartSwitch.EXTERNAL_ACCESS, "ZooKeeper, and listeners other than client on port 9092");
    }

    @Test
    void aSwitchIsRefusedIfItWouldMakeTheDescriptionInvalid() {
        KafkaCluster cluster =
                PLAIN.brokers(Brokers.of(3).config(c -> c.set("listener.name.replication.max.connections", "100")));

        assertThat(problems(cluster.chartSwitches(ChartSwitch.METRICS))).isEmpty();
        assertThat(problems(cluster.chartSwitches(ChartSwitch.TLS)))
                .allMatch(problem -> problem.startsWith(
                        "chartSwitches[TLS]: cannot be offered, because it would cause this problem: brokers.config"))
                .anyMatch(problem -> problem.contains("listener.name.replication"));
    }

    @Test
    void ownRulesOfTheExporterExcludeTheGeneratedAlerts() {
        assertThat(problems(PLAIN.metrics(Metrics.javaAgent())
                        .monitoring(m -> m.exporterConfig("rules").alerts())))
                .containsExactly(
                        "monitoring.exporterConfig: replaces the generated rules, which alerts(), dashboard() and"
                                + " detail(…) need. Remove it, or remove these options.");
    }

    @Test
    void noCertificateIsValidForEachNode() {
        KafkaCluster cluster = PLAIN.security(s -> s.certificates(Certificates.issuedBy("ca")))
                .listeners(Listener.scram("nodes", 9094).access(Access.nodePorts(30_010)));

        assertThat(problems(cluster))
                .containsExactly(
                        "listeners[nodes].access: advertises the addresses of nodes, for which the certificate is not"
                                + " valid. Name a host, as in Access.nodePorts(\"nodes.example.com\", 30010).");
    }

    private static void assertRefused(KafkaCluster cluster, ChartSwitch one, String obstacles) {
        assertThat(problems(cluster.chartSwitches(one)))
                .singleElement()
                .asString()
                .startsWith("chartSwitches[" + one + "]: cannot be offered, because the description has " + obstacles
                        + ".");
    }

    private static List<String> problems(KafkaCluster cluster) {
        return ChartSwitchRules.allProblems(cluster).stream()
                .map(Problem::toString)
                .toList();
    }
}
