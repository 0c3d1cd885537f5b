package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak8s.chart.values.ChartValue;
import io.github.kafkak8s.chart.values.trees.Trees;
import io.github.kafkak8s.resources.ClusterResources;
import io.github.kafkak8s.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What {@code helm upgrade} of the ready-made chart tells users who have only values, and no description. */
class SwitchUpgradeTest {
    private static final String BASE = "ready-chart";
    private static final String QUESTION =
            "kafka: did you forget your values? To keep them, upgrade with --reset-then-reuse-values,";
    private static final String TLS = "tls.enabled: true, tls.issuer: ca";
    private static final String DEDICATED = "controller.enabled: true";
    private static final String OUTSIDE = TLS + ", externalAccess.enabled: true, externalAccess.domain: a.example";

    /** What is left of the StatefulSets. */
    private enum Left {
        ALL,
        PODS,
        CLAIMS
    }

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void forgottenValuesNeverShrinkBrokers(Left left) throws IOException {
        assertThat(problems("resources.limits.memory: 8Gi", left, "logLevel: WARN"))
                .singleElement()
                .asString()
                .startsWith(QUESTION)
                .contains("resources.limits.memory from " + (left == Left.CLAIMS ? "8192Mi or more" : "8Gi"))
                .endsWith(" to 768Mi. To make this change anyway, add default-values:kafka to acceptedChanges");
        assertThat(problems("storage.size: 100Gi", left, "logLevel: WARN"))
                .first()
                .asString()
                .startsWith(QUESTION)
                .contains("storage.size from 100Gi to 1Gi");
        assertThat(problems(DEDICATED, left, "logLevel: WARN"))
                .first()
                .asString()
                .startsWith(QUESTION)
                .endsWith("defaults: controller.enabled. If you changed them on purpose, see the other problems");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resources.requests.cpu: '2'                                       |                          | resources.requests.cpu from 2 to 100m
            controller.enabled: true, controller.resources.limits.memory: 8Gi | controller.enabled: true | controller.resources.limits.memory from 8Gi
            controller.enabled: true, controller.replicaCount: 5              | controller.enabled: true | controller.replicaCount
            openshift: true                                                   |                          | openshift
            replicaCount: 1                                                   |                          | replicaCount
            storage.className: ssd                                            |                          | storage.className
            storage.persistent: false                                         |                          | storage.persistent
            clusterDomain: a.example                                          |                          | clusterDomain
            listeners.client.peers: []                                        |                          | listeners.client.peers
            tls.enabled: true, tls.issuer: ca                                 |                          | tls.enabled
            """)
    @Tag("thorough")
    void theQuestionComesFirst(String before, String after, String reset) throws IOException {
        assertThat(problems(before, after == null ? "" : after))
                .first()
                .asString()
                .startsWith(QUESTION)
                .contains("defaults: " + reset);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            service.name: events | service.name: other | the Service events would be deleted
            logLevel: WARN | service.name: events | the Service kafka-bootstrap would be deleted
            logLevel: WARN | clusterId: MkU3OEVBNTcwNTJENDM2Qk | cluster-id:kafka
            logLevel: WARN | podSecurityContext.runAsUser: 1001 | its files belong to the user 1000
            logLevel: WARN | listeners.client.port: 29092 | Keep listeners.client.port at 9092
            TLS | TLS, listeners.client.protocol: SASL_PLAINTEXT | Keep listeners.client.protocol at SASL_SSL
            TLS, plainUsers.names: [a, b], plainUsers.existingSecret: p | TLS, plainUsers.names: [a], plainUsers.existingSecret: p | with PLAIN as b would be cut off. Keep these users in plainUsers.names
            TLS, listeners.client.protocol: SSL, users: [{name: a, owns: [a]}] | TLS, listeners.client.protocol: SSL, users: [{name: a, owns: [a], subject: CN=b}] | users[a]: logs in as CN=b instead of
            logLevel: WARN | serviceAccount.create: false, serviceAccount.name: kafka-broker | Helm would delete the ServiceAccount kafka-broker
            """)
    void valuesThatHarmRunningClustersAreRefused(String before, String after, String problem) throws IOException {
        assertThat(problems(before.replace("TLS", TLS), after.replace("TLS", TLS)))
                .anyMatch(one -> one.contains(problem));
    }

    @Test
    void votersAreForgottenOnlyIfTheReleaseNeededThem() throws IOException {
        assertThat(problems("replicaCount: 1", "").get(0)).contains("defaults: replicaCount. ");
        assertThat(problems("replicaCount: 5, voters: 3", "replicaCount: 5").get(0))
                .contains("defaults: voters. ");
        assertThat(problems("", "replicaCount: 5")).singleElement().asString().doesNotContain(QUESTION);
        assertThat(problems("replicaCount: 4", "replicaCount: 5"))
                .singleElement()
                .asString()
                .doesNotContain(QUESTION);
    }

    @Test
    void theOldNumberOfBrokersIsAdvisedOnlyIfItKeepsTheQuorum() throws IOException {
        assertThat(problems("", "replicaCount: 5").get(0)).contains("Or keep replicaCount at 3.");
        assertThat(String.join("\n", problems("replicaCount: 5, voters: 3", "replicaCount: 7")))
                .contains("add --set voters=3")
                .doesNotContain("keep replicaCount");
    }

    @Test
    void racksAndAnotherOwnerOfTheVolumesPass() throws IOException {
        assertThat(problems(
                        "logLevel: WARN",
                        "rack.enabled: true, podSecurityContext.runAsUser: 1001, podSecurityContext.fsGroup: 1001"))
                .isEmpty();
    }

    @Test
    void theQuestionPrecedesProblemsOfValues() throws IOException {
        assertThat(problems(TLS, "tls.issuer: other")).first().asString().startsWith(QUESTION);
    }

    @Test
    void deliberateReductionsPass() throws IOException {
        String large = "resources.limits.memory: 8Gi, resources.requests.cpu: '2'";

        assertThat(problems(large, "resources.limits.memory: 6Gi, resources.requests.cpu: 200m"))
                .isEmpty();
        assertThat(problems(large, "", "default-values:kafka")).isEmpty();
        assertThat(problems("resources.limits.memory: 1Gi", "")).isEmpty();
    }

    /** Without switches, the description itself may have become smaller. */
    @Test
    void otherChartsMayGetSmallerDefaults() throws IOException {
        String base = "kraft-production";
        Combination large = combination(base, "resources.limits.memory: 64Gi, resources.requests.cpu: '16'");

        assertThat(new Upgrade(combination(base, ""), ChartFolder.files(base), folder)
                        .problems(ClusterResources.of(large.cluster()).objects()))
                .isEmpty();
    }

    @Test
    void harmlessChangesPass() throws IOException {
        String watched = "metrics.enabled: true, companions.kafkaExporter.enabled: true";

        assertThat(problems("", watched)).isEmpty();
        assertThat(problems(watched, "")).isEmpty();
        assertThat(problems(DEDICATED, DEDICATED + ", replicaCount: 5")).isEmpty();
        assertThat(problems(TLS, OUTSIDE + ", superUsers: [admin], users: [{name: orders, owns: [orders]}]"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                     | controller.enabled: true                             | Keep controller.enabled at false. To change it, install a second
            controller.enabled: true |                                                      | Keep controller.enabled at true. To change it, install a second
            controller.enabled: true | controller.enabled: true, controller.replicaCount: 5 | Keep controller.replicaCount at 3. To change it, install a second
                                     | replicaCount: 5                                      | run the other pods as plain brokers, add --set voters=3.
            replicaCount: 4          | replicaCount: 5                                      | run the other pods as plain brokers, add --set voters=3.
            replicaCount: 5          | replicaCount: 7, voters: 3                           | run the other pods as plain brokers, add --set voters=5.
            replicaCount: 5          | replicaCount: 4                                      | Keep replicaCount at 5 or more, because you cannot remove brokers that are also controllers
                                     | replicaCount: 1                                      | Keep replicaCount at 3 or more, because you cannot remove brokers that are also controllers
                                     | storage.persistent: false                            | Keep storage.persistent at true. To change it, install a second
            """)
    void whatIsFixedNamesItsValue(String before, String after, String advice) throws IOException {
        assertThat(String.join("\n", problems(before == null ? "" : before, after == null ? "" : after)))
                .contains(advice)
                .doesNotContain("descri", "leavingBrokers");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            externalAccess.enabled: false                                                          | Keep externalAccess.enabled at true until
            externalAccess.enabled: true, externalAccess.domain: a.example, externalAccess.port: 9095 | Keep externalAccess.port at 9094 until
            externalAccess.enabled: true, externalAccess.domain: b.example                         | Keep the current values of externalAccess.
            externalAccess.enabled: true, externalAccess.type: NodePort, externalAccess.host: a.example | Keep the current values of externalAccess.
            externalAccess.enabled: true, externalAccess.type: Addresses, externalAccess.addresses: ['a:1', 'a:2', 'a:3'] | Keep the current values of externalAccess.
            externalAccess.enabled: true, externalAccess.domain: a.example, externalAccess.peers: [{ipBlock: {cidr: 10.0.0.0/8}}] | --set-json 'externalAccess.peers=[]'
            """)
    @Tag("thorough")
    void accessFromOutsideNamesItsValues(String after, String advice) throws IOException {
        assertThat(String.join("\n", problems(OUTSIDE, TLS + ", " + after)))
                .contains(advice, "add clients:kafka-broker:external to")
                .doesNotContain("descri", "listeners.external", "$((");
    }

    @ParameterizedTest
    @CsvSource({"false, on", "true, off"})
    @Tag("thorough")
    void tlsIsSwitchedWithABreak(boolean hadTls, String turned) throws IOException {
        String before = DEDICATED + (hadTls ? ", " + TLS : "");
        String after = DEDICATED + (hadTls ? "" : ", " + TLS);
        List<String> problems = problems(before, after);

        assertThat(problems)
                .last()
                .asString()
                .startsWith("kafka: TLS would be turned " + turned + ".")
                .contains("Keep tls.enabled at " + hadTls)
                .contains("--dry-run=server --set 'acceptedChanges={encryption:kafka,clients:kafka-broker:client}'")
                .endsWith(
                        "\"kubectl delete statefulset --cascade=orphan -n kafka --ignore-not-found kafka-broker"
                                + " kafka-controller && kubectl delete pod -n kafka --ignore-not-found kafka-broker-0"
                                + " kafka-broker-1 kafka-broker-2 kafka-controller-0 kafka-controller-1 kafka-controller-2\"."
                                + " Then repeat the last upgrade without --dry-run=server. Finally, reset acceptedChanges with the command in its notes");
        assertThat(problems(before, Left.CLAIMS, after)).isEqualTo(problems);
        assertThat(problems(before, Left.CLAIMS, after, "encryption:kafka", "clients:kafka-broker:client"))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void claimsAreNotLeftBehind(Left left) throws IOException {
        assertThat(problems("", left, "storage.persistent: false"))
                .first()
                .asString()
                .contains("existing data in /logs on claim data-kafka-broker-0. Keep storage.persistent at true.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicaCount: 3          | controller.enabled: true                             | controller.enabled to false and replicaCount to 3.
            replicaCount: 1          | replicaCount: 3                                      | controller.enabled to false and replicaCount to 1.
            controller.enabled: true | replicaCount: 3                                      | controller.enabled to true and controller.replicaCount to 3.
            controller.enabled: true | controller.enabled: true, controller.replicaCount: 5 | controller.enabled to true and controller.replicaCount to 3.
            """)
    void anInstallationMustFitTheClaimsThatAreLeft(String before, String after, String advice) throws IOException {
        Map<String, String> files = KnownObjects.atInstallation(ChartFolder.files(BASE), claims(before));

        assertThat(problems(files, after)).singleElement().asString().contains("To keep the data, set " + advice);
        assertThat(problems(files, after, "coordination:kafka")).isEmpty();
        assertThat(problems(files, before)).isEmpty();
    }

    @Test
    void plainBrokersComeAndGoInCombinedMode() throws IOException {
        assertThat(problems("", "replicaCount: 4")).isEmpty();
        assertThat(problems("", "replicaCount: 5, voters: 3")).isEmpty();
        assertThat(problems("replicaCount: 5", "replicaCount: 6, voters: 5")).isEmpty();
        assertThat(problems("replicaCount: 5, voters: 3", "voters: 3"))
                .last()
                .asString()
                .contains("First keep replicaCount at 5, and set leavingBrokers to 2");
    }

    /** A scale-down leaves claims behind, so their number does not show the voters. */
    @Test
    void anInstallationOnTheClaimsOfPlainBrokersNamesItsVoters() throws IOException {
        Map<String, String> five =
                KnownObjects.atInstallation(ChartFolder.files(BASE), claims("replicaCount: 5, voters: 3"));
        Map<String, String> four = KnownObjects.atInstallation(ChartFolder.files(BASE), claims("replicaCount: 4"));

        assertThat(problems(five, "")).singleElement().asString().contains("also set voters to their number");
        assertThat(problems(five, "voters: 3")).isEmpty();
        assertThat(problems(four, "replicaCount: 4")).isEmpty();
        assertThat(problems(four, "replicaCount: 5, voters: 5")).hasSize(1);
    }

    @Test
    void claimsAloneHaveNoNodeIds() throws IOException {
        List<HasMetadata> running = running("", Left.ALL);
        running.addAll(claims(DEDICATED));

        assertThat(problems(KnownObjects.in(ChartFolder.files(BASE), running), DEDICATED))
                .singleElement()
                .asString()
                .contains("from combined mode to dedicated controllers");
    }

    @Test
    @Tag("thorough")
    void theStepsOfABreakWorkAfterAScaleDown() throws IOException {
        String[] tokens = {"encryption:kafka", "fewer-brokers:kafka-broker:3", "clients:kafka-broker:client"};
        String after = DEDICATED + ", " + TLS;

        for (Left left : List.of(Left.ALL, Left.CLAIMS)) {
            List<HasMetadata> running = running(DEDICATED, left);
            running.addAll(claims(DEDICATED + ", replicaCount: 5"));
            Map<String, String> files = KnownObjects.in(ChartFolder.files(BASE), running);

            assertThat(String.join("\n", problems(files, after))).contains(tokens);
            assertThat(problems(files, after, tokens)).isEmpty();
        }
    }

    @Test
    void aBreakEmptiesEmptyDirs() throws IOException {
        assertThat(problems("storage.persistent: false", "storage.persistent: false, " + TLS))
                .last()
                .asString()
                .contains("A break loses all topics and records");
        assertThat(problems("", TLS)).noneMatch(problem -> problem.contains("A break loses"));
    }

    @Test
    void otherCertificatesNeedTheSameCaOrABreak() throws IOException {
        assertThat(problems(TLS, "tls.enabled: true, tls.issuer: other"))
                .singleElement()
                .asString()
                .contains(
                        "from Certificates of Issuer ca to Certificates of Issuer other.",
                        "If the same CA signs the old and the new certificates, only add encryption:kafka to",
                        "&& kubectl delete certificate,secret -n kafka --ignore-not-found kafka-tls\"")
                .contains("'acceptedChanges={encryption:kafka}'");
        assertThat(problems(secret("a", "CN=a"), secret("b", "CN=a")))
                .singleElement()
                .asString()
                .contains("If the same CA signs")
                .doesNotContain("delete certificate");
    }

    @Test
    void aGeneratedCaIsAnotherCa() throws IOException {
        String generated = "tls.enabled: true, tls.generated: true";

        assertThat(problems(TLS, generated))
                .singleElement()
                .asString()
                .contains("from Certificates of Issuer ca to Certificates of the generated CA.");
        assertThat(problems(generated, generated + ", logLevel: WARN")).isEmpty();
    }

    @Test
    void anotherSubjectIsASuperUserFirst() throws IOException {
        assertThat(problems(secret("a", "CN=a"), secret("a", "CN=b")))
                .singleElement()
                .asString()
                .contains("first add the new subject to superUsers");
        assertThat(problems(secret("a", "CN=a"), secret("a", "CN=a") + ", superUsers: [CN=b]"))
                .isEmpty();
        assertThat(problems(secret("a", "CN=a") + ", superUsers: [CN=b]", secret("a", "CN=b") + ", superUsers: [CN=a]"))
                .isEmpty();
    }

    private static String secret(String name, String subject) {
        return "tls.enabled: true, tls.existingSecret: " + name + ", tls.subject: " + subject;
    }

    private List<String> problems(String before, String after, String... accepted) throws IOException {
        return problems(before, Left.ALL, after, accepted);
    }

    private List<String> problems(String before, Left left, String after, String... accepted) throws IOException {
        return problems(KnownObjects.in(ChartFolder.files(BASE), running(before, left)), after, accepted);
    }

    private List<String> problems(Map<String, String> files, String after, String... accepted) throws IOException {
        ChartFolder.allowAll(files);
        Map<String, Object> values = new TreeMap<>(
                Trees.map(Yaml.readAll(combination(BASE, after).valuesFile()).get(0)));
        values.put("acceptedChanges", List.of(accepted));
        HelmRun.Outcome outcome = ChartFolder.of(files, folder).render("kafka", "kafka", Yaml.write(values));
        assertThat(outcome.refusal()).matches("(?s)|.* problem\\(s\\)\n.*");
        return outcome.refusal()
                .lines()
                .filter(line -> line.startsWith("  "))
                .map(line -> line.substring(2, line.length() - 1))
                .toList();
    }

    private static List<HasMetadata> claims(String values) {
        return running(values, Left.CLAIMS).stream()
                .filter(PersistentVolumeClaim.class::isInstance)
                .toList();
    }

    private static List<HasMetadata> running(String values, Left left) {
        List<HasMetadata> objects =
                ClusterResources.of(combination(BASE, values).cluster()).objects();
        List<HasMetadata> running = new ArrayList<>();
        for (HasMetadata object : objects) {
            object.getMetadata().setAnnotations(Map.of("meta.helm.sh/release-name", "kafka"));
            if (left == Left.ALL || !(object instanceof StatefulSet set)) {
                running.add(object);
                continue;
            }
            String name = set.getMetadata().getName();
            for (int ordinal = 0; ordinal < set.getSpec().getReplicas(); ordinal++) {
                running.add(new PersistentVolumeClaimBuilder(
                                set.getSpec().getVolumeClaimTemplates().get(0))
                        .editMetadata()
                        .withName("data-" + name + "-" + ordinal)
                        .endMetadata()
                        .build());
                if (left == Left.PODS) {
                    running.add(UpgradeGuardTest.pod(objects, name, ordinal));
                }
            }
        }
        return running;
    }

    /** @param values the entries of a YAML map in one line, with paths as keys */
    private static Combination combination(String base, String values) {
        Combination combination = Combination.defaults(ChartBases.all().get(base));
        Map<String, Object> settings =
                new TreeMap<>(Trees.map(Yaml.readAll("{" + values + "}").get(0)));
        for (ChartValue value : combination.values()) {
            Object setting = settings.remove(value.path());
            if (setting != null) {
                combination = combination.with(value, setting instanceof Number number ? number.longValue() : setting);
            }
        }
        assertThat(settings).as("no values of the chart").isEmpty();
        return combination;
    }
}
