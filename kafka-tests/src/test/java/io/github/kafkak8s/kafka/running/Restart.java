package io.github.kafkak8s.kafka.running;

import io.github.kafkak8s.changes.catalogue.Change;
import io.github.kafkak8s.changes.catalogue.Fate;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.model.KafkaCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stops a cluster under its old description, and starts it under its new description. */
final class Restart {
    private static final String TOPIC = "orders";
    /** The number of starts to try. Kubernetes restarts containers that exit, and some nodes react to old folders only after a restart. */
    private static final int STARTS = 3;

    private final Path folder;
    private final Map<KafkaCluster, Path> claims = new HashMap<>();

    Restart(Path folder) {
        this.folder = folder;
    }

    /**
     * The outcome of a change for the records.
     *
     * @param said collects the errors of the nodes that do not start
     */
    Fate fate(Change change, Collection<String> said) throws Exception {
        KafkaCluster before = change.before();
        Patience patience = change.fate() == Fate.KEPT ? Patience.EXPECTED : Patience.NOT_EXPECTED;
        Path copy = Files.createTempDirectory(folder, "after").resolve("claims");
        ForeignFolders.copy(left(before), copy);
        int brokers = Layout.of(before).brokerCount();
        Fate fate = Fate.STOPPED;
        for (int start = 0; start < (said.isEmpty() ? 1 : STARTS); start++) {
            try (LocalCluster cluster =
                    LocalCluster.tryToStart(change.after(), copy, acceptedVoters(change.after()), patience)) {
                fate = fate(cluster, brokers, patience);
                said.addAll(cluster.complaints());
            }
        }
        return fate;
    }

    /** The catalogue tells what Kafka does with a change that somebody forces past the pods' own check. */
    private static Map<String, String> acceptedVoters(KafkaCluster cluster) {
        Layout layout = Layout.of(cluster);
        return layout.isWithKRaft()
                ? Map.of(
                        "ACCEPTED_VOTERS",
                        Stream.of(ServerProperties.voters(layout).split(","))
                                .map(voter -> Integer.valueOf(voter.substring(0, voter.indexOf('@'))))
                                .sorted()
                                .map(String::valueOf)
                                .collect(Collectors.joining(",")))
                : Map.of();
    }

    private static Fate fate(LocalCluster cluster, int brokers, Patience patience) throws Exception {
        if (cluster.brokers().isEmpty()) {
            return Fate.STOPPED;
        }
        KafkaRecords records = new KafkaRecords(
                cluster.brokers().stream().map(KafkaNode::address).collect(Collectors.joining(",")), patience);
        try {
            if (!records.isKnown(TOPIC)) {
                return Fate.LOST;
            }
        } catch (ExecutionException e) {
            return Fate.STOPPED;
        }
        return records.areComplete(TOPIC, brokers) ? Fate.KEPT : Fate.LOST;
    }

    /** The claims that a cluster leaves behind, with records. */
    Path left(KafkaCluster before) throws Exception {
        if (!claims.containsKey(before)) {
            Path left = Files.createDirectories(
                    Files.createTempDirectory(folder, "before").resolve("claims"));
            if (before.version().toString().equals(KafkaJars.version())) {
                fill(before, left);
            } else {
                ForeignFolders.read(before.version().toString(), left);
            }
            claims.put(before, left);
        }
        return claims.get(before);
    }

    private static void fill(KafkaCluster before, Path claims) throws Exception {
        try (LocalCluster cluster = LocalCluster.start(before, claims)) {
            new KafkaRecords(cluster.brokers().get(0).address(), Patience.EXPECTED)
                    .write(TOPIC, cluster.brokers().stream().map(KafkaNode::id).toList());
        }
    }
}
