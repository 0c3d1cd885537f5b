package io.github.kafkak8s.scripts;

import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.StopDelay;
import io.github.kafkak8s.text.TextFile;
import java.util.List;

/**
 * Renders {@code stop.sh}. A broker waits until the other replicas of its partitions are in sync. A member of a quorum waits until the
 * other members are a majority. After an uninstall, the Service is gone, and the script does not wait.
 */
public final class StopScript {
    /** The time that is reserved for the last check of the partitions. On a busy node, an earlier check may take longer. */
    private static final int CHECK_SECONDS = 20;

    /** A pool's turn is long enough for one check, and for all brokers to notice that a broker has stopped. */
    private static final int TURN_SECONDS = 30;

    private StopScript() {}

    public static String of(PodSet podSet) {
        return podSet.kind() == PodSet.Kind.BROKER ? broker(podSet) : quorum(podSet);
    }

    private static String broker(PodSet podSet) {
        List<PodSet> pools = podSet.layout().allBrokers();
        int majority = StopDelay.majorityOfOthers(podSet);
        long most = StopDelay.waiting(podSet).toSeconds();
        return script("stop-broker.sh", most)
                .when("NEEDS_MAJORITY", majority > 0)
                .with("MAJORITY_AND", majority > 0 ? "others " + majority + " \"$(voters)\" && " : "")
                .when("POOLS", pools.size() > 1)
                .with("POOL_COUNT", pools.size())
                .with("POOL_INDEX", pools.indexOf(podSet))
                .with("TURN_SECONDS", TURN_SECONDS)
                .with("ROUND_SECONDS", TURN_SECONDS * pools.size())
                .with("CHECK_SECONDS", CHECK_SECONDS)
                .with("ASK_REPLACEABLE", NodeTools.ask(podSet, "replaceable"))
                .with("WAIT", waiting(podSet, most - CHECK_SECONDS))
                .text();
    }

    private static String quorum(PodSet podSet) {
        long most = StopDelay.waiting(podSet).toSeconds();
        return script("stop-quorum.sh", most)
                .when("KAFKA", podSet.isKafka())
                .with("MAJORITY", StopDelay.majorityOfOthers(podSet))
                .with("WAIT", waiting(podSet, most))
                .with("DELAY_SECONDS", StopDelay.of(podSet).toSeconds())
                .text();
    }

    private static TextFile script(String name, long maxSeconds) {
        return TextFile.of(StopScript.class, name)
                .with("MAX_SECONDS", maxSeconds)
                .with("CONFIG_DIR", PodPaths.CONFIG_DIR)
                .with("IN_SYNC", SyncScripts.IN_SYNC)
                .with("SILENT", ReadyScript.SILENT);
    }

    private static String waiting(PodSet podSet, long seconds) {
        return TextFile.of(StopScript.class, "stop-wait.sh")
                .with("PORT", Functions.port(podSet).number())
                .with("SECONDS", seconds)
                .when("KAFKA", podSet.isKafka())
                .with("IN_SYNC", SyncScripts.IN_SYNC)
                .text();
    }
}
