package io.github.kafkak8s.options;

import io.github.kafkak8s.config.EffectiveConfig;
import io.github.kafkak8s.config.PropertiesText;
import io.github.kafkak8s.config.provisioning.TopicFiles;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.BrokerPool;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.PodGroup;
import io.github.kafkak8s.model.ZooKeeper;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import io.github.kafkak8s.model.provisioning.Application;
import io.github.kafkak8s.model.provisioning.Topic;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.records.Copy;
import io.github.kafkak8s.yaml.Part;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the options of a description by path, such as {@code brokers.memory = 8Gi}. An option that is off or unset has no entry. */
public final class Options {
    /** The file next to the manifests. It lets a later plan show the old values. */
    public static final String FILE = "options.txt";

    /** The retention of topics without their own, whichever of Kafka's three settings says it. */
    public static final String RETENTION = "log.retention";

    private static final Set<Class<?>> VALUES = Set.of(Size.class, Cpu.class, KafkaVersion.class, NetworkPeer.class);

    /** Components that only group others. Users call no method of these names for the options inside. */
    private static final Set<String> GROUPS =
            Set.of("jvm", "metadata", "pods", "provisioning", "resources", "settings", "timing", "uses");

    /** Components that users set with a method of another name. */
    private static final Map<String, String> METHODS =
            Map.of("hasFullAccess", "fullAccess", "isDeleted", "deleted", "template", "grownFrom");

    private final Map<String, String> options = new LinkedHashMap<>();

    private Options() {}

    /** The options in the order of the description, with the values that are derived for its topics. */
    public static Map<String, String> of(KafkaCluster cluster) {
        Options all = new Options();
        all.options.put("version", cluster.version().toString());
        all.collect("", withDefaults(cluster));
        all.options.remove("namedVersion");
        Layout layout = Layout.of(cluster);
        layout.allBrokers().forEach(all::retention);
        for (Topic topic : cluster.provisioning().topics()) {
            if (!topic.isDeleted()) {
                String path = "topics[" + topic.name() + "]";
                all.collect(path + ".replicationFactor", TopicFiles.copies(layout, topic));
                all.collect(path + ".config", TopicFiles.ofShare(layout, topic));
            }
        }
        // The last line of the file shows that the file is complete.
        all.options.put(RETENTION, all.options.remove(RETENTION));
        return all.options;
    }

    /** The list must not depend on whether the description names a default, or a running cluster has supplied it. */
    private static KafkaCluster withDefaults(KafkaCluster cluster) {
        KafkaCluster complete = cluster.listeners(cluster.listenersOrDefault().toArray(Listener[]::new));
        return Layout.of(cluster)
                .zooKeeper()
                .map(servers -> Layout.withCoordinators(
                        complete, ((ZooKeeper.Ensemble) servers.group()).image(servers.image())))
                .orElse(complete);
    }

    /** Manifests together with the {@link #FILE} of their description. */
    public static SortedMap<String, String> addedTo(SortedMap<String, String> manifests, KafkaCluster cluster) {
        SortedMap<String, String> files = new TreeMap<>(manifests);
        files.put(FILE, file(of(cluster)));
        return files;
    }

    /** The text of {@link #FILE}. */
    public static String file(Map<String, String> options) {
        StringBuilder text = new StringBuilder(
                "# The options of the description. The goal plan reads this file to show what changes.\n");
        options.forEach((path, value) ->
                text.append((key(path) + " = " + PropertiesText.escape(value) + "\n").replace(" = \n", " =\n")));
        return text.toString();
    }

    private static String key(String path) {
        return Stream.of(path.split(" ", -1))
                .map(word -> PropertiesText.escape(word).replaceAll("[=:#!]", "\\\\$0"))
                .collect(Collectors.joining("\\ "));
    }

    /** The options in a rendering. Empty if its {@link #FILE} is missing, damaged or cut off. */
    public static Optional<SortedMap<String, String>> in(Map<String, String> files) {
        return Optional.of(read(files.getOrDefault(FILE, "")))
                .filter(options -> options.containsKey("version")
                        && !options.getOrDefault(RETENTION, "").isEmpty());
    }

    /** Reads the text of {@link #FILE}. Empty if it is damaged. */
    public static SortedMap<String, String> read(String text) {
        return new Part(text.replaceFirst("^\uFEFF", "")).properties();
    }

    private void retention(PodSet brokers) {
        String owner = brokers.pool().isEmpty() ? "" : brokers.path() + ".";
        Units.RETENTION_KEYS.forEach(key -> options.remove(brokers.path() + ".config[" + key + "]"));
        options.put(owner + RETENTION, Units.retention(EffectiveConfig.settings(brokers)));
    }

    private void collect(String path, Object value) {
        if (value instanceof Optional<?> optional) {
            optional.ifPresent(present -> mark(path, present));
        } else if (value instanceof Map<?, ?> map) {
            map.forEach((key, item) -> entry(path, key, item));
        } else if (value instanceof Collection<?> items) {
            items(path, List.copyOf(items));
        } else if (isGroup(value)) {
            components(path, (Record) value);
        } else if (!value.equals(false)) {
            options.put(path, text(value));
        }
    }

    /** Collects a value whose mere presence is an option. */
    private void mark(String path, Object value) {
        int before = options.size();
        collect(path, value);
        if (options.size() == before) {
            options.put(path, value instanceof Boolean ? "false" : value instanceof Record ? "set" : "none");
        }
    }

    private void entry(String path, Object key, Object item) {
        if (key instanceof Application.Use) {
            mark(path + "." + key, item);
        } else {
            mark(path + "[" + key + "]", item instanceof String text ? Units.of(key.toString(), text) : item);
        }
    }

    private void items(String path, List<Object> items) {
        if (items.stream().anyMatch(Options::isGroup)) {
            for (int i = 0; i < items.size(); i++) {
                mark(path + "[" + name(items.get(i)).orElse(Integer.toString(i)) + "]", items.get(i));
            }
        } else if (!items.isEmpty()) {
            options.put(path, items.stream().map(Options::text).collect(Collectors.joining(", ")));
        }
    }

    private void components(String path, Record group) {
        String type = group.getClass().getSimpleName();
        if (isAlternative(group) && !path.endsWith("[" + type + "]")) {
            options.put(path, type);
        }
        Copy.components(group).forEach((name, part) -> {
            if (group instanceof Listener listener && name.equals("allowed")) {
                collect(path + ".peers", listener.peers().isEmpty() ? "all clients" : listener.peers());
            } else if (!name.equals("name") || !path.endsWith("[" + part + "]")) {
                collect(
                        GROUPS.contains(name) || group instanceof BrokerPool
                                ? path
                                : (path.isEmpty() ? "" : path + ".") + METHODS.getOrDefault(name, name),
                        part);
            }
        });
    }

    private static boolean isGroup(Object value) {
        return value instanceof Record && !VALUES.contains(value.getClass());
    }

    /** Whether the record's type is itself a choice, such as a claim among the kinds of storage. */
    private static boolean isAlternative(Record group) {
        return Stream.of(group.getClass().getInterfaces()).anyMatch(type -> type.isSealed() && type != PodGroup.class);
    }

    /** What identifies an entry of a list, so that its path survives a change of the other entries. */
    private static Optional<String> name(Object item) {
        if (item instanceof Record named && Copy.components(named).get("name") instanceof String name) {
            return Optional.of(name);
        }
        return item instanceof Companion<?> ? Optional.of(item.getClass().getSimpleName()) : Optional.empty();
    }

    private static String text(Object value) {
        if (value instanceof NetworkPeer peer) {
            String pods = peer.podLabels().isEmpty() ? "pods" : "pods " + peer.podLabels();
            return peer.cidr()
                    .orElse(pods
                            + peer.namespaceLabels()
                                    .map(labels -> labels.isEmpty() ? " in all namespaces" : " in namespaces " + labels)
                                    .orElse(" in the cluster's namespace"));
        }
        return value instanceof Duration time ? Units.of(time) : value.toString();
    }
}
