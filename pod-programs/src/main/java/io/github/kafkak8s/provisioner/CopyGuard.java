package io.github.kafkak8s.provisioner;

import java.io.IOException;

/** Runs the script with which all pods refuse to work under another namespace or name than their files were rendered for. */
public final class CopyGuard {
    private static final String SCRIPT = "/etc/kafka-k8s/refuse-copy.sh";

    private CopyGuard() {}

    /** Ends the JVM if this pod is a copy. The script prints the reason. */
    public static void exitInCopy() throws IOException, InterruptedException {
        if (new ProcessBuilder("/bin/sh", SCRIPT).inheritIO().start().waitFor() != 0) {
            System.exit(1);
        }
    }
}
