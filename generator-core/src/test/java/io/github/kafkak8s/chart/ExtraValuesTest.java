package io.github.kafkak8s.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the ready-made chart says about logins, added containers, names and zones. {@link ParityTest} compares what it renders. */
class ExtraValuesTest {
    private static final Pattern EXAMPLE = Pattern.compile("(?s)```yaml\n(.*?)```");

    @TempDir
    static Path folder;

    private static ChartFolder chart;

    @BeforeAll
    static void writeChart() throws IOException {
        chart = ChartFolder.of("ready-chart", folder);
    }

    private static HelmRun.Outcome render(String values) throws IOException {
        return chart.render(
                "kafka",
                "kafka",
                "{"
                        + values.replace("TLS", "tls: {enabled: true, generated: true}")
                                .replace("SMALL", "name: a, image: 'a:1', resources: {limits: {memory: 64Mi}}")
                        + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            listeners: {client: {protocol: SASL_PLAINTEXT}} | Add tls: {enabled: true, generated: true}, and list your clients in users
            TLS, listeners: {client: {protocol: SASL_PLAINTEXT}} | anyone who captures the traffic can read records
            TLS, listeners: {client: {protocol: PLAINTEXT}} | anyone who reaches the port can read, write and delete all records
            TLS, listeners: {client: {protocol: SSL}}, companions: {kafkaExporter: {enabled: true}} | companions.kafkaExporter.enabled: needs a password
            TLS, externalAccess: {enabled: true, domain: a.com, protocol: SASL_PLAINTEXT} | set externalAccess.acceptOpen to true
            TLS, plainUsers: {names: [a]} | plainUsers.existingSecret: is empty
            TLS, plainUsers: {names: [a], existingSecret: a}, env: {PLAIN_PASSWORD_client_a: b} | env.PLAIN_PASSWORD_client_a: would replace a password from plainUsers.existingSecret. If clients use this password, first copy it into the key a of
            TLS, plainUsers: {existingSecret: a} | plainUsers.existingSecret: has no effect without plainUsers.names
            TLS, listeners: {client: {protocol: SSL}}, plainUsers: {names: [a], existingSecret: a} | no listener accepts passwords
            TLS, users: [{name: a, fullAccess: true, owns: [a]}] | users[a].fullAccess: includes all other permissions
            TLS, users: [{name: a, fullAccess: true, external: true}] | users[a].external: needs a listener for clients outside
            TLS, users: [{name: a, fullAccess: true, subject: CN=a}] | users[a].subject: has no effect
            TLS, listeners: {client: {protocol: SSL}}, users: [{name: a, owns: [a], subject: "CN=kafka,OU=kafka"}] | is already the subject of another user or of the cluster
            listeners: {client: {port: 9093}} | listeners.client.port: 9093 is reserved
            service: {name: kafka-broker-headless} | service.name: kafka-broker-headless is reserved
            serviceAccount: {name: kafka-topics} | is the name of another ServiceAccount
            companions: {kafbatUi: {enabled: true}} | companions.kafbatUi.loginSecret: is empty
            extraVolumes: [{name: a, emptyDir: {}}] | extraVolumes[a].emptyDir: has no sizeLimit
            extraVolumes: [{name: a}] | extraVolumes[a]: needs exactly one source
            extraVolumes: [{name: a, secret: {secretName: a}}] | extraVolumes[a]: is not mounted by any container
            extraVolumeMounts: [{name: a, mountPath: /opt/kafka/libs}] | /opt/kafka/libs collides with /opt/kafka
            sidecars: [{name: a, image: busybox}] | sidecars[a].image: busybox can change between two pods
            sidecars: [{name: a, image: "a:1"}] | sidecars[a].resources.limits.memory: is missing
            sidecars: [{SMALL, ports: [{name: a, containerPort: 9092}]}] | a or 9092 belongs to another port
            sidecars: [{SMALL, args: [--password, abc]}] | sidecars[a].args: looks like a secret
            sidecars: [{SMALL, securityContext: {privileged: true}}] | as the Pod Security Standard restricted requires
            sidecars: [{SMALL}], initContainers: [{SMALL}] | sidecars[a]: has the name of another container
            controller: {sidecars: [{SMALL}]} | For the pods that store records, use sidecars instead
            sidecars: [{name: a, image: "a:1", resources: {limits: {memory: 64Mi, ephemeral-storage: 10Mi}}}] | the limit of sidecars[a] would apply to the whole pod
            sidecars: [{SMALL, env: [{name: HOST, value: a}, {name: ADDRESS, value: "$(HOST):80"}]}] | ADDRESS refers to HOST
            sidecars: [{SMALL, envFrom: [{secretRef: null}]}] | has no source. Write secretRef: {name: NAME}
            extraVolumeMounts: [{name: a, mountPath: /etc/kafka-k8s-jmx-rules}] | collides with /etc/kafka-k8s-jmx-rules
            jvmOptions: ["-XX:MaxDirectMemorySize=512Mi"] | Write -XX:MaxDirectMemorySize=512M.
            TLS, service: {type: LoadBalancer}, listeners: {client: {protocol: PLAINTEXT, acceptOpen: true}} | would give anyone outside Kubernetes full access
            externalAccess: {protocol: none} | must be one of SSL,
            service: {ports: {client: 29092}} | Set listeners.client.port to 29092
            jvmOptions: [-Xmx1g] | jvmOptions: -Xmx1g conflicts with the options that the chart sets
            jvmOptions: ["-Da=$(id)"] | punctuation that a shell ignores
            storage: {persistent: false}, resources: {limits: {ephemeral-storage: 1Gi}} | Use at least 1280Mi
            openshift: true, podSecurityContext: {runAsUser: 1001} | podSecurityContext: has no effect with openshift
            """)
    void valuesThatCannotWorkAreRefused(String values, String problem) throws IOException {
        assertThat(render(values).refusal()).contains(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            fullnameOverride: events, service: {name: events}, listeners: {client: {protocol: PLAINTEXT}} | bootstrap-service=events
            service: {name: events}, TLS | events events.kafka events.kafka.svc events.kafka.svc.cluster.local
            service: {name: events}, tls: {enabled: true, issuer: ca} | events.kafka.svc.cluster.local
            clusterId: MkU3OEVBNTcwNTJENDM2Qk | --cluster-id MkU3OEVBNTcwNTJENDM2Qk
            TLS, listeners: {client: {protocol: PLAINTEXT, acceptOpen: true}} | super.users=User:CN=kafka,OU=kafka;User:ANONYMOUS
            TLS, users: [{name: a, fullAccess: true}] | full.access=true
            podSecurityContext: {runAsNonRoot: true, fsGroup: 2000} | fsGroup: 2000
            sidecars: "", extraVolumes: {}, controller: {initContainers: ""} | kind: StatefulSet
            rack: {enabled: true} | broker.rack=$zone
            strictSpread: true, topologySpread: false | whenUnsatisfiable: DoNotSchedule
            """)
    void valuesHaveTheirEffect(String values, String text) throws IOException {
        assertThat(render(values).yaml()).contains(text);
    }

    @Test
    @Tag("thorough")
    void theBootstrapServiceCannotTakeANameOfTheDescription() throws IOException {
        assertThat(ChartFolder.of("unity-pixy", folder)
                        .render("a", "a", "service: {name: kafka}")
                        .refusal())
                .contains("service.name: kafka is the name of a headless Service");
    }

    @Test
    void theExamplesOfTheReadmeRender() throws IOException {
        List<String> examples = EXAMPLE.matcher(ChartFolder.files("ready-chart").get("README.md"))
                .results()
                .map(example -> example.group(1))
                .filter(example -> !example.startsWith("apiVersion"))
                .toList();

        assertThat(examples).hasSizeGreaterThan(6);
        for (String example : examples) {
            assertThat(chart.render("kafka", "kafka", example).refusal())
                    .as(example)
                    .isEmpty();
        }
    }
}
