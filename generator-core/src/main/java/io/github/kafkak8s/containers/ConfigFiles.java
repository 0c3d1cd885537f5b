package io.github.kafkak8s.containers;

import io.github.kafkak8s.config.FactsFile;
import io.github.kafkak8s.config.JmxExporterConfig;
import io.github.kafkak8s.config.LoggingConfig;
import io.github.kafkak8s.config.ServerProperties;
import io.github.kafkak8s.config.ZooKeeperConfig;
import io.github.kafkak8s.config.security.AdminConfig;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.layout.RenderedFormat;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.companion.Companion;
import io.github.kafkak8s.scripts.CertificateScript;
import io.github.kafkak8s.scripts.CopyScript;
import io.github.kafkak8s.scripts.Functions;
import io.github.kafkak8s.scripts.GuardScript;
import io.github.kafkak8s.scripts.ReadyScript;
import io.github.kafkak8s.scripts.StartScripts;
import io.github.kafkak8s.scripts.StopScript;
import io.github.kafkak8s.scripts.SyncScripts;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Collects the files in the ConfigMap of a pod set. */
public final class ConfigFiles {
    private ConfigFiles() {}

    /** The content of each file, by file name. Each file ends with exactly one line break. */
    public static SortedMap<String, String> of(PodSet podSet) {
        SortedMap<String, String> files = new TreeMap<>();
        own(podSet).forEach((name, text) -> files.put(name, text.get()));
        for (Companion<?> companion : CompanionPods.beside(podSet)) {
            files.putAll(CompanionPods.files(podSet.layout(), companion));
        }
        return files;
    }

    /** The names of a pod set's files, without those of companions. Rules need the names even if a description cannot be rendered. */
    public static Set<String> names(PodSet podSet) {
        return own(podSet).keySet();
    }

    private static Map<String, Supplier<String>> own(PodSet podSet) {
        Map<String, Supplier<String>> files = new HashMap<>();
        files.put(RenderedFormat.FILE, () -> FactsFile.of(podSet));
        files.put("start.sh", () -> StartScripts.of(podSet));
        files.put(SyncScripts.STOP, () -> StopScript.of(podSet));
        files.put(CopyScript.FILE, () -> CopyScript.ofServers(podSet));
        files.put(Functions.FILE, () -> Functions.of(podSet));
        if (podSet.mountsCertificates()) {
            files.put(CertificateScript.FILE, () -> CertificateScript.of(podSet));
        }
        if (LoggingConfig.hasLogback(podSet)) {
            files.put(LoggingConfig.LOGBACK_FILE, () -> LoggingConfig.LOGBACK);
        }
        if (!podSet.isKafka()) {
            files.put("zoo.cfg", () -> ZooKeeperConfig.of(podSet));
            return files;
        }
        files.put(GuardScript.FILE, () -> GuardScript.of(podSet));
        files.put(SyncScripts.READY, () -> ReadyScript.of(podSet));
        if (AdminConfig.isFor(podSet)) {
            files.put(AdminConfig.FILE, () -> AdminConfig.of(podSet));
        }
        files.put("server.properties", () -> ServerProperties.of(podSet));
        files.put(LoggingConfig.file(podSet.cluster()), () -> LoggingConfig.ofServers(podSet.cluster()));
        if (!(podSet.cluster().metrics() instanceof Metrics.None)) {
            files.put(JmxExporterConfig.FILE, () -> JmxExporterConfig.of(podSet));
        }
        return files;
    }
}
