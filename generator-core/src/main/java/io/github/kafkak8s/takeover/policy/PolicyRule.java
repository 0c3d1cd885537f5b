package io.github.kafkak8s.takeover.policy;

import io.github.kafkak8s.takeover.input.Field;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * An ingress or egress rule of a NetworkPolicy of the input.
 *
 * @param peers empty for all peers
 */
public record PolicyRule(Field field, List<OldPeer> peers) {
    private static final String NUMBER = "[0-9]{1,5}";

    public boolean allowsEverything() {
        return peers.isEmpty() && field.items("ports").isEmpty();
    }

    /** Whether the rule has a pod in the policy's namespace among its peers. */
    public boolean selects(String namespace, Map<String, String> labels) {
        return peers.isEmpty() || peers.stream().anyMatch(peer -> peer.selects(namespace, labels));
    }

    /**
     * Whether the rule applies to a TCP port.
     *
     * @param portNumber resolves the name of a port in the pod that accepts the connection
     */
    public boolean covers(int port, ToIntFunction<String> portNumber) {
        return field.items("ports").isEmpty()
                || field.items("ports").stream().anyMatch(entry -> covers(entry, port, portNumber));
    }

    /** The ports that the rule gives by name. */
    public List<String> portNames() {
        return field.items("ports").stream()
                .flatMap(entry -> entry.given("port").stream())
                .filter(port -> !port.matches(NUMBER))
                .toList();
    }

    private static boolean covers(Field entry, int port, ToIntFunction<String> portNumber) {
        if (!entry.given("protocol").orElse("TCP").equals("TCP")) {
            return false;
        }
        String first = entry.text("port");
        if (!first.matches(NUMBER)) {
            return first.isEmpty() || portNumber.applyAsInt(first) == port;
        }
        String last =
                entry.given("endPort").filter(text -> text.matches(NUMBER)).orElse(first);
        return Integer.parseInt(first) <= port && port <= Integer.parseInt(last);
    }
}
