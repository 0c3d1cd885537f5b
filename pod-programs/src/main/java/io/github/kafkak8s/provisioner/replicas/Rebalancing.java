package io.github.kafkak8s.provisioner.replicas;

import io.github.kafkak8s.provisioner.Description;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The brokers and the throttle rate, as the description sets them.
 *
 * @param brokers the ids of all brokers
 * @param leaving the ids of the brokers that must be emptied
 * @param bytesPerSecond the rate at which each broker may send, and receive, while replicas move
 */
public record Rebalancing(Set<Integer> brokers, Set<Integer> leaving, long bytesPerSecond) {

    /** Reads the file. The result is not cached, because the kubelet updates the file while this program runs. */
    public static Rebalancing read(Path file) {
        Map<String, String> lines = Description.read(file);
        return new Rebalancing(
                ids(lines.getOrDefault("brokers", "")),
                ids(lines.getOrDefault("leaving", "")),
                Long.parseLong(lines.get("bytes.per.second")));
    }

    private static Set<Integer> ids(String list) {
        Set<Integer> ids = new TreeSet<>();
        for (String id : list.split(",", -1)) {
            if (!id.isBlank()) {
                ids.add(Integer.valueOf(id.strip()));
            }
        }
        return ids;
    }

    /** The ids of the brokers that are not leaving, and so hold the replicas. */
    public Set<Integer> staying() {
        Set<Integer> staying = new TreeSet<>(brokers);
        staying.removeAll(leaving);
        return staying;
    }
}
