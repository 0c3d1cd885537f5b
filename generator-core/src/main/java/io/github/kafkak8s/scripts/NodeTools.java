package io.github.kafkak8s.scripts;

import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.layout.NodeIds;
import io.github.kafkak8s.layout.PodSet;
import java.util.List;
import java.util.stream.Collectors;

/** The expressions and commands with which several scripts identify their pod, and query the Kafka node in that pod. */
final class NodeTools {
    private NodeTools() {}

    /** A shell expression for the pod's {@code node.id} or {@code broker.id}. */
    static String id(PodSet podSet) {
        String ordinal = "${POD_NAME##*-}";
        NodeIds ids = podSet.nodeIds();
        if (!ids.isInRow()) {
            return ofPod(ids.each());
        }
        return ids.first() == 0 ? ordinal : "$((" + ids.first() + " + " + ordinal + "))";
    }

    /** A shell expression that selects one of the words by the pod's ordinal. */
    static String ofPod(List<?> words) {
        String each = words.stream().map(Object::toString).collect(Collectors.joining(" "));
        return "$(echo " + each + " | cut -d ' ' -f $((${POD_NAME##*-} + 1)))";
    }

    /** A command of {@code node.jar}, for a script that has read {@code functions.sh}. */
    static String ask(PodSet podSet, String command) {
        boolean broker = podSet.kind() == PodSet.Kind.BROKER;
        String server = "io.github.kafkak8s.node.NodeTool " + command
                + (broker ? " --bootstrap-server" : " --bootstrap-controller");
        return tool(podSet, "kafka-run-class", server, "--id \"$id\"");
    }

    /** Like {@link #ask}, for a command about the whole cluster. Of the controllers, only the leader answers, so a controller names all. */
    static String askCluster(PodSet podSet, String command) {
        return ask(podSet, command) + (podSet.kind() == PodSet.Kind.BROKER ? "" : " --peers \"$(peers)\"");
    }

    /** The command that lists a broker's under-replicated partitions, or the lag of a controller's quorum. */
    static String describeReplication(PodSet podSet) {
        return podSet.kind() == PodSet.Kind.BROKER
                ? tool(podSet, "kafka-topics", "--bootstrap-server", "--describe --under-replicated-partitions")
                : tool(podSet, "kafka-metadata-quorum", "--bootstrap-controller", "describe --replication");
    }

    private static String tool(PodSet podSet, String name, String server, String arguments) {
        Endpoint own = AdminConfig.own(podSet);
        return podSet.scripts().path(name) + " " + server + " \"$host:"
                + own.port().number() + "\"" + AdminConfig.option(own) + " " + arguments;
    }
}
