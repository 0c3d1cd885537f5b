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
 * Adds probes that tolerate a log recovery, during which Kafka's ports are closed (KAFKA-14658). Kafka has no liveness probe, because
 * the container ends with Kafka's process, and a slow broker must not be killed.
 */
public final class HealthProbes {
    private static final int PERIOD = 10;
    /** This period is short, because a rolling update waits for the start of each pod. */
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
                    // The probe may start a JVM, which can be slow on a busy node.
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
