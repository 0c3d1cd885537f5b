package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.products.PropertiesFile;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client with the generated properties reaches each broker at the IP address of a template, and verifies the certificate there. */
@Tag("thorough")
class TemplatedAddressesTest {
    private static final String SECRET = "/etc/kafka-tls/" + TlsSecret.CLUSTER + "/";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerSocket> balancers = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void close() throws IOException {
        for (ServerSocket balancer : balancers) {
            balancer.close();
        }
        threads.shutdownNow();
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.1", "::1, [::1]"})
    void aClientReachesTheBrokersOfAllPools(String ip, String host)
            throws IOException, InterruptedException, GeneralSecurityException, ExecutionException {
        InetAddress here = InetAddress.getByName(ip);
        assumeTrue(NetworkInterface.getByInetAddress(here) != null, "this machine has no " + ip);
        int first = reserve(here);
        KafkaCluster cluster = cluster(Access.addresses(host + ":{id+" + (first - 7) + "}")
                .bootstrap(host + ":" + (first + 2))
                .viaLoadBalancers());
        LocalCertificate certificate = LocalCertificate.generate(
                folder.resolve("store.p12"), TlsSecret.subject(cluster).orElseThrow(), requested(cluster));
        Map<String, String> secret = Map.of(
                SECRET + "tls.key", certificate.key(),
                SECRET + "tls.crt", certificate.chain(),
                SECRET + "ca.crt", certificate.chain());
        String properties = Generator.manifests(cluster)
                .get("clients/public.properties")
                .replace("=ca.crt", "=" + Files.writeString(folder.resolve("ca.crt"), certificate.chain()))
                .replace(
                        "=client.pem",
                        "=" + Files.writeString(folder.resolve("client.pem"), certificate.key() + certificate.chain()));

        try (LocalCluster running =
                LocalCluster.start(cluster, Files.createDirectories(folder.resolve("claims")), secret)) {
            List<KafkaNode> brokers = running.brokers();
            assertThat(brokers)
                    .map(broker -> broker.address("PUBLIC"))
                    .containsExactly(host + ":" + first, host + ":" + (first + 1));
            for (int i = 0; i < balancers.size(); i++) {
                forward(balancers.get(i), brokers.get(i % 2));
            }
            KafkaUser client = new KafkaUser(properties);

            try (Admin admin = Admin.create(Map.copyOf(PropertiesFile.parse(properties)))) {
                for (int id : List.of(7, 8)) {
                    admin.createTopics(List.of(new NewTopic("on-" + id, Map.of(0, List.of(id)))))
                            .all()
                            .get();
                    assertThat(client.writes("on-" + id)).isEqualTo("done");
                }
            }
        }
    }

    private static KafkaCluster cluster(Access access) {
        return KafkaCluster.named("templated")
                .version(KafkaVersion.of(KafkaJars.version()))
                .coordination(KRaft.dedicated(1))
                .brokers(Brokers.of(1).firstNodeId(7))
                .brokerPool("bulk", Brokers.of(1).firstNodeId(8))
                .security(s -> s.certificates(Certificates.issuedBy("ca")))
                .listeners(Listener.mutualTls("public", 9094).access(access));
    }

    /** The hosts requested from cert-manager, in keytool's notation. The only DNS name that this test's pods use is localhost. */
    private static String requested(KafkaCluster cluster) {
        return TlsSecret.of(Layout.of(cluster)).get(0).hosts().stream()
                .filter(TlsSecret::isIpAddress)
                .collect(Collectors.joining(",ip:", "dns:localhost,ip:", ""));
    }

    /** Opens three ports in a row, and returns the first. */
    private int reserve(InetAddress here) throws IOException {
        for (int port = 20_000; port < 30_000 && balancers.size() < 3; port++) {
            try {
                balancers.add(new ServerSocket(port, 50, here));
            } catch (BindException taken) {
                for (ServerSocket balancer : balancers) {
                    balancer.close();
                }
                balancers.clear();
            }
        }
        return balancers.get(0).getLocalPort();
    }

    /** Forwards connections to a broker, as a load balancer does. */
    private void forward(ServerSocket balancer, KafkaNode broker) {
        int port = Integer.parseInt(broker.setting("listeners").replaceFirst(".*PUBLIC://localhost:([0-9]+).*", "$1"));
        untilClosed(() -> {
            while (true) {
                Socket client = balancer.accept();
                Socket server = new Socket("localhost", port);
                untilClosed(() -> copy(client, server));
                untilClosed(() -> copy(server, client));
            }
        });
    }

    private static long copy(Socket from, Socket to) throws IOException {
        try (from;
                to) {
            return from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A closed socket ends the task with an exception.
    private void untilClosed(Callable<Long> task) {
        threads.submit(task);
    }
}
