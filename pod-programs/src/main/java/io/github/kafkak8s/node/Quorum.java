package io.github.kafkak8s.node;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The quorum of controllers, as its leader describes it. A check returns the problem in one line, or nothing if there is none. */
final class Quorum {
    /** The quorum writes all the time, so a voter that has caught up may still lack a few records. */
    private static final int MAX_LAG = 100;

    private final long highWatermark;
    private final Map<Integer, Long> logEnds;

    /** @param logEnds by the id of each voter; negative if the leader has not heard from the voter */
    Quorum(long highWatermark, Map<Integer, Long> logEnds) {
        this.highWatermark = highWatermark;
        this.logEnds = logEnds;
    }

    Set<Integer> voters() {
        return logEnds.keySet();
    }

    Optional<String> behind(int voter) {
        Long logEnd = logEnds.get(voter);
        if (logEnd == null) {
            return Optional.of("not yet in the quorum: its voters do not include " + voter);
        }
        long lag = highWatermark - Math.max(0, logEnd);
        return logEnd >= 0 && lag < MAX_LAG
                ? Optional.empty()
                : Optional.of("not yet in the quorum: " + lag + " records behind");
    }

    Optional<String> anyBehind() {
        for (int voter : voters()) {
            if (behind(voter).isPresent()) {
                return Optional.of("controller " + voter + " is missing or behind");
            }
        }
        return Optional.empty();
    }

    /** Whether a majority without a voter has the leader's committed log. Only then can that voter do no harm with an empty disk. */
    boolean isSafeWithout(int empty) {
        int complete = 0;
        for (int voter : voters()) {
            if (voter != empty && logEnds.get(voter) >= highWatermark) {
                complete++;
            }
        }
        return highWatermark > 0 && complete > logEnds.size() / 2;
    }
}
