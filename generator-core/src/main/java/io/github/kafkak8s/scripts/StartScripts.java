package io.github.kafkak8s.scripts;

import io.github.kafkak8s.config.JmxExporterConfig;
import io.github.kafkak8s.config.LoggingConfig;
import io.github.kafkak8s.config.NoRestart;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.config.security.InheritedLogins;
import io.github.kafkak8s.config.security.PlainLogins;
import io.github.kafkak8s.config.security.TlsConfig;
import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.layout.Names;
import io.github.kafkak8s.layout.Outside;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Racks;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.text.TextFile;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Renders {@code start.sh}, the command of the main containers. The images' own entrypoints are unsuitable: they refuse ZooKeeper mode,
 * ignore the pod's ordinal, and write to the root file system.
 */
public final class StartScripts {
    /** The environment variable that holds the zone of the node. */
    public static final String ZONE_VARIABLE = "NODE_ZONE";

    /** The environment variable with the IP address of the node. */
    public static final String NODE_IP_VARIABLE = "POD_NODE_IP";

    private static final Set<String> OWNED_VARIABLES = Set.of(
            "EXTRA_ARGS",
            "KAFKA_DEBUG",
            "JMXDISABLE",
            "KAFKA_HEAP_OPTS",
            "KAFKA_JMX_OPTS",
            LoggingConfig.VARIABLE,
            "LOG_DIR",
            ZONE_VARIABLE,
            "PATH",
            "POD_NAME",
            "SERVER_JVMFLAGS",
            "ZK_SERVER_HEAP",
            "ZOO_LOG_DIR");

    private StartScripts() {}

    public static String of(PodSet podSet) {
        return podSet.isKafka()
                ? kafka(podSet)
                : script("start-zookeeper.sh", podSet)
                        .with("NO_RESTART", NoRestart.MARK)
                        .text();
    }

    /**
     * The environment variables that users must not set, because the script or the container sets them. A variable for JVM options is
     * free if the script does not set it.
     */
    public static Set<String> ownedVariables(PodSet podSet) {
        Set<String> owned = new TreeSet<>(OWNED_VARIABLES);
        owned.addAll(JvmOptions.of(podSet).keySet());
        owned.addAll(InheritedLogins.names(podSet));
        owned.addAll(PlainLogins.variables(podSet).keySet());
        if (needsNodeIp(podSet)) {
            owned.add(NODE_IP_VARIABLE);
        }
        return owned;
    }

    /** Whether the pods advertise the address of their node. */
    public static boolean needsNodeIp(PodSet podSet) {
        return podSet.endpoints().stream()
                .flatMap(endpoint -> endpoint.clients().stream())
                .anyMatch(listener -> listener.access() instanceof Access.NodePorts ports && ports.isOfEachNode());
    }

    /** A shell expression for the value of a setting that differs between the pods. */
    private static String perPod(PodSet podSet, String key) {
        return switch (key) {
            case ServerProperties.ADVERTISED -> advertised(podSet);
            case Racks.KEY -> "$zone";
            default -> NodeTools.id(podSet);
        };
    }

    private static String kafka(PodSet podSet) {
        KafkaCluster cluster = podSet.cluster();
        List<String> perPod = ServerProperties.perPodKeys(podSet);
        StringBuilder settings = new StringBuilder();
        perPod.forEach(key -> settings.append("  echo \"" + key + "=" + perPod(podSet, key) + "\"\n"));
        boolean broker = podSet.kind() == PodSet.Kind.BROKER;
        TextFile script = script("start.sh", podSet)
                .with("IN_SYNC", SyncScripts.IN_SYNC)
                .with("RUN_DIR", PodPaths.RUN_DIR)
                .with("NO_RESTART", NoRestart.MARK)
                .when("ADVERTISES", perPod.contains(ServerProperties.ADVERTISED))
                .with("DOMAIN", podSet.domain())
                .when("RACK_IS_ZONE", Racks.isZone(podSet))
                .when("ZONE_IN_FILE", Racks.kubectl(podSet).isPresent())
                .with("ZONE_FILE", PodPaths.ZONE_FILE)
                .with("ZONE_VARIABLE", ZONE_VARIABLE)
                .with("POD_SETTINGS", settings)
                .with("ID", NodeTools.id(podSet))
                .when("COMBINED", broker && podSet.isQuorum())
                .when(
                        "MIGRATING_CONTROLLER",
                        !broker && podSet.isMigrating() && !podSet.layout().hasAcls())
                .with("ZOOKEEPER_AUTHORIZER", TlsConfig.ACLS_IN_ZOOKEEPER.replace(".", "[.]"))
                .with("KRAFT_AUTHORIZER", TlsConfig.ACLS_IN_KRAFT)
                .with("DATA_FOLDERS", DataFolders.guard(podSet))
                .with("LOGINS", LoginScript.of(podSet))
                .when("KRAFT", podSet.isWithKRaft())
                .when("JAVA_AGENT", cluster.metrics() instanceof Metrics.JavaAgent)
                .with("KAFKA_SERVER_START", podSet.scripts().path("kafka-server-start"))
                .when("BROKER", broker);
        if (podSet.isWithKRaft()) {
            script.with("KAFKA_STORAGE", podSet.scripts().path("kafka-storage"))
                    .with("CLUSTER_ID_OPTION", clusterIdOption(cluster));
        }
        if (cluster.metrics() instanceof Metrics.JavaAgent agent) {
            script.with("AGENT", PodPaths.AGENT)
                    .with("METRICS_PORT", agent.port())
                    .with("RULES", JmxExporterConfig.path(cluster))
                    .when("OWN_RULES", cluster.monitoring().exporterConfig().isPresent())
                    .with("OWN_RULES_DIR", JmxExporterConfig.OWN_DIR);
        }
        if (broker) {
            script.with("REPLICATION_PORT", Functions.port(podSet).number())
                    .when("WITH_ZOOKEEPER", !podSet.isWithKRaft());
        }
        return script.text();
    }

    /** Fills in the placeholders that the scripts of Kafka and ZooKeeper share. */
    private static TextFile script(String name, PodSet podSet) {
        StringBuilder exports = new StringBuilder();
        JvmOptions.of(podSet)
                .forEach((variable, options) -> exports.append("export " + variable + "=\"" + options + "\"\n"));
        return TextFile.of(StartScripts.class, name)
                .with("CONFIG_DIR", PodPaths.CONFIG_DIR)
                .when("CERTIFICATES", podSet.mountsCertificates())
                .with("JVM_OPTIONS", exports);
    }

    private static String advertised(PodSet podSet) {
        return ServerProperties.advertised(podSet).stream()
                .map(endpoint -> address(podSet, endpoint))
                .collect(Collectors.joining(","));
    }

    private static String address(PodSet podSet, Endpoint endpoint) {
        Access access = endpoint.clients().map(Listener::access).orElseGet(Access::inside);
        if (access instanceof Access.NodePorts ports) {
            // A pod that restarts before its turn in an update does not have the variable yet.
            String host = ports.isOfEachNode() ? "${" + NODE_IP_VARIABLE + ":-$host}" : Names.inAddress(ports.host());
            return endpoint.name() + "://" + host + ":$((" + ports.firstPort() + " + ${POD_NAME##*-}))";
        }
        if (access instanceof Access.Addresses addresses) {
            return endpoint.name() + "://"
                    + Outside.inShell(podSet, addresses.each())
                            .orElseGet(() -> NodeTools.ofPod(Outside.of(podSet, addresses.each())));
        }
        String host = access instanceof Access.ByName names ? "$POD_NAME." + names.domain() : "$host";
        int port = endpoint.clients()
                .map(Listener::advertisedPort)
                .orElse(endpoint.port().number());
        return endpoint.name() + "://" + host + ":" + port;
    }

    /** Without the "=", Kafka would read an ID that begins with "-" as another option. */
    private static String clusterIdOption(KafkaCluster cluster) {
        String id = Names.clusterId(cluster);
        return "--cluster-id" + (id.startsWith("-") ? "=" : " ") + id;
    }
}
