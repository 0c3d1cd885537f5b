package io.github.kafkak8s.scripts;

import io.github.kafkak8s.config.JmxExporterConfig;
import io.github.kafkak8s.config.LoggingConfig;
import io.github.kafkak8s.config.security.TokenLogins;
import io.github.kafkak8s.layout.Heap;
import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.Metrics;
import io.github.kafkak8s.model.pod.GarbageCollector;
import io.github.kafkak8s.model.pod.Jvm;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The JVM options of a main container, as the environment variables that the scripts of its image read. */
public final class JvmOptions {
    private static final String PERFORMANCE = "KAFKA_JVM_PERFORMANCE_OPTS";
    private static final String FURTHER = "KAFKA_OPTS";

    private JvmOptions() {}

    /** The options by the name of their variable. {@code start.sh} sets the variable {@code $agent} that they can refer to. */
    static Map<String, String> of(PodSet podSet) {
        Jvm jvm = podSet.group().pods().jvm();
        String heap = Heap.options(Heap.of(podSet.group().pods())) + " -XX:+ExitOnOutOfMemoryError";
        Map<String, String> variables = new LinkedHashMap<>();
        if (!podSet.isKafka()) {
            List<String> all = new ArrayList<>(List.of(heap));
            jvm.collector().map(GarbageCollector::option).ifPresent(all::add);
            all.addAll(further(podSet));
            variables.put("SERVER_JVMFLAGS", String.join(" ", all));
            return variables;
        }
        variables.put("KAFKA_HEAP_OPTS", heap);
        jvm.collector().ifPresent(collector -> variables.put(PERFORMANCE, performance(collector)));
        variables.put(LoggingConfig.VARIABLE, LoggingConfig.option(podSet.cluster()));
        List<String> further = further(podSet);
        if (podSet.cluster().metrics() instanceof Metrics.JmxSidecar) {
            variables.put("KAFKA_JMX_OPTS", JmxExporterConfig.jmxOptions());
        } else if (podSet.cluster().metrics() instanceof Metrics.JavaAgent) {
            further.add(0, "$agent");
        }
        if (!further.isEmpty()) {
            variables.put(FURTHER, String.join(" ", further));
        }
        return variables;
    }

    /** The content of {@code KAFKA_OPTS}. */
    public static String ofKafka(PodSet podSet) {
        return of(podSet).getOrDefault(FURTHER, "");
    }

    /** The defaults of kafka-run-class.sh, with another garbage collector. */
    private static String performance(GarbageCollector collector) {
        String pauses = collector == GarbageCollector.G1
                ? " -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent"
                : "";
        return "-server " + collector.option() + pauses + " -Djava.awt.headless=true";
    }

    private static List<String> further(PodSet podSet) {
        Jvm jvm = podSet.group().pods().jvm();
        List<String> further = new ArrayList<>(jvm.options());
        Map<String, String> properties = new LinkedHashMap<>(jvm.systemProperties());
        TokenLogins.urls(podSet)
                .ifPresent(
                        urls -> properties.merge(TokenLogins.ALLOWED_URLS, urls, (own, needed) -> needed + "," + own));
        if (LoggingConfig.hasLogback(podSet)) {
            properties.put(LoggingConfig.LOGBACK_PROPERTY, PodPaths.CONFIG_DIR + "/" + LoggingConfig.LOGBACK_FILE);
        }
        properties.forEach((key, value) -> further.add("-D" + key + "=" + value));
        return further;
    }
}
