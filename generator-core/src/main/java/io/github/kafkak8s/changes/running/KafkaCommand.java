package io.github.kafkak8s.changes.running;

import io.github.kafkak8s.layout.Port;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Commands for a running cluster: Kafka's tools in the first pod of a StatefulSet, and waiting for Jobs. */
public final class KafkaCommand {
    private static final Pattern SERVER =
            Pattern.compile("--bootstrap-server \"[$]host(:[0-9]+)\"( --command-config \\S+)?");

    private static final Pattern START = Pattern.compile("(?m)^(?:exec )?(\\S*)kafka-server-start(\\S*) ");

    private KafkaCommand() {}

    /**
     * How a tool reaches the brokers from inside a pod, with the file that logs it in where there is one. Some tools want it
     * before their subcommand, some behind it.
     */
    public static String server(RunningSet set) {
        Matcher server = SERVER.matcher(set.files().getOrDefault("ready.sh", ""));
        return server.find()
                ? "--bootstrap-server localhost" + server.group(1) + Objects.requireNonNullElse(server.group(2), "")
                : "--bootstrap-server localhost:" + Port.REPLICATION.number();
    }

    /** Commands that wait until a Job has ended in any way, because a failed Job never completes. They then show why it failed. */
    public static Stream<String> await(String namespace, String name) {
        String job = "-n " + namespace + " job/" + name;
        return Stream.of(
                "kubectl wait " + job + " --for=jsonpath='{.status.conditions[0].type}' --timeout=24h",
                "kubectl wait " + job + " --for=condition=complete --timeout=1m || { kubectl logs " + job
                        + " --tail=20; false; }");
    }

    /** A whole command line, e.g. {@code kubectl exec -n kafka orders-broker-0 -c kafka -- /opt/kafka/bin/kafka-topics.sh …}. */
    public static String of(RunningSet set, String tool, String arguments) {
        Matcher start = START.matcher(set.script());
        String program = start.find() ? start.group(1) + tool + start.group(2) : tool + ".sh";
        return "kubectl exec -n " + set.namespace() + " " + set.pod(0) + " -c kafka -- " + program + " " + arguments;
    }
}
