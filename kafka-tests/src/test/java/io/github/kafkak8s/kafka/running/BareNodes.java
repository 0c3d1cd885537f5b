package io.github.kafkak8s.kafka.running;

import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.kafka.Reflection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/** Kafka nodes from hand-written settings, for states that no description renders. */
final class BareNodes implements AutoCloseable {
    private final LocalPorts ports = new LocalPorts();
    private final NavigableMap<Integer, Object> servers = new ConcurrentSkipListMap<>();
    private final Path folder;
    private final List<Integer> voters;

    BareNodes(Path folder, List<Integer> voters) {
        this.folder = folder;
        this.voters = voters;
        KafkaServers.keepRunning(end -> {});
    }

    String address(int id) {
        return "localhost:" + ports.of("node-" + id, "only");
    }

    /** The settings of a dedicated controller if the id is a voter's, and otherwise of a broker. */
    Map<String, String> settings(int id) {
        Map<String, String> settings = new TreeMap<>(KafkaNode.SMALL);
        settings.put(KafkaNode.REGISTRATION, Patience.EXPECTED.millis());
        settings.put("node.id", Integer.toString(id));
        settings.put("process.roles", voters.contains(id) ? "controller" : "broker");
        settings.put("log.dirs", folder.resolve("data-" + id).toString());
        settings.put(
                "controller.quorum.voters",
                voters.stream().map(voter -> voter + "@" + address(voter)).collect(Collectors.joining(",")));
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("listeners", (voters.contains(id) ? "CONTROLLER://" : "PLAINTEXT://") + address(id));
        return settings;
    }

    /** Formats the nodes, and starts them at the same time, because each waits for the quorum. */
    void start(List<Map<String, String>> nodes, String... formatOptions) throws IOException {
        List<CompletableFuture<Void>> starts = new ArrayList<>();
        for (Map<String, String> settings : nodes) {
            List<String> format = new ArrayList<>(List.of(
                    "format",
                    "--cluster-id",
                    "MkU3OEVBNTcwNTJENDM2Qg",
                    "--config",
                    file(settings).toString()));
            format.addAll(List.of(formatOptions));
            KafkaJars.storageTool(format);
            Object server = KafkaServers.of(settings);
            servers.put(Integer.valueOf(settings.get("node.id")), server);
            starts.add(CompletableFuture.runAsync(
                    () -> Reflection.call(server, "startup"), task -> new Thread(task).start()));
        }
        starts.forEach(CompletableFuture::join);
    }

    Path file(Map<String, String> settings) throws IOException {
        return Files.write(
                Files.createTempFile(folder, "settings", ".properties"),
                settings.entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .toList());
    }

    void stop(int id) {
        Object server = servers.remove(id);
        Reflection.call(server, "shutdown");
        Reflection.call(server, "awaitShutdown");
    }

    @Override
    public void close() {
        servers.descendingKeySet().forEach(this::stop);
    }
}
