package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.changes.Changes;
import io.github.kafkak8s.chart.ChartInfo;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.Namespace;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.plan.Delivery;
import io.github.kafkak8s.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications in other namespaces log in with the Secrets that the Job fills, with Keycloak's tokens or with passwords. */
class TokensIT {
    private static final String KAFKA = "kafka-k8s-e2e-tokens";
    private static final String SHOP = KAFKA + "-shop";
    private static final String MISSING = KAFKA + "-missing";
    private static final Duration PATIENCE = Duration.ofMinutes(8);
    private static final KafkaPods PODS = new KafkaPods(KAFKA, "tokens");
    private static final TopicsJob JOB = new TopicsJob(PODS);
    private static final Application CART = Application.named("cart")
            .produces("orders")
            .consumes("orders")
            .namespace(SHOP)
            .oauthClient(Keycloak.client("cart"));
    private static final Application BILLING = Application.named("billing").consumes("orders");

    /** As docs/topics.md describes it. Arguments: the application, the image. */
    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: %1$s}
            spec:
              terminationGracePeriodSeconds: 1
              securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
              containers:
                - name: client
                  image: %2$s
                  command: [sleep, '3600']
                  resources: {requests: {cpu: 200m}}
                  securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                  env:
                    - {name: LOG_DIR, value: /tmp}
                    - {name: KAFKA_JVM_PERFORMANCE_OPTS, value: '-XX:+UseSerialGC -XX:TieredStopAtLevel=1'}
                    - name: JAVA_TOOL_OPTIONS
                      valueFrom: {secretKeyRef: {name: %1$s-kafka-credentials, key: java.options, optional: true}}
                  volumeMounts: [{name: kafka, mountPath: /etc/kafka-credentials}]
              volumes: [{name: kafka, secret: {secretName: %1$s-kafka-credentials}}]
            """;

    private static Keycloak keycloak;

    @TempDir
    private Path folder;

    private Shell shell;
    private KafkaCluster now;

    @BeforeAll
    static void startIssuer() {
        Kubernetes.get().require();
        keycloak = Keycloak.start("docker.io/apache/kafka:" + KafkaVersion.V4_4_0, List.of("cart", "search", "test"));
    }

    @AfterAll
    static void cleanUp() {
        List.of(KAFKA, SHOP, Keycloak.NAMESPACE).forEach(TestNamespace::cleanUp);
    }

    @BeforeEach
    void createNamespaces() {
        shell = new Shell(folder);
        List.of(KAFKA, SHOP).forEach(Kubernetes.get()::createNamespace);
        keycloak.store("cart", SHOP);
        keycloak.store("test", KAFKA);
    }

    private static KafkaCluster cluster(KafkaVersion version) {
        return KafkaCluster.named(PODS.cluster())
                .namespace(Namespace.existing(KAFKA))
                .version(version)
                .brokers(Brokers.of(1).jvmOption("-XX:TieredStopAtLevel=1"))
                .security(s ->
                        s.certificates(Certificates.secret(TlsCluster.SECRET).subject("CN=kafka")))
                .listeners(Listener.oauth("client", 9092, Keycloak.tokens()))
                .topics(Topic.named("orders"), Topic.named("chaos"))
                .small();
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.4.0", "3.9.1"})
    void manifests(String version) throws IOException {
        KafkaCluster base = cluster(KafkaVersion.of(version))
                .listeners(
                        Listener.oauth("client", 9092, Keycloak.tokens().testClient(Keycloak.client("test"))),
                        Listener.scram("passwords", 9094))
                .provisioning(p -> p.testClients("chaos"));

        aMissingNamespaceHoldsUpNobody(base.applications(
                CART.quota(q -> q.produceRate(Size.of("100Ki"))),
                BILLING,
                Application.named("absent").consumes("orders").namespace(MISSING)));
        theJobMayUseOnlyItsSecrets();
        tokensOpenWhatIsDescribed();
        assertThat(throttleMillis()).isGreaterThan(1000);
        theTestClientsLogIn();

        String password = password(KAFKA);
        assertThat(follow(base.applications(CART, BILLING.namespace(SHOP))))
                .contains("user " + Keycloak.user("cart") + ": quota producer_byte_rate removed")
                .doesNotContain("password set");
        assertThat(password(SHOP)).isEqualTo(password);
        assertThat(shell.run("kubectl get secret -o name -n " + KAFKA)).doesNotContain("billing");
        start("billing");
        assertThat(read("billing")).contains("first order");
        assertThat(throttleMillis()).isZero();

        // Another client of the listener keeps the namespace among its peers, so that the brokers refuse, not the
        // network.
        keycloak.store("search", SHOP);
        Application search =
                Application.named("search").consumes("orders").namespace(SHOP).oauthClient(Keycloak.client("search"));
        assertThat(follow(base.applications(search, BILLING.namespace(SHOP))))
                .contains("user " + Keycloak.user("cart") + ": removed");
        assertThat(objects()).doesNotContain("cart-kafka-credentials", ".cart").contains(".billing");
        assertThat(write("orders")).contains("AuthorizationException");
    }

    @Test
    void aChartWithOnlyAnOAuthListener() throws IOException {
        now = cluster(KafkaVersion.V4_4_0).applications(CART);
        new TlsCluster(PODS).renew(now);
        Helm helm = new Helm(save("chart", Generator.chart(now, ChartInfo.of("1.0.0"))), PODS.cluster(), KAFKA);

        helm.install(Map.of());
        PODS.awaitReady();
        assertThat(JOB.log()).contains("done: ");
        tokensOpenWhatIsDescribed();
        helm.test();
        helm.uninstall();

        assertThat(objects().lines()).containsExactly("secret/cart-oauth");
    }

    private void aMissingNamespaceHoldsUpNobody(KafkaCluster first) throws IOException {
        now = first;
        new TlsCluster(PODS).renew(first);
        save("deploy", Generator.manifests(first));
        assertThatThrownBy(() -> shell.run("kubectl apply --server-side -k deploy"))
                .hasMessageContaining("namespaces \"" + MISSING + "\" not found");
        PODS.awaitReady();
        Waits.await("the first run of the Job", PATIENCE)
                .untilAsserted(() -> assertThat(
                                shell.run("kubectl logs --tail=-1 -l app.kubernetes.io/component=topics -n " + KAFKA))
                        .contains("user billing: password set", "quota producer_byte_rate set to 102400")
                        .contains("problem: application absent: Secret " + MISSING
                                + "/absent-kafka-credentials: this Job"
                                + " has no permission to GET it. Check that the namespace " + MISSING + " exists."));
        JOB.forget();
    }

    private void theJobMayUseOnlyItsSecrets() {
        assertThat(shell.run("""
                        can() { kubectl auth can-i -n %s --as system:serviceaccount:%s:tokens-topics "$@" || true; }
                        can patch secret/cart-kafka-credentials; can get secret/cart-oauth
                        can patch secret/cart-oauth; can get secret/other; can list secrets; can create secrets
                        """.formatted(SHOP, KAFKA)).lines()).containsExactly("yes", "yes", "no", "no", "no", "no");
    }

    private void tokensOpenWhatIsDescribed() throws IOException {
        start("cart");
        assertThat(write("orders")).doesNotContain("Exception");
        assertThat(read("cart")).contains("first order");
        assertThat(write("chaos")).contains("TopicAuthorizationException");
    }

    private void theTestClientsLogIn() {
        Waits.await("records of the test clients", PATIENCE)
                .untilAsserted(() -> assertThat(
                                shell.run("kubectl logs deployment/tokens-test-clients -c consumer -n " + KAFKA))
                        .containsPattern("read [1-9][0-9]* records, 0 missing"));
    }

    /** Runs the commands of the plan, and returns the log of the Job. */
    private String follow(KafkaCluster next) throws IOException {
        Map<String, String> old = Generator.manifests(now);
        Map<String, String> rendered = Generator.manifests(next);
        // The default peers lose each namespace that its last application leaves.
        Changes changes = Changes.between(old, rendered).accepting(List.of("clients:tokens-broker:passwords"));
        assertThat(changes.refusals()).isEmpty();
        JOB.forget();
        save("deploy", rendered);
        Plan.of(next.name(), Delivery.ofManifests("deploy"), old, rendered, changes).steps().stream()
                .flatMap(step -> step.commands().stream())
                .forEach(shell::run);
        now = next;
        return JOB.log();
    }

    private Path save(String name, Map<String, String> files) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = folder.resolve(name).resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        return folder.resolve(name);
    }

    private void start(String application) throws IOException {
        Files.writeString(
                folder.resolve("pod.yaml"),
                POD.formatted(application, PODS.kafka().getImage()));
        shell.run("kubectl create -f pod.yaml -n " + SHOP);
        shell.run("kubectl wait --for=condition=Ready --timeout=5m -n " + SHOP + " pod/" + application);
    }

    /** The output of a script in the pod of an application, whatever its exit code. */
    private String run(String application, String script) {
        return Command.run(
                Kubernetes.get().client().pods().inNamespace(SHOP).withName(application),
                "client",
                "cd /etc/kafka-credentials; PATH=$PATH:/opt/kafka/bin; " + script + " 2>&1 || true",
                PATIENCE);
    }

    private String write(String topic) {
        return run(
                "cart",
                "echo first order | kafka-console-producer.sh --bootstrap-server $(cat bootstrap.servers)"
                        + " --producer.config client.properties --topic " + topic);
    }

    private String read(String application) {
        return run(
                application,
                "kafka-console-consumer.sh --bootstrap-server $(cat bootstrap.servers) --consumer.config"
                        + " client.properties --topic orders --from-beginning --max-messages 1"
                        + KafkaClient.READ_TIMEOUT);
    }

    /** The longest delay that brokers impose on a producer of two megabytes. */
    private double throttleMillis() {
        String output = run(
                "cart",
                "kafka-run-class.sh org.apache.kafka.tools.ProducerPerformance --producer.config client.properties"
                        + " --topic orders --num-records 20 --record-size 100000 --throughput -1 --print-metrics");
        List<String> lines = output.lines()
                .filter(line -> line.contains("20 records sent") || line.contains("produce-throttle-time-max"))
                .toList();
        System.out.println("Kafka " + now.version() + ": " + lines);
        assertThat(lines).as(output).hasSize(2);
        return Double.parseDouble(lines.get(1).replaceFirst(".*: *", ""));
    }

    private String password(String namespace) {
        return shell.run("kubectl get secret billing-kafka-credentials -o 'jsonpath={.data.password}' -n " + namespace);
    }

    private String objects() {
        return shell.run("kubectl get secret,role,rolebinding -o name -n " + SHOP);
    }
}
