package io.github.kafkak8s.scripts;

import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.pod.EnvironmentSource;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.text.TextFile;

/**
 * Renders {@code refuse-copy.sh}. Kustomize, Flux and backup tools can move or rename objects, but not the addresses in their files. Such a
 * copy would change the topics of the original cluster, or join its quorum. A change of this script restarts no pod.
 */
public final class CopyScript {
    public static final String FILE = "refuse-copy.sh";

    private CopyScript() {}

    public static String ofServers(PodSet podSet) {
        return text(podSet.cluster(), true, podSet.name());
    }

    /** The script for the Deployments with these names, and for the Jobs whose ServiceAccounts have these names. */
    public static String ofClients(KafkaCluster cluster, String... names) {
        return text(cluster, false, String.join(" ", names));
    }

    /** Adds the variables from which the script learns where a Job runs. */
    public static ExtraContainer inJob(ExtraContainer container) {
        return container
                .env("KAFKA_K8S_ACCOUNT", EnvironmentSource.field("spec.serviceAccountName"))
                .env("KAFKA_K8S_JOB", EnvironmentSource.field("metadata.labels['batch.kubernetes.io/job-name']"))
                .env("KAFKA_K8S_NAMESPACE", EnvironmentSource.field("metadata.namespace"));
    }

    private static String text(KafkaCluster cluster, boolean isServer, String names) {
        return TextFile.of(CopyScript.class, FILE)
                .when("SERVER", isServer)
                .with("NAMESPACE", cluster.namespace().name())
                .with("NAMES", names)
                .text();
    }
}
