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
import io.github.kafkak8s.text.TextFile;
import java.util.Map;
import java.util.Optional;

/** Adds the JMX exporter to Kafka's pods, either as a sidecar or as an agent in Kafka's JVM. */
public final class JmxExporter {
    private static final String AGENT_DIR = PodPaths.AGENT.substring(0, PodPaths.AGENT.lastIndexOf('/'));

    /** The mount path in the init container. Below /opt, the pattern for the jar could match the copy from an earlier run. */
    private static final String COPY_DIR = "/" + PodNames.JMX_EXPORTER;

    private JmxExporter() {}

    /** Whether the sidecar's jar is the exporter's agent, which needs {@link ProgramJar#SIDECAR} to read another JVM. */
    public static boolean isAgent(Metrics.JmxSidecar sidecar) {
        return sidecar.jar().substring(sidecar.jar().lastIndexOf('/') + 1).contains("javaagent");
    }

    /** The jars that the pods' ConfigMap contains as {@code binaryData}, by file name. */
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
     * The exporter is an ordinary container. As a native sidecar, it would keep Kafka from starting while its image cannot be pulled or
     * its container fails.
     */
    private static Additions sidecar(KafkaCluster cluster, Metrics.JmxSidecar sidecar) {
        String heap = "-Xmx" + Heap.of(sidecar.resources().memory()).toMebibytes() + "m";
        String port = Integer.toString(sidecar.port());
        String config = JmxExporterConfig.path(cluster);
        String script = script(sidecar.jar())
                .when("SIDECAR", true)
                .with("HEAP", heap)
                .with("SIDECAR_JAR", PodPaths.CONFIG_DIR + "/" + ProgramJar.SIDECAR.file())
                .with("PORT", port)
                .with("RULES", config)
                .text();
        String[] command = isAgent(sidecar)
                ? new String[] {"/bin/sh", "-c", script}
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

    /** An init container copies the agent to a volume that Kafka's container mounts. */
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
        return script(jar)
                .when("SIDECAR", false)
                .with("COPY", COPY_DIR + PodPaths.AGENT.substring(AGENT_DIR.length()))
                .text();
    }

    private static TextFile script(String jar) {
        return TextFile.of(JmxExporter.class, "jmx-agent.sh").with("JAR", jar);
    }
}
