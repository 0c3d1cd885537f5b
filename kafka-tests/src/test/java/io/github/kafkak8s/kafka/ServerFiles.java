package io.github.kafkak8s.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.products.PodFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The files of brokers and controllers, rendered for the Kafka on the class path. */
final class ServerFiles {
    /** Cached, because many tests read all samples. */
    private static List<PodFiles> samples;

    private ServerFiles() {}

    /** The files of each sample that this Kafka can run. Only Kafka 3.9 supports ZooKeeper. */
    static List<PodFiles> ofSamples() throws IOException {
        samples = samples == null ? of(Samples.all().values()) : samples;
        return samples;
    }

    /** The files of the samples and of {@link ServerBases}. */
    static List<PodFiles> all() throws IOException {
        List<PodFiles> bases = of(ServerBases.all().values());
        assertThat(bases)
                .as("ConfigMaps of descriptions that each line of Kafka can run")
                .hasSize(5);
        return Stream.concat(ofSamples().stream(), bases.stream()).toList();
    }

    private static List<PodFiles> of(Collection<KafkaCluster> descriptions) throws IOException {
        KafkaVersion version = KafkaVersion.of(KafkaJars.version());
        List<PodFiles> all = new ArrayList<>();
        for (KafkaCluster description : descriptions) {
            KafkaCluster cluster = description.version(version);
            if (Check.problems(cluster).isEmpty()) {
                PodFiles.of(cluster).stream()
                        .filter(files -> files.has("server.properties"))
                        .forEach(all::add);
            }
        }
        return all;
    }
}
