package io.github.kafkak8s.takeover.running;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An entry of {@code listeners} or {@code advertised.listeners}: {@code NAME://HOST:PORT}.
 *
 * @param listener its name, in capital letters as Kafka compares it
 * @param host empty for all addresses of the pod
 * @param port a number, or what a script computes it from
 */
public record ListenerAddress(String listener, String host, String port) {
    private static final Pattern ENTRY = Pattern.compile("\\s*([A-Za-z0-9_-]+)://(\\[[^]]*]|[^:]*):(.+?)\\s*");

    /** Whether only the pod itself can reach this address. */
    public boolean isLoopback() {
        return host.matches("(?i)localhost|127([.][0-9]+){3}|\\[[0:]+1]");
    }

    public String hostAndPort() {
        return host + ":" + port;
    }

    /** Those of a setting. */
    public static Stream<ListenerAddress> all(String setting) {
        return Stream.of(setting.split(",", -1))
                .map(ENTRY::matcher)
                .filter(Matcher::matches)
                .map(entry ->
                        new ListenerAddress(entry.group(1).toUpperCase(Locale.ROOT), entry.group(2), entry.group(3)));
    }
}
