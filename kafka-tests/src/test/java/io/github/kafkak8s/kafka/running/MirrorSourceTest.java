package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** MirrorMaker's stored offsets are valid only for the topics that it has read. All brokers of this test have the same cluster id. */
class MirrorSourceTest {
    @Test
    void otherTopicsWithTheSameNamesAreNoticed(@TempDir Path folder) throws Exception {
        Duration patience = Patience.EXPECTED.duration();
        try (MirrorClusters clusters = new MirrorClusters(folder);
                SecuredBroker twin = new SecuredBroker(Files.createDirectory(folder.resolve("twin")))) {
            String source = clusters.source.admin();
            assertThat(clusters.compare("reach", source, patience))
                    .startsWith("MirrorMaker waits, because the old cluster lists no topic.");

            apply(job(folder, source).topic("orders", "partitions=2"));
            clusters.old.commit("readers", "orders", 0);
            apply(job(folder, twin.admin()).topic("orders"));
            assertThat(clusters.compare("reach", source, patience)).endsWith("exit code 0");
            storeOffset(clusters.target.admin(), "orders");

            assertThat(clusters.compare("reach", twin.admin(), patience))
                    .startsWith("MirrorMaker has copied from another cluster before")
                    .endsWith("exit code 2");
            assertThat(clusters.compare("status", source, patience))
                    .doesNotContain("created again")
                    .endsWith("exit code 1");

            apply(job(folder, source).topic("orders", "deleted=true"));
            apply(job(folder, source).topic("orders"));
            assertThat(clusters.compare("reach", source, patience)).endsWith("exit code 0");
            assertThat(clusters.compare("status", source, patience))
                    .contains("created again in the old cluster, so MirrorMaker may have skipped records: orders.");
        }
    }

    private static Provisioning job(Path folder, String cluster) throws IOException {
        return new Provisioning(folder, cluster, URI.create("http://localhost:1"));
    }

    private static void apply(Provisioning job) throws InterruptedException {
        assertThat(job.run("apply")).endsWith("exit code 0");
    }

    private static void storeOffset(String target, String topic) throws Exception {
        String key = "[\"MirrorSourceConnector\",{\"cluster\":\"old\",\"partition\":0,\"topic\":\"" + topic + "\"}]";
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", target), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("mm2-offsets.old.internal", key, "{\"offset\":9}"))
                    .get();
        }
    }
}
