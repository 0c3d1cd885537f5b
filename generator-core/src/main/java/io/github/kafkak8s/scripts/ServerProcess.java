package io.github.kafkak8s.scripts;

import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;

/**
 * The end of {@code start.sh}, in which the server runs as a child: nothing within a container can kill its process 1, and a JVM in
 * that place would not hear of an order to stop before it handles signals.
 */
final class ServerProcess {
    /** How often in a row, a second apart at least, a broker that stops may find no quorum. */
    private static final int LOOKS = 20;

    /** {@code BrokerServer.shutdown} waits for controllers, for five minutes. */
    private static final String UNTIL_BROKER_ENDS = """
            # A broker that stops asks the controllers first. Where a whole cluster stops, the last ones would ask for minutes.
            answers() { timeout 2 bash -c ": </dev/tcp/$1" 2>/dev/null; }
            asks_in_vain() {
              answers localhost/%s || return 1
              all=0 up=0 servers=$(sed -En 's/^(controller.quorum.voters|zookeeper.connect)=//p' "$config")
              for server in $(echo "${servers%%%%/*}" | tr , ' '); do
                all=$((all + 1)) server=${server#*@}
                ! answers "${server%%:*}/${server#*:}" || up=$((up + 1))
              done
              [ $((up * 2)) -le "$all" ]
            }
            looks=0
            while kill -0 "$kafka" 2>/dev/null; do
              if asks_in_vain; then looks=$((looks + 1)); else looks=0; fi
              [ "$looks" -lt %s ] || kill -9 "$kafka"
              sleep 1
            done
            """;

    private static final String UNTIL_IT_ENDS = """
            while kill -0 "$%s" 2>/dev/null; do sleep 1; done
            """;

    private ServerProcess() {}

    static String of(PodSet podSet) {
        String name = podSet.isKafka() ? "kafka" : "zookeeper";
        return """
                set +e
                %1$s &
                %2$s=$!
                trap 'kill "$%2$s"' TERM
                wait "$%2$s"
                code=$?
                %3$sexit "$code"
                """.formatted(
                podSet.isKafka()
                        ? podSet.scripts().path("kafka-server-start") + " \"$config\""
                        : "zkServer.sh start-foreground " + PodPaths.CONFIG_DIR + "/zoo.cfg",
                name,
                podSet.kind() == PodSet.Kind.BROKER
                        ? UNTIL_BROKER_ENDS.formatted(
                                podSet.layout().replication().get(0).port().number(), LOOKS)
                        : UNTIL_IT_ENDS.formatted(name));
    }
}
