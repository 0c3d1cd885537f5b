package io.github.kafkak8s.kafka.running;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Ports of this machine that stand in for the ports of pods. */
final class LocalPorts {
    /** Matches the DNS name of a pod with one or two ports. */
    private static final Pattern ADDRESS =
            Pattern.compile("([a-z0-9-]+)(?:\\.[a-z0-9-]+)+\\.svc\\.[a-z.]+:(\\d+)(?::(\\d+))?");

    private static final Pattern LISTENER = Pattern.compile("(?<=://):(\\d+)");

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
    private int free() {
        return new Random()
                .ints(10_000, 32_000)
                .filter(port -> !ports.containsValue(port) && isFree(port))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
