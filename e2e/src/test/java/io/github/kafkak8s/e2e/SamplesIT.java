package io.github.kafkak8s.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.kafka.CompanyKafka;
import com.example.kafka.DevKafka;
import com.example.kafka.DevelopmentShop;
import com.example.kafka.ExternalKafka;
import com.example.kafka.FastDisksKafka;
import com.example.kafka.GcpKafka;
import com.example.kafka.LaptopKafka;
import com.example.kafka.MigratingKafka;
import com.example.kafka.MineKafka;
import com.example.kafka.MirroredKafka;
import com.example.kafka.ObservedKafka;
import com.example.kafka.OrdersKafka;
import com.example.kafka.PaymentsKafka;
import com.example.kafka.PixyKafka;
import com.example.kafka.ProductionShop;
import com.example.kafka.ReadyKafka;
import com.example.kafka.SecuredKafka;
import com.example.kafka.StockKafka;
import io.github.kafkak8s.e2e.clusters.SmallMinikube;
import io.github.kafkak8s.e2e.clusters.SmallTest;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.companion.MirrorMaker;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.listener.Tokens;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.Image;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.records.Copy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Every sample starts, completes its Jobs, and serves a client. Each case is named like the sample's folder. */
@ExtendWith(Cases.class)
@Execution(ExecutionMode.CONCURRENT)
class SamplesIT {
    private static final String USER = "tester";
    private static final Queue<CompletableFuture<Void>> DELETIONS = new ConcurrentLinkedQueue<>();

    private final List<String> started = new ArrayList<>();
    private String namespace;

    @BeforeEach
    void createNamespace(TestInfo test) {
        namespace = create("kafka-k8s-e2e-sample-" + test.getDisplayName());
    }

    /** The next sample starts meanwhile. */
    @AfterEach
    void deleteNamespaces() {
        started.forEach(name -> DELETIONS.add(CompletableFuture.runAsync(() -> TestNamespace.cleanUp(name))));
    }

    @AfterAll
    static void awaitDeletions() {
        DELETIONS.forEach(CompletableFuture::join);
    }

    @Test
    @DisplayName("none-is-missing")
    void everyFolderHasACase() throws IOException {
        try (Stream<Path> folders = Files.list(Path.of(System.getProperty("rootDirectory"), "samples"))) {
            assertThat(Stream.of(SamplesIT.class.getDeclaredMethods())
                            .flatMap(method -> Stream.ofNullable(method.getAnnotation(DisplayName.class)))
                            .map(DisplayName::value))
                    .containsAll(folders.filter(folder -> Files.exists(folder.resolve("pom.xml")))
                            .map(folder -> folder.getFileName().toString())
                            .toList());
        }
    }

    @Test
    @DisplayName("company")
    void company(Records records) throws IOException, GeneralSecurityException {
        KafkaCluster sample = new CompanyKafka().define();
        // Neither the sample's issuer nor its image with plugins exists.
        Tokens tokens =
                FixedIssuer.start(namespace, sample.listeners().get(0).tokens().orElseThrow(), "checkout");
        RunningSample company = start(sample.listeners(sample.listeners().stream()
                        .map(listener -> Copy.withPresent(listener, Listener::tokens, tokens))
                        .toArray(Listener[]::new))
                .brokers(sample.brokers().additions(plugins -> Additions.none()))
                .applications(sample.provisioning().applications().stream()
                        .map(this::inOwnNamespace)
                        .toArray(Application[]::new)));

        Map<String, String> credentials = RunningSample.secret(namespace + "-checkout", "checkout-kafka-credentials");
        records.check(company.exchange("checkout", credentials.get("client.properties")));
    }

    @Test
    @DisplayName("dev")
    void dev(Records records) throws IOException {
        records.check(start(new DevKafka().define()).exchange(USER));
    }

    @Test
    @DisplayName("external")
    void external(Records records) throws IOException {
        records.check(start(withNodePorts(new ExternalKafka().define(), 30900)).exchange(USER));
    }

    @Test
    @DisplayName("fast-disks")
    void fastDisks(Records records) throws IOException {
        records.check(start(new FastDisksKafka().define()).exchange(USER));
    }

    @Test
    @DisplayName("gcp-statefulset")
    void gcpStatefulset(Records records) throws IOException {
        records.check(start(new GcpKafka().define()).exchange(USER));
    }

    @Test
    @DisplayName("kafkacluster")
    void kafkacluster(Records records) throws IOException {
        records.check(start(withNodePorts(new SmallTest().define(), 30800)).exchange(USER));
    }

    @Test
    @DisplayName("kraft-production")
    void kraftProduction(Records records) throws IOException {
        records.check(start(new PaymentsKafka().define()).exchange(USER));
    }

    @Test
    @DisplayName("laptop")
    void laptop(Records records) throws IOException {
        records.check(start(new LaptopKafka().define()).exchange(USER));
    }

    @Test
    @DisplayName("migrating")
    void migrating(Records records) throws IOException {
        KafkaCluster sample = new MigratingKafka().define();
        KRaft.Migration migration = (KRaft.Migration) sample.coordination();
        // A migration starts from a running cluster, whose id ZooKeeper's brokers choose.
        RunningSample running = start(
                Copy.with(sample, KafkaCluster::clusterId, Optional.empty()).coordination(migration.from()));
        running.exchange(USER);
        KafkaCluster same = sample.clusterId(running.client().clusterId());
        running.change(same.coordination(KRaft.migration(migration.from(), migration.to(), KRaft.Phase.CONTROLLERS)));
        running.change(same);

        KafkaPods pods = running.client().cluster();
        Waits.await("the copy of the metadata", Duration.ofMinutes(3))
                .until(() -> pods.uids().keySet().stream()
                        .filter(pod -> pod.contains("-controller-"))
                        .anyMatch(pod -> pods.resource(pod).getLog().contains("Completed migration of metadata")));
        records.check(running.read());
    }

    @Test
    @DisplayName("minikube-hostpath")
    void minikubeHostpath(Records records) throws IOException {
        records.check(start(new SmallMinikube().define()).exchange(USER));
    }

    @Test
    @DisplayName("mirrored")
    void mirrored(Records records) throws IOException {
        // The old cluster does not exist, so one broker with the same kind of login replaces it.
        KafkaCluster sample = new MirroredKafka().define();
        RunningSample old = start(KafkaCluster.named("old")
                .version(sample.version())
                .brokers(Brokers.of(1))
                .security(s -> s.certificates(Certificates.issuedBy("kafka-ca"))));
        old.exchange("mirror");
        Kubernetes.get()
                .createSecret(
                        namespace,
                        "old-kafka-ca",
                        Map.of("ca.crt", old.certificate().get("ca.crt")));
        Kubernetes.get().createSecret(namespace, "old-kafka-login", Map.of("password", RunningSample.PASSWORD));
        String address = old.client().cluster().bootstrap();

        records.check(start(sample.companions(
                        mirror -> Copy.with((MirrorMaker) mirror, MirrorMaker::bootstrapServers, address)))
                .read());
    }

    @Test
    @DisplayName("observed")
    void observed(Records records) throws IOException {
        records.check(start(new ObservedKafka().define()).exchange(USER));
    }

    @Test
    @DisplayName("ready-chart")
    void readyChart(Records records) throws IOException {
        records.check(start(new ReadyKafka().define()).exchange(USER));
    }

    @Test
    @DisplayName("secured")
    void secured(Records records) throws IOException {
        records.check(start(new SecuredKafka().define()).exchange(USER));
    }

    @Test
    @DisplayName("secured-zookeeper")
    void securedZooKeeper(Records records) throws IOException {
        Kubernetes.get().createSecret(namespace, "stock-users", Map.of("scanner", RunningSample.PASSWORD));
        records.check(start(new StockKafka().define()).exchange(USER));
    }

    @Test
    @DisplayName("taken-over")
    void takenOver(Records records) throws IOException {
        String password = RunningSample.PASSWORD;
        Kubernetes.get()
                .createSecret(
                        namespace,
                        "mine-kafka-user-passwords",
                        Map.of(
                                "inter-broker-password",
                                password,
                                "controller-password",
                                password,
                                "client-passwords",
                                password));
        records.check(start(new MineKafka().define())
                .exchange("user1", RunningApplication.login("", "SASL_PLAINTEXT", "user1", password)));
    }

    @Test
    @DisplayName("topics-as-code")
    void topicsAsCode(Records records) throws IOException {
        records.check(start(new ProductionShop().define()).exchange(USER));
        records.check(new RunningSample(create(namespace + "-dev"), new DevelopmentShop().define()).exchange(USER));
    }

    @Test
    @DisplayName("unity-pixy")
    void unityPixy(Records records) throws IOException {
        KafkaCluster sample = new PixyKafka().define();
        // The sample's image does not exist.
        Brokers brokers = sample.brokers().image(Image.kafka("docker.io/apache/kafka:" + sample.version()));
        records.check(start(sample.brokers(brokers)).exchange(USER));
    }

    @Test
    @DisplayName("zookeeper-production")
    void zooKeeperProduction(Records records) throws IOException {
        records.check(start(new OrdersKafka().define()).exchange(USER));
    }

    private RunningSample start(KafkaCluster sample) throws IOException {
        return new RunningSample(namespace, sample);
    }

    private String create(String name) {
        started.add(name);
        Kubernetes.get().createNamespace(name);
        return name;
    }

    private Application inOwnNamespace(Application application) {
        String name = application.name();
        String own = create(namespace + "-" + name);
        Kubernetes.get().createSecret(own, name + "-oauth", Map.of("client-id", name, "client-secret", "unchecked"));
        return application.namespace(own);
    }

    /** Two samples name the same node ports, and other tests run these samples too. */
    private static KafkaCluster withNodePorts(KafkaCluster sample, int first) {
        return sample.listeners(sample.listeners().stream()
                .map(listener -> listener.access() instanceof Access.NodePorts ports
                        ? listener.access(Copy.with(ports, Access.NodePorts::firstPort, first))
                        : listener)
                .toArray(Listener[]::new));
    }
}
