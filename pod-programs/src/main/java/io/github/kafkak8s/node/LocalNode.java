package io.github.kafkak8s.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** The settings and the disks of the node in this pod. */
final class LocalNode {
    /** guard.sh puts this file into each empty folder, and deletes it when the pod is ready. It grows by a byte with each attempt. */
    private static final String MARKER = "catching-up";

    private static final String METADATA = "__cluster_metadata-0";

    private final Path file;
    private final Properties settings;

    private LocalNode(Path file, Properties settings) {
        this.file = file;
        this.settings = settings;
    }

    static LocalNode read(Path serverProperties) throws IOException {
        return new LocalNode(serverProperties, properties(serverProperties));
    }

    private static Properties properties(Path file) throws IOException {
        Properties properties = new Properties();
        try (InputStream text = Files.newInputStream(file)) {
            properties.load(text);
        }
        return properties;
    }

    /** A file beside the settings, in the folder that the pod's scripts share. */
    Path runFile(String name) {
        return file.resolveSibling(name);
    }

    int id() {
        return Integer.parseInt(settings.getProperty("node.id", settings.getProperty("broker.id")));
    }

    /** The id that formatting gave to the disk with the metadata. */
    String directoryId() throws IOException {
        return properties(metadataDir().resolve("meta.properties")).getProperty("directory.id", "");
    }

    boolean isBroker() {
        return !list("process.roles").equals(List.of("controller"));
    }

    boolean isVoter() {
        return list("process.roles").contains("controller");
    }

    /** In a migration, empty controllers get their metadata from ZooKeeper. */
    boolean usesZooKeeper() {
        return settings.containsKey("zookeeper.connect");
    }

    /** The address of each voter by its id. Brokers that still use ZooKeeper depend on no voter. */
    Map<Integer, String> voters() {
        Map<Integer, String> voters = new TreeMap<>();
        if (!list("process.roles").isEmpty()) {
            for (String voter : list("controller.quorum.voters")) {
                int at = voter.indexOf('@');
                voters.put(Integer.valueOf(voter.substring(0, at)), voter.substring(at + 1));
            }
        }
        return voters;
    }

    /** Whether the node is a voter that has not caught up since it lost its metadata. */
    boolean isEmptyVoter() {
        return isVoter() && Files.exists(metadataDir().resolve(MARKER));
    }

    /** Whether the node is a broker that has not caught up since one of its disks was empty. */
    boolean isEmptyBroker() {
        return isBroker() && logDirs().anyMatch(dir -> Files.exists(dir.resolve(MARKER)));
    }

    boolean has(TopicPartition partition) {
        return logDirs().anyMatch(dir -> Files.isDirectory(dir.resolve(partition.toString())));
    }

    Greeting greeting(int brokers) {
        boolean hasMetadata = files(metadataDir().resolve(METADATA)).stream().anyMatch(LocalNode::holdsMetadata);
        boolean hasPartitions = logDirs()
                .flatMap(dir -> files(dir).stream())
                .anyMatch(folder ->
                        !folder.endsWith(METADATA) && folder.toString().matches(".*-[0-9]+"));
        int attempts = (int) metadataDir().resolve(MARKER).toFile().length();
        return new Greeting(id(), isBroker() ? brokers : 0, hasMetadata, hasPartitions, attempts);
    }

    /** Formatting may write a snapshot at offset 0. */
    private static boolean holdsMetadata(Path file) {
        String name = file.getFileName().toString();
        return (name.endsWith(".log") && file.toFile().length() > 0)
                || name.matches("0*[1-9][0-9]*-[0-9]+[.]checkpoint");
    }

    void countAttempt() throws IOException {
        Files.write(metadataDir().resolve(MARKER), new byte[] {'\n'}, StandardOpenOption.APPEND);
    }

    /** Writes the settings with which a combined node runs as a controller only. */
    void writeControllerSettings() throws IOException {
        Properties controller = new Properties();
        controller.putAll(settings);
        controller.put("process.roles", "controller");
        controller.put("listeners", listeners(list("controller.listener.names")));
        controller.remove("advertised.listeners");
        try (OutputStream text = Files.newOutputStream(runFile("controller.properties"))) {
            controller.store(text, null);
        }
    }

    private String listeners(List<String> names) {
        return list("listeners").stream()
                .filter(listener -> names.contains(listener.substring(0, listener.indexOf(':'))))
                .collect(Collectors.joining(","));
    }

    private Path metadataDir() {
        return Path.of(settings.getProperty("metadata.log.dir", list("log.dirs").get(0))
                .strip());
    }

    private Stream<Path> logDirs() {
        return list("log.dirs").stream().map(Path::of);
    }

    private List<String> list(String key) {
        return Stream.of(settings.getProperty(key, "").split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** A broken disk has no files, and does not stop a broker that has other disks. */
    private static List<Path> files(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        } catch (IOException | UncheckedIOException missing) {
            return List.of();
        }
    }
}
