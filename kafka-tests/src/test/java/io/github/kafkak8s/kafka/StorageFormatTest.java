package io.github.kafkak8s.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.chart.Thorough;
import io.github.kafkak8s.model.Brokers;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.storage.Storage;
import io.github.kafkak8s.model.storage.Volume;
import io.github.kafkak8s.model.unit.Size;
import io.github.kafkak8s.products.Complaint;
import io.github.kafkak8s.products.PodFiles;
import io.github.kafkak8s.products.PodStart;
import io.github.kafkak8s.products.ProgramCall;
import io.github.kafkak8s.products.PropertiesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Kafka formats a new volume with exactly the arguments that start.sh passes. */
class StorageFormatTest {
    private static final String START = "start.sh";

    @TempDir
    private Path folder;

    static Stream<PodFiles> servers() throws IOException {
        return Thorough.some(
                ServerFiles.all().stream().filter(PodFiles::isKraft).toList())
                .stream();
    }

    @ParameterizedTest
    @MethodSource("servers")
    void kafkaFormatsTheVolumeOfEachPod(PodFiles files) throws IOException, InterruptedException {
        check(files);
    }

    @Test
    void aMistakeIsReported() throws IOException {
        PodFiles files = servers().findFirst().orElseThrow();
        for (PodFiles damaged : List.of(
                files.damaged(START, "--cluster-id", "--cluster-idx"),
                files.damaged(START, "--ignore-formatted", "--ignore-formated"),
                files.damaged(START, "--ignore-formatted", ""))) {
            assertThatThrownBy(() -> check(damaged))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining(damaged.place(START));
        }
    }

    /** A broker continues with its remaining disks. */
    @Test
    void aBrokenDiskDoesNotStopTheOthers() throws IOException, InterruptedException {
        Volume disk = Storage.claim(Size.gibibytes(10));
        PodFiles files = PodFiles.of(KafkaCluster.named("c")
                        .version(KafkaVersion.of(KafkaJars.version()))
                        .brokers(Brokers.of(3).storage(Storage.jbod(disk, disk))))
                .get(0);
        ProgramCall format = PodStart.run(files, "c-broker-0", folder).calls().get(0);
        String[] folders = PropertiesFile.parse(format.config()).get("log.dirs").split(",", -1);
        // A file in the place of the folder fails as a disk with errors does.
        Files.move(Path.of(folders[1]), folder.resolve("broken"));
        Files.writeString(Path.of(folders[1]), "");

        assertThat(KafkaJars.storageTool(format.arguments()))
                .contains("Formatting")
                .contains(folders[0]);

        assertThat(Path.of(folders[0], "meta.properties")).exists();
    }

    private void check(PodFiles files) throws IOException, InterruptedException {
        for (String pod : files.pods()) {
            ProgramCall format = PodStart.run(files, pod, folder, ServerPropertiesTest.ZONE)
                    .calls()
                    .get(0);
            List<String> arguments = format.arguments();
            String id = format.clusterId();
            assertThat(Complaint.of(() -> KafkaJars.storageTool(arguments)))
                    .as("%s of %s: kafka-storage.sh %s", files.place(START), pod, arguments)
                    .isEmpty();
            Map<String, String> settings = PropertiesFile.parse(format.config());
            Path stored = Path.of(settings.get("log.dirs")).resolve("meta.properties");
            assertThat(stored)
                    .as("%s of %s: kafka-storage.sh %s", files.place(START), pod, arguments)
                    .exists();
            assertThat(PropertiesFile.parse(Files.readString(stored)))
                    .as("%s: meta.properties of %s", files.place(START), pod)
                    .containsEntry("cluster.id", id)
                    .containsEntry("node.id", settings.get("node.id"));
            assertThat(Complaint.of(() -> KafkaJars.storageTool(arguments)))
                    .as("%s of %s: kafka-storage.sh %s, at a restart", files.place(START), pod, arguments)
                    .isEmpty();
        }
    }
}
