package io.github.kafkak8s.config;

import io.github.kafkak8s.layout.PodPaths;
import io.github.kafkak8s.layout.PodSet;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.LogFormat;
import io.github.kafkak8s.model.LogLevel;
import io.github.kafkak8s.text.TextFile;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Logging to the container's output only: the distribution's own configuration rolls files in a folder that would be an
 * emptyDir here. Kafka 3.9 uses Log4j 1, Kafka 4 Log4j 2.
 */
public final class LoggingConfig {
    /** The environment variable from which Kafka's scripts read {@link #option}. */
    public static final String VARIABLE = "KAFKA_LOG4J_OPTS";

    /** The file of ZooKeeper servers that write JSON. */
    public static final String LOGBACK_FILE = "logback.xml";

    /** The system property that names that file. */
    public static final String LOGBACK_PROPERTY = "logback.configurationFile";

    /** Logback has this encoder since 1.3.8. */
    public static final String LOGBACK = """
            <!-- Rendered by kafka-k8s: to the container's output only. -->
            <configuration>
              <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
                <encoder class="ch.qos.logback.classic.encoder.JsonEncoder"/>
              </appender>
              <root level="INFO">
                <appender-ref ref="stdout"/>
              </root>
            </configuration>
            """;

    private LoggingConfig() {}

    public static String file(KafkaCluster cluster) {
        return log4j1(cluster) ? "log4j.properties" : "log4j2.yaml";
    }

    /** The file of brokers and controllers. */
    public static String ofServers(KafkaCluster cluster) {
        return own(cluster).orElseGet(() -> of(cluster));
    }

    /** The user's own file, as a YAML block can hold it. The chart trims its value in the same way. */
    public static Optional<String> own(KafkaCluster cluster) {
        return cluster.pods()
                .logConfiguration()
                .map(text -> text.replaceFirst("^\\x{feff}", "")
                                .replace("\r\n", "\n")
                                .trim() + "\n");
    }

    /** Whether these are ZooKeeper servers that read {@link #LOGBACK_FILE}. */
    public static boolean hasLogback(PodSet podSet) {
        return !podSet.isKafka() && podSet.cluster().pods().zooKeeperLogFormat() == LogFormat.JSON;
    }

    /** The generated file, which Jobs use even if the servers have the user's own. */
    public static String of(KafkaCluster cluster) {
        TextFile root = TextFile.of(LoggingConfig.class, file(cluster))
                .with("LEVEL", cluster.pods().logLevel().name());
        if (hasFormats(cluster)) {
            root.when("JSON", cluster.pods().logFormat() == LogFormat.JSON);
        }
        SortedMap<String, LogLevel> loggers = cluster.pods().loggers();
        StringBuilder text = new StringBuilder(root.text());
        if (log4j1(cluster)) {
            loggers.forEach((name, level) -> text.append("log4j.logger." + name + "=" + level + "\n"));
        } else if (!loggers.isEmpty()) {
            text.append("    Logger:\n");
            // Quoted, since a part of a name may read as a number or a truth value.
            loggers.forEach(
                    (name, level) -> text.append("      - name: \"" + name + "\"\n        level: " + level + "\n"));
        }
        return text.toString();
    }

    /** The option of the JVM that names the file. */
    public static String option(KafkaCluster cluster) {
        String path = PodPaths.CONFIG_DIR + "/" + file(cluster);
        return log4j1(cluster) ? "-Dlog4j.configuration=file:" + path : "-Dlog4j2.configurationFile=" + path;
    }

    /** Whether lines can be JSON: Log4j 1 has no such layout. */
    public static boolean hasFormats(KafkaCluster cluster) {
        return !log4j1(cluster);
    }

    private static boolean log4j1(KafkaCluster cluster) {
        return cluster.version().major() < 4;
    }
}
