package io.github.kafkak8s.scripts;

import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.text.TextFile;

/**
 * The names that {@code ready.sh}, the readiness probe of Kafka pods, shares with {@code stop.sh}, the preStop hook. These scripts make
 * rolling updates and drains wait for the other pods. Kubernetes alone would not wait: during a rolling update of a StatefulSet with the
 * policy {@code Parallel}, it deletes the highest outdated pod even if a lower pod is down.
 */
public final class SyncScripts {
    public static final String READY = "ready.sh";
    public static final String STOP = "stop.sh";

    /**
     * The file that exists if the node has been in sync once since its start. {@code stop.sh} writes a word into the file, which tells
     * {@code ready.sh} that the pod stops. {@code start.sh} deletes the file, so that a restarted container does not seem to stop.
     */
    public static final String IN_SYNC = PodPaths.RUN_DIR + "/in-sync";

    private SyncScripts() {}

    /**
     * The command with which the probe or the hook runs a script. The command succeeds if the script is missing.
     *
     * @param script {@link #READY} or {@link #STOP}
     */
    public static String[] command(String script) {
        String command = TextFile.of(SyncScripts.class, "run-if-present.sh")
                .with("SCRIPT", PodPaths.CONFIG_DIR + "/" + script)
                .inline();
        return new String[] {"/bin/sh", "-c", command};
    }
}
