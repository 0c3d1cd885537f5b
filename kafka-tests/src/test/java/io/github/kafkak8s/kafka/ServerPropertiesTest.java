package io.github.kafkak8s.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.kafkak8s.check.settings.PluginRules;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.model.KRaft;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.model.listener.Access;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.products.Complaint;
import io.github.kafkak8s.products.PodFiles;
import io.github.kafkak8s.products.PodStart;
import io.github.kafkak8s.products.PropertiesFile;
import io.github.kafkak8s.scripts.StartScripts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Kafka accepts each server.properties as start.sh completes it, knows every key in it, and has every plugin. */
@Tag("settings")
class ServerPropertiesTest {
    private static final String FILE = "server.properties";

    /** The zone of the Kubernetes node, which some brokers use as their rack. */
    static final Map<String, String> ZONE = Map.of(StartScripts.ZONE_VARIABLE, "eu-1a", PodPaths.ZONE_FILE, "eu-1a");

    @TempDir
    private Path folder;

    static List<PodFiles> samples() throws IOException {
        return ServerFiles.ofSamples();
    }

    static List<PodFiles> servers() throws IOException {
        return ServerFiles.all();
    }

    @ParameterizedTest
    @MethodSource("servers")
    void kafkaAcceptsTheFileOfEachPod(PodFiles files) throws IOException, InterruptedException {
        check(files, folder);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "min.insync.replicas= | min.insync.replica= | min.insync.replica",
                "min.insync.replicas= | min.insync.replicas=- | min.insync.replicas",
                "default.replication.factor= | default.replication.factor=x | default.replication.factor",
                "map=REPLICATION:PLAINTEXT, | map= | REPLICATION",
                "inter.broker.listener.name=REPLICATION | inter.broker.listener.name=REPLICATOIN | REPLICATOIN",
            })
    void aMistakeIsReported(String good, String bad, String reported) throws IOException {
        PodFiles damaged = samples().stream()
                .filter(files -> files.text(FILE).contains(good))
                .findFirst()
                .orElseThrow()
                .damaged(FILE, good, bad);

        assertThatThrownBy(() -> check(damaged, folder))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(damaged.place(FILE))
                .hasMessageContaining(reported);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "advertised.listeners=REPLICATION | advertised.listeners=REPLICATOIN | REPLICATOIN",
                "advertised.listeners= | advertised.listener= | advertised.listener",
                ".id=${POD_NAME##*-} | .id=$POD_NAME | -0",
            })
    void aMistakeInWhatStartShAddsIsReported(String good, String bad, String reported) throws IOException {
        PodFiles damaged = samples().get(0).damaged("start.sh", good, bad);

        assertThatThrownBy(() -> check(damaged, folder))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(damaged.place(FILE))
                .hasMessageContaining(reported);
    }

    @Test
    void keysOfPluginsAndOfListenersAreNotKafkas() throws IOException, InterruptedException {
        check(samples().get(0).damaged(FILE, "\n# Listeners\n", """

                # Settings of plugins
                my.key=1

                # Listeners
                listener.name.client.max.connections=7
                """), folder);
    }

    @Test
    void clientsOutsideCanBeSentToIpAddresses() throws IOException, InterruptedException {
        KafkaCluster cluster = KafkaCluster.named("c")
                .version(KafkaVersion.of(KafkaJars.version()))
                .coordination(KRaft.dedicated(3))
                .listeners(
                        Listener.plaintext("four", 9094)
                                .access(Access.nodePorts("192.0.2.21", 30100))
                                .acceptOpen(),
                        Listener.plaintext("six", 9095)
                                .access(Access.nodePorts("2001:db8::21", 30200))
                                .acceptOpen(),
                        Listener.plaintext("each", 9096)
                                .access(Access.addresses(
                                        "[2001:db8::21]:9096", "[2001:db8::22]:9096", "[2001:db8::23]:9096"))
                                .acceptOpen());

        for (PodFiles files : PodFiles.of(cluster)) {
            check(files, folder);
        }
    }

    /** @param folder the folder for the files that the pods write */
    static void check(PodFiles files, Path folder) throws IOException, InterruptedException {
        for (String pod : files.pods()) {
            String text = PodStart.run(files, pod, folder, ZONE).server().config();
            Map<String, String> settings = PropertiesFile.parse(text);
            assertThat(Complaint.of(() -> KafkaJars.readConfig(settings)))
                    .as("%s of %s, read by Kafka %s", files.place(FILE), pod, KafkaJars.version())
                    .isEmpty();
            assertThat(unknown(text))
                    .as("%s: keys that Kafka %s does not know", files.place(FILE), KafkaJars.version())
                    .isEmpty();
            boolean hasJars = files.mountPaths().contains(ServerBases.JARS);
            assertThat(plugins(settings).filter(name -> !hasJars || !name.startsWith("com.example.")))
                    .as("%s of %s: classes that the pod loads", files.place(FILE), pod)
                    .allSatisfy(Reflection::construct);
        }
    }

    private static Stream<String> plugins(Map<String, String> settings) {
        return settings.entrySet().stream()
                .filter(setting -> setting.getKey().matches(PluginRules.KEYS))
                .flatMap(setting -> Stream.of(setting.getValue().split(",", -1)));
    }

    private static Stream<String> unknown(String text) {
        Set<String> known = KafkaJars.keys().keySet();
        return PropertiesFile.parse(PropertiesFile.withoutPlugins(text)).keySet().stream()
                // The authorizer and the remote log metadata manager read some of these keys. The other keys are valid
                // in any configuration.
                .filter(key ->
                        !key.matches("listener[.]name[.].*|super[.]users|config[.]providers.*|rlmm[.]config[.].*"))
                .filter(key -> !known.contains(key));
    }
}
