package io.github.kafkak8s.scripts;

import io.github.kafkak8s.layout.PodPaths;

/**
 * {@code ready.sh}, the readiness probe of Kafka pods, and {@code stop.sh}, the preStop hook. With both, rolling updates and drains
 * wait for others. Kubernetes alone would not: once a rolling update of a StatefulSet with the policy {@code Parallel} has begun, it
 * deletes the highest pod with the old template, even if a lower one is down.
 */
public final class SyncScripts {
    public static final String READY = "ready.sh";
    public static final String STOP = "stop.sh";

    /**
     * Says that the node was in sync once since its start. {@code stop.sh} writes a word into it, which {@code ready.sh} reads; {@code
     * start.sh} deletes it, so that a container that starts again does not seem to stop.
     */
    public static final String IN_SYNC = PodPaths.RUN_DIR + "/in-sync";

    private SyncScripts() {}

    /**
     * How probe and hook run a script. Without it they succeed: a release that is rolled back may lose it while pods run on.
     *
     * @param script {@link #READY} or {@link #STOP}
     */
    public static String[] command(String script) {
        String path = PodPaths.CONFIG_DIR + "/" + script;
        return new String[] {"/bin/sh", "-c", "[ ! -f " + path + " ] || exec /bin/sh " + path};
    }
}
