package io.github.kafkak8s.scripts;

import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.layout.Endpoint;
import io.github.kafkak8s.layout.NodeIds;
import io.github.kafkak8s.layout.PodSet;
import java.util.List;
import java.util.stream.Collectors;

/** Kafka's tools, as scripts in a pod run them against its own server. */
public final class NodeTools {
    private NodeTools() {}

    /** Who the pod is, and a JVM that is small beside the server's. */
    public static String asNode(PodSet podSet) {
        return host(podSet) + "id=" + id(podSet) + """

                export KAFKA_HEAP_OPTS="-Xmx64m -XX:+ExitOnOutOfMemoryError" KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
                """;
    }

    /** The line that sets {@code host} to the pod's DNS name. */
    public static String host(PodSet podSet) {
        return "host=\"$POD_NAME" + podSet.domain() + "\"\n";
    }

    /** The pod's {@code node.id} or {@code broker.id}, for the shell. */
    public static String id(PodSet podSet) {
        String ordinal = "${POD_NAME##*-}";
        NodeIds ids = podSet.nodeIds();
        if (!ids.isInRow()) {
            return ofPod(ids.each());
        }
        return ids.first() == 0 ? ordinal : "$((" + ids.first() + " + " + ordinal + "))";
    }

    /** The pod's one of several words. */
    public static String ofPod(List<?> words) {
        String each = words.stream().map(Object::toString).collect(Collectors.joining(" "));
        return "$(echo " + each + " | cut -d ' ' -f $((${POD_NAME##*-} + 1)))";
    }

    /** A function that succeeds while this node can stop and leave nobody alone with partitions or metadata. */
    public static String whole(PodSet podSet) {
        return podSet.kind() == PodSet.Kind.BROKER
                ? "whole() { [ -z \"$(timeout 50 " + underReplicated(podSet) + " 2>/dev/null || echo unknown)\" ]; }\n"
                : "whole() { timeout 50 " + voters(podSet) + " 2>/dev/null | awk '$7 == \"Leader\" { leader = 1 }"
                        + " $7 ~ /^(Leader|Follower)$/ && $4 >= 100 { behind = 1 } END { exit !leader || behind }'; }\n";
    }

    static String voters(PodSet podSet) {
        return tool(podSet, "kafka-metadata-quorum", "--bootstrap-controller", "describe --replication");
    }

    static String underReplicated(PodSet podSet) {
        return tool(podSet, "kafka-topics", "--bootstrap-server", "--describe --under-replicated-partitions");
    }

    private static String tool(PodSet podSet, String name, String server, String question) {
        Endpoint own = AdminConfig.own(podSet);
        return podSet.scripts().path(name) + " " + server + " \"$host:"
                + own.port().number() + "\"" + AdminConfig.option(own) + " " + question;
    }
}
