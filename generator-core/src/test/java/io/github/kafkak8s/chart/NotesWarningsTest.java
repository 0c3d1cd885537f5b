package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.Tokens;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code generate} and {@code plan} warn of, the notes of a chart say too. */
class NotesWarningsTest {
    private static final String READY = "ready-chart";
    private static final String OUTSIDE = """
            tls: {enabled: true, generated: true}
            externalAccess: {enabled: true, type: LoadBalancer, domain: example.com, brokerHost: "k{id}", %s}
            """;

    @TempDir
    Path folder;

    @Test
    void valuesThatHardlyAnybodyMeans() throws IOException {
        String values = OUTSIDE.formatted("annotations: {a: 'k{id}', b: c}") + """
                users: [{name: a, owns: [a], quota: {produceRate: 10, consumeRate: 1048576}}]
                storage: {persistent: false, attributesClassName: fast}
                """;

        assertThat(notes(new TreeMap<>(ChartFolder.files(READY)), values))
                .contains(
                        "Warning: users[a].quota.produceRate allows only 10 bytes per second.",
                        "Warning: storage.persistent is false, so storage.attributesClassName has no effect.",
                        "Warning: the chart does not replace {id} in the annotation a of externalAccess.")
                .doesNotContain("consumeRate", "annotation b");
    }

    @Test
    void permissionsThatNobodyAskedFor() throws IOException {
        String values = """
                tls: {enabled: true, generated: true}
                plainUsers: {names: [listed, root, forgotten], existingSecret: plain}
                users: [{name: listed, owns: [a]}]
                superUsers: [root]
                rack: {enabled: true}
                serviceAccount: {create: false}
                """;

        assertThat(notes(ChartFolder.files(READY), values))
                .contains(
                        "Warning: plainUsers.names: forgotten can log in, but gets no ACLs",
                        "Warning: rack.enabled lets all pods with the ServiceAccount default read nodes.")
                .doesNotContain("listed can log in", "root can log in");
    }

    @Test
    void clientsWithoutALoginLoseTheirFullAccess() throws IOException {
        Listener open = Listener.plaintext("open", 9094);
        KafkaCluster cluster = KafkaCluster.named("kafka")
                .namespace("kafka")
                .security(s -> s.certificates(Certificates.issuedBy("ca")))
                .listeners(Listener.scram("client", 9092), open);
        KafkaCluster running = cluster.listeners(Listener.scram("client", 9092), open.acceptOpen());
        Map<String, String> chart = Generator.chart(cluster, ChartFolder.INFO);

        assertThat(notes(KnownObjects.in(chart, ClusterResources.of(running).objects()), "{}"))
                .contains("Warning: kafka-broker, listener open: ACLs now apply to its clients");
        assertThat(notes(KnownObjects.in(chart, ClusterResources.of(cluster).objects()), "{}"))
                .doesNotContain("ACLs now apply");
    }

    @Test
    void commandsFitAnOlderTag() throws IOException {
        Map<String, String> chart = ChartFolder.files(READY);
        String tls = "tls: {enabled: true, generated: true}\n";
        String file = " /etc/kafka-k8s/admin.properties --topic hello";

        assertThat(notes(chart, tls + "image: {tag: 4.0.1}"))
                .contains("--producer.config" + file, "--consumer.config" + file)
                .doesNotContain("--command-config" + file, "Kafka stores min.insync.replicas");
        assertThat(notes(chart, tls + "image: {tag: 4.2.0}"))
                .contains("--command-config" + file, "Kafka stores min.insync.replicas")
                .doesNotContain("--producer.config", "--consumer.config");
        assertThat(chart.get("templates/test/pod.yaml").lines())
                .filteredOn(line -> line.contains("kafka-console-"))
                .isNotEmpty()
                .noneMatch(line -> line.contains("--command-config"));
    }

    @Test
    void settingsInBitnamisVariables() throws IOException {
        String values = "env: {KAFKA_CFG_LOG_RETENTION_HOURS: '-1', KAFKA_CFG_NUM_PARTITIONS: null, TZ: Etc/UTC}";

        assertThat(notes(ChartFolder.files(READY), values))
                .contains("Warning: env.KAFKA_CFG_LOG_RETENTION_HOURS has no effect,")
                .doesNotContain("NUM_PARTITIONS", "env.TZ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            config: {log.retention.hours: 24}       | kafka-broker: log.retention.ms falls from 604800000 to 86400000.
            config: {max.connections.per.ip: 10}    | kafka-broker: max.connections.per.ip falls from 2147483647 to 10.
            config: {message.max.bytes: 2000000}    |
            config: {log.retention.ms: -1}          |
            topics: [{name: a, deleted: true}]      | a Job deletes the topic a and all its records, if it exists.
            topics: [{name: a, partitions: 6}]      | topic a: retention.ms falls from unlimited to 604800000. This could delete records, so the Job will keep
            topics: [{name: a, partitions: 6, config: {retention.ms: 60000}}] | topic a: retention.ms falls from unlimited to 60000. Kafka then deletes
            config: {log.cleanup.policy: compact}   | kafka-broker: log.cleanup.policy changes to compact. Kafka then deletes all but
            topics: [{name: b, config: {cleanup.policy: compact, retention.ms: 60000}}] | topic b: cleanup.policy changes to compact.
            topics: [{name: b, config: {unclean.leader.election.enable: true}}] | topic b: unclean.leader.election.enable changes to true.
            topics: [{name: b, config: {remote.log.delete.on.disable: true}}] |
            topics: [{name: r, config: {remote.log.delete.on.disable: true}}] | topic r: without remote.storage.enable, Kafka deletes
            topics: [{name: r}]                     | topic r: without remote.storage.enable, the Job will fail.
            topics: [{name: k, config: {cleanup.policy: compact}}] | topic k: retention.ms falls from unlimited to 604800000. This could delete
            topics: [{name: b, config: {cleanup.policy: delete}}] |
            topics: [{name: e, config: {cleanup.policy: delete}}] | topic e: cleanup.policy changes to delete. Kafka then deletes
            topics: [{name: k, config: {cleanup.policy: "", retention.ms: -1}}] |
            topics: [{name: lag}]                   | topic lag: min.compaction.lag.ms falls from 60000 to 0.
            topics: [{name: b, partitions: 2}]      | topic b: partitions falls from 3 to 2.
            topics: [{name: b, config: {max.message.bytes: 2000}}] | topic b: max.message.bytes falls from 1048588 to 2000.
            topics: [{name: b, partitions: 4}, {name: c, config: {retention.ms: 60000}}] |
            """)
    void lowerLimitsAndDeletedTopics(String values, String warning) throws IOException {
        KafkaCluster running = ChartBases.all()
                .get(READY)
                .brokers(b -> b.config(c -> c.set("remote.log.storage.system.enable", "true")
                        .set("remote.log.storage.manager.class.name", "com.example.Remote")
                        .set("remote.log.storage.manager.class.path", "/opt/remote/*")))
                .topics(
                        Topic.named("r").config("remote.storage.enable", "true"),
                        Topic.named("k").config("cleanup.policy", "compact").config("retention.ms", "-1"),
                        Topic.named("e").config("cleanup.policy", ""),
                        Topic.named("lag").config("min.compaction.lag.ms", "60000"),
                        Topic.named("a").partitions(6).config("retention.ms", "-1"),
                        Topic.named("b").partitions(3));
        String notes = notes(
                KnownObjects.in(
                        ChartFolder.files(READY), ClusterResources.of(running).objects()),
                values);

        assertThat(List.of(notes.split("Warning: ", -1)))
                .hasSize(warning == null ? 1 : 2)
                .last()
                .matches(last -> warning == null || last.startsWith(warning));
    }

    @Test
    void theJobDoesNotKeepARetentionThatTheOldDefaultCovers() throws IOException {
        KafkaCluster running =
                ChartBases.all().get(READY).topics(Topic.named("a").config("retention.ms", "604800000"));

        assertThat(notes(
                        KnownObjects.in(
                                ChartFolder.files(READY),
                                ClusterResources.of(running).objects()),
                        "{config: {log.retention.hours: 24}, topics: [{name: a}]}"))
                .contains("topic a: retention.ms falls from 604800000 to 86400000. Kafka then deletes");
    }

    @Test
    void aShareOfTheDiskAlsoLimitsRemoteStorage() throws IOException {
        String values = """
                config: {remote.log.storage.system.enable: true, remote.log.storage.manager.class.name: a.B}
                topics:
                - {name: both, partitions: 1, diskShare: 10, config: {remote.storage.enable: true}}
                - {name: local, partitions: 1, diskShare: 10}
                - {name: remote, config: {remote.storage.enable: true}}
                """;

        assertThat(notes(ChartFolder.files(READY), values))
                .contains("Warning: topics[both].diskShare also deletes records in remote storage.")
                .doesNotContain("topics[local]", "topics[remote]");
    }

    @Test
    void anImageOfAnotherNameHidesItsVersion() throws IOException {
        Map<String, String> chart = ChartFolder.files(READY);

        assertThat(notes(chart, "image: {repository: team/broker, tag: 3.9.1}"))
                .contains("Warning: the name and tag of the image team/broker do not show its Kafka version");
        assertThat(notes(chart, "image: {repository: team/kafka, tag: 1.2.0}"))
                .contains("do not show its Kafka version");
        assertThat(notes(chart, "image: {tag: stable}")).contains("do not show its Kafka version");
        assertThat(notes(chart, "image: {repository: team/kafka, tag: '4.3'}"))
                .contains("do not show its Kafka version");
        assertThat(notes(chart, "image: {repository: team/kafka, tag: 4.3.1}")).doesNotContain("Warning");
    }

    @Test
    void aSuperUserWithPlainNeedsNoScramPassword() throws IOException {
        String values = """
                tls: {enabled: true, generated: true}
                plainUsers: {names: [root], existingSecret: plain}
                superUsers: [%s]
                """;

        assertThat(notes(ChartFolder.files(READY), values.formatted("root"))).doesNotContain("Create each SCRAM user");
        assertThat(notes(ChartFolder.files(READY), values.formatted("root, other")))
                .contains("Create each SCRAM user");
    }

    @Test
    void aNewHostRestartsContainersLater() throws IOException {
        Combination running = SwitchPositions.set(
                Combination.defaults(ChartBases.all().get(READY)),
                Map.of(
                        "tls.enabled",
                        true,
                        "tls.generated",
                        true,
                        "externalAccess.enabled",
                        true,
                        "externalAccess.type",
                        "LoadBalancer",
                        "externalAccess.domain",
                        "example.com",
                        "externalAccess.brokerHost",
                        "k{id}"));
        Map<String, String> files = KnownObjects.in(
                ChartFolder.files(READY), ClusterResources.of(running.cluster()).objects());

        assertThat(notes(files, OUTSIDE.formatted("bootstrapHost: entrance")))
                .contains("A Job creates a new certificate for entrance.example.com. Within a week,");
        assertThat(notes(files, OUTSIDE.formatted("") + "service: {name: events}"))
                .contains("A Job creates a new certificate for events, events.kafka, ");
        assertThat(notes(files, OUTSIDE.formatted("bootstrapHost: ''"))).doesNotContain("new certificate", "Warning");
    }

    @Test
    @Tag("thorough")
    void theSameHostsOfADescriptionNeedNoNote() throws IOException {
        KafkaCluster cluster = ChartBases.all().get("generated");
        Map<String, String> files = KnownObjects.in(
                ChartFolder.files("generated"), ClusterResources.of(cluster).objects());
        files.put("templates/checks.yaml", """
                {{ include "kafka-k8s.%1$s.values" . -}}
                {{- $_ := include "kafka-k8s.%1$s.upgrade" . }}
                notes: {{ print "[" .newHosts .loginNotes "]" | quote }}
                """.formatted(cluster.name()));

        HelmRun.Outcome outcome = ChartFolder.of(files, folder)
                .render(cluster.name(), cluster.namespace().name(), "{}");

        assertThat(outcome.refusal() + outcome.yaml()).contains("notes: \"[]\"");
    }

    @Test
    void anotherCertificateAndOtherTokens() throws IOException {
        Tokens tokens = Tokens.issuedBy("https://login.example.com")
                .jwks("https://login.example.com/certs")
                .audience("kafka");
        Listener before = Listener.oauth("client", 9092, tokens);
        Listener after = Listener.oauth("client", 9092, tokens.audience("x").principalClaim("azp"))
                .certificates(Certificates.secret("public"));

        assertThat(loginNotes(before, after))
                .contains(
                        "listener client: now shows the certificate in the Secret public.",
                        "listener client: the audience of tokens changes.",
                        "listener client: another claim of the tokens now names the user.")
                .doesNotContain("issuer of tokens");
        assertThat(loginNotes(after, after)).doesNotContain("Warning");
    }

    private String loginNotes(Listener before, Listener after) throws IOException {
        KafkaCluster cluster = KafkaCluster.named("kafka").security(s -> s.certificates(Certificates.generated()));
        Map<String, String> files = KnownObjects.in(
                ChartFolder.files(READY),
                ClusterResources.of(cluster.listeners(before)).objects());
        // No value of this chart changes a listener so, but a new description does.
        files.compute(
                "templates/_upgrade.tpl",
                (name, text) -> text.replace("include \"kafka-k8s.kafka.rendered\" . | mustFromJson", ".Values.after"));
        ChartFolder.allowAll(files);
        Map<String, Object> sets =
                Upgrade.byName(ClusterResources.of(cluster.listeners(after)).objects());
        return notes(files, Yaml.write(Map.of("after", sets)));
    }

    /** Also of an upgrade that the chart would refuse until somebody accepts it. */
    private String notes(Map<String, String> chart, String values) throws IOException {
        Map<String, String> files = new TreeMap<>(chart);
        String upgrade =
                files.containsKey("templates/_lookup.tpl") ? "{{- $_ := include \"kafka-k8s.kafka.upgrade\" . }}" : "";
        files.put("templates/checks.yaml", """
                {{ include "kafka-k8s.kafka.values" . -}}
                %s
                notes: {{ include (print .Template.BasePath "/NOTES.txt") . | toJson }}
                """.formatted(upgrade));
        HelmRun.Outcome outcome = ChartFolder.of(files, folder).render("kafka", "kafka", values);
        assertThat(outcome.refusal()).isEmpty();
        return outcome.yaml()
                .lines()
                .filter(line -> line.startsWith("notes: "))
                .findFirst()
                .orElseThrow();
    }
}
