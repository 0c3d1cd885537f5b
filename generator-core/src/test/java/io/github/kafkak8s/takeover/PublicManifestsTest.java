package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.Generator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Installations as public repositories have them. Each gives a description that compiles, renders, and keeps what matters. */
class PublicManifestsTest {
    private static Attempt of(String name) {
        return Attempt.of("public/" + name);
    }

    static Stream<Arguments> installations() {
        return Stream.of(
                arguments(of("jaas-file").ids("ticks", 1), """
                        .logFolder("kafka-logs-ticks-0")
                        Inherited.between("SASL_PLAINTEXT", 9092).jaas("ticks-jaas")
                        Listener.inherited("saslplaintext", 9092).kafkaName("SASL_PLAINTEXT")
                        .bootstrapService("ticks")
                        """),
                arguments(of("plain-by-variable").ids("orders", 0, 1, 2).accept("files:orders-stores"), """
                        Inherited.between("SASL", 9092).controllerPort(29093).jaas("orders-jaas").logins(Login.PLAIN, Login.NONE)
                        .set("min.insync.replicas", "2")
                        """),
                arguments(
                        of("scram-between-brokers")
                                .meta(Source.files("visits", "node.id", 0, 1, 2)
                                        .replaceAll(
                                                "pod=.*-(.)\n",
                                                "$0advertised.listeners=EXTERNAL://203.0.113.7:1909$1\n")),
                        """
                        .jaas("visits-jaas").logins(Login.SCRAM_SHA_512, Login.NONE)
                        Listener.inherited("internal", 9092)
                        Access.addresses("203.0.113.7:19090", "203.0.113.7:19091", "203.0.113.7:19092")
                        """),
                arguments(
                        of("connect-beside-scram")
                                .ids("changes", 1)
                                .accept("listener:INTERNAL", "user:changes", "mesh:changes"),
                        """
                        .logFolder("store")
                        .clusterDomain("site.lan")
                        .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .set("super.users", "User:chief;User:ANONYMOUS")
                        Listener.inherited("saslplaintext", 9092).kafkaName("SASL_PLAINTEXT")
                        """),
                arguments(
                        of("statefulset-per-broker")
                                .ids("depot1", 1)
                                .ids("depot2", 2)
                                .accept("service:depot-entry2"),
                        """
                        Brokers.of(1).name("depot1")
                        .brokerPool("depot2", Brokers.of(1).name("depot2")
                        .onNodes("machine", "store2")
                        """),
                arguments(
                        of("unusual-image")
                                .ids("archive", 1, 2, 3)
                                .version("2.8.1")
                                .accept("mount:archive", "setting:zk.local"),
                        """
                        .set("log.retention.hours", "2147483647")
                        .firstNodeId(1).storage(Storage.claim(Size.gibibytes(1)).named("records"))
                        """),
                arguments(of("deployment-per-broker").mirror().accept("listener:EXTERNAL"), """
                        Brokers.of(3).storage(Storage.claim(Size.of("100Mi")))
                        MirrorMaker.from("credit-0.demo.svc.cluster.local:9092")
                        """),
                arguments(of("separate-controller").mirror(), """
                        .set("log.cleanup.policy", "compact")
                        .set("log.retention.ms", "6048000000")
                        MirrorMaker.from("feed-1-pods.demo.svc.cluster.local:9092")
                        """),
                arguments(of("sasl-ssl-own-file").mirror(), """
                        .plainUsers(PlainUsers.jaas("ledger-new-jaas", "sslinternal-users"))
                        :9093").tls("ledger-old-ca").login(Mechanism.PLAIN,
                        .set("compression.type", "zstd")
                        """),
                arguments(of("tls-between-brokers").mirror().accept("listener:SSL"), """
                        .set("log.retention.hours", "-1")
                        MirrorMaker.from("meters-0.meters-pods.demo.svc.cluster.local:9093").tls("meters-old-ca")
                        Certificates.issuedBy(
                        """),
                arguments(of("strimzi-logins-only").accept("listener:external"), """
                        Toleration.equal("for-brokers", "true")
                        Listener.scram("plain", 9092)
                        Listener.mutualTls("tls", 9101)
                        MirrorMaker.from("sky-kafka-bootstrap.demo.svc:9092").login(Mechanism.SCRAM_SHA_512,
                        """),
                arguments(of("strimzi-rack-jvm").accept("listener:tls"), """
                        .heap(Size.gibibytes(6))
                        .onNodes(NodeLabels.in("group", "river"))
                        MirrorMaker.from("river-kafka-bootstrap.demo.svc:9092")
                        """),
                arguments(of("all-exported-claim-unused").mirror(), """
                        MirrorMaker.from("payments.demo.svc.cluster.local:9092")
                        """),
                arguments(
                        of("env-from-config-map-localhost-voter")
                                .ids("scores", 1)
                                .accept("listener:EXTERNAL"),
                        """
                        Listener.plaintext("internal", 29092).anyPeer()
                        """),
                arguments(of("folder-per-pod-foreign-variables").mirror(), """
                        .storageClass("for-logs")).config(c -> c.set("min.insync.replicas", "1"))).listeners(
                        """),
                arguments(of("legacy-image-voter-behind-cluster-ip").ids("sensors", 1), """
                        .set("num.partitions", "6")
                        .bootstrapService("sensors")
                        """),
                arguments(of("mounted-file-useless-node-port").ids("notes", 1).accept("service:notes"), """
                        .serviceName("notes").firstNodeId(1).logFolder("")
                        """),
                arguments(
                        of("placeholder-host-topic-setting")
                                .ids("tracks", 0, 1, 2, 3)
                                .version("2.7.0")
                                .accept("mount:tracks", "setting:cleanup.policy"),
                        """
                        .serviceName("tracks-headless")
                        .set("inter.broker.protocol.version", "2.7")
                        Listener.plaintext("plaintext", 9092).anyPeer()
                        """),
                arguments(of("two-voters-script-in-config-map").mirror(), """
                        MirrorMaker.from("lake-pods.demo.svc.cluster.local:9092")
                        """),
                arguments(
                        of("untagged-id-from-missing-annotation")
                                .ids("ledger", 0, 1, 2)
                                .version("4.0.0"),
                        """
                        .bootstrapService("kafka-clients")
                        .set("auto.create.topics.enable", "false")
                        """));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            all-exported-claim-unused        | /tmp/kafka-logs are not on a volume claim
            folder-per-pod-foreign-variables | kafka-logs-$HOSTNAME has a different name in each pod
            node-ports-computed-in-script    | accept=listener:EXTERNAL,service:orders
            settings-baked-into-own-image    | import the output of collect.sh
            two-voters-script-in-config-map  | has 2 controllers
            """)
    void eachRefusalHasTheTrueReason(String name, String reason) {
        assertThat(of(name).ids("orders", 0, 1, 2).refusal()).contains(reason);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # input                         | needs consent           | open ports | rendered settings
            two-replicas-both-in-sync       | ''                      | 9092 9093  | min.insync.replicas=2 auto.create.topics.enable=false
            client-port-between-brokers     | ''                      | 9092 9093  | min.insync.replicas=1 log.retention.ms=-1
            variables-in-taken-name         | overwrite:events-config | 29092      | min.insync.replicas=1 log.retention.hours=24
            script-in-taken-name            | overwrite:events-config | 9092       | min.insync.replicas=2 num.partitions=3
            node-port-and-jmx               | service:entry           | 9092       | min.insync.replicas=2
            only-internal-topics-replicated | ''                      | 9092       | min.insync.replicas=1 log.dirs=/bitnami/kafka/data
            port-forward-and-taken-name     | overwrite:events-config | 9092 29092 | num.partitions=3
            root-on-own-claim               | user:events             | 9092       | log.dirs=/bitnami/kafka/data
            rendered-chart-with-defaults    | ''                      | 9092       | min.insync.replicas=1 message.max.bytes=1000012
            headless-name-advertised        | ''                      | 9092       | log.dirs=/var/lib/kafka/data
            """)
    void noClientStopsWithoutConsent(String name, String consent, String ports, String settings) {
        Attempt attempt = of(name).ids("events", 0, 1, 2, 3);
        ImportedManifests written = ImportedManifests.of(attempt.accept(consent).run());

        assertThat(String.join(",", attempt.consents())).isEqualTo(consent);
        assertThat(written.openPorts("events")).containsExactlyInAnyOrder(ports.split(" ", -1));
        assertThat(written.settings("events").entrySet()).map(Object::toString).contains(settings.split(" ", -1));
    }

    @ParameterizedTest(name = "[{index}]")
    @MethodSource("installations")
    void eachIsDescribedAsItRuns(Attempt attempt, String lines, @TempDir Path folder)
            throws IOException, ReflectiveOperationException {
        Import.Result result = attempt.run();

        assertThat(attempt.source()).contains(lines.lines().toList());
        assertThat(result.source() + result.page()).doesNotContainPattern("(?<![A-Z_])PASSWORD");
        assertThat(CompiledSource.define(folder, result.className(), result.source()))
                .isEqualTo(result.cluster());
        assertThat(Generator.manifests(result.cluster())).isNotEmpty();
    }
}
