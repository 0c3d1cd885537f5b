package io.github.kafkak8s.resources.pod;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.scripts.SyncScripts;
import io.github.kafkak8s.text.TextFile;

/**
 * Probes that no log recovery fails: Kafka opens its ports only after it (KAFKA-14658). Kafka has no liveness probe: the
 * container ends with its process, so that Kubernetes sees it by itself, and a slow one is not to be killed.
 */
public final class HealthProbes {
    private static final int PERIOD = 10;
    /** A start is awaited by those who restart many pods one after another. */
    private static final int START_PERIOD = 5;

    private HealthProbes() {}

    public static void addTo(ContainerBuilder container, PodSet podSet) {
        long timeout = podSet.group().pods().timing().startupTimeout().toSeconds();
        int starts = (int) Math.max(1, (timeout + START_PERIOD - 1) / START_PERIOD);
        if (podSet.isKafka()) {
            String port = AdminConfig.own(podSet).port().name();
            ProbeBuilder connect =
                    new ProbeBuilder().withNewTcpSocket().withNewPort(port).endTcpSocket();
            container
                    .withStartupProbe(probe(connect, START_PERIOD, 5, starts))
                    // Once in sync a probe only looks for a file. Until then it starts a JVM, on a busy node maybe
                    // slowly.
                    .withReadinessProbe(probe(command(SyncScripts.command(SyncScripts.READY)), PERIOD, 60, 3));
        } else {
            container
                    .withStartupProbe(probe(fourLetterWord("ruok", "imok"), START_PERIOD, 5, starts))
                    .withReadinessProbe(probe(fourLetterWord("srvr", "Mode:"), PERIOD, 5, 3))
                    .withLivenessProbe(probe(fourLetterWord("ruok", "imok"), PERIOD, 5, 6));
        }
    }

    private static Probe probe(ProbeBuilder how, int period, int timeout, int failures) {
        return how.withPeriodSeconds(period)
                .withTimeoutSeconds(timeout)
                .withFailureThreshold(failures)
                .build();
    }

    private static ProbeBuilder command(String... command) {
        return new ProbeBuilder().withNewExec().withCommand(command).endExec();
    }

    private static ProbeBuilder fourLetterWord(String word, String answer) {
        String script = TextFile.of(HealthProbes.class, "four-letter-word.sh")
                .with("PORT", Port.ZOOKEEPER_CLIENT.number())
                .with("WORD", word)
                .with("ANSWER", answer)
                .inline();
        return command("/bin/bash", "-c", script);
    }
}
