package io.github.kafkak8s.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Finds out which other pods run Kafka, and which wait like this one. Waiting pods listen on Kafka's own ports, which NetworkPolicies
 * and meshes already let through. A greeting is an ordinary ApiVersions request whose client id is the greeting's text, so Kafka answers
 * it, and logs nothing.
 */
final class Peers implements Closeable {
    private static final int TIMEOUT_MILLIS = 5000;

    /** A pod that has stopped waiting is silent until Kafka answers. The others must still reach the same conclusion as that pod. */
    static final Duration MEMORY = Duration.ofSeconds(20);

    private final Greeting own;
    private final Optional<SSLContext> tls;
    private final Map<Integer, Heard> heard = new ConcurrentHashMap<>();
    private final List<ServerSocket> ports = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        return thread;
    });

    private record Heard(Greeting greeting, long nanos) {}

    /** The answers of one round, by address. A pod that is down or frozen is in neither part. */
    record Round(Collection<String> running, Map<String, Greeting> waiting) {}

    Peers(Greeting own, Optional<SSLContext> tls) {
        this.own = own;
        this.tls = tls;
    }

    void listen(int port) throws IOException {
        ServerSocket server =
                tls.isPresent() ? tls.get().getServerSocketFactory().createServerSocket(port) : new ServerSocket(port);
        ports.add(server);
        threads.execute(() -> {
            while (!server.isClosed()) {
                try {
                    Socket socket = server.accept();
                    threads.execute(() -> answer(socket));
                } catch (IOException closed) {
                    // The loop ends if the port was closed.
                }
            }
        });
    }

    /** Answers only greetings. Kafka's clients see a closed connection, and try another node. */
    private void answer(Socket socket) {
        try (socket;
                Connection connection = new Connection(socket, TIMEOUT_MILLIS)) {
            if (socket instanceof SSLSocket encrypted) {
                encrypted.setNeedClientAuth(true);
            }
            byte[] request = connection.receive();
            int start = Math.min(Connection.HEADER, request.length);
            if (isOfCluster(socket)
                    && hear(new String(request, start, request.length - start, UTF_8))
                            .isPresent()) {
                connection.send(ByteBuffer.allocate(256).put(own.text().getBytes(UTF_8)));
            }
        } catch (IOException noGreeting) {
            // The startup probe, for example, sends nothing.
        }
    }

    /** Applications may have certificates from the same CA. */
    private static boolean isOfCluster(Socket socket) throws IOException {
        return !(socket instanceof SSLSocket encrypted)
                || encrypted
                        .getSession()
                        .getPeerPrincipal()
                        .equals(encrypted.getSession().getLocalPrincipal());
    }

    /** Greets all addresses at the same time, so that frozen pods cost one timeout together. */
    Round greet(Collection<String> addresses) {
        Round round = new Round(ConcurrentHashMap.newKeySet(), new ConcurrentHashMap<>());
        addresses.stream()
                .map(address -> CompletableFuture.runAsync(() -> greet(address, round), threads))
                .toList()
                .forEach(CompletableFuture::join);
        return round;
    }

    private void greet(String address, Round round) {
        try (Connection connection = Connection.open(address, tls, TIMEOUT_MILLIS)) {
            hear(new String(connection.apiVersions(own.text()), UTF_8))
                    .ifPresentOrElse(
                            greeting -> round.waiting().put(address, greeting),
                            () -> round.running().add(address));
        } catch (IOException absent) {
            // The pod is down, frozen, or still starts.
        }
    }

    private Optional<Greeting> hear(String text) {
        Optional<Greeting> greeting = Greeting.parse(text);
        greeting.ifPresent(other -> heard.put(other.id(), new Heard(other, System.nanoTime())));
        return greeting;
    }

    /** The pods that waited a moment ago, including this one, by id. It does not matter which side has greeted. */
    Map<Integer, Greeting> recent() {
        heard.put(own.id(), new Heard(own, System.nanoTime()));
        return heard.values().stream()
                .filter(one -> System.nanoTime() - one.nanos() < MEMORY.toNanos())
                .collect(Collectors.toMap(one -> one.greeting().id(), Heard::greeting));
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket port : ports) {
            port.close();
        }
    }
}
