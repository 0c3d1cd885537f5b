package io.github.kafkak8s.products;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.github.kafkak8s.Generator;
import io.github.kafkak8s.chart.Thorough;
import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.layout.TlsSecret;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.model.listener.Listener;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Java clients accept the certificate at each address that brokers advertise outside, also if the address is no name. */
class CertifiedAddressesTest {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final char[] PASSWORD = "changeit".toCharArray();

    @TempDir
    private Path folder;

    static Stream<Arguments> listeners() {
        Listener listener = Listener.scram("public", 9094);
        Certificates own = Certificates.issuedByClusterIssuer("other-ca");
        return Stream.of(
                        Access.nodePorts("192.0.2.21", 30100),
                        Access.nodePorts("2001:db8::21", 30100),
                        Access.addresses("[2001:db8::21]:9094", "kafka-1.example.com:9094", "192.0.2.23:9094"))
                .map(listener::access)
                .flatMap(outside -> Stream.of(
                        Arguments.of(outside, "c-tls"), Arguments.of(outside.certificates(own), "c-tls-public")))
                .limit(Thorough.rounds(2, 6));
    }

    @ParameterizedTest
    @MethodSource("listeners")
    void clientsAcceptTheCertificate(Listener listener, String certificate)
            throws IOException, InterruptedException, GeneralSecurityException {
        KafkaCluster cluster = KafkaCluster.named("c")
                .security(s -> s.certificates(Certificates.issuedBy("ca")))
                .listeners(Listener.scram("client", 9092), listener);
        assertThat(Check.problems(cluster)).isEmpty();
        SSLContext tls = context(issue(certificate(cluster, certificate)));

        for (String host : advertised(cluster)) {
            assertThatCode(() -> connect(tls, host)).as(host).doesNotThrowAnyException();
        }
        assertThatThrownBy(() -> connect(tls, "192.0.2.99")).isInstanceOf(SSLHandshakeException.class);
    }

    private List<String> advertised(KafkaCluster cluster) throws IOException, InterruptedException {
        List<String> hosts = new ArrayList<>();
        for (PodFiles files : PodFiles.of(cluster)) {
            for (String pod : files.pods()) {
                String listeners = PropertiesFile.parse(
                                PodStart.run(files, pod, folder).server().config())
                        .get("advertised.listeners");
                hosts.add(
                        TlsSecret.host(listeners.replaceFirst(".*PUBLIC://", "").replaceFirst(",.*", "")));
            }
        }
        assertThat(hosts).hasSizeGreaterThan(1);
        return hosts;
    }

    private static JsonNode certificate(KafkaCluster cluster, String name) throws IOException {
        for (String manifest : Generator.manifests(cluster).values()) {
            if (manifest.contains("kind: Certificate\n")) {
                JsonNode certificate = YAML.readTree(manifest);
                if (certificate.at("/metadata/name").asText().equals(name)) {
                    return certificate.get("spec");
                }
            }
        }
        throw new AssertionError("no Certificate " + name);
    }

    /** What cert-manager would make of it, but signed by itself. */
    private KeyStore issue(JsonNode certificate) throws IOException, InterruptedException, GeneralSecurityException {
        List<String> hosts = new ArrayList<>();
        certificate.path("dnsNames").forEach(name -> hosts.add("dns:" + name.asText()));
        certificate.path("ipAddresses").forEach(address -> hosts.add("ip:" + address.asText()));
        Path store = folder.resolve("server.p12");
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        Process process = new ProcessBuilder(
                        keytool,
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-alias",
                        "server",
                        "-dname",
                        "CN=c",
                        "-ext",
                        "san=" + String.join(",", hosts),
                        "-storetype",
                        "PKCS12",
                        "-keystore",
                        store.toString(),
                        "-storepass",
                        new String(PASSWORD))
                .inheritIO()
                .start();
        assertThat(process.waitFor()).isZero();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream input = Files.newInputStream(store)) {
            keys.load(input, PASSWORD);
        }
        return keys;
    }

    private static SSLContext context(KeyStore keys) throws IOException, GeneralSecurityException {
        KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        own.init(keys, PASSWORD);
        TrustManagerFactory trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        KeyStore authorities = KeyStore.getInstance("PKCS12");
        authorities.load(null, null);
        authorities.setCertificateEntry("ca", keys.getCertificate("server"));
        trusted.init(authorities);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
        return context;
    }

    /** As clients of Kafka do it, which compare the certificate with the host. The server is on this machine, whatever that is. */
    private static void connect(SSLContext tls, String host) throws IOException {
        InetAddress here = InetAddress.getLoopbackAddress();
        try (var server = (SSLServerSocket) tls.getServerSocketFactory().createServerSocket(0, 1, here);
                Socket connection = new Socket(here, server.getLocalPort())) {
            CompletableFuture<Void> answer = CompletableFuture.runAsync(() -> {
                try (var accepted = (SSLSocket) server.accept()) {
                    accepted.startHandshake();
                } catch (IOException refused) {
                    // The client says why.
                }
            });
            try (var client =
                    (SSLSocket) tls.getSocketFactory().createSocket(connection, host, server.getLocalPort(), true)) {
                SSLParameters parameters = client.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                client.setSSLParameters(parameters);
                client.startHandshake();
            }
            answer.join();
        }
    }
}
