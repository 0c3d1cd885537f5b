package io.github.kafkak8s.products;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What counts as a sign of life. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SignOfLifeTest {
    private static final String PASSWORD = "changeit";

    @TempDir
    private Path folder;

    @Test
    void aServerThatOnlyAcceptsConnectionsDoesNotAnswer() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            assertThat(SignOfLife.OPEN.isGivenAt("localhost", server.getLocalPort(), 1))
                    .isFalse();
        }
    }

    @Test
    void aClosedPortDoesNotAnswer() throws Exception {
        ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        server.close();

        assertThat(SignOfLife.OPEN.isGivenAt(server.getLocalPort())).isFalse();
    }

    /** For example one that has too many connections. */
    @Test
    void aServerThatClosesTheConnectionAnswers() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> closed = CompletableFuture.runAsync(() -> accept(server));

            assertThat(SignOfLife.OPEN.isGivenAt(server.getLocalPort())).isTrue();
            closed.get();
        }
    }

    /** A mesh's proxy accepts the connection first, and closes it if the other pod's server is down. */
    @Test
    void anotherPodThatClosesTheConnectionDoesNotAnswer() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> closed = CompletableFuture.runAsync(() -> accept(server));

            assertThat(SignOfLife.OPEN.isGivenAt("127.0.0.1", server.getLocalPort(), 600))
                    .isFalse();
            closed.get();
        }
    }

    /** An alert instead of a greeting would be an error in the log of the server, for each probe. */
    @ParameterizedTest
    @CsvSource({"RSA, TLSv1.2", "RSA, TLSv1.3", "EC, TLSv1.2", "EC, TLSv1.3"})
    @Tag("thorough")
    void aTlsServerAgreesToTheGreeting(String algorithm, String version) throws Exception {
        try (SSLServerSocket server =
                (SSLServerSocket) tls(algorithm).getServerSocketFactory().createServerSocket(0, 5, null)) {
            server.setEnabledProtocols(new String[] {version});
            server.setNeedClientAuth(true);
            CompletableFuture<String> failure = CompletableFuture.supplyAsync(() -> shakeHands(server));

            assertThat(SignOfLife.ENCRYPTED.isGivenAt(server.getLocalPort())).isTrue();
            assertThat(failure.get())
                    .as("only that the other side has left")
                    .containsAnyOf("terminated", "Broken pipe", "reset", "closed");
        }
    }

    private static void accept(ServerSocket server) {
        try {
            server.accept().close();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String shakeHands(SSLServerSocket server) {
        try (Socket socket = server.accept()) {
            return "no failure: " + socket.getInputStream().read();
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    private SSLContext tls(String algorithm) throws Exception {
        Path file = folder.resolve("server.p12");
        new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-keyalg",
                        algorithm,
                        "-dname",
                        "CN=c",
                        "-keystore",
                        file.toString(),
                        "-storepass",
                        PASSWORD)
                .start()
                .waitFor();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (var stored = Files.newInputStream(file)) {
            keys.load(stored, PASSWORD.toCharArray());
        }
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(keys, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(factory.getKeyManagers(), null, null);
        return context;
    }
}
