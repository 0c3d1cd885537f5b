package io.github.kafkak8s.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.Generator;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.provisioning.Topic;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Base64;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** docs/chart.md promises how much fits into the Secret of a Helm release. */
@Tag("thorough")
class ReleaseSizeTest {
    private static final int SECRET_BYTES = 1_048_576;

    @Test
    void fourPoolsFit() throws IOException {
        KafkaCluster cluster =
                KafkaCluster.named("c").coordination(KRaft.dedicated(3)).topics(Topic.named("t"));
        for (int pool = 1; pool <= 4; pool++) {
            cluster = cluster.brokerPool("p" + pool, Brokers.of(1).firstNodeId(100 * pool));
        }

        assertThat(releaseBytes(cluster)).isLessThan(SECRET_BYTES);
    }

    /** Helm encodes the chart's files in Base64, adds the rendered objects, compresses all of it, and encodes the result again. */
    private static int releaseBytes(KafkaCluster cluster) throws IOException {
        ByteArrayOutputStream release = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(Base64.getEncoder().wrap(release))) {
            for (String file : Generator.chart(cluster, ChartInfo.of("1.0.0")).values()) {
                gzip.write(Base64.getEncoder().encode(file.getBytes(UTF_8)));
            }
            for (Map.Entry<String, String> file : Generator.manifests(cluster).entrySet()) {
                if (file.getKey().endsWith(".yaml")) {
                    gzip.write(file.getValue().getBytes(UTF_8));
                }
            }
        }
        return release.size();
    }
}
