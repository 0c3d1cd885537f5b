package io.github.kafkak8s.takeover.policy;

import io.github.kafkak8s.takeover.input.Field;
import io.github.kafkak8s.takeover.running.KafkaSet;
import java.util.List;

/**
 * An ingress or egress rule of a NetworkPolicy of the input.
 *
 * @param peers empty for all peers
 */
public record PolicyRule(Field field, List<OldPeer> peers) {
    public boolean allowsEverything() {
        return peers.isEmpty() && field.items("ports").isEmpty();
    }

    /** Whether the rule applies to a TCP port of these pods. */
    boolean covers(KafkaSet set, int port) {
        return field.items("ports").isEmpty()
                || field.items("ports").stream().anyMatch(entry -> covers(entry, set, port));
    }

    private static boolean covers(Field entry, KafkaSet set, int port) {
        if (!entry.given("protocol").orElse("TCP").equals("TCP")) {
            return false;
        }
        if (entry.given("port").isEmpty()) {
            return true;
        }
        int first = set.portNumber(entry.text("port"));
        int last = entry.given("endPort").map(set::portNumber).orElse(first);
        return first <= port && port <= last;
    }
}
