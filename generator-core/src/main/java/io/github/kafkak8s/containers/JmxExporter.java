package io.github.kafkak8s.containers;

import io.github.kafkak8s.config.JmxExporterConfig;
import io.github.kafkak8s.config.ProgramJar;
import io.github.kafkak8s.layout.Heap;
import io.github.kafkak8s.layout.PodNames;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.Port;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.pod.Additions;
import io.github.kafkak8s.model.pod.ExtraContainer;
import io.github.kafkak8s.model.pod.Mount;
import io.github.kafkak8s.model.pod.NamedPort;
import io.github.kafkak8s.model.pod.PodVolume;
import io.github.kafkak8s.model.pod.Resources;
import io.github.kafkak8s.model.unit.Cpu;
import io.github.kafkak8s.model.unit.Size;
import java.util.Map;
import java.util.Optional;

/** The JMX exporter in Kafka's pods: beside Kafka or inside it. */
public final class JmxExporter {
    private static final String AGENT_DIR = PodPaths.AGENT.substring(0, PodPaths.AGENT.lastIndexOf('/'));

    /** Where the init container sees the volume: below /opt, its pattern could find the copy that it made before. */
    private static final String COPY_DIR = "/" + PodNames.JMX_EXPORTER;

    private JmxExporter() {}

    /** Whether a sidecar has the exporter's agent, which needs {@link ProgramJar#SIDECAR} to read another JVM. */
    public static boolean isAgent(Metrics.JmxSidecar sidecar) {
        return sidecar.jar().substring(sidecar.jar().lastIndexOf('/') + 1).contains("javaagent");
    }

    /** Programs in the ConfigMap of the pods, as {@code binaryData}. */
    public static Map<String, String> programs(PodSet podSet) {
        return podSet.isKafka() && podSet.cluster().metrics() instanceof Metrics.JmxSidecar sidecar && isAgent(sidecar)
                ? Map.of(ProgramJar.SIDECAR.file(), ProgramJar.SIDECAR.base64())
                : Map.of();
    }

    public static Additions of(PodSet podSet) {
        KafkaCluster cluster = podSet.cluster();
        if (!podSet.isKafka() || cluster.metrics() instanceof Metrics.None) {
            return Additions.none();
        }
        Optional<String> own = cluster.monitoring().exporterConfig();
        Additions pod = cluster.metrics() instanceof Metrics.JmxSidecar sidecar
                ? sidecar(cluster, sidecar)
                : agent((Metrics.JavaAgent) cluster.metrics(), own.isPresent());
        return own.map(name -> pod.volume(PodVolume.configMap(PodNames.JMX_RULES, name)))
                .orElse(pod);
    }

    /**
     * Not a native sidecar (an init container that goes on): Kafka would not start while the exporter's image cannot be
     * pulled or its container fails.
     */
    private static Additions sidecar(KafkaCluster cluster, Metrics.JmxSidecar sidecar) {
        String heap = "-Xmx" + Heap.of(sidecar.resources().memory()).toMebibytes() + "m";
        String port = Integer.toString(sidecar.port());
        String config = JmxExporterConfig.path(cluster);
        String agent = """
                exec java %s -cp "$1:%s/%s" io.github.kafkak8s.sidecar.JmxSidecar "$1" %s %s
                """.formatted(heap, PodPaths.CONFIG_DIR, ProgramJar.SIDECAR.file(), port, config);
        String[] command = isAgent(sidecar)
                ? new String[] {"/bin/sh", "-c", find(sidecar.jar()) + agent}
                : new String[] {"java", heap, "-jar", sidecar.jar(), port, config};
        ExtraContainer container = ExtraContainer.of(PodNames.JMX_EXPORTER, sidecar.image(), sidecar.resources())
                .command(command)
                .port(Port.METRICS, sidecar.port())
                .mountReadOnly(PodNames.CONFIG, PodPaths.CONFIG_DIR)
                .mount(PodNames.TMP_METRICS, "/tmp");
        boolean hasOwnConfig = cluster.monitoring().exporterConfig().isPresent();
        return Additions.none()
                .container(
                        hasOwnConfig
                                ? container.mountReadOnly(PodNames.JMX_RULES, JmxExporterConfig.OWN_DIR)
                                : container)
                .volume(PodVolume.emptyDir(PodNames.TMP_METRICS, Size.mebibytes(16)));
    }

    /** An init container copies the agent to a volume of the main one. */
    private static Additions agent(Metrics.JavaAgent agent, boolean hasOwnConfig) {
        Additions pod = Additions.none()
                .initContainer(ExtraContainer.of(
                                PodNames.COPY_JMX_EXPORTER,
                                agent.image(),
                                Resources.of(Cpu.millis(50), Size.mebibytes(64)))
                        .command("/bin/sh", "-c", copy(agent.jar()))
                        .mount(PodNames.JMX_EXPORTER, COPY_DIR))
                .volume(PodVolume.emptyDir(PodNames.JMX_EXPORTER, Size.mebibytes(64)))
                .mount(new Mount(PodNames.JMX_EXPORTER, AGENT_DIR, false))
                .port(new NamedPort(Port.METRICS, agent.port()));
        return hasOwnConfig ? pod.mount(new Mount(PodNames.JMX_RULES, JmxExporterConfig.OWN_DIR, true)) : pod;
    }

    private static String copy(String jar) {
        return find(jar) + "cp \"$1\" " + COPY_DIR + PodPaths.AGENT.substring(AGENT_DIR.length()) + "\n";
    }

    /** Lines of a shell that set {@code $1} to the agent. */
    private static String find(String jar) {
        return """
                set -- %1$s
                if [ ! -f "$1" ]; then
                  echo "This image has no file %1$s, the JMX exporter's agent. Use another image for metrics." >&2
                  exit 1
                fi
                """.formatted(jar);
    }
}
