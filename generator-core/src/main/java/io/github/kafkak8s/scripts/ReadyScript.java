package io.github.kafkak8s.scripts;

import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.text.TextFile;

/**
 * Renders {@code ready.sh}. A pod is ready if it has been in sync once since its start, and still answers. Kubernetes runs the script only
 * after Kafka has opened its port, so never while a broker recovers its logs.
 */
public final class ReadyScript {
    /** The file with the time at which Kafka stopped answering, in seconds since the Kubernetes node started. */
    static final String SILENT = PodPaths.RUN_DIR + "/silent";

    private ReadyScript() {}

    public static String of(PodSet podSet) {
        boolean broker = podSet.kind() == PodSet.Kind.BROKER;
        String ownDisk = broker ? "" : " --config " + PodPaths.RUN_DIR + "/server.properties";
        return TextFile.of(ReadyScript.class, SyncScripts.READY)
                .when("BROKER", broker)
                .with("CONFIG_DIR", PodPaths.CONFIG_DIR)
                .with("IN_SYNC", SyncScripts.IN_SYNC)
                .with("SILENT", SILENT)
                .with("WAITING", GuardScript.WAITING)
                .with("ASK_IN_SYNC", NodeTools.askCluster(podSet, "in-sync") + ownDisk)
                .text();
    }
}
