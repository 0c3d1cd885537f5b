package io.github.kafkak8s.kafka;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.mutation.RandomClusters;
import io.github.kafkak8s.output.ScratchFolder;
import io.github.kafkak8s.products.PodFiles;
import java.io.IOException;
import java.util.Map;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/** Kafka accepts the server.properties of complete descriptions with random options. */
@Tag("thorough")
class RandomClusterReadTest {
    @Provide
    Arbitrary<KafkaCluster> clusters() {
        KafkaVersion version = KafkaVersion.of(KafkaJars.version());
        return RandomClusters.valid()
                .map(cluster -> cluster.version(version))
                .filter(cluster -> Check.problems(cluster).isEmpty());
    }

    @Property(seed = "20261222", edgeCases = EdgeCasesMode.NONE)
    void kafkaAcceptsTheFileOfEachPod(@ForAll("clusters") KafkaCluster cluster)
            throws IOException, InterruptedException {
        for (PodFiles files : PodFiles.of(cluster)) {
            if (files.has("server.properties")) {
                try (ScratchFolder folder = ScratchFolder.of(Map.of())) {
                    ServerPropertiesTest.check(files, folder.path());
                }
            }
        }
    }
}
