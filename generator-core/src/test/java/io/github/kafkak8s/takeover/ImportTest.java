package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.example.kafka.MineKafka;
import io.github.kafkak8s.Generator;
import io.github.kafkak8s.layout.PruneAnnotations;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What an import writes is Java that says the same as the installation. */
class ImportTest {
    static final String[] ALL = {
        "listener:EXTERNAL", "listener:OUTSIDE", "listener:tls", "records:mine-kafka", "version:mine-kafka"
    };

    @ParameterizedTest
    @EnumSource
    void theClassReturnsWhatWasCompared(Source source, @TempDir Path folder)
            throws IOException, ReflectiveOperationException {
        Import.Result result = source.read(ALL);

        KafkaCluster described = CompiledSource.define(folder, result.className(), result.source());

        assertThat(described).isEqualTo(result.cluster());
        assertThat(Generator.manifests(described)).isNotEmpty();
    }

    static Stream<Arguments> lines() {
        return Stream.of(
                arguments(Source.BITNAMI_32, """
                        KRaft.dedicated(3)
                        .name("mine-kafka-controller")
                        .name("mine-kafka-broker")
                        .firstNodeId(100)
                        .version(KafkaVersion.V4_0_2)
                        .passwords("mine-kafka-user-passwords")
                        .clientUsers("user1")
                        """),
                arguments(Source.BITNAMI_31, """
                        .clusterId("-2nSUDprPkV4mzfWc4CbvP")
                        .name("mine-kafka-controller")
                        .serviceName("mine-kafka-controller-headless")
                        .security(PodSecurity.of(1001, 1001))
                        .logFolder("data")
                        .set("log.retention.hours", "72")
                        .set("min.insync.replicas", "1")
                        .networking(n -> n.bootstrapService("mine-kafka"))
                        Inherited.between("INTERNAL", 9094)
                        .passwords("mine-kafka-user-passwords")
                        .clientUsers("user1")
                        Listener.inherited("client", 9092)
                        """),
                arguments(Source.BITNAMI_22, """
                        .version(KafkaVersion.V3_9_2)
                        .set("log.retention.bytes", "1073741824")
                        .set("delete.topic.enable", "false")
                        .storageClass("fast")
                        """),
                arguments(Source.BITNAMI_17, """
                        Storage.existingClaim("old-disk")
                        Size.gibibytes(12)
                        .heap(Size.gibibytes(6))
                        .scheduler("packing")
                        .shutdownGrace(Duration.ofSeconds(600))
                        .onNodes(NodeLabels.in("disk", "ssd", "nvme"))
                        .clusterDomain("k8s.corp")
                        .logins(Login.NONE, Login.PLAIN)
                        .clientUsers("shop", "orders")
                        """),
                arguments(Source.BITNAMI_18, """
                        ZooKeeper.external("mine-zookeeper:2181/shop")
                        .set("inter.broker.protocol.version", "3.2")
                        Storage.claim(Size.gibibytes(20))
                        .onNodes("disk", "ssd")
                        Toleration.equal("dedicated", "kafka").effect(Effect.NO_SCHEDULE)
                        Inherited.between("INTERNAL", 9093)
                        """),
                arguments(Source.CP_HELM_CHARTS, """
                        .nodeIds(1002, 1001, 1003)
                        .named("datadir-0")
                        .named("datadir-1")
                        .set("inter.broker.protocol.version", "2.7")
                        Listener.plaintext("plaintext", 9092)
                        """),
                arguments(Source.INCUBATOR, """
                        .named("datadir")
                        .set("inter.broker.protocol.version", "2.0")
                        """),
                arguments(Source.YOLEAN, """
                        .serviceName("broker")
                        .logFolder("topics")
                        .set("num.partitions", "12")
                        .networking(n -> n.bootstrapService("bootstrap"))
                        Listener.plaintext("plaintext", 9092)
                        """),
                arguments(Source.PLAIN, """
                        ZooKeeper.external("zk-0.zk:2181,zk-1.zk:2181")
                        .firstNodeId(7)
                        .logFolder("kafka")
                        .set("auto.create.topics.enable", "false")
                        """),
                arguments(Source.KAFKACLUSTER, """
                        ZooKeeper.external("zk-headless.default.svc.cluster.local:2181/test-cluster-1-new")
                        Storage.emptyDir().sizeLimit(Size.of("50G"))
                        .set("leader.imbalance.per.broker.percentage", "10")
                        .set("compression.type", "gzip")
                        .replicationFactor(2)
                        .config("min.insync.replicas", "1")
                        """),
                arguments(Source.STRIMZI, """
                        KafkaCluster.named("shop-new")
                        KRaft.dedicated(3)
                        Listener.plaintext("plain", 9092).anyPeer()
                        .config("retention.ms", "604800000")
                        """));
    }

    @ParameterizedTest
    @MethodSource("lines")
    void eachSourceIsDescribedAsItRuns(Source source, String lines) {
        String text = source.read(ALL).source();

        assertThat(lines.lines()).allSatisfy(line -> assertThat(text).contains(line));
    }

    @Test
    void theSampleIsWhatAnImportWrites() {
        assertThat(Source.BITNAMI_31.read().cluster()).isEqualTo(new MineKafka().define());
    }

    @Test
    void thePageNamesTheFateOfFields() {
        Import.Result result = Source.BITNAMI_31.read();

        String page = result.page();
        assertThat(page)
                .contains("| 166 | `data[server.properties] log.retention.hours` | kept |")
                .contains("| 25 | `spec.replicas` | kept |");
        assertThat(page).doesNotContain("| not carried over |");
    }

    /** Each new pod must find the old selector gone, and each old one the new selector. */
    @Test
    void podsChangeTheirLabelsAndKeepTheirClaims() {
        String page = Source.BITNAMI_22.read().page();

        String takeover = page.substring(page.indexOf("## 2."), page.indexOf("## 3."));
        String back = page.substring(page.indexOf("## 3."), page.indexOf("## 4."));
        assertThat(takeover)
                .contains("kubectl delete statefulset -n kafka mine-kafka --cascade=orphan\n")
                .contains(
                        "mine-kafka-0 mine-kafka-1 mine-kafka-2 app.kubernetes.io/component=broker app.kubernetes.io/instance=mine");
        assertThat(page).contains("for which in under-replicated at-min-isr;");
        // Two pods must not be away at once.
        assertThat(back)
                .containsSubsequence(
                        "\"partition\":3",
                        "kubectl wait pods -n kafka mine-kafka-0 mine-kafka-1 --for",
                        "--cascade=orphan");
        // The old StatefulSet would wait for ever for a new pod that cannot start.
        assertThat(back)
                .containsSubsequence(
                        "--cascade=orphan", "--timeout=0 2>/dev/null || kubectl delete pod", "helm rollback");
        // Helm would leave our label in the selector, which no old pod has.
        assertThat(back)
                .contains("kubectl set selector -n kafka service mine-kafka app.kubernetes.io/component=kafka,");
        assertThat(back)
                .contains("kubectl delete statefulset -n kafka mine-kafka --cascade=orphan\n")
                .contains(
                        "mine-kafka-0 mine-kafka-1 mine-kafka-2 app.kubernetes.io/component=kafka app.kubernetes.io/instance=mine");
    }

    /** A restored pod lacks the labels that the new NetworkPolicies admit. */
    @Test
    void theRollbackOpensTheNetworkBeforeItRestoresPods() {
        String page = Source.PLAIN.read().page();

        assertThat(page.substring(page.indexOf("## 3."), page.indexOf("## 4.")))
                .containsSubsequence(
                        "kubectl delete networkpolicy",
                        " -l app.kubernetes.io/managed-by=kafka-k8s,app.kubernetes.io/instance=orders\n",
                        "kubectl apply");
    }

    @Test
    void brokersOfAnotherSetAreAPool() {
        String set = Source.BITNAMI_22.objects().split("\n---\n", 2)[0];
        String more = set.replace("name: mine-kafka\n", "name: mine-kafka-more\n")
                .replace("mine-kafka-headless", "mine-kafka-more-headless")
                .replace("value: broker,controller", "value: broker")
                .replace("1073741824", "2147483648");
        String files =
                Source.BITNAMI_22.nodeFiles().orElseThrow() + Source.files("mine-kafka-more", "node.id", 10, 11, 12);

        KafkaCluster cluster = Import.of(
                        Source.request(Source.BITNAMI_22.objects() + "---\n" + more, Optional.of(files)))
                .cluster();

        assertThat(cluster.brokerPools()).singleElement().satisfies(pool -> {
            assertThat(pool.brokers().firstNodeId()).isEqualTo(10);
            assertThat(pool.brokers().config().settings())
                    .containsExactly(Map.entry("log.retention.bytes", "2147483648"));
        });
    }

    @Test
    void theNameOfAClassBeginsWithALetter() {
        assertThat(Import.className("2027", "mine", "Kafka")).isEqualTo("Mine2027Kafka");
    }

    @Test
    void thePageNamesAConfigMapThatIsOverwrittenAndTheDowntimeOfOneBroker() {
        Attempt own = Attempt.ofCase("one-user");

        assertThat(own.run().page()).doesNotContain("overwrites yours", "Kafka is down");
        assertThat(own.replace("kafka-conf\n", "kafka-config\n")
                        .replace("replicas: 3", "replicas: 1")
                        .accept("overwrite:kafka-config")
                        .run()
                        .page())
                .contains("ConfigMap kafka-config", "overwrites yours", "Kafka is down");
    }

    /** The rollback restores only what the old pods use. */
    @Test
    void thePagePromisesNoRollbackForTheConfigMapOfOthers() {
        Attempt other = Attempt.ofCase("one-user").replace("kind: List", """
                - apiVersion: v1
                  kind: ConfigMap
                  metadata: {name: kafka-config, namespace: demo}
                  data: {bootstrap: "kafka:9092"}
                kind: List""");

        assertThat(other.refusal())
                .contains("overwrites yours", "a rollback may not restore it", "accept=overwrite:kafka-config")
                .doesNotContain("rollback restores");
        assertThat(other.replace(
                                "name: kafka-config, ",
                                "name: kafka-config, labels: {app.kubernetes.io/managed-by: kafka-k8s}, ")
                        .run()
                        .page())
                .doesNotContain("overwrites yours");
    }

    @Test
    void settingsOfListenersThatAreLeftSaySo() {
        Attempt limited = Attempt.ofCase("good").replace("        - env:\n", """
                        - env:
                          - {name: KAFKA_SSL_CIPHER_SUITES, value: TLS_AES_256_GCM_SHA384}
                          - {name: KAFKA_LISTENER_NAME_INTERNAL_MAX_CONNECTIONS, value: "50"}
                """);

        assertThat(limited.run().page())
                .contains("_CIPHER_SUITES]` | not carried over", "_MAX_CONNECTIONS]` | not carried over");
    }

    @Test
    void controllersNeedNoProtocolMap() {
        assertThat(Attempt.ofCase("no-protocol-map").source()).contains("Inherited.between(\"PLAINTEXT\", 9092))");
    }

    @Test
    void generatedIdsMayBeInOrder() {
        Attempt one = Attempt.of("cases/generated-ids");

        assertThat(one.ids("kafka", 1001).source()).contains(".nodeIds(1001)");
        assertThat(one.replace("replicas: 1", "replicas: 3")
                        .ids("kafka", 1001, 1002, 1003)
                        .source())
                .contains(".nodeIds(1001, 1002, 1003)");
    }

    @Test
    void anOverriddenRetentionStopsNobody() {
        Attempt both = Attempt.ofCase("good").replace("        - env:\n", """
                        - env:
                          - {name: KAFKA_LOG_RETENTION_HOURS, value: "1"}
                          - {name: KAFKA_LOG_RETENTION_MS, value: "-1"}
                """);

        assertThat(both.source()).contains(".set(\"log.retention.ms\", \"-1\")").doesNotContain("hours");
    }

    @Test
    void clientsOutsideKeepTheirAddresses() {
        Import.Result result = Source.BITNAMI_31.read();

        assertThat(result.source())
                .contains(
                        ".access(Access.addresses(\"198.51.100.0:9095\", \"198.51.100.1:9095\", \"198.51.100.2:9095\"))");
        assertThat(result.page())
                .contains(
                        "service mine-kafka-controller-2-external statefulset.kubernetes.io/pod-name=mine-kafka-controller-2\n",
                        "`kubectl get service -n kafka mine-kafka-controller-0-external mine-kafka-controller-1-external"
                                + " mine-kafka-controller-2-external -o yaml`");
    }

    @Test
    void clientsOutsideKeepIpv6Addresses() {
        Optional<String> files = Source.BITNAMI_31
                .nodeFiles()
                .map(text -> text.replaceAll("198[.]51[.]100[.]([0-9])", "[2001:db8::$1]"));

        assertThat(Import.of(Source.request(Source.BITNAMI_31.objects(), files)).source())
                .contains(
                        ".access(Access.addresses(\"[2001:db8::0]:9095\", \"[2001:db8::1]:9095\", \"[2001:db8::2]:9095\"))");
    }

    @Test
    void clientsInsideKeepAServiceThatIsOpenToTheOutside() {
        String objects = Source.BITNAMI_31.objects().replaceFirst("type: ClusterIP", "type: LoadBalancer");

        assertThat(Import.of(Source.request(objects, Source.BITNAMI_31.nodeFiles(), "service:mine-kafka"))
                        .cluster())
                .isEqualTo(new MineKafka().define());
    }

    @Test
    void settingsOfOtherConfigMapsCount() {
        String objects = Source.BITNAMI_22
                        .objects()
                        .replace(
                                "        image: docker.io",
                                "        envFrom:\n        - configMapRef: {name: more}\n        image: docker.io")
                + "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: more}\ndata: {KAFKA_CFG_LOG_RETENTION_MS: \"-1\"}\n";

        assertThat(Import.of(Source.request(objects, Source.BITNAMI_22.nodeFiles()))
                        .source())
                .contains(".set(\"log.retention.ms\", \"-1\")");
    }

    /** Bitnami's images read no variable then: what it says would delete records that the file keeps. */
    @Test
    void aFileOfSettingsWinsOverVariables() {
        String objects = Source.BITNAMI_31
                .objects()
                .replaceFirst(
                        "- name: KAFKA_HEAP_OPTS",
                        "- name: KAFKA_CFG_LOG_RETENTION_HOURS\n            value: \"1\"\n          - name: KAFKA_HEAP_OPTS");

        Import.Result result = Import.of(Source.request(objects, Source.BITNAMI_31.nodeFiles()));

        assertThat(result.source()).contains(".set(\"log.retention.hours\", \"72\")");
        assertThat(result.page())
                .contains(
                        "env[KAFKA_CFG_LOG_RETENTION_HOURS]` | not carried over: it had no effect, because Bitnami images");
    }

    /** Charts before 18 have such a variable, and always had it. */
    @Test
    void whatKafkaNeverKnewStopsNobody() {
        assertThat(Source.BITNAMI_17.read().page())
                .contains("_INTERVALS_MS]` | not carried over: Apache Kafka does not know this setting. Did you mean"
                        + " log.retention.check.interval.ms? |");
    }

    @Test
    void controllersThatDecideWhoVotesStillDo() {
        Import.Result older = Source.BITNAMI_32.read();
        assertThat(older.source()).doesNotContain("dynamicQuorum");
        assertThat(older.page()).contains("restarts as a non-voter");

        Import.Result newer = Import.of(Source.request(
                Source.BITNAMI_32.objects().replace("kafka:4.0.0", "kafka:4.2.0"), Source.BITNAMI_32.nodeFiles()));
        assertThat(newer.source()).contains(".dynamicQuorum()");
        assertThat(newer.page()).doesNotContain("restarts as a non-voter");
    }

    @Test
    void anEnvironmentHasAClassAndFoldersOfItsOwn(@TempDir Path folder)
            throws IOException, ReflectiveOperationException {
        Import.Result result = Import.of(new Import.Request(
                Source.BITNAMI_22.objects(),
                Source.BITNAMI_22.nodeFiles(),
                Optional.empty(),
                Set.of(),
                "com.example",
                "production",
                "deploy"));

        assertThat(result.className()).isEqualTo("ProductionMineKafka");
        assertThat(result.source()).contains("return \"production\";");
        assertThat(CompiledSource.define(folder, result.className(), result.source()))
                .isEqualTo(result.cluster());
        assertThat(result.files()).containsKey("takeover/production/mine/TAKEOVER.md");
        assertThat(result.page()).contains("helm upgrade mine deploy/production/mine/chart");
    }

    @Test
    void whatRanBeforeCanBeAppliedAgain() {
        SortedMap<String, String> files =
                Source.BITNAMI_18.read("listener:EXTERNAL").files();

        assertThat(Yaml.readAll(files.get("takeover/mine/before.yaml")))
                .hasSize(3)
                .allSatisfy(
                        object -> assertThat(((Map<?, ?>) object).get("kind")).isIn("StatefulSet", "Service"))
                .noneSatisfy(object -> assertThat(object.toString()).contains("zookeeper:3.8.0"));
        assertThat(files.get("takeover/mine/TAKEOVER.md"))
                .contains(
                        "--overwrite -f takeover/mine/before.yaml " + PruneAnnotations.NEVER,
                        "**Keep ZooKeeper**",
                        "\"whenDeleted\":\"Retain\"")
                .doesNotContain("helm upgrade");
        assertThat(Source.BITNAMI_22.read().page())
                .contains(
                        "helm upgrade mine deploy/mine/chart -n kafka --reset-values --history-max 0\n",
                        // The first one fails: it does not know what was kept.
                        "helm rollback mine \"$(cat takeover/mine/revision)\" -n kafka --history-max 0 ||\n"
                                + "  helm rollback mine \"$(cat takeover/mine/revision)\" -n kafka");
    }
}
