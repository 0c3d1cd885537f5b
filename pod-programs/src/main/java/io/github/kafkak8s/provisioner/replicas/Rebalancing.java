package io.github.kafkak8s.provisioner.replicas;

import io.github.kafkak8s.provisioner.Description;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What is described of the brokers.
 *
 * @param brokers the ids of all
 * @param leaving those that are to have no replica
 * @param bytesPerSecond what each broker may send, and receive, while replicas move
 */
public record Rebalancing(Set<Integer> brokers, Set<Integer> leaving, long bytesPerSecond) {

    /** Reads the file again each time: the kubelet brings it up to date while this program runs. */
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

    /** Those that are to have the replicas. */
    public Set<Integer> staying() {
        Set<Integer> staying = new TreeSet<>(brokers);
        staying.removeAll(leaving);
        return staying;
    }
}
