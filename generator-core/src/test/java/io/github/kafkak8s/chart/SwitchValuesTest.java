package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.chart.switches.OfferedValues;
import io.github.kafkak8s.chart.template.Type;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.ChartValues;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.ChartSwitch;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.resources.ClusterResources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the ready-made chart says about its switches. {@link ParityTest} compares what it renders. */
class SwitchValuesTest {
    private static final String READY = "ready-chart";
    private static final String TLS = "tls: {enabled: true, issuer: ca}";
    private static final String OWN_RULES = "/etc/kafka-k8s-jmx-rules";

    @TempDir
    static Path folder;

    private static ChartFolder chart;
    private static ChartFolder withNotes;

    @BeforeAll
    static void writeCharts() throws IOException {
        chart = ChartFolder.of(READY, folder).withoutSchema();
        // Helm's library renders neither the notes nor hooks.
        Map<String, String> files = new TreeMap<>(ChartFolder.files(READY));
        files.put(
                "templates/notes.yaml", "notes: {{ include (print .Template.BasePath \"/NOTES.txt\") . | toJson }}\n");
        ChartFolder.allowAll(files);
        withNotes = ChartFolder.of(files, folder.resolve("notes")).withHooks();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicaCount: 6 | replicaCount: 6 is not a useful size for a quorum, and all brokers would be KRaft controllers. Set voters to
            voters: 2 | voters: 2 is even
            voters: 5 | voters: 5 is more than replicaCount, which is 3
            voters: 3, controller: {enabled: true} | voters: has no effect with controller.enabled
            replicaCount: 6, voters: 5, leavingBrokers: 2, rebalancing: 50Mi | cannot remove brokers that are also the controllers. Set it to at most 1
            controller: {enabled: true, replicaCount: 2} | controller.replicaCount: 2 is even
            controller: {storage: {size: 500Gi}} | For the pods that store records, use storage.size instead
            leavingBrokers: 1 | leavingBrokers: cannot remove brokers that are also the controllers
            metrics: {podMonitor: {enabled: true}} | metrics.podMonitor.enabled: has no effect without metrics.enabled
            metrics: {enabled: true, existingConfigMap: a, dashboard: {enabled: true}} | metrics.existingConfigMap: replaces the chart's rules
            tls: {issuer: ca} | tls.issuer: has no effect without tls.enabled. Set tls.enabled to true
            users: [{name: a, owns: [a]}] | users: has no effect without tls.enabled
            tls: {enabled: true} | tls.enabled: needs a certificate
            tls: {enabled: true, existingSecret: own} | tls.subject: is empty
            TLS, users: [{name: a, consumes: [orders]}] | users[a].consumes: orders is not in the value topics
            TLS, users: [{name: a, owns: [a]}], superUsers: [a] | users[a]: is also listed in superUsers
            TLS, config: {super.users: "User:a"} | config.super.users: is set by the chart while tls.enabled is true
            config: {ssl.cipher.suites: a} | config.ssl.cipher.suites: has no effect without TLS
            externalAccess: {enabled: true, domain: example.com} | externalAccess.enabled: without TLS, anyone who reaches the port
            TLS, externalAccess: {enabled: true} | externalAccess.domain: is empty
            TLS, externalAccess: {enabled: true, type: NodePort} | externalAccess.host: is empty, but with TLS
            TLS, externalAccess: {enabled: true, type: Addresses, addresses: ["a:1"]} | has 1 address(es) for 3 broker(s)
            TLS, externalAccess: {enabled: true, domain: example.com, port: 9092} | externalAccess.port: 9092 is reserved
            TLS, externalAccess: {enabled: true, domain: a.com, host: b.com} | externalAccess.host: has no effect with the type LoadBalancer
            TLS, externalAccess: {enabled: true, type: NodePort, host: b.com, annotations: {a: b}} | Set externalAccess.type to LoadBalancer
            TLS, networkPolicy: {enabled: false}, externalAccess: {enabled: true, domain: a.com, peers: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}]}\
             | externalAccess.peers: have no effect without NetworkPolicies
            listeners: {client: {peers: [{ipBlock: {cidr: 10.0.0.0/8, except: [11.1.0.0/16]}}]}} | listeners.client.peers: the exception 11.1.0.0/16
            metrics: {enabled: true, dashboard: {enabled: true}}, commonAnnotations: {k8s-sidecar-target-directory: a} | is set by the chart
            """)
    void valuesThatDoNotFitAreRefused(String values, String problem) throws IOException {
        assertThat(render(chart, values).refusal()).contains(problem);
    }

    @Test
    void theNotesAndTheTestFollowTheSwitches() throws IOException {
        String open = render(withNotes, "").yaml();
        String closed = render(
                        withNotes,
                        "TLS, users: [{name: shop, owns: [a]}], controller: {enabled: true}, storage: {persistent: false},"
                                + " externalAccess: {enabled: true, type: NodePort, host: nodes.example.com}")
                .yaml();

        assertThat(open)
                .contains(
                        "(listener client: PLAINTEXT)",
                        "localhost:9091 --create",
                        "the size for a laptop",
                        "delete pvc")
                .doesNotContain("SASL_SSL", "admin.properties", "listener external", "statefulset/orders-controller");
        assertThat(closed)
                .contains(
                        "(listener client: SASL_SSL)",
                        "nodes.example.com:30010   (listener external: SASL_SSL)",
                        "The Secret shop-kafka-credentials has the password",
                        "localhost:9191 --command-config",
                        "\"$BOOTSTRAP\" --command-config",
                        "statefulset/orders-controller",
                        "Records are stored in emptyDir volumes")
                .doesNotContain("PLAINTEXT", "delete pvc");
    }

    @Test
    void theProductionValuesInThePackageAreValid() throws IOException {
        String values = ChartFolder.files(READY).get("values-production.yaml");
        String uncommented = values.replaceAll("(?m)^# (?=[a-z]+:|  )", "");
        ChartFolder whole = ChartFolder.of(READY, folder);

        assertThat(whole.render("orders", "shop", values).yaml()).contains("orders-controller", "8Gi", "100Gi");
        assertThat(whole.render("orders", "shop", uncommented).yaml())
                .contains("kind: PodMonitor", "shop-kafka-credentials")
                .doesNotContain("apiVersion: cert-manager.io");
    }

    @Test
    void theReadyMadeChartOffersEverySwitch() {
        KafkaCluster ready = ChartBases.all().get(READY);

        assertThat(ready.chartSwitches()).containsExactlyInAnyOrder(ChartSwitch.values());
        assertThat(SwitchPositions.single(Combination.defaults(ready))).hasSize(SwitchPositions.allWays());
        assertThat(SwitchPositions.single(Combination.defaults(ready)).stream().flatMap(way -> way.keySet().stream()))
                .as("Add a way to turn on each new switch to SwitchPositions.")
                .containsAll(OfferedValues.of(ready).stream()
                        .filter(value -> value.lens().isSwitch() && value.lens().type() == Type.FLAG)
                        .map(ChartValue::path)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            externalAccess: {type: NodePort, host: a.example.com} | externalAccess.enabled is false, so these values have no effect: host, type
            service: {type: LoadBalancer} | service.type is LoadBalancer, but the brokers advertise
            TLS, superUsers: [ops] | --entity-type users --entity-name USER
            TLS, externalAccess: {enabled: true, type: NodePort, host: a, peers: [{ipBlock: {cidr: 10.0.0.0/8}}]} | an ipBlock may not match
            """)
    void theNotesSayWhatAValueDoesNotDo(String values, String note) throws IOException {
        assertThat(render(withNotes, values).yaml()).contains(note);
        assertThat(render(withNotes, "TLS, heap: ''").yaml())
                .contains("SASL_SSL")
                .doesNotContain(note);
    }

    @Test
    void theLabelOfGrafanaIsThereOnce() throws IOException {
        Parity parity = new Parity(chart);
        Combination dashboard = Combination.defaults(ChartBases.all().get(READY))
                .with("metrics.enabled", true)
                .with("metrics.dashboard.enabled", true);

        for (String path : List.of("metrics.labels", "commonLabels")) {
            assertThat(parity.compare(dashboard.with(path, Map.of("grafana_dashboard", "1"))))
                    .isTrue();
        }
        parity.assertParity();
    }

    @Test
    void theStartScriptLooksForOwnRulesWhereTheyAreMounted() throws IOException {
        String yaml = render(chart, "metrics: {enabled: true, existingConfigMap: rules}")
                .yaml();

        assertThat(yaml).contains("mountPath: " + OWN_RULES, "[ ! -d " + OWN_RULES + " ]");
    }

    @Test
    @Tag("thorough")
    void aDescriptionWithOwnRulesNamesThemInItsChart() throws IOException {
        KafkaCluster cluster = KafkaCluster.named("own")
                .metrics(Metrics.javaAgent())
                .monitoring(all -> all.exporterConfig("kafka-jmx"));
        Map<String, String> own = Chart.of(cluster, ChartFolder.INFO, ClusterResources::of);
        Parity parity = new Parity(ChartFolder.of(own, folder.resolve("own")));
        Combination other = Combination.defaults(cluster).with("metrics.existingConfigMap", "other");

        assertThat(own.get("README.md")).contains("the ConfigMap `kafka-jmx`");
        assertThat(parity.compareWithSchema(other)).isTrue();
        assertThat(parity.compareWithSchema(other.with("metrics.existingConfigMap", "")))
                .isTrue();
        assertThat(parity.compareWithSchema(other.with("metrics.enabled", false)))
                .isTrue();
        parity.assertParity();
    }

    @Test
    @Tag("thorough")
    void aValueMayHaveAnEffectOnlyWithASwitch() throws IOException {
        KafkaCluster cluster = KafkaCluster.named("tuned")
                .brokers(
                        Brokers.of(3).storage(Storage.claim(Size.gibibytes(100)).storageClass("ssd")))
                .chartSwitches(ChartSwitch.CONTROLLERS);
        Parity parity = new Parity(
                ChartFolder.of(Chart.of(cluster, ChartFolder.INFO, ClusterResources::of), folder.resolve("tuned")));
        Combination slow = Combination.defaults(cluster).with("global.defaultStorageClass", "slow");

        assertThat(parity.compareWithSchema(slow)).isTrue();
        assertThat(parity.compareWithSchema(slow.with("controller.enabled", true)))
                .isTrue();
        parity.assertParity();
    }

    @Test
    void chartsWithoutSwitchesKeepWhatTheirDescriptionFixed() {
        assertThat(ChartValues.paths(OfferedValues.all(ChartBases.all().get("laptop"))))
                .doesNotContain(
                        "tls.enabled",
                        "controller.enabled",
                        "externalAccess.enabled",
                        "metrics.enabled",
                        "storage.persistent");
        assertThat(ChartFolder.files("kraft-production"))
                .doesNotContainKeys("templates/_switches.tpl", "templates/_users.tpl", "values-production.yaml");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {matchLabels: {app: kafka}} | true | false
            {matchExpressions: [{key: app, operator: In, values: [kafka]}]} | true | false
            {matchLabels: {app: search}} | false | true
            {matchLabels: {app.kubernetes.io/name: kafka}} | false | false
            {matchExpressions: [{key: app.kubernetes.io/name, operator: Exists}, {key: app, operator: NotIn, values: [kafka]}]} | false | false
            """)
    void anAntiAffinityThatMissesTheBrokersIsNamed(String selector, boolean isRefused, boolean warns)
            throws IOException {
        String affinity =
                "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a, labelSelector: "
                        + selector + "}]}}";

        HelmRun.Outcome outcome = render(withNotes, affinity);

        assertThat(outcome.refusal().contains("selects none of the broker pods"))
                .isEqualTo(isRefused);
        assertThat(outcome.yaml().contains("so broker pods can share a node")).isEqualTo(warns);
        if (isRefused) {
            assertThat(render(chart, affinity + ", podAntiAffinity: none").refusal())
                    .isEmpty();
            assertThat(render(chart, affinity + ", podLabels: {app: kafka}").refusal())
                    .isEmpty();
        }
    }

    private static HelmRun.Outcome render(ChartFolder with, String values) throws IOException {
        return with.render("orders", "shop", "{" + values.replace("TLS,", TLS + ",") + "}");
    }
}
