package io.github.kafkak8s.scripts;

import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.StopDelay;

/**
 * {@code stop.sh}: a broker waits for the other replicas of its partitions, and a member of a quorum until the others are a majority
 * without it. After an uninstall their Service is gone, and there is nothing to wait for.
 */
public final class StopScript {
    /** What the last look at the partitions may take; on a busy node an earlier one may take longer. */
    private static final int LOOK_SECONDS = 20;

    /** Long enough for a look and for its effect to be seen by all. */
    private static final int TURN_SECONDS = 30;

    private StopScript() {}

    public static String of(PodSet podSet) {
        return podSet.kind() == PodSet.Kind.BROKER ? broker(podSet) : coordination(podSet);
    }

    private static String broker(PodSet podSet) {
        int pools = podSet.layout().allBrokers().size();
        int majority = StopDelay.majorityOfOthers(podSet);
        long most = StopDelay.waiting(podSet).toSeconds();
        return """
                #!/bin/sh
                # Before this broker stops: waits, for %s seconds at most, while a partition that it has in sync lacks another replica%s.
                # To stop it at once: rm %s
                %s%s# Whether each partition that this broker has in sync has all other replicas.
                replaceable() {
                  partitions=$(timeout $((end + %s - $(up))) %s 2>&1) &&
                    echo "$partitions" | awk -v id=",$id," '$7 == "Replicas:" && index("," $10 ",", id) { exit 1 }'
                }
                may_stop() { %s%s; }
                %s""".formatted(
                        most,
                        majority == 0 ? "" : ",\n# or the other controllers are no majority",
                        SyncScripts.IN_SYNC,
                        beginning(podSet),
                        pools == 1 ? "" : turn(podSet, pools),
                        LOOK_SECONDS,
                        NodeTools.underReplicated(podSet),
                        majority == 0 ? "" : "others " + majority + " && ",
                        pools == 1 ? "replaceable" : "turn 10 && replaceable && turn 20",
                        waiting(podSet, most - LOOK_SECONDS));
    }

    private static String coordination(PodSet podSet) {
        long most = StopDelay.waiting(podSet).toSeconds();
        return """
                #!/bin/sh
                # Before this server stops: waits, for %s seconds at most, until the others are a majority without it.
                %smay_stop() { others %s; }
                %s# Brokers that stop at the same time cannot leave without this server.
                sleep %s
                """.formatted(
                        most,
                        beginning(podSet),
                        StopDelay.majorityOfOthers(podSet),
                        waiting(podSet, most),
                        StopDelay.of(podSet).toSeconds());
    }

    /** ZooKeeper has a liveness probe instead of {@code ready.sh}. */
    private static String beginning(PodSet podSet) {
        return Functions.included()
                + """
                # A server that hangs does not hear the order to stop.
                if %s; then kill_server; exit 0; fi
                """.formatted(
                                podSet.isKafka()
                                        ? "[ -f " + SyncScripts.IN_SYNC + " ] && [ -f " + ReadyScript.SILENT
                                                + " ] && ! answers localhost"
                                        : "! answers localhost && ! answers localhost")
                + (podSet.isKafka() ? "[ ! -f %1$s ] || echo stops >%1$s\n".formatted(SyncScripts.IN_SYNC) : "");
    }

    private static String waiting(PodSet podSet, long seconds) {
        return """
                # The pod knows its own name from /etc/hosts, even when its Service is gone.
                reachable() { for _ in 1 2 3; do timeout 5 bash -c ": </dev/tcp/$host/%1$s </dev/tcp/${host#*.}/%1$s" 2>/dev/null && return; sleep 1; done; return 1; }
                end=$(($(up) + %2$s))
                while %3$s[ "$(up)" -lt "$end" ] && reachable && ! may_stop; do sleep 2; done
                """.formatted(
                        Functions.port(podSet).number(),
                        seconds,
                        podSet.isKafka() ? "[ -f " + SyncScripts.IN_SYNC + " ] && " : "");
    }

    /** Pools are rolled side by side, and would all find the partitions whole at the same moment. */
    private static String turn(PodSet podSet, int pools) {
        int number = podSet.layout().allBrokers().indexOf(podSet);
        return """
                # Pools roll side by side: each has its own %1$s of every %2$s seconds to stop a broker, and sees those of the others.
                turn() { now=$(date +%%s); [ $((now / %1$s %% %3$s)) -eq %4$s ] && [ $((now %% %1$s)) -lt "$1" ]; }
                """.formatted(TURN_SECONDS, TURN_SECONDS * pools, pools, number);
    }
}
