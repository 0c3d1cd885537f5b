package io.github.kafkak8s.kafka.running;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Ports of this machine that stand in for the ports of pods. */
final class LocalPorts {
    /** Matches the DNS name of a pod with one or two ports. */
    private static final Pattern ADDRESS =
            Pattern.compile("([a-z0-9-]+)(?:\\.[a-z0-9-]+)+\\.svc\\.[a-z.]+:(\\d+)(?::(\\d+))?");

    private static final Pattern LISTENER = Pattern.compile("(?<=://):(\\d+)");

    /**
     * A TCP port stays unbound until its server starts, so another test JVM could choose it, too. To prevent that, each JVM holds the UDP
     * port with the same number until it ends.
     */
    private static final Queue<DatagramSocket> RESERVATIONS = new ConcurrentLinkedQueue<>();

    private final Map<String, Integer> ports = new ConcurrentHashMap<>();

    /** A pod's configuration with all addresses on this machine. */
    String moved(String config, String pod) {
        String listening = LISTENER.matcher(config).replaceAll(port -> "localhost:" + of(pod, port.group(1)));
        return ADDRESS.matcher(listening)
                .replaceAll(address -> Matcher.quoteReplacement("localhost:" + of(address.group(1), address.group(2))
                        + (address.group(3) == null ? "" : ":" + of(address.group(1), address.group(3)))));
    }

    String of(String pod, String port) {
        return ports.computeIfAbsent(pod + ":" + port, key -> free()).toString();
    }

    /** A free port below the ephemeral range, where an outgoing connection could take the port before the server does. */
    private static int free() {
        return new Random()
                .ints(10_000, 32_000)
                .filter(port -> reserve(port) && isFree(port))
                .findFirst()
                .orElseThrow();
    }

    /** Returns false if this JVM or another one has already reserved the port. */
    private static boolean reserve(int port) {
        try {
            return RESERVATIONS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
        } catch (SocketException taken) {
            return false;
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
