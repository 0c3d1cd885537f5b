package io.github.kafkak8s.kafka.running;

import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.kafka.Reflection;
import io.github.kafkak8s.products.PodFiles;
import io.github.kafkak8s.products.PodStart;
import io.github.kafkak8s.products.ProgramCall;
import io.github.kafkak8s.products.PropertiesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A Kafka pod as a server in this JVM. Runs the pod's start.sh, then Kafka's own storage tool and server. */
final class KafkaNode implements Node {
    /** Settings with which many nodes fit into one JVM. */
    static final Map<String, String> SMALL = Map.of(
            "controlled.shutdown.enable", "false",
            "log.cleaner.dedupe.buffer.size", "2097152",
            "log.index.size.max.bytes", "65536",
            "num.io.threads", "2",
            "num.network.threads", "1");

    static final String REGISTRATION = "initial.broker.registration.timeout.ms";

    private final String name;
    private final Map<String, String> settings;
    private Object server;

    private KafkaNode(String name, Map<String, String> settings) {
        this.name = name;
        this.settings = settings;
        this.server = KafkaServers.of(settings);
    }

    /** Creates a node, and formats its volumes with the arguments from its start.sh. */
    static KafkaNode prepare(
            PodFiles files,
            String pod,
            Path folder,
            Map<String, String> given,
            Map<String, Path> volumes,
            LocalPorts ports,
            Patience patience)
            throws IOException, InterruptedException {
        PodStart.Result start = PodStart.run(files, pod, folder, given, volumes);
        if (start.exitCode() != 0) {
            throw new IllegalStateException(start.output().strip());
        }
        // This JVM stands in for the JVMs of all pods.
        Stream.of(start.server().environment().getOrDefault("KAFKA_OPTS", "").split(" "))
                .filter(option -> option.startsWith("-Dorg.apache.kafka."))
                .map(option -> option.substring(2).split("=", 2))
                .forEach(property -> System.setProperty(property[0], property[1]));
        Path config = Path.of(start.server().arguments().get(0));
        Files.writeString(
                config,
                PodVariables.with(
                        start.server().environment(), ports.moved(start.server().config(), pod)));
        for (ProgramCall call : start.calls()) {
            if (call.program().startsWith("kafka-storage")) {
                KafkaJars.storageTool(call.arguments());
            }
        }
        Map<String, String> settings = new TreeMap<>(PropertiesFile.parse(Files.readString(config)));
        settings.putAll(SMALL);
        settings.put(REGISTRATION, Long.toString(2 * patience.duration().toMillis()));
        return new KafkaNode(pod, settings);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void start() {
        Reflection.call(server, "startup");
    }

    @Override
    public void stop() {
        Reflection.call(server, "shutdown");
        Reflection.call(server, "awaitShutdown");
    }

    /** Starts a node that has stopped, with the same disk. */
    void startAgain() {
        server = KafkaServers.of(settings);
        start();
    }

    /** Changes a setting for the next start. */
    void set(String key, String value) {
        settings.put(key, value);
    }

    String setting(String key) {
        return settings.get(key);
    }

    boolean isBroker() {
        return settings.getOrDefault("process.roles", "broker").contains("broker");
    }

    int id() {
        return Integer.parseInt(settings.getOrDefault("node.id", settings.get("broker.id")));
    }

    /** The address of the node's client listener. */
    String address() {
        return address("CLIENT");
    }

    String address(String listenerName) {
        String prefix = listenerName + "://";
        return Stream.of(settings.get("advertised.listeners").split(","))
                .filter(listener -> listener.startsWith(prefix))
                .map(listener -> listener.substring(prefix.length()))
                .findFirst()
                .orElseThrow();
    }
}
