package io.github.kafkak8s.goals;

import io.github.kafkak8s.folders.Log;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Says what a goal is doing, but only if the goal takes more than two seconds. */
final class Progress implements AutoCloseable {
    private static final long FIRST_SECONDS = 2;
    private static final long NEXT_SECONDS = 3;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private volatile String work = "";

    @SuppressWarnings("FutureReturnValueIgnored") // A failing log must not stop the goal.
    Progress(Log log) {
        long start = System.nanoTime();
        Runnable report =
                () -> log.info(work + ", " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start) + " s so far");
        timer.scheduleWithFixedDelay(report, FIRST_SECONDS, NEXT_SECONDS, TimeUnit.SECONDS);
    }

    void at(String work) {
        this.work = work;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
