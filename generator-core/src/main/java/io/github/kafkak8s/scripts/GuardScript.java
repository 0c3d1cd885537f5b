package io.github.kafkak8s.scripts;

import io.github.kafkak8s.config.NoRestart;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.text.TextFile;

/**
 * Renders {@code guard.sh}, which protects the data whichever tool has applied the manifests. It refuses other voters than those on the
 * volume, falls back to the last good settings, and lets a node with an empty disk wait. Each start reads the file again, so a change
 * restarts no pod.
 */
public final class GuardScript {
    public static final String FILE = "guard.sh";

    /** The file in which {@code node.jar} says why the pod waits. */
    static final String WAITING = PodPaths.RUN_DIR + "/waiting";

    private GuardScript() {}

    public static String of(PodSet podSet) {
        return TextFile.of(GuardScript.class, FILE)
                .with("RUN_DIR", PodPaths.RUN_DIR)
                .with("WAITING", WAITING)
                .with("VOTERS", voters(podSet))
                .with(
                        "LAST_GOOD",
                        part("guard-last-good.sh")
                                .with("IN_SYNC", SyncScripts.IN_SYNC)
                                .with("NO_RESTART", NoRestart.MARK)
                                .text())
                .with(
                        "EMPTY_DISK",
                        part("guard-empty-disk.sh")
                                .with("KAFKA_SERVER_START", podSet.scripts().path("kafka-server-start"))
                                .with("AWAIT", NodeTools.ask(podSet, "await"))
                                .text())
                .text();
    }

    private static String voters(PodSet podSet) {
        return TextFile.of(GuardScript.class, "guard-voters.sh")
                .when("DYNAMIC_QUORUM", podSet.layout().podSets().stream().anyMatch(PodSet::isDynamicQuorum))
                .when("COMBINED", podSet.layout().isCombined())
                .text();
    }

    private static TextFile part(String name) {
        return TextFile.of(GuardScript.class, name)
                .with("RUN_DIR", PodPaths.RUN_DIR)
                .with("CONFIG_DIR", PodPaths.CONFIG_DIR);
    }
}
