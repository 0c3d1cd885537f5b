package io.github.kafkak8s.products;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.layout.Layout;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Certificates;
import io.github.kafkak8s.scripts.Functions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Asks a server of this machine as {@code ready.sh} asks the one of its pod. */
public final class SignOfLife {
    public static final SignOfLife OPEN = new SignOfLife(KafkaCluster.named("c"));
    public static final SignOfLife ENCRYPTED =
            new SignOfLife(KafkaCluster.named("c").security(s -> s.certificates(Certificates.issuedBy("kafka-ca"))));

    private final PodSet brokers;

    private SignOfLife(KafkaCluster cluster) {
        this.brokers = Layout.of(cluster).brokers();
    }

    /** Whether the server at a port of the loopback interface answers. Waits far longer than a probe, for busy machines. */
    public boolean isGivenAt(int port) throws IOException, InterruptedException {
        return isGivenAt("localhost", port, 600);
    }

    /** Whether the server answers within so many seconds. Each name but {@code localhost} stands for another pod. */
    public boolean isGivenAt(String host, int port, int seconds) throws IOException, InterruptedException {
        int ofBrokers = brokers.layout().replication().get(0).port().number();
        String functions = Functions.of(brokers)
                .replace("$1/" + ofBrokers, "$1/" + port)
                .replace("timeout 6 ", "timeout " + (seconds + 1) + " ")
                .replace(" -t 5 ", " -t " + seconds + " ");
        Process process = new ProcessBuilder("sh", "-c", functions + "answers " + host)
                .redirectErrorStream(true)
                .start();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEmpty();
        return process.waitFor() == 0;
    }
}
