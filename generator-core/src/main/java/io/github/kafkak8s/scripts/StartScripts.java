package io.github.kafkak8s.scripts;

import io.github.kafkak8s.config.LoggingConfig;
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
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * {@code start.sh}, the command of the main containers: the images' own entrypoints refuse ZooKeeper mode, know no
 * ordinals and write to the root file system.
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
        return podSet.isKafka() ? kafka(podSet) : zooKeeper(podSet);
    }

    /**
     * Environment variables that users must not set: the script or the container sets them. JVM options that its script does not set are the
     * user's.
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

    /** The value of a key that differs between the pods, as the shell computes it. */
    private static String perPod(PodSet podSet, String key) {
        return switch (key) {
            case ServerProperties.ADVERTISED -> advertised(podSet);
            case Racks.KEY -> "$zone";
            default -> NodeTools.id(podSet);
        };
    }

    private static String kafka(PodSet podSet) {
        List<String> perPod = ServerProperties.perPodKeys(podSet);
        StringBuilder lines = new StringBuilder();
        perPod.forEach(key -> lines.append("  echo \"" + key + "=" + perPod(podSet, key) + "\"\n"));
        return """
                #!/bin/sh
                # Completes server.properties with what differs between the pods, and runs Kafka.
                set -eu
                # Without a trap, process 1 ignores the order to stop.
                trap 'exit 143' TERM
                # An emptyDir survives a restart of the container.
                rm -f %s
                config=%s/server.properties
                %s%s{
                  cat %s/server.properties
                  echo
                  echo "# This pod"
                %s} >"$config"
                %s%s%s
                # Set here and not in the container: there, each tool run with kubectl exec would use them too.
                %s# No -loggc: its files would grow in an emptyDir.
                export EXTRA_ARGS="-name kafkaServer"
                %s""".formatted(
                        SyncScripts.IN_SYNC,
                        PodPaths.RUN_DIR,
                        perPod.contains(ServerProperties.ADVERTISED) ? NodeTools.host(podSet) : "",
                        zone(podSet),
                        PodPaths.CONFIG_DIR,
                        lines,
                        CertificateScript.call(podSet) + authorizer(podSet),
                        DataFolders.guard(podSet),
                        PlainLogins.script(podSet) + InheritedLogins.clientPasswords(podSet) + format(podSet),
                        exports(podSet),
                        ServerProcess.of(podSet));
    }

    /** Controllers have the settings of brokers that still keep ACLs in ZooKeeper, and would not keep new ones themselves. */
    private static String authorizer(PodSet podSet) {
        return podSet.kind() == PodSet.Kind.CONTROLLER
                        && podSet.isMigrating()
                        && !podSet.layout().hasAcls()
                ? "sed -i 's/" + TlsConfig.ACLS_IN_ZOOKEEPER.replace(".", "[.]") + "/" + TlsConfig.ACLS_IN_KRAFT
                        + "/' \"$config\"\n"
                : "";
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

    /**
     * Without a zone the broker must not start: while only some brokers have a rack, Kafka's tools, and with ZooKeeper Kafka
     * itself, assign no replicas.
     */
    private static String zone(PodSet podSet) {
        if (!Racks.isZone(podSet)) {
            return "";
        }
        String value = Racks.kubectl(podSet).isPresent() ? "$(cat " + PodPaths.ZONE_FILE + ")" : "$" + ZONE_VARIABLE;
        return """
                zone="%s"
                if [ -z "$zone" ]; then
                  echo "The node of $POD_NAME has no label topology.kubernetes.io/zone, so broker.rack would be empty." >&2
                  echo "All brokers of a cluster must have a rack, or none: label the node." >&2
                  exit 1
                fi
                """.formatted(value);
    }

    private static String format(PodSet podSet) {
        return podSet.isWithKRaft()
                ? podSet.scripts().path("kafka-storage") + " format --cluster-id" + clusterId(podSet)
                        + " --config \"$config\" --ignore-formatted\n"
                : "";
    }

    /** Otherwise Kafka takes an id that begins with "-" for an option. */
    private static String clusterId(PodSet podSet) {
        String id = Names.clusterId(podSet.cluster());
        return (id.startsWith("-") ? "=" : " ") + id;
    }

    private static String exports(PodSet podSet) {
        StringBuilder lines = new StringBuilder(podSet.isKafka() ? JvmOptions.agent(podSet.cluster()) : "");
        JvmOptions.of(podSet).forEach((name, options) -> lines.append("export " + name + "=\"" + options + "\"\n"));
        return lines.toString();
    }

    private static String zooKeeper(PodSet podSet) {
        return """
                #!/bin/sh
                # Gives this server its id, and runs ZooKeeper.
                set -eu
                # Without a trap, process 1 ignores the order to stop.
                trap 'exit 143' TERM
                echo "$((${POD_NAME##*-} + 1))" >/data/myid
                %s%sexport JMXDISABLE=true
                %s""".formatted(CertificateScript.call(podSet), exports(podSet), ServerProcess.of(podSet));
    }
}
