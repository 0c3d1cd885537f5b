package io.github.kafkak8s.resources;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak8s.config.JmxExporterConfig;
import io.github.kafkak8s.config.NoRestart;
import io.github.kafkak8s.config.ProgramJar;
import io.github.kafkak8s.containers.JmxExporter;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.RenderedFormat;
import io.github.kafkak8s.layout.Sha256;
import io.github.kafkak8s.scripts.CopyScript;
import io.github.kafkak8s.scripts.Functions;
import io.github.kafkak8s.scripts.GuardScript;
import io.github.kafkak8s.scripts.SyncScripts;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** One ConfigMap for each pod set with the files its pods read. */
public final class ConfigMaps {
    /** Files whose change restarts no pod. */
    private static final List<String> LIVE = List.of(
            RenderedFormat.FILE,
            SyncScripts.READY,
            SyncScripts.STOP,
            Functions.FILE,
            GuardScript.FILE,
            CopyScript.FILE);

    private ConfigMaps() {}

    static HasMetadata of(PodSet podSet, SortedMap<String, String> files) {
        Map<String, String> programs = new TreeMap<>(JmxExporter.programs(podSet));
        if (podSet.isKafka()) {
            programs.put(ProgramJar.NODE.file(), ProgramJar.NODE.base64());
        }
        return new ConfigMapBuilder()
                .withMetadata(Meta.of(podSet, podSet.configMap()))
                .withData(files)
                .withBinaryData(programs)
                .build();
    }

    /**
     * Annotations of the pods: a changed file must roll them, and the diff says which file it was. Probe and hook are read at
     * each run, so that running pods have the new ones within a minute; what is known of the pods, they do not read at all.
     */
    public static Map<String, String> checksums(SortedMap<String, String> files) {
        Map<String, String> annotations = new TreeMap<>();
        files.forEach((name, text) -> {
            if (!LIVE.contains(name)) {
                annotations.put("checksum/" + name, Sha256.hex(NoRestart.without(JmxExporterConfig.restarting(text))));
            }
        });
        return annotations;
    }
}
