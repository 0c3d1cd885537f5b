package io.github.kafkak8s.kafka.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.github.kafkak8s.changes.catalogue.Catalogue;
import io.github.kafkak8s.kafka.KafkaJars;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.ZooKeeper;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With ZooKeeper, a broker keeps the log of a topic that ZooKeeper no longer has. */
@Tag("zookeeper")
class LeftoverLogTest {
    @Test
    void aClusterWithoutTopicsBecomesReadyAndGetsItsTopics(@TempDir Path folder) throws Exception {
        KafkaVersion version = KafkaVersion.of(KafkaJars.version());
        assumeThat(version.supportsZooKeeper()).isTrue();
        KafkaCluster description = Catalogue.SMALL.version(version).coordination(ZooKeeper.ensemble(1));
        try (LocalCluster cluster = LocalCluster.start(description, Files.createDirectory(folder.resolve("claims")))) {
            KafkaNode broker = cluster.brokers().get(0);
            broker.stop();
            Files.createDirectory(Path.of(broker.setting("log.dirs"), "deleted-0"));
            broker.startAgain();
            Provisioning job = new Provisioning(folder, broker.address(), URI.create("http://localhost:1"));

            assertThat(job.run("verify")).endsWith("exit code 0");
            assertThat(NodeToolTest.run("in-sync", "--bootstrap-server", broker.address(), "--id", "" + broker.id()))
                    .isEqualTo("exit code 0");
            assertThat(job.topic("orders").run("apply")).endsWith("1 change\nexit code 0");
            assertThat(KafkaUser.at(broker.address()).topics()).containsExactly("orders");
        }
    }
}
