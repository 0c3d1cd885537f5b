package io.github.kafkak8s.scripts;

import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import java.time.Duration;

/**
 * {@code ready.sh}: a pod is ready when it has been in sync once, and while it answers. Kubernetes runs it only after Kafka has opened
 * its port, so never while a broker recovers its logs.
 */
public final class ReadyScript {
    /** Says since when Kafka does not answer, in seconds since the node started. */
    static final String SILENT = PodPaths.RUN_DIR + "/silent";

    /** Longer than the pauses from which Kafka recovers by itself. */
    private static final Duration HANGS = Duration.ofMinutes(5);

    /** Judges the partitions that lack a replica. */
    private static final String PARTITIONS = """
              $7 == "Replicas:" && index("," $8 ",", node) && !index("," $10 ",", node) { n++; example = $2 "-" $4 }
              END { if (n) { print "not yet in sync: " n " partitions, such as " example; exit 1 } }'""";

    /** Judges the voters of the quorum. */
    private static final String VOTERS = """
              $1 == id && $7 != "Observer" { lag = $4; found = 1 }
              END { if (!found || lag >= 100) { print "not yet in the quorum, or " lag " records behind"; exit 1 } }'""";

    private ReadyScript() {}

    public static String of(PodSet podSet) {
        boolean broker = podSet.kind() == PodSet.Kind.BROKER;
        return """
                #!/bin/sh
                # Ready means: since it started, this %1$s, and it still answers.
                # Kafka's tools tell the first: a file remembers it, so that later probes start no JVM. To go on regardless: touch %2$s
                %3$sif [ -f %2$s ]; then
                  # If no other answers either, all are busy, and clients need an address.
                  if answers localhost || ! others 1; then rm -f %4$s; exit 0; fi
                  [ -f %4$s ] || up >%4$s
                  silence=$(($(up) - $(cat %4$s)))
                  echo "Kafka has not answered for $silence seconds"
                  # Text in that file means that the pod stops: Kafka may close its port long before it ends.
                  if [ "$silence" -ge %5$s ] && [ ! -s %2$s ]; then kill_server; fi
                  exit 1
                fi
                if ! answer=$(timeout 50 %6$s 2>&1); then
                  why=$(echo "$answer" | grep -v WARN | head -n 1)
                  echo "Kafka does not answer${why:+: $why}"
                  exit 1
                fi
                echo "$answer" | awk -v id="$id" -v node=",$id," '
                %7$s || exit 1
                rm -f %4$s
                touch %2$s
                """.formatted(
                        broker
                                ? "broker has been in the ISR of every partition that it has"
                                : "controller has caught up with the quorum",
                        SyncScripts.IN_SYNC,
                        Functions.included(),
                        SILENT,
                        HANGS.toSeconds(),
                        broker ? NodeTools.underReplicated(podSet) : NodeTools.voters(podSet),
                        broker ? PARTITIONS : VOTERS);
    }
}
