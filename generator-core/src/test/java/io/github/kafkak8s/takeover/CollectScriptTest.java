package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.takeover.input.PropertiesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code docs/collect.sh} runs against a fake pod, and an import reads its output. CollectedIT does the same with real brokers. */
@DisabledOnOs(OS.WINDOWS)
class CollectScriptTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String SETTINGS = """
            process.roles=broker,controller
            controller.listener.names=CONTROLLER
            listeners = PLAINTEXT\\://\\:9092,\\\r
                CONTROLLER://:9093
            log.dirs=~/data/log
            num.partitions=2
            # log.retention.ms=1 \\
            num.partitions: 3
            """;
    private static final String SASL = """
            listeners=BROKERS://0.0.0.0:9094,CONTROLLER://:9093
            listener.security.protocol.map=BROKERS:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
            inter.broker.listener.name=BROKERS
            sasl.mechanism.inter.broker.protocol=PLAIN
            """;

    private FakePod pod;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        pod = FakePod.in(folder);
        objects("", "");
        pod.write("server.properties", SETTINGS);
        pod.write("kafka/libs/kafka_2.13-4.1.1.jar", "");
        pod.start("java", "-Xmx1G", "-cp", "~/kafka/libs/*", "kafka.Kafka", "~/server.properties");
        tools("kafka/bin/%s.sh");
    }

    private void objects(String container, String more) throws IOException {
        pod.objects("objects.json", """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: orders, namespace: shop, annotations: {note: HUSH}}
                spec:
                  serviceName: orders-pods
                  template:
                    spec:
                      tolerations: [{key: pool, value: kafka}]
                      containers:
                      - {name: kafka, image: own/kafka:1.2.3, %s volumeMounts: [{name: data, mountPath: ~/data}]}
                  volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 5Gi}}}}]
                %s""".formatted(container, more));
    }

    /** Each tool saves its arguments and its client settings. */
    private void tools(String file) throws IOException {
        pod.program(file.formatted("kafka-topics"), """
                echo "$*" >'~/arguments'; cat >'~/client.properties'
                printf 'Topic: bills\\tPartitionCount: 1\\tReplicationFactor: 1\\tConfigs:\\n\\tTopic: bills\\tPartition: 0\\tLeader: 0\\n'
                """);
        pod.program(file.formatted("kafka-configs"), """
                case $* in *brokers*) echo 'All configs for broker 0 are:
                  log.retention.ms=-1 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:log.retention.ms=-1}
                  num.network.threads=3 sensitive=false synonyms={DEFAULT_CONFIG:num.network.threads=3}
                  vault.role=HUSH sensitive=false synonyms={STATIC_BROKER_CONFIG:vault.role=HUSH}' ;; esac
                """);
        pod.program(file.formatted("kafka-metadata-quorum"), "echo 'CurrentVoters:          [0]'");
    }

    private Attempt collect() throws IOException, InterruptedException {
        return Attempt.of("plain").text(pod.collect());
    }

    /** The class paths and tools are those of Apache, Bitnami and Strimzi; of wurstmeister; and of Confluent. */
    @ParameterizedTest
    @CsvSource({
        "opt/libs/kafka_2.13-4.2.0.jar, ~/opt/bin/../libs/a.jar:~/opt/bin/../libs/kafka_2.13-4.2.0.jar, opt/bin/%s.sh, V4_2_2",
        "opt/libs/kafka_2.12-3.4.1.jar, opt/libs/kafka_2.12-3.4.1-test.jar:opt/libs/kafka_2.12-3.4.1.jar, usr/bin/%s.sh, V3_9_2",
        "usr/share/java/kafka/kafka_2.13-8.0.1-ccs.jar, ~/usr/bin/../share/java/kafka/*, usr/bin/%s, V4_0_2"
    })
    void anImportReadsWhatTheProcessRunsWith(String jar, String classPath, String tools, String version)
            throws IOException, InterruptedException {
        pod.write(jar, "");
        tools(tools);
        pod.start(
                "java",
                "-Xmx256M",
                "-Xmx2g",
                "-cp",
                classPath,
                "kafka.Kafka",
                "server.properties",
                "--override",
                "broker.rack=zone-1");

        Attempt attempt = collect();

        assertThat(attempt.source())
                .contains(version, "\"num.partitions\", \"3\"", "heap(Size.gibibytes(2))")
                .contains("Rack.ofZone()", "logFolder(\"log\")", "Toleration.equal(\"pool\", \"kafka\")");
        assertThat(attempt.run().page()).contains("all brokers: log.retention.ms=-1");
        assertThat(attempt.run().topics()).isPresent();
        assertThat(attempt.run().warnings()).isEmpty();
        assertThat(pod.read("arguments")).startsWith("--bootstrap-server localhost:9092 ");
        assertThat(pod.read("calls").lines()).allMatch(call -> call.matches("(get|version|exec) .*"));
    }

    @Test
    void noPasswordReachesTheFile() throws IOException, InterruptedException {
        objects("""
                command: [sh, -c, "login HUSH"], readinessProbe: {exec: {command: [check, HUSH]}, httpGet: {path: "/?key=HUSH"}},
                         env: [{name: DATABASE, value: HUSH}, {name: KAFKA_SSL_KEY_PASSWORD, value: HUSH}, {name: KAFKA_OPTS, value: -Dx=HUSH},
                          {name: KAFKA_ZOOKEEPER_PWD, value: HUSH}, {name: KAFKA_SSL_STOREPASS, value: HUSH},
                          {name: KAFKA_HEAP_OPTS, value: -Xmx1g -Dkey=HUSH}, {name: KAFKA_NUM_PARTITIONS, value: "3"}],""", """
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: all, namespace: shop}
                binaryData: {keystore: HUSH}
                data:
                  server.pin: HUSH
                  app.properties: "security.api-key=HUSH\\nzookeeper.auth=HUSH\\nrequest.header.authorization=HUSH\\n"
                  "odd\\": \\"key": HUSH
                  KAFKA_CLIENT_PASSWORDS: HUSH
                  jaas.conf: "KafkaServer {\\n password=\\"HUSH\\";\\n};\\n"
                  server.properties: "a\\\\nlog.dir=HUSH\\nsasl.jaas.config=x \\\\\\n user_a=\\"HUSH\\";\\nnum.io.threads=5\\n"
                ---
                apiVersion: kafka.strimzi.io/v1
                kind: Kafka
                metadata: {name: other, namespace: shop}
                spec:
                  kafka:
                    config: {rsm.config.key.id: HUSH}
                    authorization: {type: opa, url: HUSH, superUsers: [chief]}
                    listeners: [{name: a, authentication: {type: custom, listenerConfig: {any: HUSH}}}]
                """);
        pod.write("server.properties", SETTINGS + SASL + """
                listener.name.brokers.plain.sasl.jaas.config=%s \\
                  username="a" password="HUSH" user_a="HUSH user_HUSH=" user_shop="HUSH";
                password="HUSH"
                rsm.config.s3.access.id=HUSH
                metrics.datadog.apiKey=HUSH
                sasl.oauthbearer.token.endpoint.url=https://example.com?key=HUSH
                ssl.keystore.key=-----BEGIN \\
                  HUSH
                sasl.oauthbearer.jwks.endpoint.url=https://a:HUSH@example.com
                """.formatted(PLAIN));
        pod.start(
                "java",
                "-Dtoken=HUSH",
                "-cp",
                "~/kafka/libs/*",
                "kafka.Kafka",
                "~/server.properties",
                "--override",
                "ssl.key.password=HUSH");

        assertThat(pod.collect() + pod.read("messages"))
                .doesNotContain("HUSH")
                .contains(
                        "sasl.jaas.config=(hidden) user_a= user_shop=\n",
                        "num.io.threads=5",
                        "chief",
                        "rsm.config.s3.access.id=(hidden)");
        assertThat(collect().instance("orders").refusal()).contains("setting:rsm.config.s3.access.id");
    }

    /** The table is written from Kafka's jars. */
    @Test
    void exactlyThePasswordsOfKafkaAreHidden() throws IOException, InterruptedException {
        List<String[]> rows = Files.readAllLines(
                        Samples.root()
                                .resolve(
                                        "generator-core/src/main/resources/io/github/kafkak8s/config/versions/broker-config.tsv"))
                .stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("\t", -1))
                .toList();
        Map<String, String> values = new TreeMap<>();
        rows.forEach(row -> values.put(row[1], row[2].matches("STRING|LIST|CLASS") ? "zk.secrets:2181" : "7"));
        values.put("listener.name.private.ssl.client.auth", "required");
        pod.write(
                "server.properties",
                values.entrySet().stream().map(entry -> entry + "\n").collect(Collectors.joining()));

        List<String> lines = pod.collect().lines().map(String::strip).toList();

        assertThat(lines).contains("listener.name.private.ssl.client.auth=required");
        for (String[] row : rows) {
            if (row[2].equals("PASSWORD")) {
                assertThat(lines).contains(row[1] + "=(hidden)");
            } else if (!row[1].matches("password[.]encoder.*|sasl[.](oauthbearer|kerberos).*")) {
                // No description has those.
                assertThat(lines).contains(row[1] + "=" + values.get(row[1]));
            }
        }
    }

    @Test
    void theToolsLogInLikeTheBroker() throws IOException, InterruptedException {
        String entry = PLAIN + " username=\"a\" password=\"b;c\";";
        pod.write(
                "jaas.conf",
                "Client { " + PLAIN + " username=\"zk\"; };\nKafkaServer {\n// " + PLAIN + ";\n\t" + entry + "\n};");
        pod.write("server.properties", SETTINGS + SASL);
        pod.start(
                "java",
                "-Djava.security.auth.login.config=~/jaas.conf",
                "-cp",
                "~/kafka/libs/*",
                "kafka.Kafka",
                "server.properties");

        pod.collect();

        assertThat(pod.read("arguments"))
                .startsWith("--bootstrap-server localhost:9094 ")
                .doesNotContain("b;c");
        assertThat(PropertiesFile.values(pod.read("client.properties")))
                .containsEntry("security.protocol", "SASL_PLAINTEXT")
                .containsEntry("sasl.mechanism", "PLAIN")
                .containsEntry("sasl.jaas.config", entry);
    }

    /** Strimzi's start script creates the password, so only Kafka's process has the variable. */
    @Test
    void theToolsGetTheVariablesThatTheirSettingsName() throws IOException, InterruptedException {
        pod.write("server.properties", SETTINGS + """
                listeners=REPLICATION-9091://0.0.0.0:9091
                listener.security.protocol.map=REPLICATION-9091:SSL
                inter.broker.listener.name=REPLICATION-9091
                config.providers=strimzienv
                listener.name.replication-9091.ssl.keystore.password=${strimzienv:CERTS_STORE_PASSWORD}
                listener.name.replication-9091.ssl.truststore.certificates=${strimzienv\\:CA}
                """);
        pod.write("proc/7/environ", "CERTS_STORE_PASSWORD=HUSH $x=*\0CA=one\ntwo\0UNNAMED=a\nCA=b\0");
        pod.program(
                "kafka/bin/kafka-topics.sh",
                "cat >'~/client.properties'; printf %s \"$CERTS_STORE_PASSWORD|$CA|$UNNAMED\" >'~/variables'");

        assertThat(pod.collect() + pod.read("messages")).doesNotContain("HUSH");
        assertThat(pod.read("variables")).isEqualTo("HUSH $x=*|one\ntwo|");
        assertThat(pod.read("client.properties"))
                .contains("\nssl.keystore.password=${strimzienv:CERTS_STORE_PASSWORD}", "config.providers=strimzienv");
    }

    @Test
    void aFileThatChangedAfterTheStartDoesNotCount() throws IOException, InterruptedException {
        assertThat(pod.collect()).doesNotContain("num.network.threads");

        pod.write("server.properties", SETTINGS + "num.network.threads=9\n");

        assertThat(collect().source()).doesNotContain("num.network.threads");
    }

    @Test
    void networkPoliciesAreCollected() throws IOException, InterruptedException {
        pod.objects(
                "policies.json",
                OldPoliciesTest.policy("all", "podSelector: {}, ingress: [{from: [{namespaceSelector: {}}]}]"));
        assertThat(collect().source()).contains(".peers(NetworkPeer.anyNamespace())");

        Files.delete(pod.root().resolve("policies.json"));
        assertThat(collect().refusal())
                .contains("could not list the NetworkPolicies")
                .endsWith("accept=policies:shop");
    }

    @Test
    void aMountPathMayLeadThroughASymbolicLink() throws IOException, InterruptedException {
        Files.createSymbolicLink(pod.root().resolve("link"), pod.root().resolve("data"));
        for (String file : List.of("objects.json", "server.properties", "host/kubectl")) {
            pod.write(file, pod.read(file).replace(pod.root() + "/data", "~/link"));
        }

        assertThat(collect().source()).contains("logFolder(\"log\")");
    }

    @Test
    void aVolumeOfTheImageHidesTheClaim() throws IOException, InterruptedException {
        pod.write("proc/self/mountinfo", pod.read("proc/self/mountinfo") + "3 2 8:2 /volume ~/data/log rw - ext4\n");

        assertThat(collect().refusal()).contains("are not on a volume claim");
    }

    @Test
    void noToolRunsInABrokerThatIsShortOfMemory() throws IOException, InterruptedException {
        pod.write("cgroup/memory.stat", "anon 900000000\n");

        assertThat(collect().run().warnings()).singleElement().asString().contains("less than 200 MiB");
        assertThat(pod.read("messages")).contains("orders-0: could not read the topics and dynamic settings");
        assertThat(pod.root().resolve("arguments")).doesNotExist();
    }

    @Test
    void whatCannotBeReadIsNamed() throws IOException, InterruptedException {
        pod.program("kafka/bin/kafka-topics.sh", "exit 1");
        assertThat(collect().run().warnings()).singleElement().asString().contains("could not connect or log in");

        Files.delete(pod.root().resolve("server.properties"));
        assertThat(collect().refusal()).contains("server.properties, with which Kafka was started");
    }

    @Test
    void aFileThatIsCutOffIsRefused() throws IOException, InterruptedException {
        Attempt whole = collect();

        assertThat(whole.text(whole.objects().substring(0, whole.objects().indexOf("  brokers:")))
                        .refusal())
                .contains("The input is cut off");
    }
}
