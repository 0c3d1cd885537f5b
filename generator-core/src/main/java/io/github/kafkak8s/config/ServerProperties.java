package io.github.kafkak8s.config;

import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.layout.DataVolume;
import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.layout.Racks;
import io.github.kafkak8s.layout.RenderedKeys;
import io.github.kafkak8s.layout.Replication;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.placement.Rack;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code server.properties} of brokers and controllers, without the lines that differ between their pods. */
public final class ServerProperties {
    /** The key of the addresses that a server tells its clients. */
    public static final String ADVERTISED = "advertised.listeners";

    private static final String LOG_DIRS = EffectiveConfig.LOG_DIRS;
    public static final String ZOOKEEPER_TIMEOUT = "zookeeper.connection.timeout.ms";
    /** Longer than Kafka's own 18 seconds: ZooKeeper may start at the same time. */
    public static final String LONGER_ZOOKEEPER_TIMEOUT = "60000";

    /** Keys that users must not change: the generator writes them, or they contradict what it writes. */
    public static final Set<String> OWNED = Set.of(
            "advertised.listeners",
            "broker.id",
            "broker.id.generation.enable",
            "broker.rack",
            "control.plane.listener.name",
            "controller.listener.names",
            RenderedKeys.AUTO_JOIN,
            "controller.quorum.bootstrap.servers",
            "controller.quorum.voters",
            "early.start.listeners",
            "inter.broker.listener.name",
            "listener.security.protocol.map",
            "listeners",
            "log.dir",
            "metadata.log.dir",
            "node.id",
            "process.roles",
            "security.inter.broker.protocol",
            "zookeeper.connect",
            RenderedKeys.MIGRATION);

    /** The settings of replication, each minimum behind its factor. */
    private static final List<String> REPLICATION = List.of(
            "default.replication.factor",
            "min.insync.replicas",
            "offsets.topic.replication.factor",
            "transaction.state.log.replication.factor",
            "transaction.state.log.min.isr",
            "share.coordinator.state.topic.replication.factor",
            "share.coordinator.state.topic.min.isr");

    /**
     * Keys that the generator derives and users may set, of all versions of Kafka. Each is printed in its own place, with
     * the users' value if there is one, and never among the settings of the description.
     */
    public static final SortedSet<String> PLACED = Collections.unmodifiableSortedSet(
            Stream.concat(REPLICATION.stream(), Stream.of(LOG_DIRS, ZOOKEEPER_TIMEOUT))
                    .collect(Collectors.toCollection(TreeSet::new)));

    private ServerProperties() {}

    /** Kafka's defaults of switches that the generator writes only where it needs them. */
    public static final Map<String, String> SWITCHES =
            Map.of(RenderedKeys.AUTO_JOIN, "false", RenderedKeys.MIGRATION, "false");

    /** What the generator writes for the keys that users must not change, or means where it writes nothing. */
    public static Map<String, String> owned(PodSet podSet) {
        Map<String, String> owned = new TreeMap<>(SWITCHES);
        Stream.of(coordination(podSet), listeners(podSet), storage(podSet), rack(podSet))
                .forEach(owned::putAll);
        owned.keySet().retainAll(OWNED);
        return owned;
    }

    /** Whether the generator writes a valid setting of a description anyway. */
    public static boolean isWritten(String key, String value) {
        return OWNED.contains(key) && !value.equals(SWITCHES.get(key));
    }

    /** The keys that differ between the pods of a set, in the order in which {@code start.sh} appends them. */
    public static List<String> perPodKeys(PodSet podSet) {
        List<String> keys = new ArrayList<>(List.of(podSet.isWithKRaft() ? "node.id" : "broker.id"));
        if (!advertised(podSet).isEmpty()) {
            keys.add(ADVERTISED);
        }
        if (Racks.isZone(podSet)) {
            keys.add(Racks.KEY);
        }
        return keys;
    }

    /** The endpoints in {@link #ADVERTISED}. With TLS, tools connect to a controller's advertised name and verify it. */
    public static List<Endpoint> advertised(PodSet podSet) {
        return podSet.endpoints().stream()
                .filter(endpoint -> podSet.layout().hasCertificates()
                        || !endpoint.port().name().equals(Port.CONTROLLER.name()))
                .toList();
    }

    /** The settings of a pod set, with the users' own last. */
    public static String of(PodSet podSet) {
        String perPod = String.join(", ", perPodKeys(podSet)).replaceFirst(", ([^,]+)$", " and $1");
        StringBuilder text = new StringBuilder("# Rendered by kafka-k8s. start.sh adds " + perPod + ".\n");
        section(text, "Coordination", coordination(podSet));
        section(text, "Listeners", listeners(podSet));
        section(text, "Security", TlsConfig.of(podSet));
        // A description may set these keys again further down, where Kafka takes the last value.
        TlsConfig.renewalSwitches(podSet).forEach(key -> text.append(NoRestart.MARK + "\n" + key + "=true\n"));
        section(text, "Storage", storage(podSet));
        // On controllers too: they choose the replication of a topic that is created without a number.
        section(text, "Replication", replication(podSet.cluster()));
        section(text, "Rack", rack(podSet));
        section(text, "Settings of plugins", EffectiveConfig.plugins(podSet));
        section(text, "Settings of the pool", withoutPlaced(EffectiveConfig.own(podSet)));
        // Last, since a chart's values change them.
        section(text, "Settings of the description", withoutPlaced(EffectiveConfig.inherited(podSet)));
        return text.toString();
    }

    /** The directories that hold the log: the users' {@code log.dirs}, else a folder of each mounted volume. */
    public static String logDirs(PodSet podSet) {
        String derived = DataVolume.logDirs(podSet);
        return podSet.kind() == PodSet.Kind.BROKER
                ? EffectiveConfig.settings(podSet).getOrDefault(LOG_DIRS, derived)
                : derived;
    }

    /** The replication settings: the users' own, else those that the brokers can keep. */
    public static Map<String, String> replication(KafkaCluster cluster) {
        String copies = Integer.toString(Replication.factor(Layout.of(cluster).brokerCount()));
        Map<String, String> lines = new LinkedHashMap<>();
        for (String key : REPLICATION) {
            String factor = Replication.FACTOR_OF_MINIMUM.get(key);
            lines.put(key, setting(cluster, key, factor == null ? copies : minimum(lines.get(factor))));
        }
        if (cluster.version().supportsZooKeeper()) {
            lines.keySet().removeIf(key -> key.startsWith("share."));
        }
        return lines;
    }

    /** The users' own value, else the derived one. */
    private static String setting(KafkaCluster cluster, String key, String derived) {
        return cluster.brokers().config().settings().getOrDefault(key, derived);
    }

    /** What is no number is the rules' business. */
    private static String minimum(String factor) {
        return factor.matches("[+]?[0-9]{1,9}")
                ? Integer.toString(Replication.minInsync(Integer.parseInt(factor)))
                : "1";
    }

    private static Map<String, String> coordination(PodSet podSet) {
        Map<String, String> lines = new LinkedHashMap<>();
        if (podSet.isWithKRaft()) {
            lines.put("process.roles", roles(podSet));
        }
        if (podSet.isMigrating()) {
            lines.put(RenderedKeys.MIGRATION, "true");
        }
        if (!podSet.isWithKRaft() || podSet.isMigrating()) {
            zooKeeper(podSet, lines);
        }
        if (podSet.isWithKRaft() || podSet.isMigrating()) {
            lines.put("controller.quorum.voters", voters(podSet.layout()));
            lines.put("controller.listener.names", joined(podSet.layout().control(), Endpoint::name));
        }
        if (podSet.isDynamicQuorum()) {
            lines.put(RenderedKeys.AUTO_JOIN, "true");
        }
        return lines;
    }

    private static void zooKeeper(PodSet podSet, Map<String, String> lines) {
        lines.put("zookeeper.connect", podSet.layout().zooKeeperServers().orElseThrow());
        if (!podSet.nodeIds().isInRow()) {
            // ZooKeeper gave such ids, and Kafka keeps them for that otherwise.
            lines.put("broker.id.generation.enable", "false");
        }
        lines.put(ZOOKEEPER_TIMEOUT, setting(podSet.cluster(), ZOOKEEPER_TIMEOUT, LONGER_ZOOKEEPER_TIMEOUT));
    }

    private static String roles(PodSet podSet) {
        return podSet.kind() == PodSet.Kind.BROKER && podSet.isQuorum()
                ? "broker,controller"
                : podSet.kind().component();
    }

    /** All controllers, as {@code controller.quorum.voters} lists them. */
    public static String voters(Layout layout) {
        PodSet controllers = layout.controllers().orElseGet(layout::brokers);
        int port = layout.control().get(0).port().number();
        return IntStream.range(0, controllers.voters())
                .mapToObj(ordinal -> controllers.nodeIds().of(ordinal) + "@" + controllers.pod(ordinal)
                        + controllers.domain() + ":" + port)
                .collect(Collectors.joining(","));
    }

    /** Nodes that are brokers only must map the controllers' listener too, although they do not serve it. */
    private static Map<String, String> listeners(PodSet podSet) {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("listeners", joined(podSet.endpoints(), Endpoint::bound));
        lines.put(
                "listener.security.protocol.map",
                joined(known(podSet), endpoint -> endpoint.name() + ":" + endpoint.protocol()));
        // Controllers command brokers that are still with ZooKeeper.
        if (podSet.kind() == PodSet.Kind.BROKER || podSet.isMigrating()) {
            lines.put(
                    "inter.broker.listener.name",
                    podSet.layout().replication().get(0).name());
        }
        return lines;
    }

    private static List<Endpoint> known(PodSet podSet) {
        return podSet.isWithKRaft() || podSet.isMigrating()
                ? podSet.layout().endpoints()
                : podSet.layout().allBrokers().stream()
                        .flatMap(brokers -> brokers.endpoints().stream())
                        .distinct()
                        .toList();
    }

    private static String joined(List<Endpoint> endpoints, Function<Endpoint, String> text) {
        return endpoints.stream().map(text).collect(Collectors.joining(","));
    }

    private static Map<String, String> storage(PodSet podSet) {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put(LOG_DIRS, logDirs(podSet));
        DataVolume.of(podSet).stream()
                .filter(data -> data.name().equals(DataVolume.METADATA))
                .forEach(data -> lines.put("metadata.log.dir", data.logDir()));
        return lines;
    }

    /** A fixed rack; a zone is known at the start only. */
    private static Map<String, String> rack(PodSet podSet) {
        return Racks.of(podSet).orElse(null) instanceof Rack.Fixed fixed ? Map.of(Racks.KEY, fixed.name()) : Map.of();
    }

    private static Map<String, String> withoutPlaced(SortedMap<String, String> settings) {
        Map<String, String> others = new TreeMap<>(settings);
        others.keySet().removeAll(PLACED);
        others.entrySet().removeIf(line -> isWritten(line.getKey(), line.getValue()));
        return others;
    }

    private static void section(StringBuilder text, String title, Map<String, String> lines) {
        if (!lines.isEmpty()) {
            text.append("\n# ").append(title).append('\n');
            text.append(PropertiesText.of(lines));
        }
    }
}
