package io.github.kafkak8s.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Inherited;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A difference between the old installation and the rendered description is carried over, or needs consent. */
class ComparisonTest {
    static final Attempt STATED = of("compared/stated-default");
    private static final Attempt SHARED_PORT = of("compared/client-on-the-brokers-port");
    private static final Attempt ACLS = of("compared/move-with-acls").mirror();
    static final Attempt ZOOKEEPER = of("public/only-internal-topics-replicated");
    private static final String EVERYONE = "setting:allow.everyone.if.no.acl.found";

    private static Attempt of(String file) {
        return Attempt.of(file).ids("events", 0, 1, 2);
    }

    static Attempt with(Attempt attempt, String variable, String value) {
        return attempt.replace(
                "        volumeMounts:",
                "        - {name: KAFKA_CFG_" + variable + ", value: '" + value + "'}\n        volumeMounts:");
    }

    /** Adds a listener next to the inter-broker listener PLAINTEXT. */
    static Attempt listeners(String address, String protocol) {
        return with(
                STATED.replace("PLAINTEXT://:9092", "PLAINTEXT://:9092," + address),
                "LISTENER_SECURITY_PROTOCOL_MAP",
                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT," + address.replaceFirst("//.*", protocol));
    }

    private static Attempt ofBitnamisChart() {
        return SHARED_PORT
                .replace("SECOND", "CLIENT")
                .replace("events-pods", "events-headless")
                .replace("{app: events}", "{app.kubernetes.io/instance: events, app.kubernetes.io/managed-by: Helm}");
    }

    /** Adds the StatefulSet {@code more} to the same cluster. */
    private static Attempt join(Attempt first, Attempt second) {
        return first.plus(second.objects()
                        .split("---", 2)[0]
                        .replace("{name: events,", "{name: more,")
                        .replace("serviceName: events", "serviceName: more")
                        .replace("app: events", "app: more"))
                .ids("more", 3, 4, 5);
    }

    private static Properties settings(Attempt attempt, String statefulSet) {
        return ImportedManifests.of(attempt.run()).settings(statefulSet);
    }

    static List<String> openPorts(Attempt attempt) {
        return ImportedManifests.of(attempt.run()).openPorts("events");
    }

    @Test
    void aStatedDefaultOfKafkaSurvivesTheGeneratorsDefault() {
        assertThat(settings(STATED, "events")).containsEntry("min.insync.replicas", "1");
        assertThat(settings(STATED.mirror(), "events-new-broker")).containsEntry("min.insync.replicas", "1");
        assertThat(settings(CollectedTest.with("min.insync.replicas=1"), "orders"))
                .containsEntry("min.insync.replicas", "1");
        assertThat(STATED.run().page())
                .contains("MIN_INSYNC_REPLICAS]` | kept |", "| events | `default.replication.factor` | `2` | `3` |");
    }

    @Test
    void allHarmfulDifferencesAreInOneMessage() {
        Attempt attempt = with(STATED, "MIN_INSYNC_REPLICAS", "3")
                .replace("        env:", "        securityContext: {runAsUser: 0}\n        env:");

        assertThat(attempt.refusal())
                .contains(
                        "min.insync.replicas is 3 on the old brokers, and 2 on the new brokers (3 must be less than",
                        "run as user 0, but the new pods run as user 1000")
                .endsWith("accept=setting:min.insync.replicas,user:events");
        assertThat(attempt.accept(attempt.consents()).run().page()).contains("runAsUser` | not carried over");
    }

    @Test
    void thePageListsTheDefaultsThatAnUpgradeChanges() {
        assertThat(ZOOKEEPER.replace("kafka:3.6", "kafka:2.4.1").run().page())
                .contains("`message.max.bytes` | `1000012 (default)` | `1048588 (default)`");
    }

    @Test
    void thePageShowsNoSecretOfTheManifests() {
        Attempt attempt = with(with(STATED, "SSL_KEY_PASSWORD", "HUSH"), "VAULT_ROLE", "HUSH");

        assertThat(with(attempt, "SASL_OAUTHBEARER_JWKS_ENDPOINT_URL", "https://example.com?k=HUSH")
                        .run()
                        .page())
                .contains("`ssl.key.password` | `(hidden)` | `not set`")
                .doesNotContain("HUSH");
    }

    @Test
    void aPoolKeepsItsRetentionInAnotherUnit() {
        Attempt both =
                join(with(ZOOKEEPER, "LOG_RETENTION_MS", "3600000"), with(ZOOKEEPER, "LOG_RETENTION_HOURS", "48"));

        assertThat(settings(both, "events")).containsEntry("log.retention.ms", "3600000");
        assertThat(settings(both, "more")).containsEntry("log.retention.ms", "172800000");
    }

    @Test
    void aMoveComparesAllOldBrokers() {
        assertThat(join(ZOOKEEPER, with(ZOOKEEPER, "LOG_RETENTION_HOURS", "720"))
                        .mirror()
                        .refusal())
                .contains(
                        "StatefulSet more",
                        "log.retention.hours is 720 on the old brokers, and 168 on the new brokers");
    }

    @Test
    void dedicatedControllersAreCompared() {
        Attempt controllers = STATED.replace("broker,controller", "controller")
                .replace("PLAINTEXT://:9092,CONTROLLER://", "CONTROLLER://0.0.0.0");
        Attempt brokers = STATED.replace("broker,controller", "broker").replace(",CONTROLLER://:9093", "");

        // This option needs metadata.version 3.7.
        assertThat(join(controllers, brokers).run().page()).doesNotContain("--bootstrap-controller");
        assertThat(join(with(controllers, "UNCLEAN_LEADER_ELECTION_ENABLE", "true"), brokers)
                        .refusal())
                .contains("is true on the old controllers, and false on the new controllers");
    }

    @Test
    void theInterBrokerPortStaysOpenForClients() {
        assertThat(openPorts(SHARED_PORT)).containsExactlyInAnyOrder("9092", "9094");
        assertThat(openPorts(SHARED_PORT.replace("local:9092", "local:9094"))).contains("9092");
        assertThat(SHARED_PORT.run().page()).contains("The port 9093 (CONTROLLER) of events closes");
    }

    @Test
    void thePrivatePortOfAChartClosesUnlessAClientNamesIt() {
        Attempt chart = ofBitnamisChart();
        Attempt unused = chart.replace("local:9092", "local:9094");

        assertThat(openPorts(chart)).contains("9092");
        assertThat(openPorts(unused)).containsExactly("9094");
        assertThat(unused.run().page())
                .contains("The port 9092 (INTERNAL) of events closes to all but the cluster's own pods.");
    }

    @Test
    void bitnamisImageAloneMakesNoPortPrivate() {
        assertThat(openPorts(SHARED_PORT.replace("SECOND", "CLIENT").replace("local:9092", "local:9094")))
                .contains("9092");
    }

    @Test
    void aPortThatWouldBypassLoginsClosesWithConsent() {
        Attempt logins =
                SHARED_PORT.replace("SECOND:PLAINTEXT", "SECOND:SASL_PLAINTEXT").replace("local:9092", "local:9094");

        assertThat(logins.refusal()).contains("closes the port 9092").endsWith("accept=listener:INTERNAL");
        assertThat(openPorts(logins.accept("listener:INTERNAL"))).containsExactly("9094");
    }

    @Test
    void aMoveKeepsAclsAndSuperUsersAndNamesWhoLosesAccess() {
        assertThat(ACLS.refusal())
                .contains("All clients except super users would lose access")
                .doesNotContain("Remove it")
                .endsWith("accept=" + EVERYONE);
        Attempt accepted = ACLS.accept(EVERYONE, "setting:super.users", "setting:authorizer.class.name");
        Properties rendered = settings(accepted, "events-new-broker");

        assertThat(rendered.getProperty("authorizer.class.name")).endsWith("StandardAuthorizer");
        assertThat(rendered.getProperty("super.users")).endsWith(";User:admin");
        assertThat(accepted.run().page())
                .containsSubsequence("Resolve these", "would lose access", "## 2.")
                .doesNotContain("Remove it");
        assertThat(ACLS.replace("User:admin", "User:admin;User:ANONYMOUS").refusal())
                .contains("ACLs would restrict User:ANONYMOUS.");
    }

    @Test
    void theAuthorizationOfStrimziIsCompared() {
        Attempt open = Attempt.of("cases/strimzi-other-port")
                .replace("config: {}", "authorization: {type: simple, superUsers: [CN=ops, chief]}");
        Attempt secured = open.replace("tls: false", "tls: true\n        authentication: {type: tls}");

        assertThat(settings(secured, "orders-new-broker").getProperty("super.users"))
                .endsWith(";User:CN=ops;User:chief");
        assertThat(secured.replace("simple", "opa").refusal())
                .contains("only the permissions that Kafka's own ACLs grant");
        assertThat(open.refusal()).contains("Every client could read, write and delete everything");
    }

    @Test
    void aRemovedAuthorizerGetsItsSuccessor() {
        Attempt old = with(
                ZOOKEEPER.replace("kafka:3.6", "kafka:2.8.1"),
                "AUTHORIZER_CLASS_NAME",
                "kafka.security.auth.SimpleAclAuthorizer");

        assertThat(settings(with(old, "SUPER_USERS", "User:ANONYMOUS"), "events"))
                .containsEntry("authorizer.class.name", "kafka.security.authorizer.AclAuthorizer")
                .containsEntry("super.users", "User:ANONYMOUS");
    }

    @Test
    void aMoveOverwritesNoForeignService() {
        assertThat(STATED.mirror()
                        .plus("{apiVersion: v1, kind: Service, metadata: {name: events-new-broker-headless}}")
                        .refusal())
                .endsWith("accept=overwrite:events-new-broker-headless");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bitnami/kafka:0.10.2", "wurstmeister/kafka:2.11-0.10.2.2", "confluentinc/cp-kafka:3.2.4"})
    void aKafkaThatIsTooOldNeedsAnUpgradeFirst(String image) {
        Attempt old = of("public/client-port-between-brokers").replace("confluentinc/cp-kafka:7.5.0", image);

        assertThat(List.of(old.refusal(), old.mirror().refusal()))
                .allSatisfy(message ->
                        assertThat(message).contains(image, "older than 0.11", "to a Kafka from 2.4 to 3.5"));
    }

    @ParameterizedTest
    @CsvSource({"0.11.0, 0.11.0", "2.3.1, 2.3"})
    void anUnsupportedUpgradeNeedsConsent(String version, String protocol) {
        Attempt old = ZOOKEEPER.replace("kafka:3.6", "kafka:" + version);

        assertThat(old.refusal())
                .contains("to a Kafka from 2.4 to 3.5", "mirror=true")
                .endsWith("accept=version:events");
        assertThat(old.mirror().consents()).isEmpty();
        assertThat(settings(old.accept("version:events"), "events"))
                .containsEntry("inter.broker.protocol.version", protocol);
    }

    @ParameterizedTest
    @CsvSource({"9092, 9093, 0", "9098, 9093, 1", "9092, 19093, 1"})
    @DisabledOnOs(OS.WINDOWS)
    void thePageStopsAPolicyThatWouldSeparateTheOldPods(int brokers, int controllers, int stops, @TempDir Path folder)
            throws IOException, InterruptedException {
        Import.Result result =
                ofBitnamisChart().replace("local:9092", "local:9094").run();
        KafkaCluster edited = result.cluster()
                .security(
                        s -> s.inherited(Inherited.between("INTERNAL", brokers).controllerPort(controllers)));
        Files.write(
                Files.createDirectories(folder.resolve("deploy/events/manifests"))
                        .resolve("all.yaml"),
                Generator.manifests(edited).values());
        Matcher check = Pattern.compile(".* read -r listener.*\n.*\ndone").matcher(result.page());
        assertThat(check.find()).isTrue();

        Process shell = new ProcessBuilder("sh", "-c", check.group())
                .directory(folder.toFile())
                .start();

        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                .hasSize(stops);
        assertThat(shell.waitFor()).isZero();
    }
}
