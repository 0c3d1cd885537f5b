package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** Values alone give the ready-made chart the logins and the address that clients of other charts use, and a Java agent. */
@ExtendWith(Cases.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReadyChartLoginsIT {
    private static final String NAMESPACE = "kafka-k8s-e2e-ready-logins";
    private static final String SERVER = "events:9092";
    private static final String NODE = "nodes.example.com";
    private static final String OUTSIDE = NODE + ":30700";
    private static final String ADMIN = "admin-kafka-credentials";

    private static final String VALUES = """
            service: {name: events}
            tls: {enabled: true, existingSecret: certificates, subject: CN=kafka}
            listeners: {client: {protocol: SASL_PLAINTEXT, acceptOpen: true}}
            externalAccess: {enabled: true, type: NodePort, host: nodes.example.com, firstNodePort: 30700, protocol: %s}
            users:
            - {name: admin, fullAccess: true}
            - {name: partner, produces: [ledger*], external: true}
            """;

    private static final String AGENT = """
            acceptedChanges: ["clients:kafka-broker:external", "clients:partner"]
            extraVolumes:
            - {name: source, configMap: {name: agent}}
            - {name: agent, emptyDir: {sizeLimit: 1Mi}}
            extraVolumeMounts: [{name: agent, mountPath: /opt/agent, readOnly: true}]
            initContainers:
            - name: copy-agent
              image: %1$s
              command: [cp, /source/agent.jar, /agent/]
              volumeMounts: [{name: source, mountPath: /source}, {name: agent, mountPath: /agent}]
              resources: {limits: {memory: 32Mi}}
            sidecars:
            - name: reader
              image: %1$s
              command: [sh, -c, "trap exit TERM; while sleep 1; do :; done"]
              volumeMounts: [{name: data, mountPath: /data, readOnly: true}]
              resources: {limits: {memory: 32Mi}}
            jvmOptions: ["-javaagent:/opt/agent/agent.jar", -Dagent.word=loaded]
            """;

    private final KafkaPods cluster = new KafkaPods(NAMESPACE, ReadyChart.RELEASE);
    private final Helm helm = ReadyChart.release(NAMESPACE);
    private final TopicsJob job = new TopicsJob(cluster);
    private final TestCertificates authority = TestCertificates.create();
    private KafkaClient admin;
    private OutsidePod outside;
    private TlsClient tls;
    private Topic topic;

    @BeforeAll
    void prepare() {
        Kubernetes.get().createNamespace(NAMESPACE);
    }

    @AfterAll
    void cleanUp() {
        if (outside != null) {
            outside.delete();
        }
        TestNamespace.cleanUp(NAMESPACE);
    }

    @Test
    @Order(1)
    @DisplayName("a user with full access logs in without TLS, at the address of another chart")
    void withoutTls(Records records) throws IOException {
        List<String> names = new ArrayList<>(ReadyChart.certificateNames(NAMESPACE));
        names.add(NODE);
        Map<String, String> certificate = authority.issue("CN=kafka", names);
        Kubernetes.get().createSecret(NAMESPACE, "certificates", certificate);
        helm.install(ReadyChart.values(VALUES.formatted("SASL_SSL")));
        cluster.awaitReady();
        assertThat(job.log()).contains("2 applications are as described");

        admin = KafkaClient.start(cluster, ADMIN).as(SERVER, KafkaClient.SECRETS + "/" + ADMIN + "/client.properties");
        assertThat(admin.run("cat " + admin.login().orElseThrow()))
                .contains("security.protocol=SASL_PLAINTEXT")
                .doesNotContain("ssl.");
        topic = Topic.create(admin, "ledger");
        topic.produce("first", 1000);
        records.check(topic);
        assertThat(admin.tool("kafka-acls.sh", "--add --allow-principal User:other --operation Describe --topic other"))
                .contains("User:other");
        outside = OutsidePod.start(cluster, NODE);
        tls = new TlsClient(outside::run, certificate.get("ca.crt"));
    }

    @Test
    @Order(2)
    @DisplayName("a user outside logs in with a password, which the Job checks inside")
    void passwordOutside(Records records) {
        helm.upgrade(ReadyChart.values(VALUES.formatted("SASL_SSL")));
        assertThat(job.log()).contains("2 applications are as described").doesNotContain("password set");

        String password = new String(
                Base64.getDecoder()
                        .decode(Kubernetes.get()
                                .client()
                                .secrets()
                                .inNamespace(NAMESPACE)
                                .withName("partner-kafka-credentials")
                                .get()
                                .getData()
                                .get("password")),
                StandardCharsets.UTF_8);
        assertThat(writeFromOutside(tls.user("partner", password), "password")).doesNotContain("ERROR");
        topic.written(List.of("password"));
        records.check(topic);
    }

    /** The partner loses its password while brokers restart. A deletion would make them forget the writer's password, too. */
    @Test
    @Order(3)
    @DisplayName("brokers load an agent and ask for certificates outside, while records are written")
    void agent(Records records) throws IOException {
        Kubernetes.get()
                .client()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("agent")
                        .withNamespace(NAMESPACE)
                        .endMetadata()
                        .addToBinaryData("agent.jar", Base64.getEncoder().encodeToString(Agent.jar()))
                        .build())
                .create();
        try (Load load = Load.start(admin, topic, 1)) {
            long started = System.nanoTime();
            helm.upgrade(ReadyChart.values(
                    VALUES.formatted("SSL") + AGENT.formatted(cluster.kafka().getImage())));
            cluster.awaitReady();
            records.took(started);
            load.stop();
        }

        assertThat(cluster.pods())
                .hasSize(3)
                .allSatisfy(pod ->
                        assertThat(cluster.log(pod.getMetadata().getName())).contains("The agent is loaded"));
        records.check(topic);
    }

    @Test
    @Order(4)
    @DisplayName("a client outside logs in with a certificate, and another subject may not write")
    void certificateOutside(Records records) {
        assertThat(job.log()).contains("2 applications are as described");

        assertThat(writeFromOutside(tls.certificate(authority.issue("CN=stranger", List.of("a"))), "forbidden"))
                .contains("AuthorizationException");
        assertThat(writeFromOutside(tls.certificate(authority.issue("CN=partner", List.of("a"))), "certificate"))
                .doesNotContain("ERROR");
        topic.written(List.of("certificate"));
        records.check(topic);
    }

    private String writeFromOutside(String properties, String record) {
        String file = KafkaClient.WORK + "/record";
        outside.run("echo " + record + " >" + file);
        return tls.console("kafka-console-producer.sh", OUTSIDE, properties, "--topic ledger <" + file);
    }

    /** A Java agent that prints a system property. */
    public static final class Agent {
        private Agent() {}

        public static void premain(String arguments) {
            System.out.println("The agent is " + System.getProperty("agent.word"));
        }

        static byte[] jar() throws IOException {
            Manifest manifest = new Manifest();
            manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
            manifest.getMainAttributes().putValue("Premain-Class", Agent.class.getName());
            String file = Agent.class.getName().replace('.', '/') + ".class";
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (JarOutputStream jar = new JarOutputStream(bytes, manifest);
                    InputStream code = Agent.class.getResourceAsStream("/" + file)) {
                jar.putNextEntry(new JarEntry(file));
                code.transferTo(jar);
            }
            return bytes.toByteArray();
        }
    }
}
