package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.github.kafkak8s.changes.catalogue.Catalogue;
import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalClusterTest {
    /** Otherwise, a test would wait for the broker until its timeout, and never show the cause. */
    @Test
    void aFailedStartThrowsKafkasError(@TempDir Path folder) {
        KafkaCluster broken = Catalogue.SMALL
                .version(KafkaVersion.of(KafkaJars.version()))
                .brokers(b -> b.config(c -> c.clientQuotaCallback("com.example.Missing")));

        assertThatIllegalStateException()
                .isThrownBy(() -> LocalCluster.start(broken, Files.createDirectory(folder.resolve("claims"))))
                .withMessageContaining("com.example.Missing");
    }
}
